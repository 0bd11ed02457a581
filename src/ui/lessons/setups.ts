// The ways to bring a cluster to a lesson's step, in a session that the page doesn't show yet.

import type { LabChannel } from '#engine/lab/lab'
import { type RunHistory, stepBegunBy } from '#engine/lab/runs/run'
import { defaultSpec } from '#engine/lab/spec/spec'
import { jsonEqual } from '#engine/std/json-equal'
import type { Lesson, Problem } from '#teaching/lessons/format/lesson'
import { solutionMoves } from '#teaching/lessons/format/moves'
import { revisionOf } from '#teaching/lessons/format/revision'
import { beginExam, checksAt } from '#teaching/lessons/play/exam'
import { playToStep } from '#teaching/lessons/play/play-to-step'
import { replayAttempt } from '#teaching/lessons/play/replay-attempt'
import { originOf, playStart, specForStart } from '#teaching/lessons/play/start'
import { beginStep, playMoves, waitForStep } from '#teaching/lessons/play/step'
import { stepsBegunIn } from '#teaching/lessons/results/run-steps'
import { isUp } from '../session/engine/lab-store'
import type { Session } from '../session/owners/session'
import type { Proof } from '../session/runs/proofs'
import type { RunStart } from '../session/runs/run-start'
import { claimNewRunId, claimStoredRun, ENGINE_VERSION } from '../session/runs/tab-run'
import { waitFor } from '../session/sources/wait-for'
import type { OpenLesson } from '../session/teaching/open-lesson'

export interface LessonSetup {
  readonly run: RunStart & { readonly past: RunHistory }
  /** Plays what follows the run's past. */
  play?(session: Session, setProgress: (fraction: number) => void): Promise<Played>
}

export interface Played {
  /** Undefined unless the setup failed. */
  readonly problem?: Problem | undefined
  /** How the replay of an attempt differs from the original. Undefined if it doesn't. */
  readonly divergence?: string | undefined
}

/** A run of the user's, from any engine and revision. */
type Recording = Pick<Proof, 'run' | 'revision'>

/** The steps to play: `from` has begun, and `to` is begun last. */
interface StepRange {
  readonly from: number
  readonly to: number
}

/** Even an empty past keeps the stage from animating the objects of the `Start` as new. */
const emptyPast: RunHistory = { inputs: [], time: 0 }

/** A new cluster, with the step's `Start` and the solutions of the steps between them. */
export async function newCluster(lesson: Lesson, step: number): Promise<LessonSetup> {
  // With one seed, a class sees the same pod names and leaders as its teacher.
  const spec = specForStart(originOf(lesson, step).start, defaultSpec.seed)
  return {
    run: { spec, id: await claimNewRunId(), past: emptyPast },
    async play({ engine: { lab } }, setProgress) {
      const onProgress = (done: number, total: number) => setProgress(done / total)
      const problem = await playToStep(lab, lesson, { step, onProgress })
      if (!problem)
        await (lesson.exam ? beginExam(lab, lesson) : beginStep(lab, lesson.steps[step]!, step))
      return { problem }
    },
  }
}

/**
 * The open run up to the beginning of the step `from`, or all of it if that step hasn't begun. The
 * solutions are then played up to the step `to`.
 */
export async function rewoundRun(
  { lesson, session }: OpenLesson,
  { from, to }: StepRange,
): Promise<LessonSetup> {
  const { spec, inputs, time } = await session.engine.lab.run()
  const index = inputs.findLastIndex((input) => stepBegunBy(input)?.step === from)
  const begin = inputs[index]
  const past = begin ? { inputs: inputs.slice(0, index + 1), time: begin.at } : { inputs, time }
  const run = { spec, id: await claimNewRunId(), past }
  if (from === to) return { run }
  return {
    run,
    async play({ engine: { lab } }, setProgress) {
      if (!begin) await beginStep(lab, lesson.steps[from]!, from)
      return playSolutions(lab, lesson, { from, to, setProgress })
    },
  }
}

async function playSolutions(
  lab: LabChannel,
  lesson: Lesson,
  { from, to, setProgress }: StepRange & { setProgress(fraction: number): void },
): Promise<Played> {
  for (let index = from; index < to; index += 1) {
    const step = lesson.steps[index]!
    await playMoves(lab, solutionMoves(step))
    if ((await waitForStep(lab)).doneAt === undefined) {
      const message = `The solution of "${step.title}" didn't finish that step.`
      return { problem: { line: step.line, message } }
    }
    await beginStep(lab, lesson.steps[index + 1]!, index + 1)
    setProgress((index + 1 - from) / (to - from))
  }
  return {}
}

/**
 * The end of a recorded run. It continues as the stored run `id` if no other tab has that open, and
 * otherwise as a copy. After an update, the user's inputs are played on today's `Start`.
 */
export async function resumedRun(
  lesson: Lesson,
  { run, revision }: Recording,
  id?: string,
): Promise<LessonSetup> {
  if (run.engine === ENGINE_VERSION && revision === revisionOf(lesson)) {
    const stored = id === undefined ? undefined : await claimStoredRun(id).catch(() => undefined)
    const past = stored?.past ?? { inputs: run.inputs, time: run.time }
    return { run: { spec: run.spec, id: stored?.id ?? (await claimNewRunId()), past } }
  }
  const { start } = originOf(lesson, stepsBegunIn(run)[0] ?? 0)
  return {
    run: { spec: specForStart(start, run.spec.seed), id: await claimNewRunId(), past: emptyPast },
    async play({ engine: { lab } }, setProgress) {
      const problem = await playStart(lab, start)
      setProgress(0.5)
      return problem ? { problem } : replayAttempt(lab, lesson, run)
    },
  }
}

/** The user's own solution of a proof's step, and then the lesson's solutions up to the step `to`. */
export async function runAfterProof(
  lesson: Lesson,
  proof: Proof,
  to: number,
): Promise<LessonSetup> {
  const from = proof.step + 1
  const next = proof.run.inputs.find((input) => stepBegunBy(input)?.step === from)
  const time = next ? next.at - 1 : proof.run.time
  const inputs = proof.run.inputs.filter(({ at }) => at <= time)
  const { run, play } = await resumedRun(lesson, { ...proof, run: { ...proof.run, inputs, time } })
  return {
    run,
    async play(session, setProgress) {
      const played = await play?.(session, setProgress)
      if (played?.problem || played?.divergence) return played
      await beginStep(session.engine.lab, lesson.steps[from]!, from)
      return playSolutions(session.engine.lab, lesson, { from, to, setProgress })
    },
  }
}

/** Whether a run's latest step has the checks that it has in this version of the lesson. */
export function isRunOf(lesson: Lesson, { inputs }: RunHistory): boolean {
  const begun = inputs.map(stepBegunBy).findLast((command) => command !== undefined)
  const step = begun && lesson.steps[begun.step]
  if (!step) return false
  const checks = checksAt(lesson, begun.step)
  return (['goals', 'mistakes', 'choices', 'tasks'] as const).every((kind) =>
    jsonEqual(checks[kind], begun[kind]),
  )
}

/** Resolves when a session's cluster has booted or been replayed, or when the session has closed. */
export async function waitUntilUp(
  { lab, ended }: Session,
  onTime: (time: number) => void,
): Promise<void> {
  const isReady = () => {
    onTime(lab.get()?.time ?? 0)
    return isUp(lab.get())
  }
  await waitFor([lab], isReady, ended)
}
