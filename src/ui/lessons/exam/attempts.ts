// Counts a student's attempts at an exam, under the rules of a class or a link.
import type { AttemptReport } from '#teaching/lessons/exam/attempt'
import { type ClassRules, exclusionOf } from '#teaching/lessons/exam/class-rules'
import { type Attempts, type LessonProgress, mergeAttempts } from '../progress-format'

type Changes = Partial<LessonProgress>

const noAttempts: Attempts = { count: 0, wereSolutionsShown: false }

const roundOf = ({ rules }: LessonProgress): number => rules?.round ?? 0

/** Only a later round gives new attempts. A teacher's other browser may send an earlier one. */
export function receiveRules(progress: LessonProgress, rules: ClassRules): Changes {
  if (rules.round > roundOf(progress)) return { rules, roundAttempts: noAttempts }
  const { attempts = noAttempts, roundAttempts = attempts } = progress
  // The class's review also reaches a student who has already left their own, to try again.
  const isReview = !rules.hidesSolutions && roundAttempts.count > 0
  return {
    rules: { ...rules, round: roundOf(progress) },
    roundAttempts: isReview ? { ...roundAttempts, wereSolutionsShown: true } : roundAttempts,
  }
}

/** Combines one student's progress from two computers. The later round wins. */
export function mergeRounds(local: LessonProgress, added: LessonProgress): Changes {
  if (roundOf(local) > roundOf(added)) return {}
  const own = roundOf(local) === roundOf(added) ? local : undefined
  const roundAttempts = mergeAttempts(own?.roundAttempts, added.roundAttempts)
  return { rules: own?.rules ?? added.rules, roundAttempts }
}

/** A link can't override the rules of a class. */
export const isLimited = ({ rules, allowsOneAttempt = false }: LessonProgress): boolean =>
  rules?.allowsOneAttempt ?? allowsOneAttempt

export function canStartAttempt(progress: LessonProgress): boolean {
  const { rules, attempts = noAttempts, roundAttempts = attempts } = progress
  return !isLimited(progress) || (rules?.countsPractice ? attempts : roundAttempts).count === 0
}

/** Whether the teacher has set the exam since the latest attempt began. */
export const isPracticing = ({ sitting, rules }: LessonProgress): boolean =>
  sitting !== undefined && exclusionOf(sitting.attempt, rules) === 'practice'

export function nextAttempt(progress: LessonProgress): AttemptReport {
  const { rules, attempts = noAttempts, roundAttempts = attempts } = progress
  return {
    number: attempts.count + 1,
    wereSolutionsShown: attempts.wereSolutionsShown,
    ...(rules && { round: rules.round, isAfterReview: roundAttempts.wereSolutionsShown }),
  }
}

export function startAttempt(progress: LessonProgress, isTimed: boolean): Changes {
  const { attempts = noAttempts, roundAttempts } = progress
  const attempt = nextAttempt(progress)
  return {
    sitting: { startedAtMs: Date.now(), isTimed, isOver: false, task: 0, flagged: [], attempt },
    attempts: { ...attempts, count: attempts.count + 1 },
    roundAttempts: roundAttempts && { ...roundAttempts, count: roundAttempts.count + 1 },
  }
}

/** Records that the latest attempt's review is open. `hasSolutions` is about the exam's text. */
export function recordReview(progress: LessonProgress, hasSolutions: boolean): Changes {
  const { rules, attempts, roundAttempts } = progress
  const wereSolutionsShown = hasSolutions && !rules?.hidesSolutions
  const isInRound = wereSolutionsShown && roundAttempts && !isPracticing(progress)
  return {
    attempts: mergeAttempts(attempts, { count: 1, wereSolutionsShown }),
    roundAttempts: isInRound ? { ...roundAttempts, wereSolutionsShown } : roundAttempts,
  }
}
