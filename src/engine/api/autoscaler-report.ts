// What the HorizontalPodAutoscaler controller has decided, beyond an autoscaler's status. Only the
// controller's memory holds it, so it is reset when another controller manager becomes the
// leader. All times are virtual microseconds.

/** The result of one entry of `spec.metrics`. */
export interface MetricReading {
  /** The resource, such as `cpu`, or the name of a custom or external metric. */
  readonly name: string
  /** The container of a ContainerResource metric. */
  readonly container?: string | undefined
  /**
   * The unit of `target` and `current`: percent of the pods' requests, or thousandths of the
   * metric's own unit, such as millicores or thousandths of a byte.
   */
  readonly unit: 'percent' | 'milli'
  readonly target: number
  /** The average of the ready pods. Undefined if the metric failed. */
  readonly current?: number | undefined
  /** The number of replicas that this metric calls for. Undefined if the metric failed. */
  readonly replicas?: number | undefined
  /** Whether `current` is too close to `target` to change the number of replicas. */
  readonly isWithinTolerance?: boolean | undefined
  /** The number of pods that are not ready or have no metrics yet, which dampen a change. */
  readonly unmeasuredPods?: number | undefined
  /** The message of the warning event, if the metric failed. */
  readonly error?: string | undefined
}

export function isAboveTarget({ current = 0, target }: MetricReading): boolean {
  return current > target
}

/** The reasons of the conditions that keep an autoscaler from following its recommendation. */
export type AutoscalerLimit =
  | 'ScaleDownStabilized'
  | 'ScaleUpStabilized'
  | 'ScaleDownLimit'
  | 'ScaleUpLimit'
  | 'TooFewReplicas'
  | 'TooManyReplicas'

/** The result of one sync. */
export interface AutoscalerDecision {
  readonly at: number
  /** The target's `spec.replicas` before the sync. */
  readonly currentReplicas: number
  /** The target's `spec.replicas` after the sync. */
  readonly desiredReplicas: number
  /** Empty if the sync fetched no metrics, as when the target was outside the bounds. */
  readonly metrics: readonly MetricReading[]
  /** The number of replicas that the metrics call for. Undefined if they gave no usable result. */
  readonly recommendation?: number | undefined
  /** Why `desiredReplicas` differs from `recommendation`. Undefined if it doesn't. */
  readonly limit?: AutoscalerLimit | undefined
}

export interface AutoscalerReport {
  /** The latest syncs that could read the target's scale, oldest first. */
  readonly decisions: readonly AutoscalerDecision[]
  readonly nextSyncAt: number
  /** The next resize, if the recommendation stays as it is. Undefined if there would be none. */
  readonly forecast?: { readonly at: number; readonly replicas: number } | undefined
}
