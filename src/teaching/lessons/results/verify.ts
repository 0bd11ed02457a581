// Verifies a result by replaying its runs with the teacher's copy of the lesson.

import { durationText } from '#engine/lab/explanations/words'
import type { Build } from '#engine/lab/runs/build'
import { minutes } from '#engine/sim/time'
import { formatScore } from '../exam/score'
import type { Lesson } from '../format/lesson'
import { parseLesson } from '../format/parse-lesson'
import { parseVariant } from '../format/parse-variant'
import { revisionOf } from '../format/revision'
import { recheck } from './recheck'
import { type LessonResult, type ResultRun, shorten } from './result-file'
import { stepsBegunIn, stepsClaimedBy, validateStepOrder } from './run-steps'
import { NotVerified, type Verifier } from './verifier'
import { isEarned, type VerifiedRun, verifyRun } from './verify-run'

/** A revision of a built-in lesson other than the teacher's copy. */
export interface OtherRevision {
  readonly lesson: Lesson
  readonly version: string
}

export interface CheckedRun extends VerifiedRun {
  /** What the run was checked against. Undefined for the teacher's copy. */
  readonly revision: OtherRevision | undefined
  /** The revision and the variant that the run played. */
  readonly lesson: Lesson
  /** The student's predictions by step, as positions among the choices of `lesson`. */
  readonly predictions: readonly (number | undefined)[]
  /** Names the steps of a challenge's other revision that the teacher's copy wouldn't accept. */
  readonly recheckNotes: readonly string[]
}

export interface ResultRejection {
  readonly reason: string
  /** Set if the student isn't at fault: the other build, which can verify the result. */
  readonly recordedBy?: Build | undefined
}

export interface ResultVerdict {
  /** The runs that are verified. */
  readonly runs: readonly CheckedRun[]
  /** Undefined if the result is verified. */
  readonly rejection?: ResultRejection | undefined
  /** The failures of runs that a verified result doesn't need. */
  readonly ignored?: readonly ResultRejection[]
}

/** The longest run that is replayed, in cluster time. An hour takes about 13 s with one master. */
const runTimeMax = minutes(12 * 60)
/** A result needs at most one run for each step, and the open one. This leaves room for more. */
const runsPerStepMax = 4
/** The length at which a reason that quotes the run is cut off, in characters. */
const reasonLengthMax = 500

/** Rejects only if the verifier is cancelled. */
export async function verifyResult(
  result: LessonResult,
  verifier: Verifier,
): Promise<ResultVerdict> {
  const reject = (reason: string): ResultVerdict => ({ runs: [], rejection: { reason } })
  const runsMax = runsPerStepMax * verifier.lesson.steps.length
  if (result.runs.length === 0) return reject('The result has no run.')
  if (verifier.lesson.exam && result.runs.length > 1) return reject('The exam has several runs.')
  if (result.runs.length > runsMax) return reject(`The result has more than ${runsMax} runs.`)
  const runs: CheckedRun[] = []
  const rejections = new Map<ResultRun, ResultRejection>()
  for (const run of result.runs) {
    const checked = await checkRun(run, result, verifier)
    if ('run' in checked) runs.push(checked)
    else rejections.set(run, checked)
  }
  // A run that fails is irrelevant if the others earn every step that it could.
  const earned = stepsEarnedIn(runs)
  const [, rejection] =
    [...rejections].find(
      ([run]) => runs.length === 0 || !stepsClaimedBy(run).every((step) => earned.has(step)),
    ) ?? []
  return rejection ? { runs, rejection } : { runs, ignored: [...rejections.values()] }
}

export function stepsEarnedIn(runs: readonly VerifiedRun[]): ReadonlySet<number> {
  return new Set(runs.flatMap(({ steps }) => steps.filter(isEarned).map(({ step }) => step)))
}

async function checkRun(
  run: ResultRun,
  { lessonId, steps, sitting }: LessonResult,
  verifier: Verifier,
): Promise<CheckedRun | ResultRejection> {
  const build = { engine: run.engine, version: run.version }
  const revision = await revisionPlayedIn(run, lessonId, verifier.lesson)
  if (revision === 'unknown') {
    return {
      reason: "This version doesn't have the student's revision of the lesson.",
      recordedBy: build,
    }
  }
  const copy = parseVariant(verifier.lesson, run.variant)
  const played = revision ? parseVariant(revision.lesson, run.variant) : copy
  if (!played.ok) {
    return {
      reason: `Variant ${run.variant} of the lesson has an error on line ${played.problems[0]?.line}.`,
    }
  }
  const { lesson } = played
  const error = validateRun(run, lesson)
  if (error) return { reason: error }
  try {
    const verified = await verifyRun(run, { ...verifier, lesson })
    // With other checks, the same work may rightly earn other points.
    if (run.revision === revisionOf(lesson)) verifyPoints(verified, sitting?.points)
    const { predictedChoices } = await import('../predictions/stored-choice')
    const predictions = await predictedChoices(lesson, steps)
    const earned = [...stepsEarnedIn([verified])]
    const recheckNotes =
      revision && lesson.isChallenge && copy.ok
        ? await recheck(run, earned, { ...verifier, lesson: copy.lesson })
        : []
    return { ...verified, revision, lesson, predictions, recheckNotes }
  } catch (error) {
    verifier.signal?.throwIfAborted()
    const reason = error instanceof NotVerified ? error.message : `The replay failed: ${error}`
    const recordedBy = run.engine === verifier.engineVersion ? undefined : build
    return { reason: shorten(reason, reasonLengthMax), recordedBy }
  }
}

/** Throws if another engine's exam has lost points, which may have relied on that engine's behavior. */
function verifyPoints({ exam, recordedBy }: VerifiedRun, reported = 0): void {
  if (!exam || !recordedBy || exam.points >= reported) return
  const shown = formatScore({ ...exam, points: reported })
  throw new NotVerified(
    `The student's page showed ${shown}, but the replay earns ${formatScore(exam)}.`,
  )
}

/** Finds the faults that need no replay. Undefined if there are none. */
function validateRun(run: ResultRun, lesson: Lesson): string | undefined {
  if (run.time <= runTimeMax) return validateStepOrder(lesson, stepsBegunIn(run))
  return `The run lasts ${durationText(run.time)}, and the limit is ${durationText(runTimeMax)}.`
}

/**
 * A built-in lesson is checked as the student saw it. Undefined if that is the teacher's `copy`, and
 * for a teacher's own lesson, whose checks the teacher may have corrected since.
 */
async function revisionPlayedIn(
  run: ResultRun,
  lessonId: string | undefined,
  copy: Lesson,
): Promise<OtherRevision | 'unknown' | undefined> {
  const hash = revisionOf(copy)
  if (run.revision === hash) return undefined
  const { builtInIdOf, findRevision } = await import('../revisions')
  const id = builtInIdOf(hash)
  if (id === undefined || (lessonId ?? id) !== id) return undefined
  const revision = findRevision(id, run.revision)
  if (revision?.hash === hash) return undefined
  const parsed = revision && parseLesson(await revision.loadText())
  return revision && parsed?.ok ? { lesson: parsed.lesson, version: revision.version } : 'unknown'
}
