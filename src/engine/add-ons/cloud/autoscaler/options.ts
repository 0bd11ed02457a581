import type { ExpanderName } from '../../../lab/spec/spec'
import { type Micros, minutes, seconds } from '../../../sim/time'
import type { AnnotationSupport } from '../unsimulated-annotations'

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
  readonly scaleDownUnreadyTime: Micros
  readonly scaleDownUtilizationThreshold: number
  readonly skipNodesWithSystemPods: boolean
  readonly skipNodesWithLocalStorage: boolean
  readonly maxNodeProvisionTime: Micros
  readonly okTotalUnreadyCount: number
  readonly maxTotalUnreadyPercentage: number
}

export const defaultAutoscaler: AutoscalerSettings = {
  bounds: {},
  expander: 'least-waste',
  scanInterval: seconds(10),
  scaleDownEnabled: true,
  scaleDownDelayAfterAdd: minutes(10),
  scaleDownDelayAfterFailure: minutes(3),
  scaleDownUnneededTime: minutes(10),
  scaleDownUnreadyTime: minutes(20),
  scaleDownUtilizationThreshold: 0.5,
  skipNodesWithSystemPods: true,
  skipNodesWithLocalStorage: true,
  maxNodeProvisionTime: minutes(15),
  okTotalUnreadyCount: 3,
  maxTotalUnreadyPercentage: 45,
}

/** The annotations on pods and Nodes that configure the cluster autoscaler. */
export const autoscalerAnnotations: AnnotationSupport = {
  prefixes: ['cluster-autoscaler.kubernetes.io/'],
  simulated: `
    cluster-autoscaler.kubernetes.io/pod-scale-up-delay
    cluster-autoscaler.kubernetes.io/safe-to-evict
    cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes
    cluster-autoscaler.kubernetes.io/scale-down-disabled
  `,
}
