// The cluster autoscaler's `expander` package, which chooses the node group to scale up.
import type { ExpanderName } from '../../../lab/spec/spec'
import type { InstanceGroup } from '../provider/api'
import type { ScaleUpPlan } from './scale-up'

/** A node group that could be scaled up for the pending pods. */
export interface ScaleUpOption {
  readonly group: InstanceGroup
  readonly plan: ScaleUpPlan
  /** The unrequested fraction of CPU plus the unrequested fraction of memory on the new nodes. */
  readonly waste: number
}

/** The scoring function of each expander. The option with the lowest score wins. */
const scores: { readonly [name in ExpanderName]: (option: ScaleUpOption) => number } = {
  'least-waste': ({ waste }) => waste,
  'most-pods': ({ plan }) => -plan.helped.length,
  'least-nodes': ({ plan }) => plan.count,
  price: ({ plan, group }) => plan.count * group.millsPerHour,
  random: () => 0,
}

/**
 * Returns the scale-up options that tie for the expander's best score. The caller picks one at
 * random.
 */
export function bestOptions(
  expander: ExpanderName,
  options: readonly ScaleUpOption[],
): readonly ScaleUpOption[] {
  const scored = options.map((option) => [scores[expander](option), option] as const)
  const best = Math.min(...scored.map(([score]) => score))
  return scored.flatMap(([score, option]) => (score === best ? [option] : []))
}
