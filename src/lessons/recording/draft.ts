// Drafts a lesson from a recording, and plays the draft in a new cluster to see what holds there.
import { stepChecksMax } from '../../lab/commands/parse-command'
import type { LabChannel } from '../../lab/lab'
import type { RecordedRun } from '../../lab/runs/run'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import type { Move, Start } from '../format/lesson'
import { hasFailed, type PlayedCommand } from '../play/commands'
import { send } from '../play/send'
import { playStart } from '../play/start'
import { playMoves, readingTime, readStatus, waitForStep } from '../play/step'
import { celString } from './field-goals'
import { type Goal, proposeGoals } from './goals'
import { quoteCommand } from './journal-commands'
import { type Mark, presetOf, type Snapshot } from './recording'
import { type DraftMove, type Script, scriptsOf, settleCommand } from './scripts'

export interface DraftStep extends Script {
  readonly goals: readonly Goal[]
}

export interface Draft extends Pick<Start, 'preset' | 'hasCalls'> {
  /** The goals of the `Start` aren't written. They show whether its commands rebuild the cluster. */
  readonly start: DraftStep
  readonly steps: readonly DraftStep[]
}

/** The run's spec must be a preset's. A step in which nothing happened is left out. */
export function draftLesson({ spec, inputs }: RecordedRun, marks: readonly Mark[]): Draft {
  const preset = presetOf(spec)
  const [start, ...steps] = scriptsOf(inputs, marks).map((script, index) => {
    const after = marks[index]!
    const goals = proposeGoals({ before: marks[index - 1] ?? asNew(after), after })
    return { ...script, goals: goals.slice(0, stepChecksMax) }
  })
  if (!preset || !start) throw new Error('A recording needs a preset and a first mark.')
  // The time after the last "End step" is no step, even if the cluster changed by itself in it.
  const isUsed = ({ moves, goals, warnings }: DraftStep, index: number) =>
    moves.length + warnings.length > 0 || (goals.length > 0 && index < steps.length - 1)
  return { preset, hasCalls: spec.calls === true, start, steps: steps.filter(isUsed) }
}

/** The part of a snapshot that a new cluster has too. */
function asNew({ objects, pods, machines }: Snapshot): Snapshot {
  return {
    objects: objects.flatMap((object) => {
      if (object.kind === 'Node') return { ...object, spec: {} }
      return isSystemNamespace(object.metadata.namespace) ? object : []
    }),
    pods,
    machines: machines.map((machine) => ({ ...machine, power: 'on', links: [] })),
    traffic: [],
  }
}

/**
 * Plays a draft as the bot would, in a new, paused cluster of its preset. Keeps the goals that are
 * false at their step's start and true at its end, and warns of whatever differs from the recording.
 */
export async function rehearse(lab: LabChannel, draft: Draft): Promise<Draft> {
  const start = await rehearseStart(lab, draft)
  const steps: DraftStep[] = []
  for (const [index, step] of draft.steps.entries())
    steps.push(await rehearseStep(lab, step, index + 1))
  return { ...draft, start, steps }
}

const toMove = (move: DraftMove): Move =>
  typeof move === 'string'
    ? { type: 'script', text: move, line: 1 }
    : { type: 'file', name: move.path, text: move.text, line: 1 }

const isWait = (text: string): boolean => text === settleCommand || /^(timeout|sleep) /.test(text)

function failureWarnings(played: PlayedCommand): readonly string[] {
  if (!hasFailed(played) || isWait(played.text)) return []
  const outcome = played.wasInterrupted ? "doesn't end" : 'fails'
  return [
    `${quoteCommand(played.text)} ${outcome}. If you don't need it, delete it from the draft.`,
  ]
}

const unreached = ({ sentence }: Goal): string =>
  `In a new cluster, the recorded commands don't lead to “${sentence}”.`

async function beginWith(lab: LabChannel, step: number, goals: readonly Goal[]) {
  const checks = goals.map(({ check }) => check)
  // A step without goals would be done at once, and so cut its commands short.
  await send(lab, {
    type: 'beginStep',
    step,
    goals: checks.length > 0 ? checks : ['false'],
    mistakes: [],
    choices: [],
  })
  return (await readStatus(lab)).status
}

async function rehearseStart(lab: LabChannel, { preset, start }: Draft): Promise<DraftStep> {
  const warnings = [...start.warnings]
  const moves: DraftMove[] = []
  const onCommand = (played: PlayedCommand) => void warnings.push(...failureWarnings(played))
  for (const move of start.moves) {
    const failure = await playStart(lab, { preset, moves: [toMove(move)], line: 1 }, onCommand)
    const mayFail = typeof move === 'string' && (failure || move === settleCommand)
    moves.push(mayFail ? `${/[\n#]|[&;]$/.test(move) ? `{ ${move}\n}` : move} || true` : move)
  }
  const { goals } = await beginWith(lab, 0, start.goals)
  warnings.push(...start.goals.filter((_, index) => !goals[index]?.holds).map(unreached))
  return { ...start, moves, warnings }
}

async function rehearseStep(
  lab: LabChannel,
  step: DraftStep,
  position: number,
): Promise<DraftStep> {
  const atStart = [await beginWith(lab, position, step.goals), await waitForStep(lab, readingTime)]
  const played = await playMoves(lab, [...step.givenFiles, ...step.moves].map(toMove))
  const atEnd = step.goals.length > 0 ? (await waitForStep(lab)).goals : []
  const goals = step.goals.filter(
    (_, index) => atEnd[index]?.holds && !atStart.some(({ goals }) => goals[index]?.holds),
  )
  const warnings = [
    ...step.warnings,
    ...played.flatMap(failureWarnings),
    ...step.goals.filter((_, index) => !atEnd[index]?.holds).map(unreached),
  ]
  return { ...step, goals: goals.length > 0 ? goals : commandGoals(played), warnings }
}

/** For a step that changes nothing, the goal is that the learner has run its last command. */
function commandGoals(played: readonly PlayedCommand[]): readonly Goal[] {
  const programs = played
    .filter(({ text }) => text !== settleCommand)
    .flatMap(
      ({ text }) =>
        /^(?:timeout \d+ )?((?:kubectl|helm|lab) [a-zA-Z]+|[a-z]+)(?: |$)/.exec(text)?.[1] ?? [],
    )
  return programs.slice(-1).map((program) => ({
    sentence: `You have run ${program}`,
    check: `ran(${celString(program)}).code >= 0`,
  }))
}
