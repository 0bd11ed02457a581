import type { Namespace, Pod } from '../../../api/generated/core-v1'
import { staleDiscoveryMessage } from '../../../api/machinery/discovery'
import { parseTime } from '../../../api/machinery/time'
import { apiVersionOf, type KubeObject, type ResourceRef, resourcePath } from '../../../api/object'
import { NAMESPACES } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import { deletionCause } from '../../../client/causes'
import { explain, withCause } from '../../../client/decisions'
import type { ApiError, Result } from '../../../client/request'
import { ignoreNotFound, isNotFound, localError } from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import type { Task } from '../../../sim/task'
import { millis, seconds } from '../../../sim/time'
import type { Controller, ControllerContext } from '../context'
import { type ControllerDiscovery, type DiscoveredResource, discover } from '../discovery'
import { countFinalizers, podsGraceSeconds, withDeletionConditions } from './plan'

const workers = 10
/**
 * The delay before a terminating namespace is emptied, so that late writes through other API
 * servers become visible.
 */
const deletionGrace = seconds(5)
/**
 * The estimated time that objects with finalizers need to be deleted. Determines when the namespace
 * is synced again.
 */
const finalizerEstimateSeconds = 15
/**
 * The namespace controller deletes many objects at once, so its client gets 20 times the default
 * QPS and 100 times the default burst.
 */
const limit = { qps: 400, burst: 3000 }
/** A namespace is retried at least once a minute, so it goes soon after a broken API recovers. */
const retryDelays = { first: millis(5), max: seconds(60) }
const namespaceFinalizer = 'kubernetes'

/**
 * Deletes the content of terminating namespaces, pods first, and then removes their `kubernetes`
 * finalizer. Upstream's `namespacedResourcesDeleter`.
 */
export const namespaceController: Controller = {
  name: 'namespace-controller',
  setup: (context) => {
    const cleaner = new NamespaceCleaner(context)
    return () => cleaner.run()
  },
}

interface DeletionPass {
  readonly errors: string[]
  readonly remaining: Map<string, number>
  readonly finalizers: Map<string, number>
  /** The estimated time until the namespace's remaining content is deleted, in seconds. */
  estimate: number
}

class NamespaceCleaner {
  readonly #context: ControllerContext
  readonly #client: ApiClient
  readonly #queue: WorkQueue

  constructor(context: ControllerContext) {
    this.#context = context
    this.#client = context.client('namespace-controller', limit)
    this.#queue = new WorkQueue(context.env, retryDelays)
    const enqueue = ({ metadata }: Namespace) => {
      if (metadata.deletionTimestamp) this.#queue.addAfter(metadata.name, deletionGrace)
    }
    context.informer(NAMESPACES).store.addHandler({ onAdd: enqueue, onUpdate: enqueue })
  }

  run(): void {
    startWorkers(this.#context.env, this.#queue, workers, (key) => this.#sync(key))
  }

  *#sync(name: string): Task<SyncResult> {
    const found = yield* this.#client.get(NAMESPACES, { name })
    if (!found.ok) return ignoreNotFound(found)
    const namespace = found.value
    const { deletionTimestamp } = namespace.metadata
    if (!deletionTimestamp || !namespace.spec.finalizers?.includes(namespaceFinalizer)) {
      return synced
    }
    const discovered = yield* discover(this.#client)
    const pass: DeletionPass = {
      errors: [],
      remaining: new Map(),
      finalizers: new Map(),
      estimate: 0,
    }
    const { causes } = this.#context.env
    causes.current = deletionCause(causes, namespace)
    if (discovered.ok) {
      const cause = explain(`saw that the namespace ${name} was terminating`, causes.current)
      yield* withCause(
        causes,
        cause,
        this.#deleteContent(namespace, discovered.value.resources, pass),
      )
    }
    const discoveryError = discoveryErrorOf(discovered)
    const withConditions = withDeletionConditions(
      namespace,
      { ...pass, discoveryError },
      this.#context.now(),
    )
    let latest = namespace
    if (withConditions !== namespace) {
      const written = yield* this.#client.updateStatus(NAMESPACES, withConditions)
      if (!written.ok) return ignoreNotFound(written)
      latest = written.value
    }
    if (discoveryError) return { ok: false, error: localError(discoveryError) }
    if (pass.errors.length > 0) return { ok: false, error: localError(pass.errors.join(', ')) }
    if (pass.estimate > 0) {
      return { ok: true, requeueAfter: seconds(Math.floor(pass.estimate / 2) + 1) }
    }
    causes.decide({ saw: `saw that the namespace ${name} was empty` })
    return yield* this.#finalize(latest)
  }

  *#finalize(namespace: Namespace): Task<SyncResult> {
    const finalizers = (namespace.spec.finalizers ?? []).filter((f) => f !== namespaceFinalizer)
    const next = { ...namespace, spec: { ...namespace.spec, finalizers } }
    return ignoreNotFound(yield* this.#client.update(NAMESPACES, next, 'finalize'))
  }

  /** Deletes the namespace's pods, and its other content only when no pods remain. */
  *#deleteContent(
    namespace: Namespace,
    discovered: readonly DiscoveredResource[],
    pass: DeletionPass,
  ): Task<void> {
    const content = discovered.filter(
      ({ ref, verbs }) => ref.namespaced && verbs.includes('delete'),
    )
    const isPods = ({ ref }: DiscoveredResource) => ref.group === '' && ref.resource === 'pods'
    for (const resource of content.filter(isPods)) {
      yield* this.#deleteAll(namespace, resource, pass)
      if (pass.remaining.size > 0) return
    }
    for (const resource of content) {
      if (!isPods(resource)) yield* this.#deleteAll(namespace, resource, pass)
    }
  }

