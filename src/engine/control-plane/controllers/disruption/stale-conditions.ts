import type { Pod } from '../../../api/generated/core-v1'
import { findCondition } from '../../../api/machinery/conditions'
import { parseTime } from '../../../api/machinery/time'
import { keyOf } from '../../../api/object'
import { PODS } from '../../../api/resources'
import { isPodTerminal } from '../../../api/workloads/pod-phase'
import type { ApiClient } from '../../../client/api-client'
import { formatSeconds } from '../../../client/decisions'
import type { Reflector } from '../../../client/reflector'
import { ignoreNotFound } from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import type { Task } from '../../../sim/task'
import { type Micros, minutes } from '../../../sim/time'
import type { ControllerContext } from '../context'
import { withPodCondition } from '../pod-state'

const staleAfter: Micros = minutes(2)

/**
 * Returns the time until the pod's DisruptionTarget condition becomes stale. Undefined if the pod
 * has no such condition to reset, or is terminating or terminal.
 */
export function untilStale(pod: Pod, wall: Micros): Micros | undefined {
  if (pod.metadata.deletionTimestamp || isPodTerminal(pod)) return undefined
  const target = findCondition(pod, 'DisruptionTarget')
  if (target?.status !== 'True' || target.reason === 'TerminationByKubelet') return undefined
  return Math.max(0, (parseTime(target.lastTransitionTime ?? '') ?? 0) + staleAfter - wall)
}

/**
 * Sets DisruptionTarget back to False on pods that were marked for disruption but never deleted.
 * Upstream's `syncStalePodDisruption`.
 */
export class StaleDisruptionCleaner {
  readonly #context: ControllerContext
  readonly #client: ApiClient
  readonly #pods: Reflector<Pod>
  readonly #queue: WorkQueue

  constructor(context: ControllerContext, client: ApiClient) {
    this.#context = context
    this.#client = client
    this.#queue = new WorkQueue(context.env)
    this.#pods = context.informer(PODS).store
    const enqueue = (pod: Pod) => {
      const left = untilStale(pod, context.wall())
      if (left !== undefined) this.#queue.addAfter(keyOf(pod), left)
    }
    this.#pods.addHandler({ onAdd: enqueue, onUpdate: enqueue })
  }

  run(): void {
    startWorkers(this.#context.env, this.#queue, 1, (key) => this.#sync(key))
  }

  *#sync(key: string): Task<SyncResult> {
    const pod = this.#pods.get(key)
    const left = pod && untilStale(pod, this.#context.wall())
    if (!pod || left === undefined) return synced
    if (left > 0) return { ok: true, requeueAfter: left }
    const { generation } = pod.metadata
    const conditions = withPodCondition(pod.status?.conditions, {
      type: 'DisruptionTarget',
      ...(generation && { observedGeneration: generation }),
      status: 'False',
      lastTransitionTime: this.#context.now(),
    })
    const saw = `saw that the pod was still not deleted ${formatSeconds(staleAfter)} after it was marked`
    this.#context.env.causes.decide({ saw })
    const status = { ...pod.status, conditions }
    return ignoreNotFound(yield* this.#client.updateStatus(PODS, { ...pod, status }))
  }
}
