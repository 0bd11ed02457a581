import type { SchedulingDecision } from './cycle'

/**
 * Counts and formats rejection reasons in kube-scheduler's order, such as `1 Insufficient cpu, 2
 * node(s) were unschedulable`.
 */
export function formatReasonCounts(all: Iterable<readonly string[]>): string {
  const counts = new Map<string, number>()
  for (const reasons of all) {
    for (const reason of reasons) counts.set(reason, (counts.get(reason) ?? 0) + 1)
  }
  const parts = [...counts].map(([reason, count]) => `${count} ${reason}`)
  return parts.sort().join(', ')
}

/** The outcome of a preemption attempt. */
export type PreemptionOutcome =
  | { readonly type: 'nominated' }
  | { readonly type: 'not eligible'; readonly why: string }
  /** Preemption cannot make the pod fit on any node. `reasons` is keyed by node name. */
  | { readonly type: 'impossible'; readonly reasons: ReadonlyMap<string, readonly string[]> }

const noNodesMessage = 'no nodes available to schedule pods'

export const noClaimsMessage = 'no new claims to deallocate'

function formatPreemptionMessage(outcome: PreemptionOutcome, nodes: number): string {
  if (outcome.type === 'nominated') return ''
  const prefix = 'preemption:'
  if (outcome.type === 'not eligible') return `${prefix} ${outcome.why}`
  const reasons = formatReasonCounts(outcome.reasons.values())
  return `${prefix} 0/${nodes} nodes are available: ${reasons}.`
}

/**
 * Formats the message of the FailedScheduling Event and the PodScheduled condition, like upstream's
 * `FitError`. `claimsMessage` is from the PostFilter of DynamicResources, and empty if that is off.
 */
export function unschedulableMessage(
  { nodes, podRejection, rejected }: SchedulingDecision,
  preemption: PreemptionOutcome | undefined,
  claimsMessage = noClaimsMessage,
): string {
  if (nodes === 0) return noNodesMessage
  const prefix = `0/${nodes} nodes are available:`
  const reasons = [...rejected.values()].map((rejection) => rejection.reasons)
  const reason = podRejection?.reason ?? formatReasonCounts(reasons)
  const message = reason ? `${prefix} ${reason}.` : prefix
  if (preemption?.type === 'nominated') return message
  const postFilter = [claimsMessage, preemption && formatPreemptionMessage(preemption, nodes)]
  return `${message} ${postFilter.filter(Boolean).join(', ')}`.trimEnd()
}
