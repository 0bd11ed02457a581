import type { HorizontalPodAutoscaler } from '../api/generated/autoscaling-v2'
import type { Lease } from '../api/generated/coordination-v1'
import { semanticEqual } from '../api/machinery/semantic-equal'
import type { KubeObject } from '../api/object'
import {
  type Commit,
  type RequestCaller,
  type RequestCause,
  stepObject,
  type Write,
  type WriteVerb,
  writeKeys,
} from '../client/causes'
import type { AppliedWrite } from '../control-plane/etcd/applier'
import type { EtcdMember } from '../control-plane/etcd/member'
import type { EtcdEvent } from '../control-plane/etcd/rpc'
import type { Simulation } from '../sim/simulation'
import { memberOn } from './etcd-members'

/**
 * Records each write to the store as a step, at the moment when the first etcd member applies it.
 * The step therefore exists before any watcher sees the write, and even if the API server dies
 * before it responds.
 */
export class WriteRecorder {
  /** A member that had the latest recorded write. Its store stays readable after it has exited. */
  lastMember: EtcdMember | undefined
  readonly #sim: Simulation
  readonly #members: readonly string[]
  /** The requests that are recorded. Every member applies each of them, and again after a restart. */
  readonly #recorded = new WeakSet<object>()

  /** `members` are the machines that can run an etcd member. */
  constructor(sim: Simulation, members: readonly string[]) {
    this.#sim = sim
    this.#members = members
  }

  record({ origin, events, raftIndex }: AppliedWrite): void {
    // An API server's transaction writes its object first. Further keys hold allocations.
    const event = events[0] as EtcdEvent
    const before = event.prevKv?.value as KubeObject | undefined
    const after = event.type === 'put' ? (event.kv.value as KubeObject) : undefined
    const object = after ?? before
    if (!object?.metadata?.uid || this.#recorded.has(origin)) return
    const caller = callerOf(origin.cause, object)
    if (isRoutine(before, after) || isMeasurement(before, after, caller)) {
      // After a restore, this revision may be the key of a write that was undone.
      this.#sim.causes.releaseKey(event.kv.modRevision)
      return
    }
    this.#recorded.add(origin)
    this.#noteLastMember(event.kv.modRevision)
    const write: Write = {
      subresource: caller?.subresource ?? '',
      before,
      after,
      revision: event.kv.modRevision,
      previousRevision: event.prevKv?.modRevision ?? 0,
      apiServer: origin.machine,
      acceptedAt: origin.sentAt,
      commit: this.#commitOf(raftIndex),
      trace: caller?.trace,
    }
    const action = {
      actor: caller?.actor ?? 'kube-apiserver',
      machine: caller?.machine ?? origin.machine,
      pod: caller?.pod,
      verb: verbOf(write, caller),
      object: stepObject(object.kind ?? '', object),
      detail: write,
    }
    const { causes } = this.#sim
    causes.within(origin.cause, () => causes.add(action, writeKeys(write)))
  }

  #noteLastMember(revision: number): void {
    for (const machine of this.#members) {
      const member = memberOn(this.#sim.machine(machine))
      if (member?.revision === revision) this.lastMember = member
    }
  }

  /** Finds the leader that committed an entry. It has none if it died just after the commit. */
  #commitOf(raftIndex: number): Commit {
    let memberCount = this.#members.length
    for (const leader of this.#members) {
      const member = memberOn(this.#sim.machine(leader))
      if (!member) continue
      const confirmedBy = member.confirmersOf(raftIndex)
      if (confirmedBy.length > 0 || member.appliedIndex >= raftIndex) {
        memberCount = member.voters.length
      }
      if (confirmedBy.length > 0) return { raftIndex, leader, confirmedBy, memberCount }
    }
    return { raftIndex, leader: '', confirmedBy: [], memberCount }
  }
}

/**
 * Whether a write is an Event or the renewal of a Lease. These cause nothing, and would push the
 * other steps out of the record.
 */
function isRoutine(before: KubeObject | undefined, after: KubeObject | undefined): boolean {
  const kind = (after ?? before)?.kind
  if (kind !== 'Lease' || !before || !after) return kind === 'Event'
  return (before as Lease).spec?.holderIdentity === (after as Lease).spec?.holderIdentity
}

/**
 * Whether an autoscaler's status write reports neither a resize nor a change of its failures. Nearly
 * every sync writes new metrics.
 */
function isMeasurement(
  before: KubeObject | undefined,
  after: KubeObject | undefined,
  caller: RequestCaller | undefined,
): boolean {
  if (caller?.actor !== 'horizontal-pod-autoscaler' || caller.subresource !== 'status') return false
  const [old, present] = [before, after].map((autoscaler) => {
    const { status } = (autoscaler ?? {}) as Partial<HorizontalPodAutoscaler>
    const failures = (status?.conditions ?? [])
      .filter((condition) => condition.type !== 'ScalingLimited' && condition.status === 'False')
      .map(({ message }) => message)
    return { desiredReplicas: status?.desiredReplicas, failures }
  })
  return semanticEqual(old, present)
}

/**
 * Returns the client that requested a write. Undefined if the API server wrote on its own, such as
 * a quota's usage while it admitted a pod.
 */
function callerOf({ caller }: RequestCause, object: KubeObject): RequestCaller | undefined {
  return caller?.kind === object.kind ? caller : undefined
}

function verbOf({ before, after }: Write, caller: RequestCaller | undefined): WriteVerb {
  if (!before) return 'create'
  if (caller?.subresource === 'binding') return 'bind'
  const wasDeleted = before.metadata.deletionTimestamp !== undefined
  if (!after || (!wasDeleted && after.metadata.deletionTimestamp !== undefined)) {
    return caller?.subresource === 'eviction' ? 'evict' : 'delete'
  }
  return caller?.method === 'PATCH' ? 'patch' : 'update'
}
