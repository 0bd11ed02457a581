// The plays that test a lesson with one seed. Each needs a new cluster.
import type { AutoOptions } from '#engine/lab/explanations/auto'
import type { LabChannel } from '#engine/lab/lab'
import type { StepStatus } from '#engine/lab/lessons/lesson-step'
import { type Micros, seconds } from '#engine/sim/time'
import type { CheckedItem, Lesson, Mistake, Problem, Step } from '../format/lesson'
import { mistakeMoves, solutionMoves } from '../format/moves'
import { shownNames } from '../format/show'
import type { PlayedCommand } from '../play/commands'
import { allowsAuto, pacingOf } from '../play/pacing'
import { idle, playToStep } from '../play/play-to-step'
import { send } from '../play/send'
import { originOf, playStart } from '../play/start'
import {
  beginAndRead,
  beginStep,
  checksOf,
  playMoves,
  readingTime,
  readStatus,
  stepTimeout,
  waitForStep,
} from '../play/step'
import type { Round } from './rounds'
import {
  checkChoices,
  checkIdle,
  checkMistake,
  checkShow,
  checkSolution,
  checkStart,
  durationSeconds,
  type EarlierChoice,
  rightChoices,
} from './rules'
import { matchCheck } from './show-checks'

export type BotEvent =
  /** A play begins. `done` of all seeds' `total` plays are over. */
  | {
      readonly type: 'play'
      readonly seed: number
      readonly title: string
      readonly done: number
      readonly total: number
    }
  | { readonly type: 'command'; readonly command: PlayedCommand }
  | {
      readonly type: 'stepDone'
      readonly step: Step
      readonly durationSeconds: number
      /** The wall time under Auto from the first move to the step's end. Undefined if not measured. */
      readonly waitSeconds?: number | undefined
      readonly rightChoices: readonly CheckedItem[]
    }

export type StepPacing = (status: StepStatus) => AutoOptions

/** Measures the wall time that a play would take in the page. */
export interface LearnerClock {
  readonly wallMs: number
  /** Puts the open step under Auto. Undefined stops the clock. */
  follow(pacing: StepPacing | undefined): void
}

/** What the plays of one seed share. */
export interface PlayContext {
  readonly lesson: Lesson
  readonly seed: number
  readonly pause: Micros
  /** The clock of the play's cluster. Undefined unless the bot plays as a learner. */
  readonly clock?: LearnerClock | undefined
  /** Whether a mistake's play ends soon after its message, instead of after ten minutes. */
  readonly isQuick: boolean
  readonly onEvent: (event: BotEvent) => void
  /** The right choice by the step's position, from the first seed that had exactly one. */
  readonly earlierChoices: Map<number, EarlierChoice>
  /** The steps that the solutions reached, and that weren't done at their start. */
  readonly openSteps: Set<number>
}

export interface Play {
  readonly title: string
  /** The step that decides the cluster's `Start`. */
  readonly step: number
  /** Whether the play is skipped unless its step is in `openSteps`. */
  readonly needsOpenStep: boolean
  readonly run: (lab: LabChannel, context: PlayContext) => Promise<readonly Problem[]>
}

/** Returns one play for each `Start` and solution, and then the idle plays and the mistakes. */
export function planPlays(lesson: Lesson, round: Round): readonly Play[] {
  const { steps, isChallenge } = lesson
  const solutions = round.solutions.flatMap((solution) => {
    const firstSteps = steps.flatMap((step, index) =>
      solution === 0 || step.solutions[solution] ? originOf(lesson, index).firstStep : [],
    )
    return Array.from(new Set(firstSteps), (firstStep) => solutionsPlay(firstStep, solution))
  })
  if (!round.isFull) return solutions
  const firstTask = steps.find(({ goals }) => goals.length > 0)
  const others = steps.flatMap((step, index) => {
    // A later step without commands only asks the learner to wait for the earlier steps' effect.
    const mustNotSolveItself = isChallenge && (step === firstTask || solutionMoves(step).length > 0)
    const mistakes = step.mistakes.map((mistake) => mistakePlay(step, index, mistake))
    return mustNotSolveItself ? [idlePlay(step, index), ...mistakes] : mistakes
  })
  return [...solutions, ...others]
}

const commandListener =
  ({ onEvent }: PlayContext) =>
  (command: PlayedCommand): void =>
    onEvent({ type: 'command', command })

