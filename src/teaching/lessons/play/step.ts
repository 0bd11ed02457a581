// Begins a step, and plays moves in it. The cluster must be paused, so that only these functions
// advance its clock and a seed always gives the same run.
import type { LabChannel } from '#engine/lab/lab'
import type { StepChecks, StepStatus } from '#engine/lab/lessons/lesson-step'
import { type Micros, minutes, seconds } from '#engine/sim/time'
import type { Move, Step } from '../format/lesson'
import { type OnCommand, type PlayedCommand, planMoves } from './commands'
import { runCommand } from './run-command'
import { formatDuration, PlayError, send } from './send'

/** The shell that plays solutions and mistakes in the learner's place. */
export const solutionSession = 'lesson-solution'
/** The cluster time from a step's start within which its solution must finish it. */
export const stepTimeout = minutes(10)
/** The wait before the first move. Goals that hold at a step's start finish it in five seconds. */
export const readingTime = seconds(6)

export function checksOf({ goals, mistakes, prediction }: Step, step: number): StepChecks {
  return {
    step,
    goals: goals.map(({ check }) => check),
    mistakes: mistakes.map(({ message }) => message.check),
    choices: prediction?.choices.map(({ check }) => check) ?? [],
  }
}

/** Makes the engine evaluate a step's checks from now on. `index` counts from 0. */
export async function beginStep(lab: LabChannel, step: Step, index: number): Promise<void> {
  await send(lab, { type: 'beginStep', ...checksOf(step, index) })
}

/** Returns the status of the step that began last, and the cluster's time. */
export async function readStatus(lab: LabChannel): Promise<{ status: StepStatus; time: Micros }> {
  const { steps, time } = await lab.state()
  const status = steps?.at(-1)
  if (!status) throw new PlayError('no step has begun')
  return { status, time }
}

/** Runs the clock until the current step is done, or has lasted for `duration`. */
export async function waitForStep(lab: LabChannel, duration = stepTimeout): Promise<StepStatus> {
  const { status, time } = await readStatus(lab)
  const deadline = status.beganAt + duration
  if (status.doneAt !== undefined || time >= deadline) return status
  await send(lab, { type: 'awaitStep', within: formatDuration(deadline - time) }, deadline)
  return (await readStatus(lab)).status
}

/** Begins a step, and waits as the fastest learner would before acting. */
export async function beginAndRead(
  lab: LabChannel,
  step: Step,
  index: number,
): Promise<StepStatus> {
  await beginStep(lab, step, index)
  return waitForStep(lab, readingTime)
}

/**
 * Plays moves in the current step, until its ten minutes are over. A command that fails doesn't
 * stop the later ones. No command is running on return.
 */
export async function playMoves(
  lab: LabChannel,
  moves: readonly Move[],
  onCommand?: OnCommand,
): Promise<readonly PlayedCommand[]> {
  const deadline = (await readStatus(lab)).status.beganAt + stepTimeout
  return playMovesUntil(lab, moves, { deadline, onCommand })
}

export async function playMovesUntil(
  lab: LabChannel,
  moves: readonly Move[],
  {
    deadline,
    onCommand,
  }: { readonly deadline: Micros; readonly onCommand?: OnCommand | undefined },
): Promise<readonly PlayedCommand[]> {
  const commands: PlayedCommand[] = []
  for (const { command, line } of planMoves(moves, solutionSession)) {
    if (command.type === 'writeFile') {
      await send(lab, command)
      continue
    }
    const { time } = await lab.state()
    if (time >= deadline) break
    const timed = { ...command, within: formatDuration(deadline - time), endsWithStep: true }
    const played = await runCommand(lab, { command: timed, line, deadline })
    commands.push(played)
    onCommand?.(played)
  }
  return commands
}
