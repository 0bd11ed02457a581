// A student's attempts at one exam: the variant of each, and what its result reports about the earlier ones.
import { isPlainObject } from '#engine/std/plain-object'
import { variantFor } from '../format/variant-number'

/** What the student's page knew when an attempt started. No replay can confirm it. */
export interface AttemptReport {
  /** Counts from 1, and includes untimed attempts. */
  readonly number: number
  /** Whether the review of an earlier attempt had shown solutions or explanations. */
  readonly wereSolutionsShown: boolean
  /** The `round` of the class's rules. Undefined if the page had received no rules. */
  readonly round?: number
  /** Like `wereSolutionsShown`, but only within that round. */
  readonly isAfterReview?: boolean
}

/** The first attempt has the learner's own number, as a lesson does. */
export function variantOfAttempt(learnerVariant: number, attempt: number): number {
  return attempt === 1 ? learnerVariant : variantFor(`${learnerVariant} ${attempt}`)
}

/** Undefined if the report is missing or damaged. */
export function parseAttemptReport(json: unknown): AttemptReport | undefined {
  const { number, wereSolutionsShown, round, isAfterReview } = isPlainObject(json) ? json : {}
  if (typeof number !== 'number' || !Number.isSafeInteger(number) || number < 1) return undefined
  const inClass = typeof round === 'number' && { round, isAfterReview: isAfterReview === true }
  return { number, wereSolutionsShown: wereSolutionsShown === true, ...inClass }
}

/** Returns a sentence for the teacher. */
export function describeAttempt(attempt: AttemptReport | undefined): string {
  if (!attempt) return "The attempt's number isn't recorded."
  const solutions = attempt.wereSolutionsShown ? 'solutions' : 'no solutions'
  return `Self-reported: attempt ${attempt.number}, ${solutions} shown before.`
}
