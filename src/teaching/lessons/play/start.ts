// Plays a lesson's `Start`.
import type { LabChannel } from '#engine/lab/lab'
import { lessonSpecOf, presets } from '#engine/lab/spec/presets'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import { minutes } from '#engine/sim/time'
import type { Lesson, Problem, Start } from '../format/lesson'
import {
  describeFailure,
  hasFailed,
  type OnCommand,
  type PlannedCommand,
  planMoves,
} from './commands'
import { runCommand } from './run-command'
import { formatDuration, send } from './send'

/** The shell of a `Start`. Its variables and directory never reach the learner's shell. */
export const startSession = 'lesson-start'
/** How long each command of a `Start` may run, in cluster time. */
const startCommandTimeout = minutes(15)

export interface StepOrigin {
  readonly start: Start
  /** The first step that runs in this cluster. */
  readonly firstStep: number
}

/** Returns the `Start` that sets up the cluster in which a step runs. */
export function originOf({ start, steps }: Lesson, step: number): StepOrigin {
  const firstStep = steps.findLastIndex((other, index) => index <= step && other.start)
  return { start: steps[firstStep]?.start ?? start, firstStep: Math.max(0, firstStep) }
}

export function specForStart(start: Start, seed: number): ClusterSpec {
  const preset = presets.find(({ id }) => id === start.preset)
  if (!preset) throw new Error(`The parser accepted the unknown preset "${start.preset}".`)
  return lessonSpecOf(preset, seed, start.hasCalls === true)
}

function planStart({ moves }: Start): readonly PlannedCommand[] {
  const within = formatDuration(startCommandTimeout)
  return planMoves(moves, startSession).map(({ command, line }) => ({
    command: command.type === 'typeLine' ? { ...command, within, guesses: true } : command,
    line,
  }))
}

/**
 * Plays a `Start` in a new, paused cluster, and stops at the first command that fails. Undefined if
 * all succeeded.
 */
export async function playStart(
  lab: LabChannel,
  start: Start,
  onCommand?: OnCommand,
): Promise<Problem | undefined> {
  for (const { command, line } of planStart(start)) {
    if (command.type === 'writeFile') {
      await send(lab, command)
      continue
    }
    const deadline = (await lab.state()).time + startCommandTimeout
    const played = await runCommand(lab, { command, line, deadline })
    onCommand?.(played)
    if (hasFailed(played)) return { line, message: `Start failed. ${describeFailure(played)}` }
  }
  return undefined
}
