// Finds the choices that a step's solution makes true. A prediction is judged only if the learner's
// run has the same outcome, because the question and its Why describe no other experiment.
import type { Caption } from '#engine/lab/explanations/caption'
import type { StepStatus } from '#engine/lab/lessons/lesson-step'
import { type RecordedRun, stepBegunBy } from '#engine/lab/runs/run'
import { defaultSpec } from '#engine/lab/spec/spec'
import type { Lesson, Step } from '../format/lesson'
import { solutionMoves } from '../format/moves'
import { revisionOf } from '../format/revision'
import { playToStep } from '../play/play-to-step'
import { originOf, specForStart } from '../play/start'
import { beginAndRead, playMoves, waitForStep } from '../play/step'
import { type Verifier, withEngine } from '../results/verifier'
import { actionsIn, type LearnerAction } from './actions'
import answers from './answers.json'

export type Host = Omit<Verifier, 'engineVersion'>

interface Solution {
  /** The letters of the choices that came true. */
  readonly answer: string
  /** Undefined if the answer is known, but the solution can't be played. */
  readonly actions?: readonly LearnerAction[]
}

export const choiceLetter = (index: number): string =>
  String.fromCharCode('A'.charCodeAt(0) + index)

/** The positions of the choices that came true. Empty until the step is done. */
export const trueChoices = ({ choices = [] }: StepStatus): readonly number[] =>
  choices.flatMap(({ holds }, index) => (holds ? index : []))

export const answerIn = (status: StepStatus): string =>
  trueChoices(status).map(choiceLetter).join('')

/**
 * Returns the answer that the bot found for a built-in lesson, so that a run with that answer needs
 * no second cluster. Undefined for any other lesson.
 */
export function recordedAnswer(lesson: Lesson, step: number): string | undefined {
  const revision = revisionOf(lesson)
  return Object.values<readonly string[]>(answers).find(([hash]) => hash === revision)?.[1]?.[step]
}

/** One play for each step of a parsed lesson. It takes seconds, and serves a whole class's results. */
const solutionCache = new WeakMap<Step, Promise<Solution | undefined>>()

/**
 * Plays a step's solution in a cluster of its own. If a link has left out an earlier solution, it
 * begins where the step began in the learner's run. Undefined if the answer can't be found.
 */
export async function findSolution(
  host: Host,
  index: number,
  readRun: () => Promise<RecordedRun>,
): Promise<Solution | undefined> {
  const { lesson } = host
  const step = lesson.steps[index]!
  const isLeftOut = ({ solutions }: Step) => solutions[0]?.length === 0
  try {
    if (!lesson.steps.slice(originOf(lesson, index).firstStep, index + 1).some(isLeftOut)) {
      if (!solutionCache.has(step)) solutionCache.set(step, play(host, index))
      return await solutionCache.get(step)
    }
    const answer = recordedAnswer(lesson, index)
    const played = isLeftOut(step) ? undefined : await play(host, index, await readRun())
    return answer && answer !== played?.answer ? { answer } : played
  } catch (error) {
    solutionCache.delete(step)
    throw error
  }
}

function play(host: Host, index: number, run?: RecordedRun): Promise<Solution | undefined> {
  const { lesson } = host
  const step = lesson.steps[index]!
  const begin = run?.inputs.findIndex((input) => stepBegunBy(input)?.step === index) ?? 0
  const past = run && { inputs: run.inputs.slice(0, begin + 1), time: run.inputs[begin]!.at }
  const spec = run?.spec ?? specForStart(originOf(lesson, index).start, defaultSpec.seed)
  return withEngine(host.startEngine(spec, past), host, async (lab) => {
    let captions: readonly Caption[] = []
    lab.subscribeCaptions((latest) => {
      captions = latest
    })
    if (past) await lab.whenReady()
    else if (await playToStep(lab, lesson, { step: index })) return undefined
    else await beginAndRead(lab, step, index)
    await playMoves(lab, solutionMoves(step))
    const answer = answerIn(await waitForStep(lab))
    const { steps = [] } = await lab.state()
    return answer === '' ? undefined : { answer, actions: actionsIn(captions, steps) }
  })
}

/** Whether a step ended as its solution does. If that is unknown, any choice that came true counts. */
export function isAsIntended(status: StepStatus, answer: string | undefined): boolean {
  return answer === undefined ? answerIn(status) !== '' : answerIn(status) === answer
}
