// The parts of a result's verification that only an exam needs.
import type { LabCommand } from '#engine/lab/commands/commands'
import { durationText } from '#engine/lab/explanations/words'
import type { StepStatus, TaskResult } from '#engine/lab/lessons/lesson-step'
import { isSpeed, type RecordedRun, type RunInput, stepBegunBy } from '#engine/lab/runs/run'
import { type Micros, minutes } from '#engine/sim/time'
import { finishExam } from '../play/exam'
import type { SittingReport } from '../results/result-file'
import { NotVerified, type Verifier, withEngine } from '../results/verifier'
import { type ExamScore, formatScore, percentOf, scoreExam } from './score'

export interface VerifiedExam extends ExamScore {
  /** The cluster time from the start to the end. */
  readonly duration: Micros
  readonly isOvertime: boolean
}

/** A browser may delay the timer of a hidden tab by a minute. */
const overtimeMax = minutes(2)

/** The lab commands that only run the clock, or do what a student can do in the terminal. */
const examCommands: ReadonlySet<LabCommand['type']> = new Set([
  'speed',
  'advance',
  'advanceTo',
  'settle',
  'typeLine',
  'awaitLine',
  'closeShell',
  'writeFile',
  'writeDirectory',
  'finishDownload',
  'powerOn',
])

/**
 * Scores a replayed run, whose last status is `status`. Throws `NotVerified` if it has no end, or used
 * a lab command that an exam doesn't offer.
 */
export async function verifyExam(
  run: RecordedRun,
  status: StepStatus,
  verifier: Verifier,
): Promise<VerifiedExam> {
  const { steps, exam } = verifier.lesson
  if (status.endedAt === undefined) throw new NotVerified("The exam wasn't finished.")
  verifyCommands(run)
  const duration = status.endedAt - status.beganAt
  const score = scoreExam(steps, await resultsAtEnd(run, status, verifier))
  return { ...score, duration, isOvertime: duration > exam!.duration + overtimeMax }
}

const isFinish = (input: RunInput): boolean =>
  'command' in input && input.command.type === 'finishExam'

function verifyCommands({ inputs }: RecordedRun): void {
  for (const input of inputs.slice(inputs.findIndex(stepBegunBy) + 1, inputs.findIndex(isFinish))) {
    if (!('command' in input) || examCommands.has(input.command.type)) continue
    const { type } = input.command
    throw new NotVerified(`The run used the lab command "${type}", which an exam doesn't offer.`)
  }
}

/** If the run has actions between its end and its judging, it is replayed without them. */
async function resultsAtEnd(
  { spec, inputs }: RecordedRun,
  { tasks, doneAt = 0 }: StepStatus,
  verifier: Verifier,
): Promise<readonly TaskResult[]> {
  const end = inputs.findIndex(isFinish)
  const hasLateAction = inputs.slice(end + 1).some((input) => input.at <= doneAt && !isSpeed(input))
  if (tasks && !hasLateAction) return tasks
  const past = { inputs: inputs.slice(0, end + 1), time: inputs[end]!.at }
  return withEngine(verifier.startEngine(spec, past), verifier, async (lab) => {
    await lab.whenReady()
    return finishExam(lab)
  })
}

export function describeExam(exam: VerifiedExam): string {
  return `${formatScore(exam)} (${percentOf(exam)}%), in ${durationText(exam.duration)} of cluster time.`
}

/** Returns sentences for the teacher about the time, and about a score that the replay changed. */
export function examNotes(
  exam: VerifiedExam,
  report: SittingReport | undefined,
): readonly string[] {
  const { points = exam.points, isTimed } = report ?? {}
  const shown = formatScore({ ...exam, points })
  return [
    isTimed === false ? 'An untimed practice run (self-reported).' : [],
    exam.isOvertime ? `Over the time limit: ${durationText(exam.duration)} of cluster time.` : [],
    points === exam.points ? [] : `The student's page showed ${shown} (self-reported).`,
  ].flat()
}
