import type { OwnerReference } from '../../../api/generated/meta-v1'
import type { KubeObject } from '../../../api/object'
import type { DeleteOptions } from '../../../client/api-client'
import { foregroundFinalizer, orphanFinalizer } from './graph'

/**
 * The state of a referenced owner on the API server. Upstream's `classifyReferences` calls these
 * dangling, solid and waitingForDependentsDeletion.
 */
export type OwnerState = 'absent' | 'solid' | 'waiting'

/**
 * Classifies an owner as read from the API server. `waiting` means that it is in foreground
 * deletion, waiting for its dependents.
 */
export function ownerState(owner: KubeObject | undefined, uid: string): OwnerState {
  if (!owner || owner.metadata.uid !== uid) return 'absent'
  const { deletionTimestamp, finalizers } = owner.metadata
  return deletionTimestamp && finalizers?.includes(foregroundFinalizer) ? 'waiting' : 'solid'
}

export type CollectionAction =
  | { readonly type: 'keep' }
  /**
   * The object has a live owner and is kept, but its references to the owners in `uids` are
   * removed.
   */
  | { readonly type: 'unlink'; readonly uids: readonly string[] }
  | { readonly type: 'delete'; readonly policy: NonNullable<DeleteOptions['propagationPolicy']> }

/**
 * Decides whether to keep or delete an object, or to remove some of its owner references. `states`
 * is in the order of its owner references.
 */
export function planCollection(
  object: KubeObject,
  states: readonly OwnerState[],
  hasDependents: boolean,
): CollectionAction {
  const owners: readonly OwnerReference[] = object.metadata.ownerReferences ?? []
  if (owners.length === 0) return { type: 'keep' }
  if (states.includes('solid')) {
    const uids = owners.filter((_, i) => states[i] !== 'solid').map(({ uid }) => uid)
    return uids.length === 0 ? { type: 'keep' } : { type: 'unlink', uids }
  }
  if (states.includes('waiting') && hasDependents) return { type: 'delete', policy: 'Foreground' }
  const { finalizers = [] } = object.metadata
  if (finalizers.includes(orphanFinalizer)) return { type: 'delete', policy: 'Orphan' }
  if (finalizers.includes(foregroundFinalizer)) return { type: 'delete', policy: 'Foreground' }
  return { type: 'delete', policy: 'Background' }
}

/**
 * Builds a strategic merge patch that removes an object's references to the owners with these uids.
 */
export function removeOwnerRefsPatch(uid: string, owners: readonly string[]): object {
  const ownerReferences = owners.map((owner) => ({ $patch: 'delete', uid: owner }))
  return { metadata: { uid, ownerReferences } }
}
