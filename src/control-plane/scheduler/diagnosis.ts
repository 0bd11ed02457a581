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

function formatPreemptionMessage(outcome: PreemptionOutcome, nodes: number): string {
  if (outcome.type === 'nominated') return ''
  const prefix = ' no new claims to deallocate, preemption:'
  if (outcome.type === 'not eligible') return `${prefix} ${outcome.why}`
  const reasons = formatReasonCounts(outcome.reasons.values())
  return `${prefix} 0/${nodes} nodes are available: ${reasons}.`
}

/**
 * Formats the message of the FailedScheduling Event and the PodScheduled condition, like upstream's
 * `FitError`. After a PreFilter rejection, upstream's PostFilter finds no cycle state and appends
 * `not found`; that is reproduced because users search for the exact message.
 */
export function unschedulableMessage(
  { nodes, podRejection, rejected }: SchedulingDecision,
  preemption: PreemptionOutcome | undefined,
): string {
  if (nodes === 0) return noNodesMessage
  const prefix = `0/${nodes} nodes are available:`
  if (podRejection) return `${prefix} ${podRejection.reason}. not found`
  const reasons: (readonly string[])[] = []
  for (const rejection of rejected.values()) reasons.push(rejection.reasons)
  const reason = reasons.length > 0 ? ` ${formatReasonCounts(reasons)}.` : ''
  return prefix + reason + (preemption ? formatPreemptionMessage(preemption, nodes) : '')
}
