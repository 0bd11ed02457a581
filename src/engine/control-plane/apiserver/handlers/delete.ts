import type { DeleteOptions } from '../../../api/generated/meta-v1'
import { deletedStatus, forbiddenStatus, notFoundStatus } from '../../../api/machinery/status'
import type { KubeObject } from '../../../api/object'
import type { ApiResponse } from '../../../client/request'
import type { Task } from '../../../sim/task'
import { matchesFilter } from '../cache/watcher'
import type { ServedResource } from '../resources'
import { listResponse, objectResponse } from '../response'
import type { WriteDecision, WriteResult } from '../storage/object-store'
import { admitAction } from './admit'
import { type Backend, errorResponse, type ResourceRequest, stalenessStatus } from './backend'
import { parseDeleteOptions } from './body'
import { companionsFor } from './create'
import { type DeletionPlan, planDeletion } from './deletion-plan'
import { parseListOptions } from './list-options'
import { convertItems } from './read'
import { withWarnings } from './warnings'
import { writeForRequest } from './write'

/**
 * The resources whose DELETE returns the object instead of a Status (upstream's
 * `ReturnDeletedObject`), as `plural.group`.
 */
const returnsObject: ReadonlySet<string> = new Set([
  'pods.',
  'services.',
  'serviceaccounts.',
  'persistentvolumes.',
  'persistentvolumeclaims.',
  'podtemplates.',
  'resourcequotas.',
  'storageclasses.storage.k8s.io',
  'volumeattachments.storage.k8s.io',
  'csidrivers.storage.k8s.io',
  'csinodes.storage.k8s.io',
])

const orphanedPodsWarning =
  'child pods are preserved by default when jobs are deleted; set propagationPolicy=Background ' +
  'to remove them or set propagationPolicy=Orphan to suppress this warning'

/**
 * Returns a warning if a Job is deleted without a propagation policy, because its pods are then
 * orphaned.
 */
function deletionWarnings({ resource }: ResourceRequest, options: DeleteOptions): string[] {
  const hasNoPolicy =
    options.propagationPolicy === undefined && options.orphanDependents === undefined
  return hasNoPolicy && resource.prefix === '/registry/jobs/' ? [orphanedPodsWarning] : []
}

/** Serves DELETE on one object, like upstream's `Store.Delete`. */
export function* deleteObject(backend: Backend, request: ResourceRequest): Task<ApiResponse> {
  const options = parseDeleteOptions(request)
  if (!options.ok) return errorResponse(options.status)
  const warnings = deletionWarnings(request, options.value)
  const deletion = { options: options.value, admission: { name: request.info.name, warnings } }
  return withWarnings(yield* deleteWithOptions(backend, request, deletion), warnings)
}

interface Deletion {
  readonly options: DeleteOptions
  /**
   * The name that admission plugins see, and the list to add their warnings to. Undefined for an
   * eviction, which has been admitted as an Eviction.
   */
  readonly admission?: { readonly name: string; readonly warnings: string[] }
}

function* deleteWithOptions(
  backend: Backend,
  request: ResourceRequest,
  deletion: Deletion,
): Task<ApiResponse> {
  const { resource, info } = request
  const removed = yield* removeObject(backend, request, deletion)
  if (!removed.ok) return errorResponse(removed.status)
  const { object } = removed
  const { group, resource: plural } = resource
  if (removed.done !== 'deleted' || returnsObject.has(`${plural}.${group}`)) {
    return objectResponse(request, object)
  }
  const status = deletedStatus(resource.groupResource, info.name, object.metadata.uid ?? '')
  return { status: 200, body: status }
}

/**
 * Deletes an object, honoring grace periods and finalizers. The result's `done` is `deleted` if the
 * object was removed from etcd.
 */
