// Compares what the learner did with what a lesson's solutions do. Actions are read from the
// captions, so a button equals its command, and a command that only reads is no action.
import type { Caption } from '../../lab/caption'
import type { StepStatus } from '../../lab/lesson-step'

export interface StepAction {
  readonly step: number
  readonly reason: string
  /** One sentence, such as `worker-1 was powered off.` */
  readonly text: string
}

const namedActionsMax = 3
/** A suffix that Kubernetes generates, which differs from run to run. */
const generatedSuffix = /-[bcdfghj-np-tv-xz24-9]{5,10}\b/g

/** Returns the user's actions from the first step's start until the last one was done. */
export function actionsIn(
  captions: readonly Caption[],
  steps: readonly StepStatus[],
): StepAction[] {
  const end = steps.at(-1)?.doneAt ?? Number.POSITIVE_INFINITY
  return captions.flatMap(({ isInput, time, tone, mark, reason, text, subjects }) => {
    const step = steps.findLast(({ beganAt }) => beganAt <= time)?.step
    const isRefusal = tone === 'warn' && mark === 'you' && subjects.length === 0
    if (!isInput || isRefusal || step === undefined || time > end) return []
    // One caption reports the power buttons of several machines.
    const texts = /^(Powered o|Shut down|Restarted)/.test(reason)
      ? subjects.map(({ name }) => `${name} was ${reason.toLowerCase()}.`)
      : [text.replace(/(\. |, so ).*/, '.')]
    return texts.map((text) => ({ step, reason, text }))
  })
}

/** The words that don't depend on how the captions were grouped, or on generated names. */
const wordsOf = ({ text }: StepAction): readonly string[] =>
  text
    .replace(generatedSuffix, '')
    .split(/[\s,.]+/)
    .filter((word) => !/^(and|was|were)$/.test(word))

function without(actions: readonly StepAction[], others: readonly StepAction[]): StepAction[] {
  return actions.filter((action) => {
    const alike = others.filter(
      ({ step, reason }) => step === action.step && reason === action.reason,
    )
    const words = new Set(alike.flatMap(wordsOf))
    return !wordsOf(action).every((word) => words.has(word))
  })
}

/** Names the learner's extra actions up to `step`, or else the intended ones that are missing. */
export function describeDifference(
  actual: readonly StepAction[],
  intended: readonly StepAction[],
  step: number,
): string {
  const list = (actions: readonly StepAction[]) => {
    const texts = actions.map(({ step: at, text }) =>
      at === step ? text : text.replace(/\.?$/, ` in step ${at + 1}.`),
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
