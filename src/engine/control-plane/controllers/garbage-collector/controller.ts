import type { OwnerReference } from '../../../api/generated/meta-v1'
import { findResource } from '../../../api/machinery/discovery'
import { resourceNotFoundStatus } from '../../../api/machinery/status'
import { apiVersionOf, type KubeObject, type ResourceRef } from '../../../api/object'
import type { ApiClient } from '../../../client/api-client'
import { deletionCause } from '../../../client/causes'
import { laterCause } from '../../../client/decisions'
import type { Informer } from '../../../client/informer'
import type { ApiError } from '../../../client/request'
import {
  ignoreNotFound,
  isConflict,
  isNotFound,
  localError,
  syncError,
} from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import { unknownCause } from '../../../sim/causes'
import { type Future, firstOf, type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { goQuote } from '../../../std/go-text'
import type { Controller, ControllerContext } from '../context'
import { type ControllerDiscovery, discover, groupOf } from '../discovery'
import {
  foregroundFinalizer,
  isIrrelevantUpdate,
  type ObjectIdentity,
  type OwnerNode,
  OwnershipGraph,
  orphanFinalizer,
} from './graph'
import { type OwnerState, ownerState, planCollection, removeOwnerRefsPatch } from './plan'

const workers = 20
/**
 * The garbage collector's client gets twice the default rate limit, because each deletion takes two
 * requests.
 */
const limit = { qps: 40, burst: 60 }
const absentOwnersMax = 500
const initialSyncTimeout = seconds(30)
const finalizerAttemptsMax = 5
/**
 * Resources that the garbage collector doesn't watch. Events are numerous, short-lived and never
 * have owners.
 */
const ignored = new Set(['/events', 'events.k8s.io/events'])

/**
 * Deletes objects whose owners are all deleted, and implements foreground and orphan deletion.
 * Upstream's `attemptToDeleteItem` and `orphanDependents`.
 */
export const garbageCollector: Controller = {
  name: 'garbage-collector-controller',
  setup: (context) => {
    const collector = new GarbageCollector(context)
    return () => collector.run()
  },
}

class GarbageCollector {
  readonly #context: ControllerContext
  readonly #client: ApiClient
  readonly #deletions: WorkQueue
  readonly #orphans: WorkQueue
  readonly #graph: OwnershipGraph
  /** The served resources, by `group/Kind`. */
  #resources: ReadonlyMap<string, ResourceRef> = new Map()
  /** The informer of each collectable resource, by `monitorKey`. */
  readonly #monitors = new Map<string, Informer<KubeObject>>()
  /**
   * Owners that are known not to exist, keyed by `ownerKey`. Holds at most `absentOwnersMax`,
   * evicting the oldest. Upstream's `absentOwnerCache`.
   */
  readonly #absentOwnerCache = new Set<string>()

  constructor(context: ControllerContext) {
    this.#context = context
    this.#client = context.client('generic-garbage-collector', limit)
    this.#deletions = new WorkQueue(context.env)
    this.#orphans = new WorkQueue(context.env)
    const recorder = context.recorder(this.#client, 'garbage-collector-controller')
    this.#graph = new OwnershipGraph({
      onCrossNamespaceOwner: ({ ref, namespace = '', name, uid }, owner) => {
        const subject = { apiVersion: apiVersionOf(ref), kind: ref.kind }
        const reference = `${owner.apiVersion}/${owner.kind}, namespace: ${namespace}, name: ${owner.name}, uid: ${owner.uid}`
        const text = `ownerRef [${reference}] does not exist in namespace ${goQuote(namespace)}`
        const metadata = { ...(namespace && { namespace }), name, uid }
        recorder.event({ ...subject, metadata }, 'Warning', 'OwnerRefInvalidNamespace', text)
      },
      attemptToDelete: (uid) => this.#deletions.add(uid),
      attemptToOrphan: (uid) => this.#orphans.add(uid),
      resourceOf: (owner) => this.#resourceOf(owner),
    })
  }

  run(): void {
    this.#context.env.spawn(this.#discoveryLoop())
  }

  *#discoveryLoop(): Task<void> {
    const { env, settings } = this.#context
    let hasStarted = false
    for (;;) {
      const discovered = yield* discover(this.#client)
      if (discovered.ok) {
        const informersSynced = this.#resyncMonitors(discovered.value)
        if (!hasStarted) {
          const deadline = env.clock.sleep(initialSyncTimeout, 'gc.sync')
          for (const future of informersSynced)
            yield* wait(firstOf(future as Future<unknown>, deadline as Future<unknown>))
          this.#startWorkers()
          hasStarted = true
        }
      }
      yield* wait(env.clock.sleep(settings.garbageResyncPeriod, 'gc.discovery'))
    }
  }

  #startWorkers(): void {
    const { env } = this.#context
    startWorkers(env, this.#deletions, workers, (uid) => this.#attemptToDelete(uid))
    startWorkers(env, this.#orphans, workers, (uid) => this.#attemptToOrphan(uid))
  }

  /**
   * Watches the resources that discovery has added, and stops watching those that it has dropped.
   * Returns the futures of the new informers' first lists. Upstream's `resyncMonitors`.
   */
  #resyncMonitors({ resources, stale }: ControllerDiscovery): readonly Future<void>[] {
    this.#resources = new Map(resources.map(({ ref }) => [`${ref.group}/${ref.kind}`, ref]))
    const collectable = resources
      .filter(({ verbs }) => ['delete', 'list', 'watch'].every((verb) => verbs.includes(verb)))
      .flatMap(({ ref }) => (ignored.has(`${ref.group}/${ref.resource}`) ? [] : [ref]))
    const keys = new Set(collectable.map(monitorKey))
    for (const [key, informer] of this.#monitors) {
      if (keys.has(key) || stale.some((apiVersion) => key.startsWith(`${apiVersion}/`))) continue
      informer.stop()
      this.#monitors.delete(key)
    }
    const added = collectable.filter((ref) => !this.#monitors.has(monitorKey(ref)))
    if (added.length > 0) this.#graph.restoreAllOwnerLinks()
    return added.map((ref) => this.#monitor(ref))
  }

  #monitor(ref: ResourceRef): Future<void> {
    const informer = this.#context.metadataInformer(ref)
    this.#monitors.set(monitorKey(ref), informer)
    informer.store.addHandler({
      onAdd: (object) => this.#graph.observe(ref, object),
      onUpdate: (object, old) => {
        if (isIrrelevantUpdate(object, old)) return
        if (object.metadata.uid !== old.metadata.uid) this.#graph.remove(old.metadata.uid ?? '')
        this.#graph.observe(ref, object)
      },
      onDelete: ({ metadata }) => this.#objectDeleted(metadata.uid ?? ''),
    })
    informer.start()
    return informer.hasSynced
  }

  #resourceOf({ apiVersion, kind }: OwnerReference): ResourceRef | undefined {
    return this.#resources.get(`${groupOf(apiVersion)}/${kind}`)
  }

  #objectDeleted(uid: string): void {
    const node = this.#graph.get(uid)
    if (node && node.dependents.size > 0) {
      const { ref, name, namespace } = node.identity
      const owner = { apiVersion: apiVersionOf(ref), kind: ref.kind, name, uid }
      this.#addAbsentOwner(ownerKey(owner, namespace))
    }
    this.#graph.remove(uid)
  }

  #addAbsentOwner(owner: string): void {
    if (this.#absentOwnerCache.size >= absentOwnersMax) {
      this.#absentOwnerCache.delete(this.#absentOwnerCache.values().next().value ?? '')
    }
    this.#absentOwnerCache.add(owner)
  }

  *#attemptToDelete(uid: string): Task<SyncResult> {
    const node = this.#graph.get(uid)
    if (!node || (node.isBeingDeleted && !node.isDeletingDependents)) return synced
    if (node.isDeletingDependents) return yield* this.#finishForeground(node)
    if (!node.isVirtual && node.owners.length === 0) return synced
    const found = yield* this.#client.get(node.identity.ref, whereOf(node.identity))
    if (!found.ok && !isObjectMissing(found.error)) return this.#retryIfServed(node, found)
    if (!found.ok || found.value.metadata.uid !== uid) {
      this.#objectDeleted(uid)
      return synced
    }
    const outcome = yield* this.#collect(node, found.value)
    if (!outcome.ok) return outcome
    return node.isVirtual && this.#graph.get(uid) === node ? unobserved : synced
  }

  /** Returns the failure, or forgets the object if its kind is gone with its CRD. */
  #retryIfServed({ identity: { ref, uid } }: OwnerNode, failure: SyncResult): SyncResult {
    if (this.#resources.has(`${ref.group}/${ref.kind}`)) return failure
    this.#graph.remove(uid)
    return synced
  }

  *#collect(node: OwnerNode, object: KubeObject): Task<SyncResult> {
    const states: OwnerState[] = []
    for (const owner of object.metadata.ownerReferences ?? []) {
      const state = yield* this.#stateOf(owner, object.metadata.namespace)
      if (typeof state !== 'string') return { ok: false, error: state }
      // A cluster-scoped object can't have a namespaced owner. Such an object is never collected.
      if (state === 'impossible') return synced
      states.push(state)
    }
    const action = planCollection(object, states, node.dependents.size > 0)
    if (action.type === 'keep') {
      this.#graph.restoreOwnerLinks(node)
      return synced
    }
    this.#decideOnOwners(object, states)
    if (action.type === 'unlink') return yield* this.#removeOwnerRefs(node.identity, action.uids)
    if (action.policy === 'Foreground' && states.includes('waiting')) {
      const hasCycle = this.#graph.dependentsOf(node).some((d) => d.isDeletingDependents)
      if (hasCycle) yield* this.#unblockOwners(node, object)
    }
    const { uid, resourceVersion } = object.metadata
    const deleted = yield* this.#client.delete(node.identity.ref, whereOf(node.identity), {
      propagationPolicy: action.policy,
      preconditions: { uid, resourceVersion },
    })
    return ignoreNotFound(deleted)
  }

  /** Attributes the next writes to the deletion of the object's owner that was deleted last. */
  #decideOnOwners(object: KubeObject, states: readonly OwnerState[]): void {
    const { causes } = this.#context.env
    let saw = ''
    let because = unknownCause
    for (const [index, { kind, name, uid }] of (object.metadata.ownerReferences ?? []).entries()) {
      if (states[index] === 'solid') continue
      const deletion = deletionCause(causes, { metadata: { name, uid } })
      if (saw !== '' && laterCause(because, deletion) === because) continue
      const state = states[index] === 'absent' ? 'no longer existed' : 'was being deleted'
      saw = `saw that the owner, ${kind} ${name}, ${state}`
      because = deletion
    }
    causes.decide({ saw }, because)
  }

  /**
   * Clears `blockOwnerDeletion` on the object's owner references, so that a cycle of foreground
   * deletions can't deadlock.
   */
  *#unblockOwners(node: OwnerNode, object: KubeObject): Task<void> {
    const ownerReferences = (object.metadata.ownerReferences ?? []).map((owner) => ({
      ...owner,
      blockOwnerDeletion: false,
    }))
    const body = { metadata: { uid: object.metadata.uid, ownerReferences } }
    const type = isBuiltIn(node.identity.ref) ? 'strategic-merge' : 'merge'
    yield* this.#client.patch(node.identity.ref, whereOf(node.identity), type, body)
  }

  *#stateOf(
    owner: OwnerReference,
    namespace: string | undefined,
  ): Task<OwnerState | 'impossible' | ApiError> {
    const keys = [ownerKey(owner, undefined), ownerKey(owner, namespace)]
    if (keys.some((key) => this.#absentOwnerCache.has(key))) return 'absent'
    const ref = this.#resourceOf(owner)
    if (!ref) {
      const message = `no matches for kind "${owner.kind}" in version "${owner.apiVersion}"`
      return localError(message)
    }
    if (ref.namespaced && !namespace) return 'impossible'
    const where = { namespace: ref.namespaced ? namespace : undefined, name: owner.name }
    const found = yield* this.#client.get(ref, where)
    if (!found.ok && !isObjectMissing(found.error)) return found.error
    const state = ownerState(found.ok ? found.value : undefined, owner.uid)
    if (state === 'absent') this.#addAbsentOwner(ownerKey(owner, where.namespace))
    return state
  }

  *#finishForeground(node: OwnerNode): Task<SyncResult> {
    const blocking = this.#graph.blockingDependents(node)
    if (blocking.length === 0) {
      const { ref, name } = node.identity
      this.#context.env.causes.decide({
        saw: `saw that ${ref.kind} ${name} had no dependents left`,
      })
      return yield* this.#removeFinalizer(node.identity, foregroundFinalizer)
    }
    for (const { identity, isDeletingDependents } of blocking) {
      if (!isDeletingDependents) this.#deletions.add(identity.uid)
    }
    return synced
  }

  *#attemptToOrphan(uid: string): Task<SyncResult> {
    const node = this.#graph.get(uid)
    if (!node) return synced
    const { ref, name } = node.identity
    const saw = `saw that ${ref.kind} ${name} was deleted with the policy Orphan`
    this.#context.env.causes.decide({ saw })
    for (const { identity } of this.#graph.dependentsOf(node)) {
      const patched = yield* this.#removeOwnerRefs(identity, [uid])
      if (!patched.ok) return patched
    }
    return yield* this.#removeFinalizer(node.identity, orphanFinalizer)
  }

  *#removeOwnerRefs(identity: ObjectIdentity, owners: readonly string[]): Task<SyncResult> {
    if (!isBuiltIn(identity.ref)) return yield* this.#rewriteOwnerRefs(identity, owners)
    const patched = yield* this.#client.patch(
      identity.ref,
      whereOf(identity),
      'strategic-merge',
      removeOwnerRefsPatch(identity.uid, owners),
    )
    return ignoreNotFound(patched)
  }

  /** Removes owner references with a merge patch, for a resource without strategic merge patches. */
  *#rewriteOwnerRefs(identity: ObjectIdentity, owners: readonly string[]): Task<SyncResult> {
    const found = yield* this.#client.get(identity.ref, whereOf(identity))
    if (!found.ok) return ignoreNotFound(found)
    const { resourceVersion, ownerReferences: before = [] } = found.value.metadata
    const ownerReferences = before.filter(({ uid }) => !owners.includes(uid))
    const body = { metadata: { resourceVersion, ownerReferences } }
    return ignoreNotFound(yield* this.#client.patch(identity.ref, whereOf(identity), 'merge', body))
  }

  *#removeFinalizer(identity: ObjectIdentity, finalizer: string): Task<SyncResult> {
    for (let attempt = 1; ; attempt++) {
      const found = yield* this.#client.get(identity.ref, whereOf(identity))
      if (!found.ok) return ignoreNotFound(found)
      const { finalizers = [], uid, resourceVersion } = found.value.metadata
      if (uid !== identity.uid || !finalizers.includes(finalizer)) return synced
      const remaining = finalizers.filter((other) => other !== finalizer)
      const body = { metadata: { resourceVersion, finalizers: remaining } }
      const patched = yield* this.#client.patch(identity.ref, whereOf(identity), 'merge', body)
      if (patched.ok || isNotFound(patched.error)) return synced
      if (!isConflict(patched.error) || attempt === finalizerAttemptsMax) return patched
    }
  }
}

const unobserved: SyncResult = syncError('the owner is not in the cache yet')

/**
 * Returns a key for an owner reference. The uid alone is not enough: references may use one uid
 * with different kinds, names or namespaces, of which at most one exists.
 */
function ownerKey(
  { apiVersion, kind, name, uid }: OwnerReference,
  namespace: string | undefined,
): string {
  return [apiVersion, kind, namespace, name, uid].join(' ')
}

const monitorKey = (ref: ResourceRef): string => `${apiVersionOf(ref)}/${ref.resource}`

const isBuiltIn = ({ group, version, resource }: ResourceRef): boolean =>
  findResource(group, version, resource) !== undefined

/**
 * Whether the API server reports that an object doesn't exist. A version that a CRD no longer
 * serves also gets a 404, although its objects exist.
 */
const isObjectMissing = (error: ApiError): boolean =>
  isNotFound(error) && error.message !== resourceNotFoundStatus().message

const whereOf = ({ namespace, name }: ObjectIdentity) => ({ namespace, name })
