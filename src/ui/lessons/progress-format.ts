// The stored format of the user's progress. Format 2 added the revisions: format 1 has only a run's
// id in `runs`. Format 3 added `variant`, `predictedIn` and the fields of exams.
import { type AttemptReport, parseAttemptReport } from '#teaching/lessons/exam/attempt'
import { type ClassRules, parseRules } from '#teaching/lessons/exam/class-rules'
import { variantOf } from '#teaching/lessons/format/variant-number'

export const PROGRESS_FORMAT = 3

export interface StoredStep {
  /** Whether the user has solved the step. A result also needs its proof. */
  readonly isDone: boolean
  /** The position of the first choice that the user predicted. Undefined if there was none. */
  readonly prediction?: number | undefined
  /** The revision whose choices `prediction` refers to. Undefined for the lesson's first one. */
  readonly predictedIn?: string | undefined
  readonly hintsUsed: number
  readonly isSolutionShown: boolean
}

export interface AttemptRun {
  /** The id of a stored run. */
  readonly id: string
  /** The revision of the lesson that the run plays. Undefined if it is from format 1. */
  readonly revision?: string | undefined
  /** The variant that the run plays. Undefined if its revision has no `Vary`. */
  readonly variant?: number | undefined
}

/** What the user has done in all attempts at an exam. */
export interface Attempts {
  /** How many attempts have been started, timed or not. */
  readonly count: number
  /** Whether a review has shown solutions or explanations. */
  readonly wereSolutionsShown: boolean
}

/** The user's latest attempt at an exam. */
export interface Sitting {
  /** The wall-clock time of the start. */
  readonly startedAtMs: number
  readonly isTimed: boolean
  /** Whether the user has finished, or the time has run out. */
  readonly isOver: boolean
  /** The position of the task that is shown. */
  readonly task: number
  readonly flagged: readonly number[]
  /** Undefined if the attempt was started before version 0.16.0. */
  readonly attempt?: AttemptReport | undefined
  /** The wall time that restoring the cluster has taken, which doesn't count. Undefined is 0. */
  readonly pausedMs?: number | undefined
  /** Undefined until the attempt is judged. */
  readonly points?: number | undefined
}

export interface StoredScore {
  readonly points: number
  readonly pointsMax: number
  readonly isTimed: boolean
}

export interface LessonProgress {
  /** The user's variant of this lesson. Undefined if the lesson had no `Vary` when it was last open. */
  readonly variant?: number | undefined
  /** The revision that the user finished, or else opened last. Undefined if it is from format 1. */
  readonly revision?: string | undefined
  /** The steps that the user has worked on, by their position in the lesson. */
  readonly steps: { readonly [step: number]: StoredStep }
  /** The latest run for each `Start`, by the position of its first step. */
  readonly runs: { readonly [step: number]: AttemptRun }
  /** The position of the step that was open last. */
  readonly latestStep: number
  /** Undefined unless the user has started the exam in its latest cluster. */
  readonly sitting?: Sitting | undefined
  /**
   * Undefined until an exam has been started, and before version 0.16.0. A `sitting` or a `score`
   * then counts as one attempt, and a `score` as shown solutions.
   */
  readonly attempts?: Attempts | undefined
  /** Whether the teacher's link allows no second attempt at the exam. Undefined is false. */
  readonly allowsOneAttempt?: boolean | undefined
  /** Undefined until the teacher of a live class has brought the user to the exam. */
  readonly rules?: ClassRules | undefined
  /** The attempts in the round of `rules`. Undefined without those. */
  readonly roundAttempts?: Attempts | undefined
  /** An exam's best score. Undefined until an attempt has been judged. */
  readonly score?: StoredScore | undefined
}

export interface StoredProgress {
  readonly format: typeof PROGRESS_FORMAT
  /**
   * The variant of each lesson that the user begins. Opening a progress file replaces it.
   * Undefined until a lesson needs it.
   */
  readonly variant?: number | undefined
  readonly lessons: { readonly [id: string]: LessonProgress }
}

export const noProgress: StoredProgress = { format: PROGRESS_FORMAT, lessons: {} }
export const noLessonProgress: LessonProgress = { steps: {}, runs: {}, latestStep: 0 }
export const noStepProgress: StoredStep = { isDone: false, hintsUsed: 0, isSolutionShown: false }

type Fields = { readonly [name: string]: unknown }

export function fieldsOf(value: unknown): Fields {
  return typeof value === 'object' && value !== null ? (value as Fields) : {}
}

/** Returns `value` if it is a whole number that isn't negative, and otherwise undefined. */
export function countOf(value: unknown): number | undefined {
  return Number.isSafeInteger(value) && (value as number) >= 0 ? (value as number) : undefined
}

export function stringOf(value: unknown): string | undefined {
  return typeof value === 'string' ? value : undefined
}

/** Validates stored progress, and drops its damaged parts. Undefined if its format is unknown. */
export function parseProgress(json: unknown): StoredProgress | undefined {
  const { format, variant, lessons } = fieldsOf(json)
  if (format !== 1 && format !== 2 && format !== PROGRESS_FORMAT) return undefined
  const entries = Object.entries(fieldsOf(lessons)).map(([id, value]) => [id, parseLesson(value)])
  return {
    format: PROGRESS_FORMAT,
    variant: variantOf(variant),
    lessons: Object.fromEntries(entries),
  }
}

