import type { StageDirection } from '#engine/lab/lessons/stage-direction'
import type { Step } from '../format/lesson'

interface StepMoment {
  readonly showsWhy: boolean
  /** Whether a challenge is unsolved, and the learner has taken no hint. */
  readonly isDiagnosing: boolean
}

/**
 * Returns what the stage shows in a step. A focus or a close-up would point at a challenge's cause,
 * so they wait for the first hint. Undefined if the step leaves the stage to the user.
 */
export function directionOf(
  { show, whyShow }: Step,
  { showsWhy, isDiagnosing }: StepMoment,
): StageDirection | undefined {
  if (isDiagnosing) return show && { view: show.view, focus: [] }
  return (showsWhy && whyShow) || show
}
