import type { ExpanderName } from '../../../lab/spec'
import type { InstanceGroup } from '../provider/api'
import type { ScaleUpPlan } from './scale-up'

/** A group that could grow for pending pods. */
export interface ScaleUpOption {
  readonly group: InstanceGroup
  readonly plan: ScaleUpPlan
  /** Idle parts of the processors and of the memory that its new nodes would have, added up. */
  readonly waste: number
}

/** The lower, the better. */
const scores: { readonly [name in ExpanderName]: (option: ScaleUpOption) => number } = {
  'least-waste': ({ waste }) => waste,
  'most-pods': ({ plan }) => -plan.helped.length,
  'least-nodes': ({ plan }) => plan.count,
  price: ({ plan, group }) => plan.count * group.millsPerHour,
  random: () => 0,
}

/** Those that the expander finds best; of several, one is taken at random. */
export function bestOptions(
  expander: ExpanderName,
  options: readonly ScaleUpOption[],
): readonly ScaleUpOption[] {
  const scored = options.map((option) => [scores[expander](option), option] as const)
  const best = Math.min(...scored.map(([score]) => score))
  return scored.flatMap(([score, option]) => (score === best ? [option] : []))
}
