// Drafts a lesson from a recording, and plays the draft in a new cluster to see what holds there.
import { checkLengthMax, stepChecksMax } from '#engine/lab/commands/parse-command'
import type { LabChannel } from '#engine/lab/lab'
import { isSystemNamespace } from '#engine/lab/spec/system-namespaces'
import type { Move, Start } from '../format/lesson'
import { hasFailed, type PlayedCommand } from '../play/commands'
import { send } from '../play/send'
import { playStart } from '../play/start'
import { playMoves, readingTime, readStatus, waitForStep } from '../play/step'
import { celString } from './cel-text'
import { proposeGoals } from './goals'
import { guardGoals } from './guard-goals'
import { journalEntries, quoteCommand } from './journal-commands'
import { type Goal, presetOf, type RecordedState, type StepBoundary } from './recording'
import { type DraftMove, type RecordedScript, scriptsOf, settleCommand } from './scripts'

export interface DraftStep extends RecordedScript {
  readonly goals: readonly Goal[]
}

export interface LessonDraft extends Pick<Start, 'preset' | 'hasCalls'> {
  /** The goals of the `Start` aren't written. They show whether its commands rebuild the cluster. */
  readonly start: DraftStep
  readonly steps: readonly DraftStep[]
}

/** The run's spec must be a preset's. A step in which nothing happened is left out. */
export async function draftLesson(
  lab: LabChannel,
  marks: readonly StepBoundary[],
): Promise<LessonDraft> {
  const { spec, inputs } = await lab.run()
  const typed = await lab.inspect({ kind: 'recording' })
  const entries = journalEntries(inputs, typed?.kind === 'recording' ? typed.commands : [])
  const preset = presetOf(spec)
  const [start, ...steps] = scriptsOf(entries, marks).map((script, index) => {
    const after = marks[index]!
    const goals = proposeGoals({ before: marks[index - 1] ?? asNew(after), after })
    if (index > 0) {
      const guards = goals.length > 0 ? guardGoals({ before: marks[index - 1]!, after }) : []
      const step = { ...script, goals: [...goals, ...guards] }
      return withinLimits(guardEarlierSteps(step, marks.slice(0, index), after))
    }
    // `newRights()` is empty here, because the `Start` is checked only after its commands.
    return {
      ...withinLimits({ ...script, goals: goals.filter(({ title, focus }) => title ?? focus) }),
      ...script,
    }
  })
  if (!preset || !start) throw new Error('A recording needs a preset and a first mark.')
  // The time after the last "End step" is no step, even if the cluster changed by itself in it.
  const isUsed = ({ moves, goals, warnings }: DraftStep, index: number) =>
    moves.length + warnings.length > 0 || (goals.length > 0 && index < steps.length - 1)
  return { preset, hasCalls: spec.calls === true, start, steps: steps.filter(isUsed) }
}

/** A file may be older than the changes of earlier steps, so a step that applies one must keep them. */
function guardEarlierSteps(
  step: DraftStep,
  earlier: readonly StepBoundary[],
  end: StepBoundary,
): DraftStep {
  if (!step.moves.some((move) => typeof move === 'string' && /\b(apply|replace) /.test(move)))
    return step
  const shared = (goals: readonly Goal[], others: readonly Goal[]) =>
    goals.filter(
      ({ check, isLasting }) => isLasting && others.some((other) => other.check === check),
    )
  const [goals, warnings] = [[...step.goals], [...step.warnings]]
  for (const [index, after] of earlier.slice(1).entries()) {
    const before = earlier[index]!
    const kept = shared(proposeGoals({ before, after }), proposeGoals({ before, after: end }))
    goals.push(...kept.map((goal) => ({ ...goal, isInherited: true })))
    for (const { sentence, field } of shared(
      step.goals,
      proposeGoals({ before: after, after: before }),
    )) {
      if (field) warnings.push(`“${sentence}” undoes an earlier step. Is your file out of date?`)
    }
  }
  return { ...step, goals, warnings }
}

/** If a step has too many goals, the guards go first, then those for single fields. */
function withinLimits(step: DraftStep): DraftStep {
  const all = [...new Map(step.goals.map((goal) => [goal.check, goal])).values()]
  const rank = (goal: Goal) => (goal.isGuard ? 2 : Number('field' in goal))
  const kept = all
    .filter(({ sentence, check }) => sentence.length + check.length <= checkLengthMax)
    .sort((a, b) => rank(a) - rank(b))
    .slice(0, stepChecksMax)
  const lost = all
    .filter((goal) => !kept.includes(goal) && !goal.isGuard)
    .slice(0, 1)
    .map(
      ({ sentence }) =>
        `This step is too large for all its goals, such as ${quoteCommand(sentence)}. Record it as smaller steps.`,
    )
  return {
    ...step,
    goals: all.filter((goal) => kept.includes(goal)),
    warnings: [...step.warnings, ...lost],
  }
}

/** The part of a snapshot that a new cluster has too. */
function asNew({ objects, pods, machines }: RecordedState): RecordedState {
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
export async function rehearse(lab: LabChannel, draft: LessonDraft): Promise<LessonDraft> {
  const start = await rehearseStart(lab, draft)
  const steps: DraftStep[] = []
  for (const [index, recorded] of draft.steps.entries()) {
    const step = await rehearseStep(lab, recorded, index + 1)
    // A step without goals, such as `NS=shop`, becomes the beginning of the next.
    const parts = steps.at(-1)?.goals.length === 0 ? [steps.pop()!, step] : [step]
    steps.push({
      goals: step.goals,
      givenFiles: parts.flatMap(({ givenFiles }) => givenFiles),
      moves: parts.flatMap(({ moves }) => moves),
      warnings: parts.flatMap(({ warnings }) => warnings),
    })
  }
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

async function rehearseStart(lab: LabChannel, { preset, start }: LessonDraft): Promise<DraftStep> {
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
    ({ isGuard }, index) =>
      atEnd[index]?.holds && (isGuard || !atStart.some(({ goals }) => goals[index]?.holds)),
  )
  const inherited = step.goals
    .filter((goal, index) => goal.isInherited && atEnd[index]?.holds && !goals.includes(goal))
    .map((goal) => ({ ...goal, sentence: `Still true: ${goal.sentence}` }))
  const warnings = [
    ...step.warnings,
    ...played.flatMap(failureWarnings),
    ...step.goals.filter((_, index) => !atEnd[index]?.holds).map(unreached),
  ]
  return {
    ...step,
    goals: goals.some(({ isGuard }) => !isGuard) ? [...goals, ...inherited] : commandGoals(played),
    warnings,
  }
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
    unchecked: 'its arguments, or whether it succeeded',
  }))
}
