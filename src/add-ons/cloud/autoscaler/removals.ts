import type { InstanceGroup } from '../provider/api'

/** --max-scale-down-parallelism. Of nodes that have to be drained, --max-drain-parallelism is one. */
const emptyAtOnceMax = 10

interface Candidate {
  readonly group: InstanceGroup
  /** Those that have to go elsewhere. */
  readonly pods: readonly unknown[]
}

/**
 * Which nodes are given back now, of those that were not needed for long: empty ones before any whose
 * pods would have to move. `spareOf` tells how many a group can do without, `isDraining` whether pods of
 * another node are on their way.
 */
export function nextRemovals<T extends Candidate>(
  due: readonly T[],
  spareOf: (group: InstanceGroup) => number,
  isDraining: boolean,
): readonly T[] {
  const empty = spared(
    due.filter(({ pods }) => pods.length === 0),
    spareOf,
  )
  if (empty.length > 0) return empty.slice(0, emptyAtOnceMax)
  return isDraining ? [] : spared(due, spareOf).slice(0, 1)
}

function spared<T extends Candidate>(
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
