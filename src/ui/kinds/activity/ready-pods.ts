import type { Pod } from '../../../api/generated/core-v1'
import type { ActivityContext } from './activity-context'

export function isReady(pod: Pod): boolean {
  return pod.status?.conditions?.some((c) => c.type === 'Ready' && c.status === 'True') === true
}

/**
 * Returns the virtual time at which the last of these pods became ready, capped at the current
 * time.
 */
export function readyTime(pods: readonly Pod[], context: ActivityContext): number {
  const timestamps = pods.flatMap(({ status }) => {
    const ready = status?.conditions?.find(({ type }) => type === 'Ready')
    return ready?.status === 'True' && ready.lastTransitionTime ? [ready.lastTransitionTime] : []
  })
  const latest = timestamps.sort().at(-1)
  return latest ? Math.min(context.now, context.timeOf(latest)) : context.now
}
