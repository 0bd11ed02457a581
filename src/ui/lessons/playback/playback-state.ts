// What the player shows of a lesson, and the clock speed and stage direction that follow from it.

import type { Lesson, Step } from '#teaching/lessons/format/lesson'
import { hasTrait } from '#teaching/lessons/format/lesson-traits'
import { solutionMoves } from '#teaching/lessons/format/moves'
import { directionOf } from '#teaching/lessons/play/direction'
import { originOf } from '#teaching/lessons/play/start'
import { isDiagnosing, type OpenLesson, phaseOf, stepOf } from '../../session/teaching/open-lesson'
import { hasRun } from '../presenter/slides'

export interface PlayedStep extends OpenLesson {
  /** `typing` until the script ends, and then `waiting` until the goals first hold. */
  readonly activity: 'idle' | 'typing' | 'waiting'
  readonly isPaused?: boolean
  /** Whether the visitor has changed a story's cluster, so that its sentence may be false. */
  readonly isChanged?: boolean
  /** Whether the step's time ran out before its goals held. */
  readonly isStuck?: boolean
}

export const STUCK_TEXT = "This step's goals weren't met in ten minutes of cluster time."

export const isStory = (lesson: Lesson): boolean =>
  !lesson.isChallenge &&
  !hasTrait(lesson, 'ownPage') &&
  lesson.steps.every(({ prediction, solutions }) => !prediction && solutions[0]?.length !== 0)

/** Whether a step has no commands, and waits for something that an earlier step began. */
export const onlyWaits = (step: Step | undefined): boolean =>
  step !== undefined && step.goals.length > 0 && solutionMoves(step).length === 0

export function speedOf(open: PlayedStep): number {
  if (open.isPaused || phaseOf(open) === 'question') return 0
  const { show, goals } = stepOf(open)
  const isPlaying = open.activity !== 'idle' || goals.length === 0
  return isPlaying && !open.isChanged && !open.isStuck ? (show?.speed ?? 1) : 1
}

/** Auto plays every step without a speed of its own. */
export function autoOf(open: PlayedStep) {
  const isAuto = stepOf(open).show?.speed === undefined && !open.lesson.isChallenge
  const isActive = hasTrait(open.lesson, 'skipsInCommands')
    ? open.activity !== 'idle'
    : open.activity === 'waiting'
  const isWaiting = isActive && !open.isChanged && !open.isStuck
  return {
    holdsAutoPauses: isAuto && phaseOf(open) !== 'question',
    skipsToGoal: isAuto && isWaiting,
  }
}

/** Returns what the slide in view asks the stage and the excerpt to show. */
export const slideDirectionOf = (open: PlayedStep) =>
  directionOf(stepOf(open), { showsWhy: open.slide === 'answer', isDiagnosing: isDiagnosing(open) })

/** Returns what the stage shows. An example opens no close-up while its cluster is still empty. */
export function stageDirectionOf(open: PlayedStep) {
  const { lesson, status } = open
  const direction = slideDirectionOf(open)
  if (!hasTrait(lesson, 'pausesBetweenSteps') || hasRun(open) || !direction) return direction
  const { start, firstStep } = originOf(lesson, status.step)
  const isEmpty = firstStep === status.step && start.moves.every(({ type }) => type === 'file')
  return isEmpty ? { view: direction.view, focus: direction.focus } : direction
}
