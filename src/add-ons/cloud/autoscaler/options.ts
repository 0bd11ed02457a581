import type { ExpanderName } from '../../../lab/spec'
import { type Micros, minutes, seconds } from '../../../sim/time'

/** Flags of the cluster autoscaler, with their defaults. */
export interface AutoscalerSettings {
  /** --nodes: bounds of a group, where they are not the provider's own. */
  readonly bounds: { readonly [group: string]: { readonly min: number; readonly max: number } }
  /** --expander: by what one of several groups is chosen. */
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