function parseLesson(json: unknown): LessonProgress {
  const { revision, steps, runs, latestStep, attempts } = fieldsOf(json)
  const sitting = parseSitting(fieldsOf(json).sitting)
  const score = parseScore(fieldsOf(json).score)
  // Before 0.16.0, attempts weren't counted, and every review had at least the explanations.
  const uncounted = (sitting ?? score) && { count: 1, wereSolutionsShown: score !== undefined }
  return {
    variant: variantOf(fieldsOf(json).variant),
    revision: stringOf(revision),
    steps: parseByStep(steps, parseStep),
    runs: parseByStep(runs, parseAttemptRun),
    latestStep: countOf(latestStep) ?? 0,
    sitting,
    attempts: parseAttempts(attempts) ?? uncounted,
    allowsOneAttempt: fieldsOf(json).allowsOneAttempt === true || undefined,
    rules: parseRules(fieldsOf(json).rules),
    roundAttempts: parseAttempts(fieldsOf(json).roundAttempts),
    score,
  }
}

export function parseAttempts(json: unknown): Attempts | undefined {
  const count = countOf(fieldsOf(json).count)
  if (count === undefined) return undefined
  return { count, wereSolutionsShown: fieldsOf(json).wereSolutionsShown === true }
}

/** Combines two records of one exam's attempts. Nothing is undone. */
export function mergeAttempts(a?: Attempts, b?: Attempts): Attempts | undefined {
  if (!a || !b) return a ?? b
  const wereSolutionsShown = a.wereSolutionsShown || b.wereSolutionsShown
  return { count: Math.max(a.count, b.count), wereSolutionsShown }
}

function parseSitting(json: unknown): Sitting | undefined {
  const { startedAtMs, isTimed, isOver, task, flagged, attempt, pausedMs, points } = fieldsOf(json)
  if (typeof startedAtMs !== 'number') return undefined
  return {
    startedAtMs,
    isTimed: isTimed === true,
    isOver: isOver === true,
    task: countOf(task) ?? 0,
    flagged: Array.isArray(flagged) ? flagged.filter(Number.isInteger) : [],
    attempt: parseAttemptReport(attempt),
    pausedMs: countOf(pausedMs),
    points: typeof points === 'number' ? points : undefined,
  }
}

function parseScore(json: unknown): StoredScore | undefined {
  const { points, pointsMax, isTimed } = fieldsOf(json)
  const isValid = typeof points === 'number' && typeof pointsMax === 'number' && pointsMax > 0
  return isValid ? { points, pointsMax, isTimed: isTimed === true } : undefined
}

/** Any timed score is better than an untimed one. */
export function betterScore(a?: StoredScore, b?: StoredScore): StoredScore | undefined {
  if (!a || !b) return a ?? b
  if (a.isTimed !== b.isTimed) return a.isTimed ? a : b
  return b.points / b.pointsMax > a.points / a.pointsMax ? b : a
}

function parseAttemptRun(json: unknown): AttemptRun | undefined {
  // Format 1 has only the id.
  const id = stringOf(json) ?? stringOf(fieldsOf(json).id)
  if (id === undefined) return undefined
  const { revision, variant } = fieldsOf(json)
  return { id, revision: stringOf(revision), variant: variantOf(variant) }
}

function parseStep(json: unknown): StoredStep {
  const { isDone, prediction, predictedIn, hintsUsed, isSolutionShown } = fieldsOf(json)
  return {
    isDone: isDone === true,
    prediction: countOf(prediction),
    predictedIn: stringOf(predictedIn),
    hintsUsed: countOf(hintsUsed) ?? 0,
    isSolutionShown: isSolutionShown === true,
  }
}

function parseByStep<T>(json: unknown, parse: (value: unknown) => T | undefined) {
  const parsed: { [step: number]: T } = {}
  for (const [key, value] of Object.entries(fieldsOf(json))) {
    const step = countOf(Number(key))
    const entry = parse(value)
    if (step !== undefined && entry !== undefined) parsed[step] = entry
  }
  return parsed
}

export function lessonProgressOf({ lessons }: StoredProgress, id: string): LessonProgress {
  return Object.hasOwn(lessons, id) ? lessons[id]! : noLessonProgress
}

export function hasBegun({ revision, steps, runs }: LessonProgress): boolean {
  return revision !== undefined || Object.keys({ ...steps, ...runs }).length > 0
}

/** Combines two records of one step. The earlier prediction stays, and nothing is undone. */
export function mergeStep(earlier: StoredStep, later: Partial<StoredStep>): StoredStep {
  return {
    isDone: earlier.isDone || later.isDone === true,
    prediction: earlier.prediction ?? later.prediction,
    predictedIn: (earlier.prediction === undefined ? later : earlier).predictedIn,
    hintsUsed: Math.max(earlier.hintsUsed, later.hintsUsed ?? 0),
    isSolutionShown: earlier.isSolutionShown || later.isSolutionShown === true,
  }
}
