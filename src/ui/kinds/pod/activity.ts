import type { Pod } from '#engine/api/generated/core-v1'
import { readyCondition } from '#engine/api/machinery/conditions'
import { containerViews } from './container-view'
import { BY_SEVERITY, podView } from './state'

/**
 * Returns the pod in the most severe state. Among equals, it is the one whose readiness changed or
 * whose container started last. Undefined if there are no pods.
 */
export function mostActivePod(
  pods: readonly Pod[],
  offMachines: readonly string[],
): Pod | undefined {
  const ranked = pods.map((pod) => {
    const isOff = offMachines.includes(pod.spec?.nodeName ?? '')
    const state = isOff ? 'off' : podView(pod, { nodeReady: 'True' }).state
    const starts = containerViews(pod).map(({ startedAt }) => startedAt)
    const times = [readyCondition(pod)?.lastTransitionTime, ...starts]
    const changedMs = Math.max(...times.map((time) => (time ? Date.parse(time) : 0)))
    return { pod, severity: BY_SEVERITY.indexOf(state), changedMs }
  })
  return ranked.sort((a, b) => a.severity - b.severity || b.changedMs - a.changedMs)[0]?.pod
}