/** Returns the function that stops the clock, and returns the seconds until the step was done. */
function timeStep(clock: LearnerClock, step: Step): () => number {
  const startMs = clock.wallMs
  let doneMs: number | undefined
  clock.follow((status) => {
    if (status.doneAt !== undefined) doneMs ??= clock.wallMs
    return { holdsAutoPauses: true, ...pacingOf(step, status, { isBusy: false }) }
  })
  return () => {
    clock.follow(undefined)
    return Math.round(((doneMs ?? clock.wallMs) - startMs) / 1000)
  }
}

/** Plays the solutions of all steps that share a `Start`, up to one that stays unfinished. */
function solutionsPlay(firstStep: number, solution: number): Play {
  const name = solution === 0 ? 'solutions' : `solution ${solution + 1}`
  const run: Play['run'] = async (lab, context) => {
    const { lesson, seed, earlierChoices } = context
    const clock = solution === 0 && allowsAuto(lesson) ? context.clock : undefined
    const onCommand = commandListener(context)
    const failure = await playStart(lab, originOf(lesson, firstStep).start, onCommand)
    if (failure) return [failure]
    const problems: Problem[] = []
    for (const [index, step] of lesson.steps.entries()) {
      if (originOf(lesson, index).firstStep !== firstStep) continue
      if (index > firstStep || clock) await idle(lab, context.pause)
      const shown = shownNames(step).map(({ target }) => matchCheck(target))
      await send(lab, { type: 'beginStep', ...checksOf(step, index), shown })
      const beforeMoves = await waitForStep(lab, readingTime)
      const atStart = checkStart(step, beforeMoves)
      const stopTiming = clock && timeStep(clock, step)
      const commands = await playMoves(lab, solutionMoves(step, solution), onCommand)
      const status = await waitForStep(lab)
      const waitSeconds = stopTiming?.()
      problems.push(...atStart, ...checkSolution(step, { status, commands }, beforeMoves))
      const duration = durationSeconds(status)
      if (duration === undefined) break
      const right = rightChoices(step, status)
      context.onEvent({
        type: 'stepDone',
        step,
        durationSeconds: duration,
        waitSeconds,
        rightChoices: right,
      })
      if (atStart.length > 0) continue
      context.openSteps.add(index)
      problems.push(
        ...checkChoices(step, status, earlierChoices.get(index)),
        // Another method may use other objects than those that `Show` names.
        ...(solution === 0 ? checkShow(step, status) : []),
      )
      if (right[0] && !earlierChoices.has(index))
        earlierChoices.set(index, { choice: right[0], seed })
    }
    if (solution === 0) return problems
    return problems.map(({ line, message }) => ({ line, message: `With ${name}: ${message}` }))
  }
  const title = firstStep === 0 ? name : `${name} from step ${firstStep + 1}`
  return { title, step: firstStep, needsOpenStep: solution > 0, run }
}

function idlePlay(step: Step, index: number): Play {
  const run: Play['run'] = async (lab, { lesson, pause }) => {
    const failure = await playToStep(lab, lesson, { step: index, pause })
    if (failure) return [failure]
    await beginStep(lab, step, index)
    return checkIdle(step, await waitForStep(lab))
  }
  return { title: `ten idle minutes in step ${index + 1}`, step: index, needsOpenStep: true, run }
}

const mistakePollInterval = seconds(10)
/** How long a quick play goes on after a mistake's message, to see that the step stays open. */
const quickWatchTime = seconds(45)

async function waitForMistake(lab: LabChannel, mistake: number): Promise<StepStatus> {
  for (;;) {
    const { status, time } = await readStatus(lab)
    const elapsed = time - status.beganAt
    if (status.doneAt !== undefined || elapsed >= stepTimeout) return status
    const isShown = status.mistakesMade.includes(mistake)
    const duration = elapsed + (isShown ? quickWatchTime : mistakePollInterval)
    const latest = await waitForStep(lab, Math.min(stepTimeout, duration))
    if (isShown) return latest
  }
}

function mistakePlay(step: Step, index: number, mistake: Mistake): Play {
  const run: Play['run'] = async (lab, context) => {
    const failure = await playToStep(lab, context.lesson, { step: index, pause: context.pause })
    if (failure) return [failure]
    await beginAndRead(lab, step, index)
    const commands = await playMoves(lab, mistakeMoves(step, mistake), commandListener(context))
    const status = context.isQuick
      ? await waitForMistake(lab, step.mistakes.indexOf(mistake))
      : await waitForStep(lab)
    return checkMistake(step, mistake, { status, commands })
  }
  return { title: `mistake on line ${mistake.message.line}`, step: index, needsOpenStep: true, run }
}
