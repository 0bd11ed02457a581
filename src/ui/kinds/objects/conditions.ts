import type { KubeObject } from '#engine/api/object'
import type { Kind } from '../kind'

export interface ConditionLike {
  readonly type: string
  readonly status: string
  readonly reason?: string
  readonly message?: string
  readonly lastTransitionTime?: string
}

/** Returns `status.conditions` of an object of any kind. Undefined if it has none. */
export function conditionsOf(object: KubeObject): readonly ConditionLike[] | undefined {
  const conditions = (object as { status?: { conditions?: unknown } }).status?.conditions
  return Array.isArray(conditions) && conditions.every(isCondition) ? conditions : undefined
}

/** A custom resource's schema can give `status.conditions` any shape. */
function isCondition(value: unknown): value is ConditionLike {
  const { type, status, reason, message, lastTransitionTime } = (value ?? {}) as ConditionLike
  const optional = [reason, message, lastTransitionTime].map((field) => field ?? '')
  return [type, status, ...optional].every((field) => typeof field === 'string')
}

export function conditionOf(object: KubeObject, type: string): ConditionLike | undefined {
  return conditionsOf(object)?.find((condition) => condition.type === type)
}

/** Returns the condition of this type if its status is True, and otherwise undefined. */
export function trueCondition(object: KubeObject, type: string): ConditionLike | undefined {
  const condition = conditionOf(object, type)
  return condition?.status === 'True' ? condition : undefined
}

/** Completes a sentence with a condition's message or reason, if it has one, and a period. */
export function withReason(
  sentence: string,
  { message, reason }: Pick<ConditionLike, 'message' | 'reason'>,
): string {
  const why = (message || reason || '').replace(/\.$/, '')
  return why ? `${sentence}: ${why}.` : `${sentence}.`
}

export interface ConditionMeaning {
  /**
   * A sentence that explains the condition. Undefined if the Kind has no text for its type and
   * status.
   */
  readonly text?: string
  readonly tone: 'good' | 'bad' | 'unknown'
}

/** Explains a condition in plain words, and classifies it as good, bad or unknown. */
export function conditionMeaning(
  { conditions }: Kind,
  { type, status }: Pick<ConditionLike, 'type' | 'status'>,
): ConditionMeaning {
  const texts = conditions?.[type]
  if (status !== 'True' && status !== 'False') return { text: texts?.unknown, tone: 'unknown' }
  const isTrue = status === 'True'
  const tone = isTrue === (texts?.inverse !== true) ? 'good' : 'bad'
  return { text: texts && (isTrue ? texts.yes : texts.no), tone }
}
