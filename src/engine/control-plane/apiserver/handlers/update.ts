import { type KindRef, strategyOfResource, structOfResource } from '../../../api/kinds/custom-kind'
import { notFoundStatus, unsupportedPatchTypeStatus } from '../../../api/machinery/status'
import type { KubeObject } from '../../../api/object'
import {
  applyPatch,
  JSON_PATCH,
  MERGE_PATCH,
  STRATEGIC_MERGE_PATCH,
} from '../../../api/patch/patch'
import type { ApiResponse } from '../../../client/request'
import type { Task } from '../../../sim/task'
import { objectResponse } from '../response'
import type { WriteDecision } from '../storage/object-store'
import { admitChange, type SeenKeys } from './admit'
import { type Backend, errorResponse, type ResourceRequest } from './backend'
import { checkName, decodeRequestBody, fieldValidation, isDryRun } from './body'
import {
  acquireLeaseFor,
  companionsFor,
  createObject,
  mergeCompanions,
  reusableLeaseFor,
} from './create'
import { withUpdatedManagedFields } from './field-managers'
import type { Parsed } from './parsed'
import { chargeNamespaceQuotas, mayIncreaseQuotaUsage } from './quota'
import { withWarnings } from './warnings'
import { writeForRequest } from './write'

/**
 * Computes the body of an update from the current object, like upstream's `UpdatedObjectInfo`. The
 * body's resourceVersion is a precondition. `isDecoded` means that the body is already decoded.
 */
export type UpdateTransform = (current: KubeObject) => Transformed | Task<Transformed>

type Transformed = Parsed<unknown> & { readonly isDecoded?: boolean }

const patchTypes: ReadonlySet<string> = new Set([JSON_PATCH, MERGE_PATCH, STRATEGIC_MERGE_PATCH])

/**
 * Serves PUT on an object or on a status-like subresource. Creates a missing object if its strategy
 * has `allowCreateOnUpdate`.
 */
export function* updateObject(backend: Backend, request: ResourceRequest): Task<ApiResponse> {
  const { resource, info } = request
  let { body } = request.request
  let warnings: readonly string[] = []
  if (typeof body === 'string') {
    const decoded = decodeRequestBody(request, resource)
    if (!decoded.ok) return errorResponse(decoded.status)
    body = decoded.value.object
    warnings = decoded.value.warnings
  }
  const nameCheck = checkName(request, body)
  if (!nameCheck.ok) return errorResponse(nameCheck.status)
  const { allowCreateOnUpdate } = strategyOfResource(resource)
  let shouldCreate = false
  const update = { ok: true, value: body } as const
  const response = yield* writeObject(
    backend,
    request,
    () => update,
    () => {
      const metadata = (body as Partial<KubeObject>).metadata
      const isNew = !metadata?.resourceVersion && !metadata?.uid
      shouldCreate = allowCreateOnUpdate && info.subresource === '' && isNew
    },
  )
  if (!shouldCreate) return withWarnings(response, warnings)
  return withWarnings(yield* createObject(backend, request, body), warnings)
}

/** Serves a JSON, merge or strategic merge PATCH on an object or on a status-like subresource. */
export function* patchObject(backend: Backend, request: ResourceRequest): Task<ApiResponse> {
  const { resource } = request
  const rejection = checkPatchType(request)
  if (rejection) return rejection
  let warnings: readonly string[] = []
  const response = yield* writeObject(backend, request, (current) => {
    const patched = applyRequestPatch(request, current, resource)
    if (!patched.ok) return patched
    warnings = patched.warnings
    return { ok: true, value: patched.object, isDecoded: true }
  })
  return withWarnings(response, warnings)
}

/**
 * Returns a 415 response if a request's Content-Type is not a supported patch type. Undefined if it
 * is supported.
 */
export function checkPatchType(request: ResourceRequest): ApiResponse | undefined {
  const header = request.request.contentType ?? ''
  if (patchTypes.has(header)) return undefined
  const contentType = header.split(';')[0]?.trim() ?? ''
  return patchTypes.has(contentType) ? undefined : errorResponse(unsupportedPatchTypeStatus())
}

