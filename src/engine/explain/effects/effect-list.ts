import { objectId } from '../../lab/diagnosis/diagnosis'
import type { Effect, EffectType, Reasons } from '../../lab/explanations/effect'

/** The most effects of one result, and the most pods, workloads and nodes that each one names. */
const effectsMax = 200
const namesMax = 100

function union<T>(known: readonly T[], added: readonly T[], idOf: (item: T) => string = String) {
  if (known.length >= namesMax) return known
  return [...known, ...added.filter((item) => !known.some((one) => idOf(one) === idOf(item)))]
}

/** Merges two effects that have the same type, reason and detail. */
export const mergeEffects = <T extends Effect>(a: T, b: T): T => ({
  ...a,
  count: a.count + b.count,
  pods: union(a.pods, b.pods),
  workloads: union(a.workloads, b.workloads, objectId),
  controller: a.controller === b.controller ? a.controller : '',
  nodes: union(a.nodes, b.nodes),
})

/** A list of effects in the order of first occurrence. Those with the same type, reason and detail are merged. */
export class EffectList {
  readonly #byHappening = new Map<string, Effect>()

  get all(): readonly Effect[] {
    return [...this.#byHappening.values()]
  }

  add(effect: Effect): void {
    if (effect.type === 'adopted') this.#forgetRelease(effect)
    const key = `${effect.type} ${effect.reason} ${effect.detail}`
    const known = this.#byHappening.get(key)
    if (known) this.#byHappening.set(key, mergeEffects(known, effect))
    else if (this.#byHappening.size < effectsMax) this.#byHappening.set(key, effect)
  }

  /** Removes adopted pods from the `released` effects, whose text would still claim that they have no owner. */
  #forgetRelease({ pods: adopted }: Effect): void {
    for (const [key, effect] of this.#byHappening) {
      if (effect.type !== 'released') continue
      const pods = effect.pods.filter((name) => !adopted.includes(name))
      const count = effect.count - (effect.pods.length - pods.length)
      if (pods[0]) this.#byHappening.set(key, { ...effect, pods, count })
      else this.#byHappening.delete(key)
    }
  }

  /** Returns the effects of a type. With `reasons`, only those that have one of them. */
  of<T extends EffectType>(type: T, ...reasons: readonly Reasons[T][]): readonly Effect[] {
    const hasReason = ({ reason }: Effect) => !reasons[0] || reasons.includes(reason as Reasons[T])
    return this.all.filter((effect) => effect.type === type && hasReason(effect))
  }
}

const displacements: readonly Reasons['ended'][] = [
  'preempted',
  'taint',
  'tolerationOver',
  'pressure',
  'storageLimit',
]

/** Whether Kubernetes took a pod off a node that works, although its workload needs it. */
export const isDisplacement = (effect: Effect): boolean =>
  effect.type === 'ended' && displacements.includes(effect.reason)
