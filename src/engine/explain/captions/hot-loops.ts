import { writeOf } from '../../client/causes'
import { type CauseStep, type StepObject, stepsMax } from '../../sim/causes'
import { type Micros, seconds } from '../../sim/time'
import type { Context } from './context'

/** A pause of this length ends a burst. */
const pause: Micros = seconds(5)
/** A script's burst of writes gets no more captions after `writesMax` writes, or sooner if it caused many captions. */
const writesMax = 100
const captionedWritesMax = 20

interface Burst {
  readonly newsBefore: number
  writes: number
  isMuted: boolean
}

const removesDemo = ({ actor, verb }: CauseStep) => actor === 'kubarium' && verb !== 'create'

/**
 * Replaces the captions of a script that writes without a pause, and those of its effects, with a single caption. It
 * does the same when Kubarium removes its demo app.
 */
export class HotLoopFilter {
  readonly #context: Context
  readonly #bursts = new Map<string, Burst>()

  constructor(context: Context) {
    this.#context = context
  }

  /** Call it for each step, before the narrators. */
  add(step: CauseStep): void {
    const { mutedSteps } = this.#context
    if (removesDemo(step) && step.object?.kind === 'Deployment') {
      const text = `Kubarium removed its demo app ${step.object.name}, to make room for yours.`
      this.#context.add({ tone: 'plain', reason: 'Demo removed', isMinor: true, text })
    }
    const isMuted = step.pod
      ? this.#countWrite(step, step.pod)
      : removesDemo(step) || mutedSteps.has(step.because[0] ?? 0)
    if (!isMuted || mutedSteps.add(step.id).size <= 2 * stepsMax) return
    for (const id of mutedSteps) if (id <= step.id - stepsMax) mutedSteps.delete(id)
  }

  /** Returns whether the step is muted. A pod is bound only once, so bindings can't loop. */
  #countWrite(step: CauseStep, pod: StepObject): boolean {
    if (!writeOf(step) || step.verb === 'bind') return false
    const context = this.#context
    const { newsCount } = context.captions
    const key = `burst ${pod.namespace}/${pod.name}`
    const burst = this.#bursts.get(key) ?? { newsBefore: newsCount, writes: 0, isMuted: false }
    this.#bursts.set(key, burst)
    context.setTimer(key, pause, () => this.#bursts.delete(key))
    const limit = newsCount - burst.newsBefore < captionedWritesMax ? writesMax : captionedWritesMax
    if (burst.isMuted || ++burst.writes < limit) return burst.isMuted
    burst.isMuted = true
    context.add({
      tone: 'warn',
      reason: 'Many writes',
      isUndiagnosed: true,
      text: `${step.actor} made ${burst.writes} writes in a row, so the captions skip the rest. If this lasts, look for a hot loop.`,
      subjects: [{ ...pod, apiVersion: 'v1' }],
      namespace: pod.namespace,
    })
    return true
  }
}
