// The cluster autoscaler's scale-down budgets: how many nodes are removed at a time.
import type { InstanceGroup } from '../provider/api'

/**
 * --max-scale-down-parallelism, which limits the removal of empty nodes. Nodes with pods are
 * drained one at a time (--max-drain-parallelism).
 */
const emptyAtOnceMax = 10

interface Candidate {
  readonly group: InstanceGroup
  /** The pods that must be rescheduled if the node is removed. */
  readonly pods: readonly unknown[]
}

/**
 * Chooses which of the nodes that are due for removal to remove now, empty nodes first. `spareOf`
 * returns how many nodes a group can lose, and `isDraining` is true while another node is being
 * drained.
 */
export function nextRemovals<T extends Candidate>(
  due: readonly T[],
  spareOf: (group: InstanceGroup) => number,
  isDraining: boolean,
): readonly T[] {
  const empty = limitToSpare(
    due.filter(({ pods }) => pods.length === 0),
    spareOf,
  )
  if (empty.length > 0) return empty.slice(0, emptyAtOnceMax)
  return isDraining ? [] : limitToSpare(due, spareOf).slice(0, 1)
}

/** Trims the scale-down candidates so that no node group would drop below its minimum size. */
function limitToSpare<T extends Candidate>(
  nodes: readonly T[],
  spareOf: (group: InstanceGroup) => number,
): readonly T[] {
  const taken = new Map<InstanceGroup, number>()
  return nodes.filter(({ group }) => {
    const before = taken.get(group) ?? 0
    taken.set(group, before + 1)
    return before < spareOf(group)
  })
}
