import type { Node, Pod, Taint } from '../../../api/generated/core-v1'
import { keyOf } from '../../../api/object'
import { PODS } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import type { EventRecorder } from '../../../client/event-recorder'
import { swapTaints } from '../../../client/node-taints'
import type { Reflector } from '../../../client/reflector'
import { isNotFound } from '../../../client/result'
import type { ProcessEnv } from '../../../sim/process'
import { type Task, wait } from '../../../sim/task'
import { type Micros, minutes, seconds } from '../../../sim/time'
import type { ProviderClient } from '../provider/client'
import { faultText } from '../provider/client'
import { staysBehind } from './movable'

const toBeDeleted = 'ToBeDeletedByClusterAutoscaler'
const candidate = 'DeletionCandidateOfClusterAutoscaler'

/**
 * The defaults of --node-delete-delay-after-taint (`deleteDelay`), --max-pod-eviction-time
 * (`evictionMax`) and --max-graceful-termination-sec (`terminationMax`).
 */
const deleteDelay: Micros = seconds(5)
const evictionMax: Micros = minutes(2)
const evictionRetry: Micros = seconds(10)
const terminationMax: Micros = minutes(10)
const goneCheck: Micros = seconds(5)

export const isBeingDeleted = ({ spec }: Node): boolean =>
  spec.taints?.some(({ key }) => key === toBeDeleted) ?? false

interface Means {
  readonly env: ProcessEnv
  readonly client: ApiClient
  readonly provider: ProviderClient
  readonly recorder: EventRecorder
  readonly pods: Reflector<Pod>
}

/**
 * Taints and drains nodes, then deletes their instances: the cluster autoscaler's scale-down
 * `Actuator`.
 */
export class NodeRemoval {
  readonly #means: Means

  constructor(means: Means) {
    this.#means = means
  }

  /**
   * Updates the taints of a node that isn't being removed. A deletion candidate gets a
   * PreferNoSchedule taint. The NoSchedule taint left by a failed or interrupted removal is
   * cleared.
   */
  *mark(node: Node, isCandidate: boolean): Task<void> {
    const isMarked = node.spec.taints?.some(({ key }) => key === candidate) ?? false
    const taint = this.#taint(candidate, 'PreferNoSchedule')
    const add = isCandidate && !isMarked ? [taint] : []
    const remove = [
      ...(isMarked && !isCandidate ? [taint] : []),
      ...(isBeingDeleted(node) ? [this.#taint(toBeDeleted, 'NoSchedule')] : []),
    ]
    if (add.length + remove.length > 0) yield* swapTaints(this.#means.client, node, add, remove)
  }

  /**
   * Taints and drains the node, then deletes its instance. Returns true if the instance was
   * deleted.
   */
  *remove(node: Node): Task<boolean> {
    const { env, client, provider, recorder } = this.#means
    const taint = this.#taint(toBeDeleted, 'NoSchedule')
    const refused = yield* swapTaints(client, node, [taint], [])
    if (refused) {
      const message = `failed to mark the node as toBeDeleted/unschedulable: ${refused.message}`
      recorder.event(node, 'Warning', 'ScaleDownFailed', message)
      return false
    }
    recorder.event(node, 'Normal', 'ScaleDown', 'marked the node as toBeDeleted/unschedulable')
    yield* wait(env.clock.sleep(deleteDelay, 'autoscaler.taint'))
    const { name } = node.metadata
    const fault = (yield* this.#drain(name)) ?? (yield* this.#giveBack(name, provider))
    if (fault === undefined) {
      recorder.event(node, 'Normal', 'ScaleDown', 'node removed by cluster autoscaler')
      return true
    }
    recorder.event(node, 'Warning', 'ScaleDownFailed', fault)
    return false
  }

  *#giveBack(name: string, provider: ProviderClient): Task<string | undefined> {
    const deleted = yield* provider.ask('deleteInstance', { name })
    return deleted.ok ? undefined : `failed to delete empty node: ${faultText(deleted.fault)}`
  }

  #podsOn(node: string): Pod[] {
    return [...this.#means.pods.values()].filter(
      (pod) => pod.spec.nodeName === node && !staysBehind(pod),
    )
  }

  *#drain(node: string): Task<string | undefined> {
    const { env } = this.#means
    const { clock } = env
    const pods = this.#podsOn(node)
    const evictions = pods.map((pod) => env.spawn(this.#evict(pod)))
    let isWhole = true
    for (const eviction of evictions) isWhole = (yield* wait(eviction)) && isWhole
    if (!isWhole) return 'failed to drain the node, aborting ScaleDown'
    const end = clock.monotonic() + terminationMax
    const isGone = () =>
      pods.every((pod) => this.#means.pods.get(keyOf(pod))?.metadata.uid !== pod.metadata.uid)
    while (!isGone() && clock.monotonic() < end) {
      yield* wait(clock.sleep(goneCheck, 'autoscaler.drain'))
    }
    return undefined
  }

  /**
   * Evicts a pod, retrying while a PodDisruptionBudget or another error prevents it. Returns false
   * on timeout.
   */
  *#evict(pod: Pod): Task<boolean> {
    const { env, client, recorder } = this.#means
    const { name, namespace = '' } = pod.metadata
    recorder.event(pod, 'Normal', 'ScaleDown', 'deleting pod for node scale down')
    const end = env.clock.monotonic() + evictionMax
    const body = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name, namespace } }
    for (;;) {
      const where = { name, namespace, subresource: 'eviction' }
      const evicted = yield* client.createSubresource(PODS, where, body)
      if (evicted.ok || isNotFound(evicted.error)) return true
      if (env.clock.monotonic() + evictionRetry > end) break
      yield* wait(env.clock.sleep(evictionRetry, 'autoscaler.evict'))
    }
    recorder.event(pod, 'Warning', 'ScaleDownFailed', 'failed to delete pod for ScaleDown')
    return false
  }

  #taint(key: string, effect: string): Taint {
    return { key, value: String(Math.floor(this.#means.env.clock.wall() / seconds(1))), effect }
  }
}
