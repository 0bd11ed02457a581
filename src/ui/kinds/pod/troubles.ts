import type { Pod } from '../../../api/generated/core-v1'
import { formatCount, pluralize } from '../../base/words'
import { podView } from './state'

const TROUBLED = ['failed', 'backing-off', 'unscheduled', 'unknown']

export const isFailing = (pod: Pod) => podView(pod, { nodeReady: 'True' }).state === 'backing-off'

/**
 * Returns a suffix for a workload's status sentence that names its first failing pod, such as `
 * web-1: CrashLoopBackOff.` Empty if no pod has a problem.
 */
export function troublesText(pods: readonly Pod[]): string {
  const found = pods.flatMap((pod) => {
    const { state, word } = podView(pod, { nodeReady: 'True' })
    return TROUBLED.includes(state) ? [`${pod.metadata.name}: ${word}`] : []
  })
  const more = found.length - 1
  if (more < 0) return ''
  const rest =
    more > 0 ? ` ${formatCount(more, 'more pod')} ${pluralize(more, 'has')} problems.` : ''
  return ` ${found[0]}.${rest}`
}
