import type { Pod } from '../../api/generated/core-v1'
import {
  matchesLabels,
  type Requirements,
  selectorRequirements,
} from '../../api/machinery/selectors'
import type { ClusterInfo } from './framework'
import type { NodeInfo, PodInfo } from './node-info'

/** The parts of a PodDisruptionBudget that preemption uses. */
export interface DisruptionBudget {
  readonly namespace: string
  readonly selector: Requirements
  readonly disruptionsAllowed: number
  /** The budget's `status.disruptedPods`: the pods whose disruption is already counted, by name. */
  readonly disrupted: { readonly [pod: string]: unknown }
}

/**
 * Returns the PodDisruptionBudgets of the namespaces that have pods on a node. A budget with a
 * missing or empty selector is ignored.
 */
export function budgetsFor({ listers }: ClusterInfo, node: NodeInfo): readonly DisruptionBudget[] {
  const budgets: DisruptionBudget[] = []
  const namespaces = new Set<string>()
  for (const { pod } of node.pods.values()) namespaces.add(pod.metadata.namespace ?? '')
  for (const namespace of namespaces) {
    for (const { spec, status } of listers.budgets.byIndex('namespace', namespace)) {
      const selector = selectorRequirements(spec.selector) ?? []
      if (selector.length === 0) continue
      const { disruptionsAllowed = 0, disruptedPods = {} } = status ?? {}
      budgets.push({ namespace, selector, disruptionsAllowed, disrupted: disruptedPods })
    }
  }
  return budgets
}

function covers(budget: DisruptionBudget, { metadata }: Pod): boolean {
  return (
    budget.namespace === metadata.namespace &&
    matchesLabels(budget.selector, metadata.labels) &&
    !Object.hasOwn(budget.disrupted, metadata.name)
  )
}

/**
 * Splits pods into those whose eviction would violate a budget and the rest, like upstream's
 * `filterPodsWithPDBViolation`. The pods use up the allowed disruptions in the order given.
 */
export function partitionByBudgetViolation(
  budgets: readonly DisruptionBudget[],
  pods: readonly PodInfo[],
): { readonly protectedPods: readonly PodInfo[]; readonly others: readonly PodInfo[] } {
  const remaining = budgets.map(({ disruptionsAllowed }) => disruptionsAllowed)
  const protectedPods: PodInfo[] = []
  const others: PodInfo[] = []
  for (const info of pods) {
    let violates = false
    for (const [index, budget] of budgets.entries()) {
      if (!covers(budget, info.pod)) continue
      remaining[index] = (remaining[index] as number) - 1
      if ((remaining[index] as number) < 0) violates = true
    }
    ;(violates ? protectedPods : others).push(info)
  }
  return { protectedPods, others }
}
