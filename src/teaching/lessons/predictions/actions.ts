// Compares what the learner did with what a lesson's solutions do. Actions are read from the
// captions, so a button equals its command, and a command that only reads is no action.
import type { Caption } from '#engine/lab/explanations/caption'
import type { StepStatus } from '#engine/lab/lessons/lesson-step'

/** A `UserAction` on one object. */
export interface LearnerAction {
  readonly step: number
  readonly verb: string
  readonly object: string
}

const namedActionsMax = 3
/** A suffix that Kubernetes generates, which differs from run to run. */
const generatedSuffix = /-[bcdfghj-np-tv-xz24-9]{5,10}\b/g

/** Returns the user's actions from the first step's start until the last one was done. */
export function actionsIn(
  captions: readonly Caption[],
  steps: readonly StepStatus[],
): LearnerAction[] {
  const end = steps.at(-1)?.doneAt ?? Number.POSITIVE_INFINITY
  return captions.flatMap(({ isInput, action, time }) => {
    const step = steps.findLast(({ beganAt }) => beganAt <= time)?.step
    if (!isInput || !action || step === undefined || time > end) return []
    return action.objects.map((object) => ({ step, verb: action.verb, object }))
  })
}

const keyOf = ({ step, verb, object }: LearnerAction): string =>
  `${step} ${verb} ${object.replace(generatedSuffix, '')}`

function without(
  actions: readonly LearnerAction[],
  others: readonly LearnerAction[],
): LearnerAction[] {
  const keys = new Set(others.map(keyOf))
  return actions.filter((action) => !keys.has(keyOf(action)))
}

/** Names the learner's extra actions up to `step`, or else the intended ones that are missing. */
export function describeDifference(
  actual: readonly LearnerAction[],
  intended: readonly LearnerAction[],
  step: number,
): string {
  const list = (actions: readonly LearnerAction[]) => {
    const texts = actions.map(
      ({ step: at, verb, object }) =>
        `${object} ${verb}${at === step ? '' : ` in step ${at + 1}`}.`,
    )
    const [...distinct] = new Set(texts)
    const more = distinct.length - namedActionsMax
    return distinct.slice(0, namedActionsMax).join(' ') + (more > 0 ? ` And ${more} more.` : '')
  }
  const [extra, missing] = [without(actual, intended), without(intended, actual)]
  if (extra.length > 0) return `Not in the instructions: ${list(extra)}`
  if (missing.length > 0) return `Missing from your run: ${list(missing)}`
  return "A command, or its timing, wasn't as in the instructions."
}
