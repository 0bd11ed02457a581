import type { SchedulingCycle, SchedulingDecision } from './cycle'
import { noClaimsMessage, unschedulableMessage } from './diagnosis'
import type { ClusterInfo } from './framework'
import type { PodInfo } from './node-info'
import { type Preemption, preempt } from './preemption'

/** Upstream's `RunPostFilterPlugins`, for a pod that fits on no node. */
export function runPostFilter(
  pod: PodInfo,
  decision: SchedulingDecision,
  { cluster, cycle }: { readonly cluster: ClusterInfo; readonly cycle: SchedulingCycle },
): { readonly message: string; readonly preemption?: Preemption } {
  const { podRejection, nodes } = decision
  const { postFilter } = cycle.profile
  let claimsMessage = ''
  if (postFilter.includes('DynamicResources')) {
    // After an earlier plugin's PreFilter rejection, upstream fails to find its cycle state.
    if (podRejection && podRejection.plugin !== 'DynamicResources') {
      return { message: unschedulableMessage(decision, undefined, 'not found') }
    }
    const hasClaims = !podRejection && pod.pod.spec.resourceClaims?.length
    claimsMessage =
      (hasClaims && cluster.devices?.postFilter(pod.pod, decision.filtered)) || noClaimsMessage
  }
  const canPreempt = nodes > 0 && postFilter.includes('DefaultPreemption')
  const preemption = canPreempt ? preempt(pod, cluster, decision, cycle) : undefined
  return { preemption, message: unschedulableMessage(decision, preemption?.outcome, claimsMessage) }
}
