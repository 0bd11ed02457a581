import { refusalOf, writeOf } from '../../client/causes'
import type { ControllerAction } from '../../lab/inspections/inspection'
import type { CauseRecord, CauseStep, StepObject } from '../../sim/causes'
import { seconds } from '../../sim/time'
import { countOf, shortenPodNames, shortenVolumeNames } from './names'
import { reconciledObject } from './reconciled-object'
import { describeStep } from './step-clauses'

const objectsMax = 2000
/** Similar steps of a controller, such as pod creations, count as one action if they are at most this far apart. */
const batchWindow = seconds(1)

interface Batch {
  readonly topic: string
  readonly count: number
  readonly action: ControllerAction
}

const keyOf = ({ kind, namespace, name }: StepObject) => `${kind}/${namespace}/${name}`

/** An index of the controllers' latest actions by object. It reads each step once, on demand. */
export class ControllerActions {
  readonly #record: CauseRecord
  /** For each object, the latest batch of each controller, newest first. The least recent object comes first. */
  readonly #batches = new Map<string, readonly Batch[]>()
  #lastId = 0
  /** The latest change of the controller manager's leader, as of the last call to `of`. */
  takeover: CauseStep | undefined

  constructor(record: CauseRecord) {
    this.#record = record
  }

  /** Returns what controllers did for an object, newest first, without their bookkeeping. */
  of(object: StepObject): readonly ControllerAction[] {
    const { firstId, lastId } = this.#record
    for (let id = Math.max(firstId, this.#lastId + 1); id <= lastId; id++) {
      this.#add(this.#record.step(id) as CauseStep)
    }
    this.#lastId = lastId
    return this.#batches.get(keyOf(object))?.map(({ action }) => action) ?? []
  }

  #add(step: CauseStep): void {
    // A new object must not show the actions for a deleted object that had the same name.
    if (step.verb === 'create' && step.object) this.#batches.delete(keyOf(step.object))
    const isElection = step.actor === 'kube-controller-manager' && step.object?.kind === 'Lease'
    if (isElection && writeOf(step)) this.takeover = step
    const object = this.#objectOf(step)
    if (!object) return
    const { topic, kind, subjects, text, effect, plural, weight } = describeStep(step)
    // Skip a Deployment's status updates. They would replace the more useful action: the scaling of its ReplicaSet.
    const isReport = kind === 'Deployment' && writeOf(step)?.subresource === 'status'
    if (weight === 'routine' || isReport) return
    const { actor, machine, time, decision } = step
    const key = keyOf(object)
    const batches = this.#batches.get(key) ?? []
    const own = batches.find(({ action }) => action.actor === actor)
    const saw = decision && shortenVolumeNames(shortenPodNames(decision.saw))
    const isRefused = step.verb === 'refuse'
    const isLike = own?.topic === topic && own.action.saw === saw && own.count !== decision?.count
    const joins = isLike && plural && time - own.action.time <= batchWindow
    const count = subjects.length + (joins ? own.count : 0)
    const did = shortenVolumeNames(joins ? plural(countOf(count, kind)) : text)
    const batch = { topic, count, action: { actor, machine, time, saw, did, effect, isRefused } }
    this.#batches.delete(key)
    this.#batches.set(key, [batch, ...batches.filter((other) => other !== own)])
    if (this.#batches.size > objectsMax) this.#batches.delete(this.#batches.keys().next().value!)
  }

  /** A refused creation has no owner reference, so the owner is found through its cause: a scaling or a lost pod. */
  #objectOf(step: CauseStep): StepObject | undefined {
    const object = reconciledObject(step)
    if (!object || refusalOf(step)?.info.verb !== 'create') return object
    const cause = this.#record.step(step.because[0] ?? 0)
    if (cause?.object?.kind !== object.kind) return cause?.object
    return reconciledObject({ ...cause, actor: step.actor })
  }
}