  *#deleteAll(
    namespace: Namespace,
    { ref, verbs }: DiscoveredResource,
    pass: DeletionPass,
  ): Task<void> {
    const { name } = namespace.metadata
    const groupVersion = `${apiVersionOf(ref).includes('/') ? ref.group : ''}/${ref.version}`
    const gvr = `${groupVersion}, Resource=${ref.resource}`
    let grace = 0
    if (ref.group === '' && ref.resource === 'pods') {
      const pods = yield* this.#client.list(ref as ResourceRef<Pod>, { namespace: name })
      if (!pods.ok) {
        pass.errors.push(pods.error.message)
        return
      }
      const deletedAt = parseTime(namespace.metadata.deletionTimestamp ?? '') ?? 0
      grace = podsGraceSeconds(pods.value.items, deletedAt, this.#context.wall())
    }
    pass.estimate = Math.max(pass.estimate, grace)
    const error = verbs.includes('deletecollection')
      ? yield* this.#deleteCollection(ref, name)
      : yield* this.#deleteEach(ref, name)
    if (error) {
      pass.errors.push(error.message)
      return
    }
    if (!verbs.includes('list')) return
    const left = yield* this.#client.list(ref, { namespace: name })
    if (!left.ok) {
      if (!isUnsupported(left.error)) pass.errors.push(left.error.message)
      return
    }
    const { items } = left.value
    if (items.length === 0) return
    pass.remaining.set(`${ref.resource}.${ref.group}`, items.length)
    const hasFinalizers = countFinalizers(items, pass.finalizers)
    if (grace > 0) return
    if (hasFinalizers) pass.estimate = Math.max(pass.estimate, finalizerEstimateSeconds)
    else pass.errors.push(`unexpected items still remain in namespace: ${name} for gvr: ${gvr}`)
  }

  *#deleteCollection(ref: ResourceRef, namespace: string): Task<ApiError | undefined> {
    const deleted = yield* this.#client.request({
      method: 'DELETE',
      path: resourcePath(ref, { namespace }),
      body: { apiVersion: 'v1', kind: 'DeleteOptions', propagationPolicy: 'Background' },
    })
    return deleted.ok || isUnsupported(deleted.error) ? undefined : deleted.error
  }

  *#deleteEach(ref: ResourceRef, namespace: string): Task<ApiError | undefined> {
    const listed = yield* this.#client.list<KubeObject>(ref, { namespace })
    if (!listed.ok) return isUnsupported(listed.error) ? undefined : listed.error
    for (const { metadata } of listed.value.items) {
      const where = { namespace, name: metadata.name }
      const deleted = yield* this.#client.delete(ref, where, { propagationPolicy: 'Background' })
      if (!deleted.ok && !isUnsupported(deleted.error)) return deleted.error
    }
    return undefined
  }
}

/** A group whose server is unavailable may still have objects in the namespace, so it is an error. */
function discoveryErrorOf(discovered: Result<ControllerDiscovery>): string | undefined {
  if (!discovered.ok) return discovered.error.message
  const { stale } = discovered.value
  if (stale.length === 0) return undefined
  return `Discovery failed for some groups, ${stale.length} failing: ${staleDiscoveryMessage(stale)}`
}

const isUnsupported = (error: ApiError): boolean =>
  error.reason === 'MethodNotAllowed' || isNotFound(error)
