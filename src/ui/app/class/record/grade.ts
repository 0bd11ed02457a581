// Decides one student's grade in one lesson or exam.
import { type ClassRules, exclusionOf, openRules } from '#teaching/lessons/exam/class-rules'
import { percentOf, type Score } from '#teaching/lessons/exam/score'
import type { ResultEntry } from './entries'

type Results = readonly ResultEntry[]

export interface Grade {
  readonly status:
    | 'Verified'
    | 'Waiting for replay'
    | 'Not verified'
    | "Can't be verified here"
    | 'Not counted'
    | 'Not finished'
    | 'Missing'
  /** Has only verified work. Undefined if there is none. */
  readonly score: Score | undefined
  /** The results that aren't verified, and could raise the score. */
  readonly unverified: Results
  readonly isExam: boolean
  /** The results to list, in the order of their arrival. */
  readonly results: Results
}

type Tally = Pick<Grade, 'score' | 'unverified'>

export const isPending = ({ steps, check }: ResultEntry) => steps !== undefined && !check
export const isRejected = ({ check }: ResultEntry) => check !== undefined && !check.score
const hasRun = ({ steps }: ResultEntry) => steps !== undefined
const isUnverified = ({ check }: ResultEntry) => !check?.score
const attemptOf = ({ sitting }: ResultEntry) => sitting?.attempt?.number ?? 1
const scoresOf = (results: Results) => results.flatMap(({ check }) => check?.score ?? [])

/** The replay decides. Until then, the student's report does. */
const isOfExam = ({ sitting, check }: ResultEntry) =>
  check?.score ? check.steps === undefined : sitting !== undefined

export function gradeOf(all: Results, rules: ClassRules = openRules): Grade {
  const isExam = all.some(isOfExam)
  const results = withoutOutdated(all, isExam).toSorted((a, b) => a.atMs - b.atMs)
  const ended = results.filter(hasRun)
  const tally = isExam ? tallyExam(countedAttempts(ended, rules)) : tallyLesson(ended)
  return { ...tally, status: statusOf(tally, results), isExam, results }
}

/** A result without a run only reports that work has begun, until that work's run arrives. */
function withoutOutdated(all: Results, isExam: boolean): Results {
  const ended = new Set(all.filter(hasRun).map(attemptOf))
  const isOpen = (begun: ResultEntry) => (!isExam || begun.sitting) && !ended.has(attemptOf(begun))
  return all.filter((result) => hasRun(result) || isOpen(result))
}

/** Untimed attempts count only if none is timed. The one attempt is the first that arrived. */
function countedAttempts(ended: Results, rules: ClassRules): Results {
  const allowed = ended.filter(({ sitting }) => !exclusionOf(sitting?.attempt, rules))
  const timed = allowed.filter(({ sitting }) => sitting?.isTimed)
  const candidates = timed.length > 0 ? timed : allowed
  return rules.allowsOneAttempt ? candidates.slice(0, 1) : candidates
}

/** An exam has the score of its best attempt. */
function tallyExam(attempts: Results): Tally {
  const [best] = scoresOf(attempts).sort((a, b) => b.points / b.pointsMax - a.points / a.pointsMax)
  return { score: best, unverified: attempts.filter(isUnverified) }
}

/** A lesson has a point for each step that any result proves, out of its longest revision. */
function tallyLesson(results: Results): Tally {
  const [longest] = scoresOf(results).sort((a, b) => b.pointsMax - a.pointsMax)
  if (!longest) return { score: undefined, unverified: results }
  const done = new Set(results.flatMap(({ check }) => check?.steps ?? []))
  const claimsMore = ({ steps }: ResultEntry) => steps?.some((step) => !done.has(step))
  return {
    score: { points: done.size, pointsMax: longest.pointsMax },
    unverified: results.filter(isUnverified).filter(claimsMore),
  }
}

function statusOf({ score, unverified }: Tally, results: Results): Grade['status'] {
  if (unverified.some(isPending)) return 'Waiting for replay'
  if (unverified.some(({ check }) => !check?.needsOtherVersion)) return 'Not verified'
  if (unverified.length > 0) return "Can't be verified here"
  if (score) return 'Verified'
  if (results.length === 0) return 'Missing'
  return results.every(hasRun) ? 'Not counted' : 'Not finished'
}

/** Empty if the grade has no score. */
export function scoreText({ score, isExam, status }: Grade): string {
  if (!score) return ''
  const text = isExam ? `${percentOf(score)}%` : `${score.points} of ${score.pointsMax}`
  return status === 'Verified' ? text : `At least ${text}`
}
