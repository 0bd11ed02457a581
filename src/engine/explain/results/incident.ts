import type { Node, Pod } from '../../api/generated/core-v1'
import { isFromFault } from '../../lab/diagnosis/alarms'
import { type Diagnosis, type Entry, entryOf, machineId } from '../../lab/diagnosis/diagnosis'
import type { Micros } from '../../sim/time'
import { typeOf } from '../references/object-type'
import { type ActionChange, entryId, isRolloutVerb } from './changes'
import type { VisitTally } from './visit-tally'

/** The time from the first damage by a fault until the cluster has recovered. It can span several actions. */
export class Incident {
  readonly from: Micros
  /** The ids of the diagnosis entries that the fault has damaged. */
  readonly hit = new Set<string>()
  /** The ids in `hit` whose entries were already stuck because of a user's mistake, such as a wrong image. */
  readonly #mistaken = new Set<string>()
  /** The ids in `hit` of pods without a controller. The id alone isn't enough: an operator's pods have entries too. */
  readonly barePods = new Set<string>()
  readonly inactiveRoles = new Set<string>()
  readonly visits: VisitTally
  /** The diagnosis entries that were still damaged at the latest assessment. */
  harm: readonly Entry[] = []
  /** When the damage ended. The value isn't final while `harm` has entries. */
  to: Micros
  hadElection = false
  /** Whether the user, and not Kubernetes, ended some of the harm. */
  isHelped = false

  constructor(from: Micros, visits: VisitTally) {
    this.from = this.to = from
    this.visits = visits
  }

  get isOver(): boolean {
    return this.harm.length === 0
  }

  /** Sets `isHelped` if the user's write speeds up the replacement of a lost node's pods, as by deleting the Node. */
  noteChange({ object, verb }: ActionChange): void {
    const node = typeOf(object) === 'Node' ? object.metadata.name : (object as Pod).spec?.nodeName
    const isRemoval = verb === 'deleted' || verb === 'evicted'
    const isOutOfService =
      typeOf(object) === 'Node' &&
      (object as Node).spec?.taints?.some(({ key }) => key.endsWith('/out-of-service'))
    this.isHelped ||= this.harm.some(
      ({ id, cause }) =>
        cause?.type === 'podsLost' &&
        (node === undefined
          ? isRolloutVerb(verb) && id === entryId(object)
          : (isRemoval || isOutOfService) && cause.machines.includes(node)),
    )
  }

  /** `time` is when the cluster last changed. */
  update(diagnosis: Diagnosis, previous: Diagnosis | undefined, time: Micros): void {
    const isRepaired = (id: string) =>
      entryOf(previous, id)?.state === 'stuck' && entryOf(diagnosis, id)?.state !== 'stuck'
    this.isHelped ||= this.harm.some(({ id, cause }) => {
      const machines = cause?.type === 'deadEndpoint' ? [cause.machine] : []
      return [id, ...(cause?.type === 'podsLost' ? cause.machines : machines).map(machineId)].some(
        isRepaired,
      )
    })
    if (this.harm.length > 0) this.to = time
    this.harm = diagnosis.entries.filter(
      (one) =>
        one.state !== 'ok' &&
        (isHarm(one) || (this.hit.has(one.id) && !this.#mistaken.has(one.id))),
    )
    for (const { id, cause } of this.harm) {
      const before = this.hit.has(id) ? undefined : entryOf(previous, id)
      if (before?.state === 'stuck' && !isHarm(before)) this.#mistaken.add(id)
      this.hit.add(id)
      if (id.startsWith('pod/') && cause?.type === 'podsLost' && cause.fate === 'noController')
        this.barePods.add(id)
      this.hadElection ||= cause?.type === 'electing'
      if (cause?.type === 'takeover' || cause?.type === 'noLeader')
        for (const role of cause.roles) this.inactiveRoles.add(role)
    }
  }
}

/** Whether a fault has reached the control plane, DNS or the user's app. */
export const isHarm = (entry: Entry): boolean =>
  entry.state !== 'ok' &&
  (entry.type === 'control-plane' ||
    !!entry.counts?.lost ||
    (entry.type !== 'machine' && isFromFault(entry)))
