import type { Pod } from '#engine/api/generated/core-v1'
import { findCondition, isReady } from '#engine/api/machinery/conditions'
import { keyOf } from '#engine/api/object'
import type { Refusal, Write } from '#engine/client/causes'
import type { Cluster } from '#engine/cluster/cluster'
import type { CauseStep } from '#engine/sim/causes'
import type { Micros } from '#engine/sim/time'
import type { WorkloadId } from '../report'
import { workloadIdOf } from './app-objects'

/** What happened to one pod since the fault. Times count from the fault. */
export interface PodRecord {
  /** The latest version, also after the pod is gone. */
  pod: Pod
  readonly workload: WorkloadId
  /** Undefined for a pod that existed before the fault. */
  readonly createdAt: Micros | undefined
  /** The step that began the pod's deletion. */
  deletion?: { readonly at: Micros; readonly actor: string; readonly verb: string }
  /** Its IP address, also after it has lost that. */
  address?: string | undefined
  isGone?: true
  /** When it first became ready. Minus infinity if it was before the fault, and undefined if never. */
  readyAt?: Micros | undefined
  /** Whether the attach/detach controller reported a Multi-Attach error for it. */
  awaitedDisk?: true
  /** The API server's latest refusal to evict it. */
  refusal?: { readonly at: Micros; readonly message: string }
}

/** Follows every pod through the engine's record of causes. */
export class PodHistory {
  readonly #cluster: Cluster
  readonly #since: Micros
  /** The latest pod of each name. A StatefulSet uses its names again. */
  readonly #byKey = new Map<string, PodRecord>()
  readonly all: PodRecord[] = []

  constructor(cluster: Cluster, pods: readonly Pod[]) {
    this.#cluster = cluster
    this.#since = cluster.sim.now
    for (const pod of pods) if (!pod.metadata.deletionTimestamp) this.#add(pod, undefined)
    cluster.sim.causes.subscribe((step) => step.object?.kind === 'Pod' && this.#read(step))
  }

  /** The time since the fault. */
  get elapsed(): Micros {
    return this.#cluster.sim.now - this.#since
  }

  /** `key` is `namespace/name`. */
  find(key = ''): PodRecord | undefined {
    return this.#byKey.get(key)
  }

  of(workload: WorkloadId): readonly PodRecord[] {
    return this.all.filter((record) => record.workload === workload)
  }

  /** Whether a pod's machine has no power. */
  isDead({ pod: { spec } }: PodRecord): boolean {
    return spec.nodeName !== undefined && !this.#cluster.machine(spec.nodeName)?.alive
  }

  isServing(record: PodRecord): boolean {
    return isReady(record.pod) && !record.deletion && !this.isDead(record)
  }

  #add(pod: Pod, createdAt: Micros | undefined): void {
    const readyAt = isReady(pod) ? -Infinity : undefined
    const record = { pod, workload: workloadIdOf(pod), createdAt, readyAt }
    this.#byKey.set(keyOf(pod), record)
    this.all.push(record)
  }

  #read({ object, actor, verb, detail }: CauseStep): void {
    const record = this.find(`${object?.namespace}/${object?.name}`)
    const at = this.elapsed
    const { before, after } = (detail ?? {}) as Partial<Write>
    if (after && !before) this.#add(after as Pod, at)
    else if (!record) return
    else if (verb === 'attachFailed') record.awaitedDisk = true
    else if (verb === 'refuse') {
      const { info, status } = detail as Refusal
      const message = status.details?.causes?.[0]?.message ?? status.message ?? ''
      if (info.subresource === 'eviction') record.refusal = { at, message }
    } else if (before) {
      record.address ??= record.pod.status?.podIP
      if (after) record.pod = after as Pod
      else record.isGone = true
      if (isReady(record.pod)) record.readyAt ??= at
      if (!after || after.metadata.deletionTimestamp) record.deletion ??= { at, actor, verb }
    }
  }
}

export const isUnschedulable = (pod: Pod): boolean =>
  findCondition(pod, 'PodScheduled')?.status === 'False'
