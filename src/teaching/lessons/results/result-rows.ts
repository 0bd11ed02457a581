// The table of checked results, which the page, the CSV file and `kubarium lesson check` share.

import { formatList, pluralize } from '#engine/lab/explanations/words'
import { formatBuild } from '#engine/lab/runs/build'
import type { AttemptReport } from '../exam/attempt'
import { isFullScore, percentOf } from '../exam/score'
import { examNotes, type VerifiedExam } from '../exam/verify-exam'
import type { Lesson } from '../format/lesson'
import { revisionOf } from '../format/revision'
import { firstVariant } from '../format/variant-number'
import { formatCsv } from './csv'
import { type LessonResult, parseResult } from './result-file'
import type { Verifier } from './verifier'
import {
  type CheckedRun,
  type ResultRejection,
  type ResultVerdict,
  stepsEarnedIn,
  verifyResult,
} from './verify'
import { isEarned, type VerifiedRun, type VerifiedStep } from './verify-run'

/** A file that the teacher received, and what its verification found. */
export interface CheckedFile {
  readonly fileName: string
  /** The file without its runs. Undefined if it couldn't be parsed. */
  readonly claims?: Omit<LessonResult, 'runs'>
  readonly verdict: ResultVerdict
}

/** `skipped` is a step that the page solved for the student, to open a later one. */
export type StepOutcome = 'done' | 'skipped' | 'not done'

export interface ResultRow {
  readonly fileName: string
  readonly name: string
  /** The last one means that another version recorded a run, and this one can't reproduce it. */
  readonly status: 'verified' | 'not verified' | "can't be verified here"
  /** Why the result isn't verified. Undefined if it is. */
  readonly reason: string | undefined
  /** Undefined if the result isn't verified. */
  readonly scores: ResultScores | undefined
  /** Sentences about identical runs, played and shown solutions, and other lessons and versions. */
  readonly notes: readonly string[]
  /** Empty if the result isn't verified. */
  readonly runs: readonly VerifiedRun[]
}

export interface ResultScores {
  /** Undefined unless the lesson is an exam. A task is then done if it earned all its points. */
  readonly exam?: VerifiedExam | undefined
  /** Self-reported. Undefined unless the result of an exam records it. */
  readonly attempt?: AttemptReport | undefined
  /** One outcome for each step of the lesson. */
  readonly steps: readonly StepOutcome[]
  readonly stepsDone: number
  /** The requests that failed after the `Start`. Undefined if no run has traffic. */
  readonly failedRequests: number | undefined
  /** The self-reported predictions for steps that ended as intended, and how many came true. */
  readonly predictionsMade: number
  readonly predictionsRight: number
  readonly hintsUsed: number
}

/** Parses and verifies a result file. Rejects only if the verifier is cancelled. */
export async function checkFile(
  fileName: string,
  text: string,
  verifier: Verifier,
): Promise<CheckedFile> {
  const parsed = parseResult(text, verifier.engineVersion)
  if (!parsed.ok) {
    const rejection = { reason: parsed.error, recordedBy: parsed.writtenBy }
    return { fileName, verdict: { runs: [], rejection } }
  }
  const { runs: _, ...claims } = parsed.result
  return { fileName, claims, verdict: await verifyResult(parsed.result, verifier) }
}

export function rejectedFile(fileName: string, reason: string): CheckedFile {
  return { fileName, verdict: { runs: [], rejection: { reason } } }
}

/** Returns one row for each file, in the same order. */
export function resultRows(lesson: Lesson, files: readonly CheckedFile[]): readonly ResultRow[] {
  return files.map((file) => {
    const { fileName, claims, verdict } = file
    const scores = scoresOf(lesson, file)
    const twins = files.filter((other) => other !== file && haveIdenticalRun(file, other))
    const twinNames = twins.map((twin) => twin.claims?.name || twin.fileName)
    const stepsWhere = (holds: (step: number) => boolean | undefined) =>
      scores?.steps.flatMap((_, step) => (holds(step) ? step + 1 : [])) ?? []
    const played = stepsWhere((step) => scores?.steps[step] === 'skipped')
    const shown = stepsWhere((step) => claims?.steps[step]?.isSolutionShown)
    const differed = stepsWhere((step) => scoredAttempt(verdict, step)?.hasDiffered)
    const notes = [
      lesson.warnings.map(({ line, message }) => `Line ${line} of your lesson: ${message}`),
      verdict.ignored?.map(({ reason }) => `Ignored a run that adds no step. ${reason}`) ?? [],
      versionNotes(verdict),
      lessonNotes(lesson, file),
      [...new Set(verdict.runs.flatMap(({ recheckNotes }) => recheckNotes))],
      variantNotes(file, files),
      scores?.exam ? examNotes(scores.exam, claims?.sitting) : [],
      twins.length > 0 ? `Identical run: ${formatList(twinNames)}.` : [],
      played.length > 0 ? `Skipped ${formatSteps(played)}, which the page solved.` : [],
      differed.length > 0
        ? `No prediction counts in ${formatSteps(differed)}, where the experiment differed.`
        : [],
      shown.length > 0 ? `Saw the solution of ${formatSteps(shown)} (self-reported).` : [],
    ].flat()
    const { rejection } = verdict
    const runs = rejection ? [] : verdict.runs
    return { fileName, name: claims?.name ?? '', ...statusOf(rejection), scores, notes, runs }
  })
}