export function applyRequestPatch(request: ResourceRequest, original: KubeObject, kind: KindRef) {
  return applyPatch({
    contentType: request.request.contentType ?? '',
    patch: request.request.body,
    original,
    type: structOfResource(kind),
    coerce: kind.custom?.coerce,
    fieldValidation: fieldValidation(request),
  })
}

/**
 * Updates one object with optimistic concurrency, like upstream's `Store.Update`. The result of
 * `transform` is checked against the current resourceVersion and uid, then admitted and validated.
 * `onMissing` is called if the object does not exist.
 */
export function* writeObject(
  backend: Backend,
  request: ResourceRequest,
  transform: UpdateTransform,
  onMissing?: () => void,
): Task<ApiResponse> {
  const { resource, info } = request
  const lease = reusableLeaseFor(backend, request) ?? (yield* acquireLeaseFor(backend, request))
  if (!lease.ok) return errorResponse(lease.status)
  let warnings: readonly string[] = []
  const onWarnings = (latest: readonly string[]) => {
    warnings = latest
  }
  const result = yield* writeForRequest(backend, request, info.name, (current, seen) => {
    if (!current) {
      onMissing?.()
      return { type: 'refuse', status: notFoundStatus(resource.groupResource, info.name) }
    }
    return decideUpdate(backend, request, { current, seen, transform, lease: lease.id, onWarnings })
  })
  const response = result.ok ? objectResponse(request, result.object) : errorResponse(result.status)
  return withWarnings(response, warnings)
}

interface UpdateState {
  readonly current: KubeObject
  readonly seen: SeenKeys
  readonly transform: UpdateTransform
  readonly lease: number | undefined
  readonly onWarnings?: (warnings: readonly string[]) => void
}

function* decideUpdate(
  backend: Backend,
  request: ResourceRequest,
  state: UpdateState,
): Task<WriteDecision> {
  const { current, seen, transform, lease } = state
  request.trace?.enter('Decoding')
  const transformed = transform(current)
  const changed = 'ok' in transformed ? transformed : yield* transformed
  if (!changed.ok) return { type: 'refuse', status: changed.status }
  const body = changed.value
  const { isDecoded } = changed
  const admitted = yield* admitChange(backend, request, { body, old: current, seen, isDecoded })
  state.onWarnings?.(admitted.warnings)
  if (!admitted.ok) {
    const final = admitted.status.reason === 'Conflict' && isOutdated(body, current)
    return { type: 'refuse', status: admitted.status, final }
  }
  const object = withUpdatedManagedFields(backend, request, {
    before: current,
    after: admitted.object,
  })
  const charged = mayIncreaseQuotaUsage(request, object, current)
    ? chargeNamespaceQuotas(backend, request, { object, old: current, seen })
    : uncharged
  if (!charged.ok) return { type: 'refuse', status: charged.status, final: true }
  if (isDryRun(request)) return { type: 'answer', object }
  if (shouldDeleteDuringUpdate(object, current)) {
    const companions = companionsFor(backend, request, current, undefined)
    return { type: 'delete', companions, response: object }
  }
  const serviceOps = companionsFor(backend, request, current, object)
  return { type: 'put', object, companions: mergeCompanions(serviceOps, charged.companions), lease }
}

const uncharged = { ok: true, companions: undefined } as const

/**
 * Whether the body's resourceVersion is older than the current object's. That conflict is certain
 * even if the watch cache is stale.
 */
function isOutdated(body: unknown, current: KubeObject): boolean {
  const requested = Number((body as KubeObject).metadata?.resourceVersion)
  return requested > 0 && Number(current.metadata.resourceVersion) > requested
}

/**
 * Whether an update removes the last finalizer of a terminating object, which deletes the object:
 * upstream's `ShouldDeleteDuringUpdate`.
 */
function shouldDeleteDuringUpdate(next: KubeObject, current: KubeObject): boolean {
  const { deletionTimestamp, deletionGracePeriodSeconds, finalizers } = next.metadata
  if (deletionTimestamp === undefined || (finalizers?.length ?? 0) > 0) return false
  if ((deletionGracePeriodSeconds ?? 0) > 0) return false
  const before = current.metadata.finalizers?.length ?? 0
  if (next.kind !== 'Namespace') return before > 0
  const { spec } = next as { readonly spec?: { readonly finalizers?: readonly string[] } }
  return (spec?.finalizers?.length ?? 0) === 0
}
