// Verifies one run: exactly if this engine recorded it, and otherwise by playing its inputs again.

import type { LabChannel } from '#engine/lab/lab'
import type { StepStatus } from '#engine/lab/lessons/lesson-step'
import type { Build } from '#engine/lab/runs/build'
import type { RecordedRun } from '#engine/lab/runs/run'
import type { RunFile } from '#engine/lab/runs/run-file'
import type { LabState } from '#engine/lab/state'
import { jsonEqual } from '#engine/std/json-equal'
import { type VerifiedExam, verifyExam } from '../exam/verify-exam'
import type { Start } from '../format/lesson'
import { replayAttempt } from '../play/replay-attempt'
import { originOf, playStart, specForStart } from '../play/start'
import { answerIn, findSolution, isAsIntended, recordedAnswer } from '../predictions/solution'
import { beginsWith, fingerprintOf, stepsBegunIn, stepsPlayedIn, withChecksOf } from './run-steps'
import { NotVerified, type Verifier, withEngine } from './verifier'

export interface VerifiedRun {
  /** The run as this engine replays it, with the teacher's checks. */
  readonly run: RecordedRun
  /** Undefined if this engine recorded the run. */
  readonly recordedBy: Build | undefined
  readonly steps: readonly VerifiedStep[]
  /** Undefined unless the lesson is an exam. */
  readonly exam?: VerifiedExam | undefined
  /** The requests that failed after the `Start`. Undefined if the run has no traffic. */
  readonly failedRequests: number | undefined
  /** The same in all copies of a run. Undefined if the student finished no step in it. */
  readonly fingerprint: string | undefined
}

export interface VerifiedStep extends StepStatus {
  /** Whether the page played the step's solution for the student. */
  readonly isPlayed: boolean
  /** Whether the step's question had another outcome than with its solution, and isn't judged. */
  readonly hasDiffered: boolean
}

/** A cluster at the end of a `Start`, or of a replay. */
interface Played {
  readonly run: RecordedRun
  readonly state: LabState
}

/** A replay's end, and the state in which its `Start` ended. */
interface Replay extends Played {
  readonly atStart: LabState
}

/** The run must begin its steps in a valid order. Throws `NotVerified` with the reason. */
export async function verifyRun(file: RunFile, verifier: Verifier): Promise<VerifiedRun> {
  const begun = stepsBegunIn(file)
  const { start } = originOf(verifier.lesson, begun[0]!)
  const isExact = file.engine === verifier.engineVersion
  const { run, state, atStart } = await (isExact ? replayExactly : replayInputs)(
    file,
    start,
    verifier,
  )
  const { steps: statuses = [], failedRequests = 0 } = state
  if (
    !jsonEqual(
      statuses.map(({ step }) => step),
      begun,
    )
  ) {
    throw new NotVerified('The replay begins other steps than the run.')
  }
  const played = stepsPlayedIn(run)
  const steps: VerifiedStep[] = []
  for (const status of statuses) {
    const hasDiffered = await differsFromSolution(status, run, verifier)
    steps.push({ ...status, isPlayed: played.has(status.step), hasDiffered })
  }
  const solvedAt = steps[0]?.endedAt ?? steps.findLast(isEarned)?.doneAt
  const hasTraffic = failedRequests > 0 || (state.traffic ?? atStart.traffic) !== undefined
  return {
    run,
    recordedBy: isExact ? undefined : { engine: file.engine, version: file.version },
    steps,
    exam: verifier.lesson.exam && (await verifyExam(run, statuses[0]!, verifier)),
    failedRequests: hasTraffic ? failedRequests - (atStart.failedRequests ?? 0) : undefined,
    fingerprint: solvedAt === undefined ? undefined : fingerprintOf(run, solvedAt),
  }
}

async function differsFromSolution(status: StepStatus, run: RecordedRun, verifier: Verifier) {
  const recorded = recordedAnswer(verifier.lesson, status.step)
  if (!status.choices?.length || answerIn(status) === recorded) return false
  const solution = await findSolution(verifier, status.step, async () => run)
  return !isAsIntended(status, solution?.answer)
}

export const isEarned = ({
  doneAt,
  isPlayed,
}: Pick<VerifiedStep, 'doneAt' | 'isPlayed'>): boolean => doneAt !== undefined && !isPlayed

/** Plays the lesson's `Start` with the run's seed, and then only the student's inputs. */
function replayInputs(file: RecordedRun, start: Start, verifier: Verifier): Promise<Replay> {
  const engine = verifier.startEngine(specForStart(start, file.spec.seed))
  return withEngine(engine, verifier, async (lab) => {
    const { state: atStart } = await play(lab, start)
    const { divergence } = await replayAttempt(lab, verifier.lesson, file)
    if (divergence) throw new NotVerified(divergence)
    return { run: await lab.run(), state: await lab.state(), atStart }
  })
}

async function replayExactly(file: RecordedRun, start: Start, verifier: Verifier): Promise<Replay> {
  const atStart = await verifyStart(file, start, verifier)
  const run = withChecksOf(verifier.lesson, file)
  const { spec, inputs, time } = run
  return withEngine(verifier.startEngine(spec, { inputs, time }), verifier, async (lab) => {
    const { traceHash } = await lab.run(inputs.length)
    if (traceHash === run.traceHash) return { run, state: await lab.state(), atStart }
    throw new NotVerified("The run's inputs don't replay to its trace hash.")
  })
}

/**
 * The latest play of each `Start`, which is used again for the same seed. A class shares its seed, so
 * every result but the first needs one cluster for each run instead of two: 1.4 s instead of
 * 3.9 s for a short run.
 */
const playedStartCache = new WeakMap<Start, Played>()

/**
 * Plays the lesson's own `Start` with the run's seed, and compares the two beginnings. Returns the
 * state at the end of the `Start`.
 */
async function verifyStart(run: RecordedRun, start: Start, verifier: Verifier): Promise<LabState> {
  if (!jsonEqual(run.spec, specForStart(start, run.spec.seed))) {
    throw new NotVerified("The run's cluster isn't the lesson's.")
  }
  let played = playedStartCache.get(start)
  if (played?.run.spec.seed !== run.spec.seed) {
    played = await withEngine(verifier.startEngine(run.spec), verifier, (lab) => play(lab, start))
    playedStartCache.set(start, played)
  }
  if (beginsWith(run, played.run)) return played.state
  throw new NotVerified("The run doesn't begin with the lesson's Start.")
}

async function play(lab: LabChannel, start: Start): Promise<Played> {
  const problem = await playStart(lab, start)
  if (!problem) return { run: await lab.run(), state: await lab.state() }
  throw new NotVerified(`The lesson fails at line ${problem.line}. ${problem.message}`)
}