function statusOf(rejection: ResultRejection | undefined): Pick<ResultRow, 'status' | 'reason'> {
  if (!rejection) return { status: 'verified', reason: undefined }
  const { reason, recordedBy } = rejection
  return { status: recordedBy ? "can't be verified here" : 'not verified', reason }
}

function versionNotes({ runs, rejection }: ResultVerdict): readonly string[] {
  if (rejection?.recordedBy) {
    const earned = [...stepsEarnedIn(runs)].map((step) => step + 1).sort((a, b) => a - b)
    return [
      `Recorded by Kubarium ${formatBuild(rejection.recordedBy)}. Check it with that version.`,
      earned.length > 0 ? `Its other runs solve ${formatSteps(earned)}.` : [],
    ].flat()
  }
  const builds = new Set(
    runs.flatMap(({ recordedBy }) => (recordedBy ? formatBuild(recordedBy) : [])),
  )
  if (builds.size === 0) return []
  return [`Recorded by Kubarium ${formatList([...builds])}, and replayed on this version.`]
}

function lessonNotes(lesson: Lesson, { claims, verdict }: CheckedFile): readonly string[] {
  const versions = new Set(verdict.runs.flatMap(({ revision }) => revision?.version ?? []))
  if (versions.size > 0)
    return [`Checked against the lesson as it was in ${formatList([...versions])}.`]
  const titles = [lesson.title, ...verdict.runs.map((run) => run.lesson.title)]
  if (claims && !titles.includes(claims.lesson)) return [`Saved for the lesson “${claims.lesson}”.`]
  const isChanged = claims?.revision !== undefined && claims.revision !== revisionOf(lesson)
  return isChanged ? ["The student's copy has other checks, or another Start."] : []
}

const variantsOf = ({ verdict }: CheckedFile): readonly number[] => [
  ...new Set(verdict.runs.flatMap(({ lesson }) => lesson.variant?.number ?? [])),
]

function variantNotes(file: CheckedFile, files: readonly CheckedFile[]): readonly string[] {
  return variantsOf(file).map((variant) => {
    if (variant === firstVariant)
      return `Variant ${variant}: the first values, as in presenter mode.`
    const others = files.filter((other) => other !== file && variantsOf(other).includes(variant))
    const names = formatList(others.map(({ claims, fileName }) => claims?.name || fileName))
    return others.length > 0 ? `Variant ${variant}, shared with ${names}.` : `Variant ${variant}.`
  })
}

function formatSteps(numbers: readonly number[]): string {
  return `${pluralize(numbers.length, 'step')} ${formatList(numbers.map(String))}`
}

function haveIdenticalRun({ verdict: a }: CheckedFile, { verdict: b }: CheckedFile): boolean {
  return a.runs.some(
    ({ fingerprint }) => fingerprint && b.runs.some((run) => run.fingerprint === fingerprint),
  )
}

/**
 * The revision whose steps are counted: the longest that the student played, or finished if there
 * is one. So a finished lesson stays finished when it gains a step.
 */
function scoredLesson(copy: Lesson, runs: readonly CheckedRun[]): Lesson {
  const earned = stepsEarnedIn(runs)
  const played = runs
    .map(({ revision }) => revision?.lesson ?? copy)
    .sort((a, b) => b.steps.length - a.steps.length)
  return played.find(({ steps }) => steps.every((_, step) => earned.has(step))) ?? played[0] ?? copy
}

/** Returns the best attempt at a step. Undefined if no run begins it. */
function scoredAttempt({ runs }: ResultVerdict, step: number): VerifiedStep | undefined {
  const tries = runs.flatMap((run) => run.steps).filter((status) => status.step === step)
  const earned = tries.filter(isEarned)
  const best = earned.find(({ hasDiffered }) => !hasDiffered) ?? earned[0]
  return best ?? tries.find(({ isPlayed }) => isPlayed) ?? tries[0]
}

