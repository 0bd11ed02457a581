import type { ExpanderName } from '../../../lab/spec'
import { type Micros, minutes, seconds } from '../../../sim/time'

/** The cluster autoscaler's flags, as in upstream's `AutoscalingOptions`. */
export interface AutoscalerSettings {
  /** --nodes: the minimum and maximum size of each group, overriding the provider's values. */
  readonly bounds: { readonly [group: string]: { readonly min: number; readonly max: number } }
  /** --expander: the strategy for choosing which group to scale up. */
  readonly expander: ExpanderName
  readonly scanInterval: Micros
  readonly scaleDownEnabled: boolean
  readonly scaleDownDelayAfterAdd: Micros
  readonly scaleDownDelayAfterFailure: Micros
  readonly scaleDownUnneededTime: Micros
  readonly scaleDownUtilizationThreshold: number
  readonly skipNodesWithSystemPods: boolean
  readonly skipNodesWithLocalStorage: boolean
}

export const defaultAutoscaler: AutoscalerSettings = {
  bounds: {},
  expander: 'least-waste',
  scanInterval: seconds(10),
  scaleDownEnabled: true,
  scaleDownDelayAfterAdd: minutes(10),
  scaleDownDelayAfterFailure: minutes(3),
  scaleDownUnneededTime: minutes(10),
  scaleDownUtilizationThreshold: 0.5,
  skipNodesWithSystemPods: true,
  skipNodesWithLocalStorage: true,
}
