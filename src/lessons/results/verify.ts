// Verifies a result by replaying its runs with the teacher's copy of the lesson.

import type { LabChannel } from '../../lab/lab'
import type { StepStatus } from '../../lab/lesson-step'
import type { Run, RunHistory } from '../../lab/run'
import type { RunFile } from '../../lab/run-file'
import type { ClusterSpec } from '../../lab/spec'
import type { LabState } from '../../lab/state'
import { durationText } from '../../lab/words'
import { minutes } from '../../sim/time'
import { jsonEqual } from '../../std/json-equal'
import type { Lesson, Start } from '../format/lesson'
import { originOf, playStart, specForStart } from '../play/start'
import { otherEngineError, type Result } from './result-file'
import {
  beginsWith,
  fingerprintOf,
  stepsBegunIn,
  stepsPlayedIn,
  validateStepOrder,
  withChecksOf,
} from './run-steps'

/** A cluster that the verifier starts and closes: a Web Worker in the page, a `Session` in Node. */
export interface Engine {
  readonly lab: LabChannel
  onFailure(listener: (message: string) => void): void
  close(): void
}

export interface Verifier {
  /** The teacher's copy. */
  readonly lesson: Lesson
  readonly engineVersion: string
  /** Starts a paused cluster, which first replays `past` if it is set. */
  startEngine(spec: ClusterSpec, past?: RunHistory): Engine
  /** Cancels the verification, which then rejects with the signal's reason. */
  readonly signal?: AbortSignal
  /** The wall time after which one cluster is abandoned. Defaults to `replayTimeoutMs`. */
  readonly timeoutMs?: number
}

/** A run that replayed to its trace hash. */
export interface VerifiedRun {
  /** The run, with the teacher's checks. */
  readonly run: RunFile
  readonly steps: readonly VerifiedStep[]
  /** The requests that failed after the `Start`. Undefined if the run has no traffic. */
  readonly failedRequests: number | undefined
  /** The same in all copies of a run. Undefined if the student finished no step in it. */
  readonly fingerprint: string | undefined
}

export interface VerifiedStep extends StepStatus {
  /** Whether the page played the step's solution for the student. */
  readonly isPlayed: boolean
}

export type Verdict =
  | { readonly isVerified: true; readonly runs: readonly VerifiedRun[] }
  | { readonly isVerified: false; readonly reason: string }

/** The longest run that is replayed, in cluster time. An hour takes about 13 s with one master. */
const runTimeMax = minutes(12 * 60)
const replayTimeoutMs = 180_000

/** Ends a verification. Its message is the reason for the teacher. */
class NotVerified extends Error {}

export async function verifyResult(result: Result, verifier: Verifier): Promise<Verdict> {
  try {
    const error = validateRuns(result.runs, verifier)
    if (error) throw new NotVerified(error)
    const runs: VerifiedRun[] = []
    for (const run of result.runs) {
      const atStart = await verifyStart(run, verifier)
      runs.push(await replayRun(withChecksOf(verifier.lesson, run), atStart, verifier))
    }
    return { isVerified: true, runs }
  } catch (error) {
    verifier.signal?.throwIfAborted()
    const reason = error instanceof NotVerified ? error.message : `The replay failed: ${error}`
    return { isVerified: false, reason }
  }
}

/** Finds the faults that need no replay. Undefined if there are none. */
function validateRuns(runs: readonly RunFile[], verifier: Verifier): string | undefined {
  const { lesson, engineVersion } = verifier
  if (runs.length === 0) return 'The result has no run.'
  let previous = -1
  for (const run of runs) {
    if (run.engine !== engineVersion) return otherEngineError
    const steps = stepsBegunIn(run)
    const error = validateStepOrder(lesson, steps)
    if (error) return error
    const first = steps[0]!
    if (first <= previous) return `The runs begin step ${first + 1} out of order.`
    previous = first
    if (!jsonEqual(run.spec, specForStart(originOf(lesson, first).start, run.spec.seed))) {
      return "The run's cluster isn't the lesson's."
    }
    if (run.time > runTimeMax) {
      return `The run lasts ${durationText(run.time)}, and the limit is ${durationText(runTimeMax)}.`
    }
  }
  return undefined
}

