import type { Event, Pod } from '../../../api/generated/core-v1'
import { controllerOf } from '../../../api/object'
import type { LabState } from '../../../lab/state'
import { microsOf } from '../../base/time'
import type { ClusterStore } from '../../session/cluster-store'
import type { Change } from '../../session/table'

/** The collections that stories are told from. */
export const FOLLOWED = [
  'nodes',
  'replicaSets',
  'deployments',
  'statefulSets',
  'daemonSets',
  'cronJobs',
  'jobs',
  'pods',
  'events',
  'leases',
  'namespaces',
  'services',
] as const

export type Followed = (typeof FOLLOWED)[number]
export type Tables = Pick<ClusterStore, Followed>
type ObjectOf<K extends Followed> = Tables[K] extends { get(key: string): infer T | undefined }
  ? T
  : never

/** What has changed since the last look, by collection; of each object the first and the last state. */
export type Changes = { readonly [K in Followed]: readonly Change<ObjectOf<K>>[] }

/** What Events and the lab told of pods, by the pod's uid or `namespace/name`. */
export interface Clues {
  /** Deleted by their own controller: they were too many, or of an old version. */
  readonly surplus: ReadonlySet<string>
  /** The uid of the pod that took their place. */
  readonly preemptedBy: ReadonlyMap<string, string>
  /** A liveness or startup probe had them restarted. */
  readonly unhealthy: ReadonlySet<string>
  /** Their readiness probe fails. */
  readonly unready: ReadonlySet<string>
}

const SECOND = 1_000_000
const CLUES_MAX = 5000

/** What is known when a story is told: objects by the API, machines as the lab has them. */
export class Facts {
  readonly tables: Tables
  /** The lab now, and at the last look. */
  lab: LabState
  labBefore: LabState
  readonly #podsByOwner = new Map<string, Map<string, Pod>>()
  readonly #ownerOfPod = new Map<string, string>()
  readonly #podsByNode = new Map<string, Map<string, Pod>>()
  /** Workloads that were given something to do, and when they were last seen at it. */
  readonly #busy = new Map<string, number>()
  readonly #surplus = new Set<string>()
  readonly #preemptedBy = new Map<string, string>()
  readonly #unhealthy = new Set<string>()
  readonly #unready = new Set<string>()

  constructor(tables: Tables, lab: LabState) {
    this.tables = tables
    this.lab = lab
    this.labBefore = lab
  }

  get now(): number {
    return this.lab.time
  }

  /**
   * For what was not so at the last look and has no stamp: it may have begun right after that look,
   * and what came of it has a stamp.
   */
  get earliest(): number {
    return this.labBefore.time
  }

  get clues(): Clues {
    return {
      surplus: this.#surplus,
      preemptedBy: this.#preemptedBy,
      unhealthy: this.#unhealthy,
      unready: this.#unready,
    }
  }

  /** Takes in what changed; the stories come after. */
  take(changes: Changes, lab: LabState): void {
    this.labBefore = this.lab
    this.lab = lab
    for (const { key, before, now } of changes.pods) {
      this.#podsByOwner.get(this.#ownerOfPod.get(key) ?? '')?.delete(key)
      this.#podsByNode.get(before?.spec?.nodeName ?? '')?.delete(key)
      this.#ownerOfPod.delete(key)
      if (!now) continue
      const owner = this.workloadOf(now)
      if (owner) this.#ownerOfPod.set(key, owner)
      put(this.#podsByOwner, owner ?? '', key, now)
      put(this.#podsByNode, now.spec?.nodeName ?? '', key, now)
    }
    for (const { now } of changes.events) if (now) this.#learn(now)
  }

  /** The pods of a workload, by its id. */
  podsOf(workload: string): readonly Pod[] {
    return [...(this.#podsByOwner.get(workload)?.values() ?? [])]
  }

  /** `Deployment default/web`: who decides how many pods like this one there are. */
  workloadOf(pod: Pod): string | undefined {
    const owner = controllerOf(pod)
    if (!owner || owner.kind === 'Node') return undefined
    const { namespace } = pod.metadata
    const set =
      owner.kind === 'ReplicaSet'
        ? this.tables.replicaSets.get(`${namespace}/${owner.name}`)
        : undefined
    const { kind, name } = (set && controllerOf(set)) ?? owner
    return `${kind} ${namespace}/${name}`
  }

  podsOn(node: string): readonly Pod[] {
    return [...(this.#podsByNode.get(node)?.values() ?? [])]
  }

  /** A workload makes and deletes pods of its own accord: none of them is lost. */
  markBusy(workload: string): void {
    this.#busy.set(workload, this.now)
  }

  isBusy(workload: string): boolean {
    return this.#busy.get(workload) === this.now
  }

  /**
   * When something stamped with a whole second took place: within that second as late as it was
   * heard of, so that effects never stand before their causes.
   */
  timeOf(stamp: string | undefined): number {
    const second = microsOf(stamp, this.lab.epochMs)
    if (second === undefined) return this.now
    return placedWithin(second, this.now)
  }

  /** The same for a change that was not there at the last look, whatever its stamp says. */
  timeOfChange(stamp: string | undefined): number {
    return Math.max(this.timeOf(stamp), this.earliest)
  }

  #learn(event: Event): void {
    const { involvedObject, reason, message = '' } = event
    const { uid = '', namespace = '' } = involvedObject
    if (reason === 'SuccessfulDelete') {
      const name = /\bpod:? ([\w.-]+)/i.exec(message)?.[1]
      if (name) keep(this.#surplus, `${namespace}/${name}`)
    } else if (reason === 'Preempted') {
      const by = /by pod (\S+)/.exec(message)?.[1]
      if (by) this.#preemptedBy.set(uid, by)
    } else if (reason === 'Killing' && /failed (liveness|startup) probe/.test(message)) {
      keep(this.#unhealthy, uid)
    } else if (reason === 'Unhealthy' && message.startsWith('Readiness probe')) {
      keep(this.#unready, uid)
    }
  }
}

/** A moment known by its second alone, no later than it was heard of. */
export function placedWithin(second: number, heard: number): number {
  return Math.min(Math.max(second, heard), second + SECOND - 1)
}

function put(map: Map<string, Map<string, Pod>>, group: string, key: string, pod: Pod): void {
  if (group === '') return
  const found = map.get(group)
  if (found) found.set(key, pod)
  else map.set(group, new Map([[key, pod]]))
}

/** Old clues make room: what they explain was told long ago. */
function keep(clues: Set<string>, key: string): void {
  clues.add(key)
  if (clues.size > CLUES_MAX) for (const first of clues) return void clues.delete(first)
}
