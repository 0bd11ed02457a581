// kubectl's `PodDisruptionBudgetDescriber` and `PriorityClassDescriber`.
import type { PodDisruptionBudget } from '../../../api/generated/policy-v1'
import type { PriorityClass } from '../../../api/generated/scheduling-v1'
import type { Description } from './description'
import { pairsText, selectorText } from './values'

export function addDisruptionBudget(to: Description, budget: PodDisruptionBudget): void {
  const { metadata, spec = {}, status } = budget
  to.line(0, 'Name:', metadata.name).line(0, 'Namespace:', metadata.namespace)
  const { minAvailable, maxUnavailable, selector } = spec
  if (minAvailable !== undefined) to.line(0, 'Min available:', minAvailable)
  else if (maxUnavailable !== undefined) to.line(0, 'Max unavailable:', maxUnavailable)
  to.line(0, 'Selector:', selector ? selectorText(selector) : '<unset>').line(0, 'Status:')
  to.line(2, 'Allowed disruptions:', status?.disruptionsAllowed ?? 0)
  to.line(2, 'Current:', status?.currentHealthy ?? 0)
  to.line(2, 'Desired:', status?.desiredHealthy ?? 0)
  to.line(2, 'Total:', status?.expectedPods ?? 0)
}

export function addPriorityClass(to: Description, object: PriorityClass): void {
  const { metadata, value, globalDefault = false, preemptionPolicy, description = '' } = object
  to.line(0, 'Name:', metadata.name).line(0, 'Value:', value)
  to.line(0, 'GlobalDefault:', globalDefault).line(0, 'PreemptionPolicy:', preemptionPolicy)
  to.line(0, 'Description:', description).line(0, 'Annotations:', pairsText(metadata.annotations))
}
