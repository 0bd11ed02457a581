import { refusalOf } from '../../client/causes'
import type { ControllerAction } from '../../lab/inspection'
import type { CauseRecord, Step, StepObject } from '../../sim/causes'
import { seconds } from '../../sim/time'
import { countOf, shortenPodNames, shortenVolumeNames } from './names'
import { reconciledObject } from './reconciled-object'
import { describeStep } from './step-clauses'

const objectsMax = 2000
const actionsPerActorMax = 4
/** Like steps are one action if no more than this lies between them. */
const batchGap = seconds(1)

interface Batch {
  readonly topic: string
  readonly count: number
  readonly action: ControllerAction
}

const keyOf = ({ kind, namespace, name }: StepObject) => `${kind}/${namespace}/${name}`

/** An index of the controllers' latest actions by object. It reads each step once, on demand. */
export class ControllerActions {
  readonly #record: CauseRecord
  /** Each object's batches, newest first. The object with the latest action is last. */
  readonly #batches = new Map<string, readonly Batch[]>()
  #lastId = 0

  constructor(record: CauseRecord) {
    this.#record = record
  }

  /** Returns what controllers did for an object, newest first, without their bookkeeping. */
  of(object: StepObject): readonly ControllerAction[] {
    const { firstId, lastId } = this.#record
    for (let id = Math.max(firstId, this.#lastId + 1); id <= lastId; id++) {
      this.#add(this.#record.step(id) as Step)
    }
    this.#lastId = lastId
    return this.#batches.get(keyOf(object))?.map(({ action }) => action) ?? []
  }

  #add(step: Step): void {
    // An object doesn't inherit the actions for an earlier one of its name.
    if (step.verb === 'create' && step.object) this.#batches.delete(keyOf(step.object))
    const object = this.#objectOf(step)
    if (!object) return
    const { topic, kind, subjects, text, plural, weight } = describeStep(step)
    if (weight === 'routine') return
    const { actor, machine, time, decision } = step
    const key = keyOf(object)
    const batches = this.#batches.get(key) ?? []
    const own = batches.filter(({ action }) => action.actor === actor)
    const saw = decision && shortenVolumeNames(shortenPodNames(decision.saw))
    const isRefused = step.verb === 'refuse'
    const like = own[0]?.topic === topic && own[0].action.saw === saw ? own[0] : undefined
    const isBatch = like && plural && time - like.action.time <= batchGap
    const joins = isBatch && like.count !== decision?.count
    const count = subjects.length + (joins ? like.count : 0)
    const did = shortenVolumeNames(joins ? plural(countOf(count, kind)) : text)
    const dropped = joins || (like && isRefused) ? like : own[actionsPerActorMax - 1]
    const batch = { topic, count, action: { actor, machine, time, saw, did, isRefused } }
    this.#batches.delete(key)
    this.#batches.set(key, [batch, ...batches.filter((other) => other !== dropped)])
    if (this.#batches.size > objectsMax) this.#batches.delete(this.#batches.keys().next().value!)
  }

  /** A refused creation stored no owner, so its cause names one: a new size, or a lost pod. */
  #objectOf(step: Step): StepObject | undefined {
    const object = reconciledObject(step)
    if (!object || refusalOf(step)?.info.verb !== 'create') return object
    const cause = this.#record.step(step.because[0] ?? 0)
    if (cause?.object?.kind !== object.kind) return cause?.object
    return reconciledObject({ ...cause, actor: step.actor })
  }
}