/** Whether a step's prediction came true. Undefined unless a run with that choice ended as intended. */
function judgePrediction({ runs }: ResultVerdict, step: number): boolean | undefined {
  return runs.flatMap(({ steps, predictions }) => {
    const status = steps.find((other) => other.step === step && !other.hasDiffered)
    return status?.choices?.[predictions[step] ?? -1]?.holds ?? []
  })[0]
}

function scoresOf(copy: Lesson, { claims, verdict }: CheckedFile): ResultScores | undefined {
  if (verdict.rejection || !claims) return undefined
  const lesson = scoredLesson(copy, verdict.runs)
  const statuses = lesson.steps.flatMap((_, step) => scoredAttempt(verdict, step) ?? [])
  const exam = verdict.runs[0]?.exam
  const steps =
    exam?.tasks.map((task): StepOutcome => (isFullScore(task) ? 'done' : 'not done')) ??
    lesson.steps.map((_, step) => outcomeOf(statuses.find((status) => status.step === step)))
  const predictions = statuses.flatMap(({ step, hasDiffered }) =>
    hasDiffered ? [] : (judgePrediction(verdict, step) ?? []),
  )
  const counted = verdict.runs.filter((run) => run.steps.some((step) => statuses.includes(step)))
  const failed = counted.flatMap((run) => run.failedRequests ?? [])
  const hints = lesson.steps.map(({ hints }, step) =>
    Math.min(hints.length, claims.steps[step]?.hintsUsed ?? 0),
  )
  return {
    exam,
    attempt: exam && claims.sitting?.attempt,
    steps,
    stepsDone: steps.filter((outcome) => outcome === 'done').length,
    failedRequests: failed.length > 0 ? sum(failed) : undefined,
    predictionsMade: predictions.length,
    predictionsRight: predictions.filter(Boolean).length,
    hintsUsed: sum(hints),
  }
}

function outcomeOf(status: VerifiedStep | undefined): StepOutcome {
  if (status?.isPlayed) return 'skipped'
  return status?.doneAt === undefined ? 'not done' : 'done'
}

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0)

type CsvColumn = readonly [title: string, cell: (row: ResultRow) => string | number | undefined]

const lessonColumns = (lesson: Lesson): readonly CsvColumn[] => [
  ['Steps done', ({ scores }) => scores?.stepsDone],
  ['Steps', ({ scores }) => (scores ?? lesson).steps.length],
  ['Failed requests', ({ scores }) => scores?.failedRequests],
  ['Predictions right (self-reported)', ({ scores }) => scores?.predictionsRight],
  ['Predictions made (self-reported)', ({ scores }) => scores?.predictionsMade],
  ['Hints (self-reported)', ({ scores }) => scores?.hintsUsed],
]

const examColumns: readonly CsvColumn[] = [
  ['Points', ({ scores }) => scores?.exam?.points],
  ['Points possible', ({ scores }) => scores?.exam?.pointsMax],
  ['Percent', ({ scores }) => scores?.exam && percentOf(scores.exam)],
]

const attemptColumns: readonly CsvColumn[] = [
  ['Attempt (self-reported)', ({ scores }) => scores?.attempt?.number],
  [
    'Solutions shown before (self-reported)',
    ({ scores }) => scores?.attempt && (scores.attempt.wereSolutionsShown ? 'yes' : 'no'),
  ],
]

/** Counts have columns of their own, because a spreadsheet would read `2/3` as a date. */
export function resultsCsv(lesson: Lesson, rows: readonly ResultRow[]): string {
  const columns: readonly CsvColumn[] = [
    ['Name', ({ name }) => name],
    ['File', ({ fileName }) => fileName],
    [
      'Verified',
      ({ scores, status }) => (scores ? 'yes' : status === 'not verified' ? 'no' : status),
    ],
    ['Reason', ({ reason }) => reason],
    ...(lesson.exam ? examColumns : lessonColumns(lesson)),
    ['Notes', ({ notes }) => notes.join(' ')],
    ...lesson.steps.map(
      (_, step): CsvColumn =>
        lesson.exam
          ? [`Task ${step + 1}`, ({ scores }) => scores?.exam?.tasks[step]?.points]
          : [`Step ${step + 1}`, ({ scores }) => scores?.steps[step]],
    ),
    ...(lesson.exam ? attemptColumns : []),
  ]
  const lines = rows.map((row) => columns.map(([, cell]) => cell(row)))
  return formatCsv([columns.map(([title]) => title), ...lines])
}