export function* removeObject(
  backend: Backend,
  request: ResourceRequest,
  { options, admission }: Deletion,
): Task<WriteResult> {
  const { resource, info } = request
  const { name } = info
  const dryRun = options.dryRun?.includes('All') ?? false
  let plan: DeletionPlan | undefined
  const first = yield* writeForRequest(backend, request, name, function* (current) {
    if (!current) {
      return { type: 'refuse', status: notFoundStatus(resource.groupResource, name) }
    }
    if (resource.kind === 'PriorityClass' && !resource.custom && name.startsWith('system-')) {
      const reason = 'this is a system priority class and cannot be deleted'
      return { type: 'refuse', status: forbiddenStatus(resource.groupResource, name, reason) }
    }
    const now = backend.env.clock.wall()
    plan = planDeletion({ current, options, resource: resource.groupResource, now })
    if (admission && (plan.type === 'mark' || plan.type === 'remove')) {
      const action = { name: admission.name, oldObject: current, deleteOptions: options }
      const admitted = yield* admitAction(backend, request, { operation: 'DELETE', ...action })
      admission.warnings.push(...admitted.warnings)
      if (!admitted.ok) return { type: 'refuse', status: admitted.status }
    }
    return decisionOf(backend, request, { plan, current, dryRun })
  })
  if (!first.ok || plan?.type !== 'mark' || !plan.removes) return first
  if (dryRun) return { ...first, done: 'deleted' }
  return yield* removeMarked(backend, request, first.object)
}

function decisionOf(
  backend: Backend,
  request: ResourceRequest,
  state: { readonly plan: DeletionPlan; readonly current: KubeObject; readonly dryRun: boolean },
): WriteDecision {
  const { plan, current, dryRun } = state
  switch (plan.type) {
    case 'refuse':
      return { type: 'refuse', status: plan.status }
    case 'pending':
      return { type: 'answer', object: current }
    case 'mark':
      return dryRun ? { type: 'answer', object: plan.object } : { type: 'put', object: plan.object }
    case 'remove': {
      if (dryRun) return { type: 'answer', object: current }
      const companions = companionsFor(backend, request, current, undefined)
      return { type: 'delete', companions }
    }
  }
}

/**
 * Removes an object that was just marked with a zero grace period. Also succeeds if another request
 * has removed it first.
 */
function* removeMarked(
  backend: Backend,
  request: ResourceRequest,
  marked: KubeObject,
): Task<WriteResult> {
  const { resource, info } = request
  let isDeleted = false
  const second = yield* writeForRequest(backend, request, info.name, (current) => {
    isDeleted = current === undefined || current.metadata.uid !== marked.metadata.uid
    if (isDeleted || !current) {
      return { type: 'refuse', status: notFoundStatus(resource.groupResource, info.name) }
    }
    return { type: 'delete', companions: companionsFor(backend, request, current, undefined) }
  })
  return second.ok || !isDeleted ? second : { ok: true, object: marked, done: 'deleted' }
}

/** Serves DELETE on a collection: deletes the objects that match the selectors, one at a time. */
export function* deleteCollection(backend: Backend, request: ResourceRequest): Task<ApiResponse> {
  const { resource } = request
  const selection = parseListOptions(request, false)
  if (!selection.ok) return errorResponse(selection.status)
  const options = parseDeleteOptions(request)
  if (!options.ok) return errorResponse(options.status)
  request.trace?.enter('etcd')
  const fresh = yield* backend.cache.waitUntilFresh()
  if (!fresh.ok) return errorResponse(stalenessStatus(fresh))
  const { filter } = selection.value
  const { objects } = backend.cache.resource(resource.prefix)
  const stored = objects.list(resource.namespaced ? filter.namespace : undefined)
  const items = yield* convertItems(backend, resource, { items: stored })
  if (!items.ok) return errorResponse(items.status)
  const removed: KubeObject[] = []
  const warnings = deletionWarnings(request, options.value)
  const deletion = { options: options.value, admission: { name: '', warnings } }
  for (const object of items.value) {
    if (!matchesFilter(filter, object)) continue
    const result = yield* removeObject(
      backend,
      requestForObject(request, resource, object),
      deletion,
    )
    if (result.ok) removed.push(result.object)
    else if (result.status.code !== 404) return errorResponse(result.status)
  }
  const list = listResponse(request, removed, { resourceVersion: String(backend.cache.revision) })
  return withWarnings(list, warnings)
}

/** Returns a copy of a collection request that addresses one object. */
function requestForObject(
  request: ResourceRequest,
  resource: ServedResource,
  object: KubeObject,
): ResourceRequest {
  const { namespace = '', name } = object.metadata
  return { ...request, resource, info: { ...request.info, namespace, name, subresource: '' } }
}
