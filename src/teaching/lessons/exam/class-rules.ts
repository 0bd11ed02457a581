// The rules of an exam in a live class. The teacher's record and the student's page both apply them.
import { boolean, count, fields } from '#engine/lab/commands/checks'
import type { AttemptReport } from './attempt'

export interface ClassRules {
  /**
   * How often the teacher has set the exam. An attempt reports the round in which it began, so its
   * round depends neither on a clock nor on when its result arrives.
   */
  readonly round: number
  readonly allowsOneAttempt: boolean
  /** Only changes what students see, so that showing the solutions changes no grade. */
  readonly hidesSolutions: boolean
  /** Whether an attempt counts if the student has seen the solutions earlier in its round. */
  readonly countsAfterReview: boolean
  /** Whether the attempts of earlier rounds count. */
  readonly countsPractice: boolean
}

/** Until the teacher sets an exam, the best of all attempts counts. */
export const openRules: ClassRules = {
  round: 0,
  allowsOneAttempt: false,
  hidesSolutions: false,
  countsAfterReview: true,
  countsPractice: false,
}

export const validateRules = fields({
  round: count,
  allowsOneAttempt: boolean,
  hidesSolutions: boolean,
  countsAfterReview: boolean,
  countsPractice: boolean,
})

/** Undefined if the rules are missing or damaged. */
export const parseRules = (json: unknown): ClassRules | undefined =>
  validateRules(json) ? undefined : (json as ClassRules)

/** Why an attempt earns no grade. */
export type Exclusion = 'practice' | 'afterReview'

/** Undefined if the attempt can count. */
export function exclusionOf(
  attempt: AttemptReport | undefined,
  rules: ClassRules = openRules,
): Exclusion | undefined {
  if ((attempt?.round ?? 0) < rules.round && !rules.countsPractice) return 'practice'
  return attempt?.isAfterReview && !rules.countsAfterReview ? 'afterReview' : undefined
}

export const EXCLUSION_TEXTS: Readonly<Record<Exclusion, string>> = {
  practice: "Practice before the exam was set doesn't count.",
  afterReview: "Retakes after seeing the solutions don't count.",
}

export function describeRules(rules: ClassRules): string {
  const sentences = [
    rules.allowsOneAttempt ? 'One attempt.' : 'Best attempt.',
    rules.hidesSolutions ? 'Solutions left out.' : 'Solutions shown.',
    !rules.allowsOneAttempt && !rules.countsAfterReview && EXCLUSION_TEXTS.afterReview,
    rules.round > 1 && `Set ${rules.round} times.`,
    (rules.countsPractice || rules.round === 0) && 'Practice counts.',
  ]
  return sentences.filter(Boolean).join(' ')
}
