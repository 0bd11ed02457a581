// The conditions of a HorizontalPodAutoscaler, with upstream's reasons and messages.
import type { AutoscalerLimit } from '../../../api/autoscaler-report'
import type { HorizontalPodAutoscalerCondition } from '../../../api/generated/autoscaling-v2'

export type ScaleCondition = Required<Omit<HorizontalPodAutoscalerCondition, 'lastTransitionTime'>>

const conditionOfType =
  (type: string) =>
  (isTrue: boolean, reason: string, message: string): ScaleCondition => ({
    type,
    status: isTrue ? 'True' : 'False',
    reason,
    message,
  })

export const ableToScale = conditionOfType('AbleToScale')
export const scalingActive = conditionOfType('ScalingActive')
const scalingLimited = conditionOfType('ScalingLimited')

const messages = {
  ReadyForNewScale: 'recommended size matches current size',
  ScaleDownStabilized:
    'recent recommendations were higher than current one, applying the highest recent recommendation',
  ScaleUpStabilized:
    'recent recommendations were lower than current one, applying the lowest recent recommendation',
  DesiredWithinRange: 'the desired count is within the acceptable range',
  ScaleDownLimit: 'the desired replica count is decreasing faster than the maximum scale rate',
  ScaleUpLimit: 'the desired replica count is increasing faster than the maximum scale rate',
  TooFewReplicas: 'the desired replica count is less than the minimum replica count',
  TooManyReplicas: 'the desired replica count is more than the maximum replica count',
}

/** The conditions that report the stabilization and the limits of a recommendation. */
export function normalizationConditions(
  stabilizedBy: AutoscalerLimit | undefined,
  limitedBy: AutoscalerLimit | undefined,
): readonly ScaleCondition[] {
  const able = stabilizedBy ?? 'ReadyForNewScale'
  const limited = limitedBy ?? 'DesiredWithinRange'
  return [
    ableToScale(true, able, messages[able]),
    scalingLimited(limitedBy !== undefined, limited, messages[limited]),
  ]
}

/**
 * Applies the updates in order. A condition keeps its transition time if its status is unchanged.
 */
export function withConditions(
  conditions: readonly HorizontalPodAutoscalerCondition[] = [],
  updates: readonly ScaleCondition[],
  now: string,
): readonly HorizontalPodAutoscalerCondition[] {
  const byType = new Map(conditions.map((condition) => [condition.type, condition]))
  for (const { type, status, reason, message } of updates) {
    const old = conditions.find((condition) => condition.type === type)
    const lastTransitionTime = old?.status === status ? old.lastTransitionTime : now
    byType.set(type, { type, status, lastTransitionTime, reason, message })
  }
  return [...byType.values()]
}
