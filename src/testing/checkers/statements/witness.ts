// Records what happens in a cluster, for the checks of the narrator's statements: every version of
// every object, the user's inputs, and the requests. It uses none of the code in `explain`.
import type { Event } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import { writeOf } from '#engine/client/causes'
import type { Cluster } from '#engine/cluster/cluster'
import { newestMember } from '#engine/cluster/etcd-members'
import type { TrafficResponse } from '#engine/lab/commands/commands'
import type { Leg } from '#engine/node/network/request-trace'
import type { CauseStep } from '#engine/sim/causes'
import type { Micros } from '#engine/sim/time'

export interface Named {
  readonly kind: string
  readonly namespace?: string | undefined
  readonly name: string
}

export interface ObjectVersion<T extends KubeObject = KubeObject> {
  readonly time: Micros
  readonly before: T | undefined
  /** Undefined if the write removed the object. */
  readonly after: T | undefined
  /** Undefined for what the witness found in etcd. */
  readonly step?: CauseStep
}

export interface SeenRequest {
  readonly startedAt: Micros
  readonly endedAt: Micros
  readonly isLoad: boolean
  readonly hasFailed: boolean
  readonly responses: readonly TrafficResponse[]
}

export const nameOf = ({ kind = '', metadata }: KubeObject): Named => ({ ...metadata, kind })

export const idOf = ({ kind, namespace = '', name }: Named): string =>
  `${kind} ${namespace}/${name}`

export class Witness {
  readonly cluster: Cluster
  /** Each object's versions, oldest first, by its kind and then its id. */
  readonly versions = new Map<string, Map<string, ObjectVersion[]>>()
  /** When each write happened. */
  readonly writeTimes: Micros[] = []
  /** The user's writes, lab commands and typed lines. */
  readonly inputs: CauseStep[] = []
  /** The steps that aren't writes, such as a process's exit. */
  readonly happenings: CauseStep[] = []
  readonly requests: SeenRequest[] = []
  /** The requests from outside that have ended. */
  readonly outsideLegs: { readonly time: Micros; readonly leg: Leg }[] = []
  /** When a restore last reset etcd's log. Undefined if none has. */
  restoredAt: Micros | undefined
  #raftIndex = 0

  constructor(cluster: Cluster) {
    this.cluster = cluster
    this.#readEtcd()
    cluster.sim.causes.subscribe((step) => this.#read(step))
    const { edgeStops } = cluster.requestObserver
    const addLeg = edgeStops.add.bind(edgeStops)
    edgeStops.add = (leg, askedAt, time) => {
      if (leg.caller === 'internet') this.outsideLegs.push({ time, leg })
      addLeg(leg, askedAt, time)
    }
    cluster.visitListeners.add(({ startedAt, responses, isLoad = false, failure }) => {
      const hasFailed = isLoad
        ? failure !== undefined
        : responses.some(({ status }) => status === 0 || status >= 500)
      this.requests.push({ startedAt, endedAt: cluster.sim.now, isLoad, hasFailed, responses })
    })
  }

  /** Events have no steps, so these are the present ones. */
  events(): readonly Event[] {
    const { sim, spec } = this.cluster
    const stored = newestMember(sim, spec)?.peek('/registry/events/') ?? []
    return stored.map(({ value }) => value as Event)
  }

  #read(step: CauseStep): void {
    if (step.actor === 'user') this.inputs.push(step)
    const write = writeOf(step)
    if (!write) return void this.happenings.push(step)
    if (write.commit.raftIndex < this.#raftIndex) {
      this.restoredAt = step.time
      this.#readEtcd()
    }
    this.#raftIndex = write.commit.raftIndex
    this.#add({ time: step.time, before: write.before, after: write.after, step })
  }

  #readEtcd(): void {
    const { sim, spec } = this.cluster
    const stored = newestMember(sim, spec)?.peek('/registry/') ?? []
    this.versions.clear()
    for (const { value } of stored) {
      const object = value as KubeObject
      if (object.metadata?.uid) this.#add({ time: 0, before: object, after: object })
    }
  }

  #add(version: ObjectVersion): void {
    const name = nameOf((version.after ?? version.before)!)
    if (name.kind === 'Event' || name.kind === 'Lease') return
    const ofKind = this.versions.get(name.kind) ?? new Map<string, ObjectVersion[]>()
    const history = ofKind.get(idOf(name)) ?? []
    history.push(version)
    this.versions.set(name.kind, ofKind.set(idOf(name), history))
    this.writeTimes.push(version.time)
  }
}
