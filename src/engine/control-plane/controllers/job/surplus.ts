import type { Job } from '../../../api/generated/batch-v1'
import type { Pod } from '../../../api/generated/core-v1'
import { leastUsefulFirst } from '../pod-ranking'
import { isIndexed, validIndexOf } from './indexes'

/**
 * Chooses at least `count` of a Job's active pods to delete. For an Indexed Job, these always
 * include the pods without a valid index and all but the best pod of each index. Upstream's
 * `activePodsForRemoval`.
 */
export function surplusPods(job: Job, active: readonly Pod[], count: number): readonly Pod[] {
  const ranked = [...active].sort(leastUsefulFirst)
  if (!isIndexed(job)) return ranked.slice(0, count)
  const best = new Map<number, Pod>()
  for (const pod of ranked) {
    const index = validIndexOf(pod, job)
    if (index !== undefined) best.set(index, pod)
  }
  const needed = new Set(best.values())
  const surplus = ranked.filter((pod) => !needed.has(pod))
  const others = ranked.filter((pod) => needed.has(pod))
  return surplus.concat(others.slice(0, Math.max(0, count - surplus.length)))
}
