// Controller references, and the adoption and release of dependents. Upstream's
// `BaseControllerRefManager`.

import type { LabelSelector, OwnerReference } from '../../api/generated/meta-v1'
import { apiVersionOf, controllerOf, type KubeObject, type ResourceRef } from '../../api/object'
import type { ApiClient } from '../../client/api-client'
import type { Reflector } from '../../client/reflector'
import type { ApiError, Result } from '../../client/request'
import { isNotFound, localError } from '../../client/result'
import type { Task } from '../../sim/task'

/** Builds the owner reference that makes `owner` the controller of a dependent. */
export function controllerRef(ref: ResourceRef, owner: KubeObject): OwnerReference {
  return {
    apiVersion: apiVersionOf(ref),
    kind: ref.kind,
    name: owner.metadata.name,
    uid: owner.metadata.uid ?? '',
    controller: true,
    blockOwnerDeletion: true,
  }
}

/** The name of the informer index by controller uid. Orphans are indexed by namespace. */
export const byController = 'controller'

const orphanIn = (namespace: string | undefined): string => `/${namespace ?? ''}`

/** Indexes an object by its controller's uid, or by its namespace if it has no controller. */
export function controllerIndex(object: KubeObject): string {
  return controllerOf(object)?.uid ?? orphanIn(object.metadata.namespace)
}

/**
 * Returns the objects that `owner` controls, and the orphans in its namespace, which it may adopt.
 */
export function ownedOrOrphaned<T extends KubeObject>(store: Reflector<T>, owner: KubeObject): T[] {
  const { uid = '', namespace } = owner.metadata
  return store.byIndex(byController, uid).concat(store.byIndex(byController, orphanIn(namespace)))
}

/**
 * Looks up a controller reference in the cache. Undefined unless an object matches its kind, name
 * and uid.
 */
export function resolveOwner<T extends KubeObject>(
  ref: ResourceRef<T>,
  store: Reflector<T>,
  namespace: string | undefined,
  owner: OwnerReference | undefined,
): T | undefined {
  if (!owner || owner.kind !== ref.kind) return undefined
  const found = store.get(namespace ? `${namespace}/${owner.name}` : owner.name)
  return found?.metadata.uid === owner.uid ? found : undefined
}

/**
 * Calls `enqueue` for each owner that a dependent's change affects: its controller, its previous
 * controller, or, for an orphan, every owner that selects it.
 */
export function watchDependents<O extends KubeObject, T extends KubeObject>(
  owners: {
    readonly ref: ResourceRef<O>
    readonly store: Reflector<O>
    readonly selects: (owner: O, labels: { readonly [key: string]: string }) => boolean
  },
  dependents: Reflector<T>,
  enqueue: (owner: O) => void,
): void {
  const changed = (object: T) => {
    const { namespace, labels } = object.metadata
    const controller = controllerOf(object)
    if (controller) {
      const owner = resolveOwner(owners.ref, owners.store, namespace, controller)
      if (owner) enqueue(owner)
    } else if (labels) {
      for (const owner of owners.store.byIndex('namespace', namespace ?? '')) {
        if (owners.selects(owner, labels)) enqueue(owner)
      }
    }
  }
  dependents.addHandler({
    onAdd: changed,
    onUpdate: (object, old) => {
      if (controllerOf(old)?.uid !== controllerOf(object)?.uid) changed(old)
      changed(object)
    },
    onDelete: changed,
  })
}

export interface OwnershipPlan<T> {
  readonly owned: readonly T[]
  readonly adopt: readonly T[]
  readonly release: readonly T[]
}

/**
 * Sorts candidates into those that the owner keeps, matching orphans to adopt, and objects to
 * release because they no longer match.
 */
