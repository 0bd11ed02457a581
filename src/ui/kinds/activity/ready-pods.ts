import type { Pod } from '../../../api/generated/core-v1'
import { readyCondition } from '../../../api/machinery/conditions'
import type { ActivityContext } from './activity-context'

/**
 * Returns the virtual time at which the last of these pods became ready, capped at the current
 * time.
 */
export function readyTime(pods: readonly Pod[], context: ActivityContext): number {
  const timestamps = pods.flatMap((pod) => {
    const ready = readyCondition(pod)
    return ready?.status === 'True' && ready.lastTransitionTime ? [ready.lastTransitionTime] : []
  })
  const latest = timestamps.sort().at(-1)
  return latest ? Math.min(context.now, context.timeOf(latest)) : context.now
}
