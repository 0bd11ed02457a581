// Decides whether a finished step's prediction is judged, or the experiment differed.

import type { Caption } from '#engine/lab/explanations/caption'
import { startEngine } from '#hosts/worker/client'
import { hasTrait } from '#teaching/lessons/format/lesson-traits'
import { actionsIn, describeDifference } from '#teaching/lessons/predictions/actions'
import {
  answerIn,
  findSolution,
  type Host,
  isAsIntended,
  recordedAnswer,
  trueChoices,
} from '#teaching/lessons/predictions/solution'
import { pageStore, perSession } from '../session/owners/stores'
import type { OpenLesson } from '../session/teaching/open-lesson'

export type StepVerdict =
  /** The step's solution is being played in another cluster. */
  | { readonly type: 'pending' }
  | { readonly type: 'judged'; readonly right: readonly number[] }
  /** `text` names what the user did differently. */
  | { readonly type: 'differed'; readonly text: string }

type Attempt = Pick<OpenLesson, 'lesson' | 'session' | 'status'>

/** The verdicts of a session, by step. */
const verdictsOf = perSession(() => new Map<number, StepVerdict>())

/** Changes whenever a comparison with a solution ends. */
export const comparisonsStore = pageStore(() => ({ count: 0 }))

function solutionOf({ lesson, session, status }: Attempt) {
  const host: Host = { lesson, startEngine: (spec, past) => startEngine(spec, { past, speed: 0 }) }
  // If the second cluster fails, the answer is unknown, as in a link without solutions.
  return findSolution(host, status.step, () => session.engine.lab.run()).catch(() => undefined)
}

/** Plays the solution while the user works, if the verdict is certain to need it. */
export function prepareVerdict(attempt: Attempt): void {
  const { lesson, status } = attempt
  if (hasTrait(lesson, 'grading') && !recordedAnswer(lesson, status.step)) void solutionOf(attempt)
}

async function compare(attempt: Attempt): Promise<StepVerdict> {
  const { lesson, session, status } = attempt
  let captions: readonly Caption[] = []
  const unsubscribe = session.engine.lab.subscribeCaptions((latest) => {
    captions = latest
  })
  const solution = await solutionOf(attempt)
  unsubscribe()
  const answer = solution?.answer ?? recordedAnswer(lesson, status.step)
  if (isAsIntended(status, answer)) return { type: 'judged', right: trueChoices(status) }
  const steps = session.lab.get()?.steps?.filter(({ step }) => step <= status.step) ?? []
  const actual = actionsIn(captions, steps)
  const text = describeDifference(actual, solution?.actions ?? actual, status.step)
  return { type: 'differed', text }
}

/** The first call may start a comparison. Undefined unless the step has a question and is done. */
export function verdictOf(attempt: Attempt): StepVerdict | undefined {
  const { lesson, session, status } = attempt
  if (!status.choices?.length) return undefined
  // An example's goals state what its text claims, so its outcome needs no comparison.
  if (!hasTrait(lesson, 'grading') || answerIn(status) === recordedAnswer(lesson, status.step)) {
    return { type: 'judged', right: trueChoices(status) }
  }
  const verdicts = verdictsOf(session)
  if (!verdicts.has(status.step)) {
    verdicts.set(status.step, { type: 'pending' })
    void compare(attempt).then((verdict) => {
      verdicts.set(status.step, verdict)
      comparisonsStore(session.page).setState(({ count }) => ({ count: count + 1 }))
    })
  }
  return verdicts.get(status.step)
}

export function useVerdict(attempt: Attempt | undefined): StepVerdict | undefined {
  comparisonsStore.use()
  return attempt && verdictOf(attempt)
}

/** Why explains only the outcome of the solution. */
export const hidesWhy = (verdict: StepVerdict | undefined): boolean =>
  verdict !== undefined && verdict.type !== 'judged'
