// The order of a step's slides, for lessons, stories and examples. It doesn't depend on timing, so three presses
// always answer an example's first step: one past the introduction, one for the action, and one for the answer.
import { hasTrait } from '#teaching/lessons/format/lesson-traits'
import { solutionMoves } from '#teaching/lessons/format/moves'
import type { ClickerMove } from '../../base/input/clicker'
import { type OpenLesson, phaseOf, type Slide, stepOf } from '../../session/teaching/open-lesson'

/** What the order depends on. */
export type SlideState = Pick<OpenLesson, 'lesson' | 'status' | 'slide' | 'answer'>

export type SlideMove = { readonly label: string } & (
  | { readonly type: 'show'; readonly slide: Slide }
  /** Runs the rest of the step at full speed, and then shows `slide`. */
  | { readonly type: 'finish'; readonly slide: Slide }
  /** Begins this step or an earlier one again. */
  | { readonly type: 'restart'; readonly step: number }
  | { readonly type: 'run' | 'nextStep' | 'end' }
)

export function slideOf(open: SlideState): Slide {
  const { slide = 'task' } = open
  const isSolvedByHand =
    hasTrait(open.lesson, 'solvingByHand') &&
    phaseOf(open) === 'done' &&
    stepOf(open).goals.length > 0
  return slide === 'task' && isSolvedByHand ? 'run' : slide
}

/** Whether the step's commands have been started. */
export const hasRun = ({ slide }: SlideState): boolean => slide === 'run' || slide === 'answer'

/** Whether the choices are open. */
export function showsQuestion(open: SlideState): boolean {
  if (slideOf(open) !== 'task' || !stepOf(open).prediction) return false
  return hasTrait(open.lesson, 'openPredictions') || phaseOf(open) === 'question'
}

/** False if the step has nothing to do, or the link leaves out its solution. An example's step may only wait. */
export function canRun(open: SlideState): boolean {
  const step = stepOf(open)
  const hasScript = solutionMoves(step).some(({ type }) => type === 'script')
  return step.goals.length > 0 && (hasScript || !hasTrait(open.lesson, 'solvingByHand'))
}

/** Undefined at the end of a lesson, and if the user has to solve the step. */
function forwardMove(open: SlideState): SlideMove | undefined {
  const { lesson, status } = open
  const { button, prediction, why, whyShow } = stepOf(open)
  const [slide, isDone] = [slideOf(open), phaseOf(open) === 'done']
  if (slide === 'intro') return { label: 'Next', type: 'show', slide: 'task' }
  if (slide === 'task' && canRun(open)) return { label: button ?? 'Run step', type: 'run' }
  if (showsQuestion(open)) return { label: button ?? 'Start step', type: 'run' }
  if (slide === 'task' && !isDone && stepOf(open).goals.length > 0) return undefined
  if (slide !== 'answer' && (prediction || why.length > 0 || whyShow))
    return { label: 'Show the answer', type: 'finish', slide: 'answer' }
  if (slide === 'run' && !isDone) return { label: 'Skip wait', type: 'finish', slide }
  if (status.step < lesson.steps.length - 1) return { label: 'Next step', type: 'nextStep' }
  return hasTrait(lesson, 'ownPage') ? { label: 'Back to my cluster', type: 'end' } : undefined
}

/** Undefined on the first slide. */
function backwardMove(open: SlideState): SlideMove | undefined {
  const { step } = open.status
  const { goals, prediction } = stepOf(open)
  const slide = slideOf(open)
  if (slide === 'intro') return undefined
  if (slide === 'answer')
    return { label: 'Back', type: 'show', slide: goals.length > 0 ? 'run' : 'task' }
  if (slide === 'run' || (prediction && !showsQuestion(open)))
    return { label: 'Restart step', type: 'restart', step }
  if (step > 0) return { label: 'Restart previous step', type: 'restart', step: step - 1 }
  if (!hasTrait(open.lesson, 'introSlide')) return undefined
  return { label: 'Back', type: 'show', slide: 'intro' }
}

/** Returns what a press of the clicker does. Undefined if it does nothing. */
export function moveOf(open: SlideState, direction: ClickerMove): SlideMove | undefined {
  return direction === 'next' ? forwardMove(open) : backwardMove(open)
}
