import type { Cell } from '../pods/cell-allocator'
import type { RevisionMark } from '../pods/pod-revisions'

/**
 * Returns the revision shared by a stack's pods. Undefined for the overflow stack, or if the
 * workload has only one revision.
 */
export function stackRevision({ pods, name }: Cell): RevisionMark | undefined {
  return name === '' ? undefined : pods[0]?.revision
}
