import type { Deployment } from '../../api/generated/apps-v1'
import type { Node, Pod } from '../../api/generated/core-v1'
import { isReady } from '../../api/machinery/conditions'
import { crashLoopExit } from '../../api/workloads/container-restart'
import { storagePrefix } from '../../control-plane/apiserver/storage/keys'
import { advanceDigest } from '../../control-plane/etcd/mvcc/store'
import type { KeyValue } from '../../control-plane/etcd/rpc'
import type { ClusterSpec } from '../../lab/spec/spec'
import type { Simulation } from '../../sim/simulation'
import { newestMember } from '../etcd-members'

const nodePrefix = '/registry/minions/'
const podPrefix = '/registry/pods/'
const deploymentPrefix = '/registry/deployments/'
const namespacePrefix = '/registry/namespaces/'

/**
 * Writes under these etcd prefixes show that the cluster hasn't settled. Nodes are excluded, and
 * checked by their conditions instead.
 */
const activityPrefixes = [
  podPrefix,
  ...['controllerrevisions', 'daemonsets', 'deployments', 'replicasets', 'statefulsets'].map(
    (plural) => storagePrefix('apps', plural),
  ),
  '/registry/jobs/',
  '/registry/cronjobs/',
  '/registry/services/',
  '/registry/endpointslices/',
  namespacePrefix,
  '/registry/configmaps/',
  '/registry/serviceaccounts/',
]

const backOffReasons = new Set([
  'CrashLoopBackOff',
  'RunContainerError',
  'ImagePullBackOff',
  'ErrImageNeverPull',
  'InvalidImageName',
  'CreateContainerConfigError',
])

/**
 * An index of the etcd objects that show whether the cluster has reached a steady state. A refresh
 * processes only the writes since the previous refresh. The index bypasses the API server, so
 * simulated components must not use it.
 */
export class StoreView {
  readonly nodes = new Map<string, Node>()
  /** Pods by node name, then by etcd key. Unscheduled pods are under the empty string. */
  readonly #podsByNode = new Map<string, Map<string, Pod>>()
  readonly #nodeOfPod = new Map<string, string>()
  readonly #busyPods = new Map<string, Pod>()
  readonly #busyObjects = new Set<string>()
  readonly #sim: Simulation
  readonly #spec: ClusterSpec
  #revision = 0
  /** The store's digest at `#revision`, which shows whether etcd still has the same history. */
  #digest = 0
  /**
   * The number of etcd writes so far that count as cluster activity (keys under
   * `activityPrefixes`).
   */
  changeCount = 0

  constructor(sim: Simulation, spec: ClusterSpec) {
    this.#sim = sim
    this.#spec = spec
  }

  /** The pods that are bound to a node. */
  podsOn(node: string): Iterable<Pod> {
    return this.#podsByNode.get(node)?.values() ?? []
  }

  /**
   * The pods that haven't reached a steady state, because they are being scheduled, started or
   * deleted.
   */
  get busyPods(): Iterable<Pod> {
    return this.#busyPods.values()
  }

  /** The etcd keys of Deployments in a rollout, and of namespaces that are being deleted. */
  get busyObjects(): ReadonlySet<string> {
    return this.#busyObjects
  }

  /** Applies the changes since the last refresh, from the most up-to-date etcd member. */
  refresh(): void {
    const member = newestMember(this.#sim, this.#spec)
    // A follower that is behind only lags. A leader that is behind has been restored.
    if (!member || (member.revision < this.#revision && !member.isLeader)) return
    if (member.revision === this.#revision && member.digest === this.#digest) return
    const changes = member.changesSince(this.#revision)
    const continues = changes && advanceDigest(this.#digest, changes) === member.digest
    this.#revision = member.revision
    this.#digest = member.digest
    if (continues) for (const { kv } of changes) this.#apply(kv, kv.version === 0)
    else this.#rebuild(member.peek('/registry/'))
  }

  /**
   * Rebuilds the index from all keys. Used when etcd no longer has the history since the last
   * refresh, or has been restored to another one.
   */
  #rebuild(all: readonly KeyValue[]): void {
    this.nodes.clear()
    for (const map of [this.#podsByNode, this.#nodeOfPod, this.#busyPods]) map.clear()
    this.#busyObjects.clear()
    this.changeCount++
    for (const kv of all) this.#apply(kv, false)
  }

  #apply({ key, value }: KeyValue, isDeleted: boolean): void {
    if (activityPrefixes.some((prefix) => key.startsWith(prefix))) this.changeCount++
    if (key.startsWith(podPrefix)) this.#applyPod(key, isDeleted ? undefined : (value as Pod))
    else if (key.startsWith(nodePrefix)) {
      const name = key.slice(nodePrefix.length)
      if (isDeleted) this.nodes.delete(name)
      else this.nodes.set(name, value as Node)
    } else if (key.startsWith(deploymentPrefix)) {
      this.#setBusy(key, !isDeleted && inRollout(value as Deployment))
    } else if (key.startsWith(namespacePrefix)) {
      this.#setBusy(key, !isDeleted && !!(value as Node).metadata.deletionTimestamp)
    }
  }

  #applyPod(key: string, pod: Pod | undefined): void {
    const before = this.#nodeOfPod.get(key)
    if (before !== undefined) this.#podsByNode.get(before)?.delete(key)
    this.#nodeOfPod.delete(key)
    this.#busyPods.delete(key)
    if (!pod) return
    const node = pod.spec.nodeName ?? ''
    const podsOnNode = this.#podsByNode.get(node) ?? new Map<string, Pod>()
    this.#podsByNode.set(node, podsOnNode.set(key, pod))
    this.#nodeOfPod.set(key, node)
    if (!isSteady(pod)) this.#busyPods.set(key, pod)
  }

  #setBusy(key: string, isBusy: boolean): void {
    if (isBusy) this.#busyObjects.add(key)
    else this.#busyObjects.delete(key)
  }
}

function isSteady(pod: Pod): boolean {
  const { phase, conditions = [], containerStatuses = [], initContainerStatuses = [] } = pod.status
  if (pod.metadata.deletionTimestamp) return false
  if (phase === 'Succeeded' || phase === 'Failed') return true
  if (!pod.spec.nodeName) return conditions.some((c) => c.type === 'PodScheduled')
  if (isReady(pod)) return true
  return [...initContainerStatuses, ...containerStatuses].some(
    (one) => backOffReasons.has(one.state?.waiting?.reason ?? '') || crashLoopExit(pod, one),
  )
}

function inRollout({ metadata, spec, status }: Deployment): boolean {
  if (spec.paused) return false
  const desired = spec.replicas ?? 1
  return (
    (status.observedGeneration ?? 0) < (metadata.generation ?? 0) ||
    (status.updatedReplicas ?? 0) < desired ||
    (status.replicas ?? 0) > (status.updatedReplicas ?? 0)
  )
}
