// What a lesson's step means for Auto. The page and the bot share it.
import type { AutoOptions } from '#engine/lab/explanations/auto'
import type { StepStatus } from '#engine/lab/lessons/lesson-step'
import type { Lesson, Step } from '../format/lesson'

/** Exams and challenges keep their clock. */
export const allowsAuto = ({ exam, isChallenge }: Lesson): boolean => !exam && !isChallenge

/** Time can't meet a goal about a command that the learner has yet to run. */
export const awaitsCommand = ({ goals }: Step, status: StepStatus): boolean =>
  goals.some(({ check }, index) => check.includes('ran(') && !status.goals[index]?.holds)

interface Learner {
  readonly isBusy: boolean
  /** Whether the learner has run some of the step's scripts, but not its last. */
  readonly hasScriptsLeft?: boolean | undefined
}

export function pacingOf(
  step: Step,
  status: StepStatus,
  { isBusy, hasScriptsLeft }: Learner,
): Omit<AutoOptions, 'holdsAutoPauses'> {
  const awaitsLearner =
    hasScriptsLeft || awaitsCommand(step, status) || status.mistakes.some(({ holds }) => holds)
  return { isInLesson: true, skipsWaits: isBusy ? 'onRequest' : 'always', awaitsLearner }
}