/** A new cluster at the end of a `Start`. */
interface PlayedStart {
  readonly run: Run
  readonly state: LabState
}

/**
 * The latest play of each `Start`, which is used again for the same seed. A class shares its seed, so
 * every result but the first needs one cluster for each run instead of two: 1.4 s instead of
 * 3.9 s for a short run.
 */
const playedStartCache = new WeakMap<Start, PlayedStart>()

/**
 * Plays the lesson's own `Start` with the run's seed, and compares the two beginnings. Returns the
 * state at the end of the `Start`.
 */
async function verifyStart(run: RunFile, verifier: Verifier): Promise<LabState> {
  const { start } = originOf(verifier.lesson, stepsBegunIn(run)[0]!)
  let played = playedStartCache.get(start)
  if (played?.run.spec.seed !== run.spec.seed) {
    played = await withEngine(verifier.startEngine(run.spec), verifier, (lab) => play(lab, start))
    playedStartCache.set(start, played)
  }
  if (beginsWith(run, played.run)) return played.state
  throw new NotVerified("The run doesn't begin with the lesson's Start.")
}

async function play(lab: LabChannel, start: Start): Promise<PlayedStart> {
  const problem = await playStart(lab, start)
  if (!problem) return { run: await lab.run(), state: await lab.state() }
  throw new NotVerified(`The lesson fails at line ${problem.line}. ${problem.message}`)
}

async function replayRun(
  run: RunFile,
  atStart: LabState,
  verifier: Verifier,
): Promise<VerifiedRun> {
  const { spec, inputs, time } = run
  const engine = verifier.startEngine(spec, { inputs, time })
  const { traceHash, state } = await withEngine(engine, verifier, async (lab) => ({
    traceHash: (await lab.run(inputs.length)).traceHash,
    state: await lab.state(),
  }))
  const { steps: statuses = [], failedRequests = 0 } = state
  const hasSameSteps = jsonEqual(
    statuses.map(({ step }) => step),
    stepsBegunIn(run),
  )
  if (traceHash !== run.traceHash || !hasSameSteps) {
    throw new NotVerified("The run's inputs don't replay to its trace hash.")
  }
  const played = stepsPlayedIn(run)
  const steps = statuses.map((status) => ({ ...status, isPlayed: played.has(status.step) }))
  const solvedAt = steps.findLast(({ doneAt, isPlayed }) => doneAt && !isPlayed)?.doneAt
  const hasTraffic = failedRequests > 0 || (state.traffic ?? atStart.traffic) !== undefined
  return {
    run,
    steps,
    failedRequests: hasTraffic ? failedRequests - (atStart.failedRequests ?? 0) : undefined,
    fingerprint: solvedAt === undefined ? undefined : fingerprintOf(run, solvedAt),
  }
}

/** Runs `work` and closes the engine. Rejects on a crash, a timeout or a cancellation. */
async function withEngine<T>(
  engine: Engine,
  { signal, timeoutMs = replayTimeoutMs }: Verifier,
  work: (lab: LabChannel) => Promise<T>,
): Promise<T> {
  let reject: (error: unknown) => void = () => {}
  const interrupted = new Promise<never>((_, rejectPromise) => {
    reject = rejectPromise
  })
  const timeout = `The replay took longer than ${durationText(timeoutMs * 1000)}.`
  const timer = setTimeout(() => reject(new NotVerified(timeout)), timeoutMs)
  const cancel = () => reject(signal?.reason)
  if (signal?.aborted) cancel()
  signal?.addEventListener('abort', cancel)
  engine.onFailure((message) => reject(new NotVerified(`The replay failed: ${message}`)))
  try {
    return await Promise.race([interrupted, work(engine.lab)])
  } finally {
    clearTimeout(timer)
    signal?.removeEventListener('abort', cancel)
    engine.close()
  }
}
