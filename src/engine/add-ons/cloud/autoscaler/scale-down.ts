import type { Node, Pod, Taint } from '../../../api/generated/core-v1'
import { keyOf } from '../../../api/object'
import { PODS } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import type { EventRecorder } from '../../../client/event-recorder'
import { swapTaints, updateTaints } from '../../../client/node-taints'
import type { Reflector } from '../../../client/reflector'
import { isNotFound } from '../../../client/result'
import type { ProcessEnv } from '../../../sim/process'
import { type Task, wait } from '../../../sim/task'
import { type Micros, minutes, seconds } from '../../../sim/time'
import type { ProviderClient } from '../provider/client'
import { formatProviderError } from '../provider/client'
import { isSkippedByDrain } from './drainability'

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
const drainPollInterval: Micros = seconds(5)

export const isBeingDeleted = ({ spec }: Node): boolean =>
  spec.taints?.some(({ key }) => key === toBeDeleted) ?? false

/** Whether the user has exempted a node from removal. It then never counts as unneeded. */
export const isScaleDownDisabled = ({ metadata }: Node): boolean =>
  metadata.annotations?.['cluster-autoscaler.kubernetes.io/scale-down-disabled'] === 'true'

/** Writes a node's taints, and cordons the node for as long as it is tainted for deletion. */
const writeTaints: typeof updateTaints = (client, node, taints) => {
  const isDeleting = taints.some(({ key }) => key === toBeDeleted)
  if (isDeleting === isBeingDeleted(node)) return updateTaints(client, node, taints)
  const { unschedulable: _, ...uncordoned } = node.spec
  const spec = isDeleting ? { ...uncordoned, unschedulable: true } : uncordoned
  return updateTaints(client, { ...node, spec }, taints)
}

interface NodeRemovalDeps {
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
  readonly #deps: NodeRemovalDeps

  constructor(deps: NodeRemovalDeps) {
    this.#deps = deps
  }

  /**
   * Updates the taints of a node that isn't being removed. A deletion candidate gets a
   * PreferNoSchedule taint. The NoSchedule taint and the cordon left by a failed or interrupted
   * removal are cleared.
   */
  *updateTaints(node: Node, isCandidate: boolean): Task<void> {
    const isMarked = node.spec.taints?.some(({ key }) => key === candidate) ?? false
    const taint = this.#taint(candidate, 'PreferNoSchedule')
    const add = isCandidate && !isMarked ? [taint] : []
    const remove = [
      ...(isMarked && !isCandidate ? [taint] : []),
      ...(isBeingDeleted(node) ? [this.#taint(toBeDeleted, 'NoSchedule')] : []),
    ]
    if (add.length + remove.length === 0) return
    yield* swapTaints(this.#deps.client, node, { add, remove, write: writeTaints })
  }

  /**
   * Taints, cordons and drains the node, then deletes its instance. Returns true if the instance was
   * deleted.
   */
  *remove(node: Node): Task<boolean> {
    const { env, client, provider, recorder } = this.#deps
    const taint = this.#taint(toBeDeleted, 'NoSchedule')
    const taintError = yield* swapTaints(client, node, { add: [taint], write: writeTaints })
    if (taintError) {
      const message = `failed to mark the node as toBeDeleted/unschedulable: ${taintError.message}`
      recorder.event(node, 'Warning', 'ScaleDownFailed', message)
      return false
    }
    recorder.event(node, 'Normal', 'ScaleDown', 'marked the node as toBeDeleted/unschedulable')
    yield* wait(env.clock.sleep(deleteDelay, 'autoscaler.taint'))
    const { name } = node.metadata
    const error = (yield* this.#drain(name)) ?? (yield* this.#deleteInstance(name, provider))
    if (error === undefined) {
      recorder.event(node, 'Normal', 'ScaleDown', 'node removed by cluster autoscaler')
      return true
    }
    recorder.event(node, 'Warning', 'ScaleDownFailed', error)
    return false
  }

  *#deleteInstance(name: string, provider: ProviderClient): Task<string | undefined> {
    const deleted = yield* provider.call('deleteInstance', { name })
    return deleted.ok
      ? undefined
      : `failed to delete empty node: ${formatProviderError(deleted.error)}`
  }

  #podsOn(node: string): Pod[] {
    return [...this.#deps.pods.values()].filter(
      (pod) => pod.spec.nodeName === node && !isSkippedByDrain(pod),
    )
  }

  *#drain(node: string): Task<string | undefined> {
    const { env } = this.#deps
    const { clock } = env
    const pods = this.#podsOn(node)
    const evictions = pods.map((pod) => env.spawn(this.#evict(pod)))
    let allEvicted = true
    for (const eviction of evictions) allEvicted = (yield* wait(eviction)) && allEvicted
    if (!allEvicted) return 'failed to drain the node, aborting ScaleDown'
    const deadline = clock.monotonic() + terminationMax
    const allDeleted = () =>
      pods.every((pod) => this.#deps.pods.get(keyOf(pod))?.metadata.uid !== pod.metadata.uid)
    while (!allDeleted() && clock.monotonic() < deadline) {
      yield* wait(clock.sleep(drainPollInterval, 'autoscaler.drain'))
    }
    return undefined
  }

  /**
   * Evicts a pod, retrying while a PodDisruptionBudget or another error prevents it. Returns false
   * on timeout.
   */
  *#evict(pod: Pod): Task<boolean> {
    const { env, client, recorder } = this.#deps
    const { name, namespace = '' } = pod.metadata
    recorder.event(pod, 'Normal', 'ScaleDown', 'deleting pod for node scale down')
    const deadline = env.clock.monotonic() + evictionMax
    const body = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name, namespace } }
    for (;;) {
      const where = { name, namespace, subresource: 'eviction' }
      const evicted = yield* client.createSubresource(PODS, where, body)
      if (evicted.ok || isNotFound(evicted.error)) return true
      if (env.clock.monotonic() + evictionRetry > deadline) break
      yield* wait(env.clock.sleep(evictionRetry, 'autoscaler.evict'))
    }
    recorder.event(pod, 'Warning', 'ScaleDownFailed', 'failed to delete pod for ScaleDown')
    return false
  }

  #taint(key: string, effect: string): Taint {
    return { key, value: String(Math.floor(this.#deps.env.clock.wall() / seconds(1))), effect }
  }
}
