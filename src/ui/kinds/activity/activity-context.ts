import type { Event, Pod } from '../../../api/generated/core-v1'
import { controllerOf } from '../../../api/object'
import type { LabState } from '../../../lab/state'
import { microsOf } from '../../base/time'
import type { ClusterStore } from '../../session/cluster-store'
import type { Change } from '../../session/table'

/** The ClusterStore tables that the activity log watches. */
export const WATCHED_TABLES = [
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

export type WatchedTable = (typeof WATCHED_TABLES)[number]
export type Tables = Pick<ClusterStore, WatchedTable>
type ObjectOf<K extends WatchedTable> = Tables[K] extends { get(key: string): infer T | undefined }
  ? T
  : never

/**
 * The changes since the last sync, per table. Each object appears once, with its first and last
 * state.
 */
export type TableChanges = { readonly [K in WatchedTable]: readonly Change<ObjectOf<K>>[] }

/** Facts about pods that only Events reveal, used to explain why a pod was deleted or restarted. */
export interface PodEventHints {
  /** The pods that their own controller deleted in a scale-down or rollout, as `namespace/name`. */
  readonly surplus: ReadonlySet<string>
  /** Maps the UID of a preempted pod to the UID of its preemptor. */
  readonly preemptedBy: ReadonlyMap<string, string>
  /** The UIDs of pods that had a container restarted by a failed liveness or startup probe. */
  readonly unhealthy: ReadonlySet<string>
  /** The UIDs of pods that have failed a readiness probe. */
  readonly unready: ReadonlySet<string>
}

const SECOND = 1_000_000
const HINTS_MAX = 5000

/**
 * The state that narrators read: API objects, the lab's machine state, and pod indexes over them.
 */
export class ActivityContext {
  readonly tables: Tables
  /** The lab state at this sync. `labBefore` is the state at the previous sync. */
  lab: LabState
  labBefore: LabState
  readonly #podsByOwner = new Map<string, Map<string, Pod>>()
  readonly #ownerOfPod = new Map<string, string>()
  readonly #podsByNode = new Map<string, Map<string, Pod>>()
  /** Maps a workload ID to the last sync time at which it was starting, scaling or rolling out. */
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
   * The virtual time of the previous sync. Changes without a timestamp are dated to it, so that
   * they sort before their timestamped effects.
   */
  get lastSyncTime(): number {
    return this.labBefore.time
  }

  get hints(): PodEventHints {
    return {
      surplus: this.#surplus,
      preemptedBy: this.#preemptedBy,
      unhealthy: this.#unhealthy,
      unready: this.#unready,
    }
  }

  /** Applies the changes to the pod indexes and hints. Call this before running the narrators. */
  update(changes: TableChanges, lab: LabState): void {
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
    for (const { now } of changes.events) if (now) this.#recordHint(now)
  }

  /** Returns the pods of the workload with this ID (see `workloadOf`). */
  podsOf(workload: string): readonly Pod[] {
    return [...(this.#podsByOwner.get(workload)?.values() ?? [])]
  }

  /**
   * Returns the ID of a pod's workload, such as `Deployment default/web`. Undefined for bare and
   * static pods.
   */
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

  /**
   * Marks a workload as creating and deleting its own pods in this sync, so that the deletions
   * aren't reported as lost pods.
   */
  markBusy(workload: string): void {
    this.#busy.set(workload, this.now)
  }

  isBusy(workload: string): boolean {
    return this.#busy.get(workload) === this.now
  }

  /**
   * Converts a whole-second timestamp to the virtual time within that second that is closest to
   * this sync, so that effects never sort before their causes.
   */
  timeOf(stamp: string | undefined): number {
    const second = microsOf(stamp, this.lab.epochMs)
    if (second === undefined) return this.now
    return clampToSecond(second, this.now)
  }

  /**
   * Converts the timestamp of a change to virtual time like `timeOf`, but no earlier than the
   * previous sync, which didn't include the change yet.
   */
  timeOfChange(stamp: string | undefined): number {
    return Math.max(this.timeOf(stamp), this.lastSyncTime)
  }

  #recordHint(event: Event): void {
    const { involvedObject, reason, message = '' } = event
    const { uid = '', namespace = '' } = involvedObject
    if (reason === 'SuccessfulDelete') {
      const name = /\bpod:? ([\w.-]+)/i.exec(message)?.[1]
      if (name) addBounded(this.#surplus, `${namespace}/${name}`)
    } else if (reason === 'Preempted') {
      const by = /by pod (\S+)/.exec(message)?.[1]
      if (by) this.#preemptedBy.set(uid, by)
    } else if (reason === 'Killing' && /failed (liveness|startup) probe/.test(message)) {
      addBounded(this.#unhealthy, uid)
    } else if (reason === 'Unhealthy' && message.startsWith('Readiness probe')) {
      addBounded(this.#unready, uid)
    }
  }
}

/**
 * Estimates the exact time behind a whole-second timestamp, by clamping `receivedAt` to that
 * second.
 */
export function clampToSecond(second: number, receivedAt: number): number {
  return Math.min(Math.max(second, receivedAt), second + SECOND - 1)
}

function put(map: Map<string, Map<string, Pod>>, group: string, key: string, pod: Pod): void {
  if (group === '') return
  const found = map.get(group)
  if (found) found.set(key, pod)
  else map.set(group, new Map([[key, pod]]))
}

/**
 * Adds a pod's key to a set of hints (facts learned from Events). Above `HINTS_MAX` the oldest key
 * is evicted, since its caption was written long ago.
 */
function addBounded(hints: Set<string>, key: string): void {
  hints.add(key)
  if (hints.size > HINTS_MAX) for (const first of hints) return void hints.delete(first)
}