export function planClaims<T extends KubeObject>(
  owner: KubeObject,
  candidates: readonly T[],
  matches: (object: T) => boolean,
): OwnershipPlan<T> {
  const owned: T[] = []
  const adopt: T[] = []
  const release: T[] = []
  const ownerDeleting = owner.metadata.deletionTimestamp !== undefined
  for (const object of candidates) {
    const controller = controllerOf(object)
    if (controller) {
      if (controller.uid !== owner.metadata.uid) continue
      if (matches(object)) owned.push(object)
      else if (!ownerDeleting) release.push(object)
    } else if (!ownerDeleting && matches(object) && !object.metadata.deletionTimestamp) {
      adopt.push(object)
    }
  }
  return { owned, adopt, release }
}

export interface ClaimOptions<O extends KubeObject, T extends KubeObject> {
  readonly client: ApiClient
  readonly ownerRef: ResourceRef<O>
  readonly objectRef: ResourceRef<T>
  /** A finalizer that is added to adopted objects and removed from released objects. */
  readonly finalizer?: string
}

/**
 * Applies a claim plan: adopts orphans once a fresh read confirms that the owner still exists, and
 * releases objects that no longer match. Returns all owned objects, including those just adopted.
 */
export function* claim<O extends KubeObject, T extends KubeObject>(
  options: ClaimOptions<O, T>,
  owner: O,
  plan: OwnershipPlan<T>,
): Task<Result<readonly T[]>> {
  const { adopt, release, owned } = plan
  if (adopt.length === 0 && release.length === 0) return { ok: true, value: owned }
  const all = [...owned]
  if (adopt.length > 0) {
    const error = yield* checkCanAdopt(options, owner)
    if (error) return { ok: false, error }
  }
  const reference = controllerRef(options.ownerRef, owner)
  const { finalizer } = options
  const addFinalizer = finalizer === undefined ? undefined : { finalizers: [finalizer] }
  const removeFinalizer =
    finalizer === undefined ? undefined : { '$deleteFromPrimitiveList/finalizers': [finalizer] }
  for (const object of adopt) {
    const { name, namespace, uid } = object.metadata
    const body = { metadata: { ownerReferences: [reference], uid, ...addFinalizer } }
    const where = { namespace, name }
    const patched = yield* options.client.patch(options.objectRef, where, 'strategic-merge', body)
    if (patched.ok) all.push(patched.value)
    else if (!isNotFound(patched.error)) return patched
  }
  for (const object of release) {
    const { name, namespace, uid } = object.metadata
    const dropped = { $patch: 'delete', uid: owner.metadata.uid }
    const body = { metadata: { ownerReferences: [dropped], uid, ...removeFinalizer } }
    const where = { namespace, name }
    const patched = yield* options.client.patch(options.objectRef, where, 'strategic-merge', body)
    if (patched.ok) continue
    const { reason } = patched.error
    if (reason !== 'NotFound' && reason !== 'Invalid') return patched
  }
  return { ok: true, value: all }
}

/**
 * Rereads an owner from the API server before it adopts orphans. Returns an error if the owner was
 * deleted or replaced, and undefined if adoption may proceed.
 */
function* checkCanAdopt<O extends KubeObject, T extends KubeObject>(
  options: ClaimOptions<O, T>,
  owner: O,
): Task<ApiError | undefined> {
  const { namespace, name, uid } = owner.metadata
  const fresh = yield* options.client.get(options.ownerRef, { namespace, name })
  if (!fresh.ok) return fresh.error
  const { metadata } = fresh.value
  if (metadata.uid !== uid) {
    return localError(
      `original ${options.ownerRef.kind} ${namespace}/${name} is gone: got uid ${metadata.uid}, wanted ${uid}`,
    )
  }
  if (metadata.deletionTimestamp) {
    return localError(`${namespace}/${name} has just been deleted at ${metadata.deletionTimestamp}`)
  }
  return undefined
}

/**
 * Whether the selector is empty and therefore matches every object, which is never intended for a
 * workload.
 */
export function selectsEverything(selector: LabelSelector | undefined): boolean {
  if (!selector) return false
  return (
    Object.keys(selector.matchLabels ?? {}).length === 0 &&
    (selector.matchExpressions ?? []).length === 0
  )
}
