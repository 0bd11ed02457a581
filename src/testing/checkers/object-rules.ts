import type { Deployment, ReplicaSet } from '#engine/api/generated/apps-v1'
import type { Lease } from '#engine/api/generated/coordination-v1'
import type { Node, PersistentVolumeClaim, Pod, Service } from '#engine/api/generated/core-v1'
import type { VolumeAttachment } from '#engine/api/generated/storage-v1'
import { readyCondition } from '#engine/api/machinery/conditions'
import { controllerOf, type KubeObject } from '#engine/api/object'
import type { EtcdEvent, KeyValue } from '#engine/control-plane/etcd/client'
import { type Micros, seconds } from '#engine/sim/time'
import { checkBinding } from './binding-rules'
import { isEqual } from './equal'
import type { EtcdHistory } from './etcd-history'
import type { InvariantReporter } from './reporter'
import { attachmentsPrefix, checkAttachment, checkClaim, claimsPrefix } from './volume-rules'

const internalPrefixes = [
  '/registry/masterleases/',
  '/registry/ranges/',
  '/registry/compact_rev_key',
]
const pods = '/registry/pods/'
const services = '/registry/services/specs/'
const deployments = '/registry/deployments/'
const replicaSets = '/registry/replicasets/'
const nodes = '/registry/minions/'
const leases = '/registry/leases/kube-system/'

/** How stale a controller's informer cache may be while links and watches are disrupted. */
const maxStaleness: Micros = seconds(120)

/** The phases that a pod may move to from each phase. */
const allowedPhases: Readonly<Record<string, readonly string[]>> = {
  Pending: ['Pending', 'Running', 'Succeeded', 'Failed'],
  Running: ['Running', 'Succeeded', 'Failed'],
  Succeeded: ['Succeeded'],
  Failed: ['Failed'],
}

/** Checks invariants on every version of every object, in the order of etcd's history. */
export class ObjectRules {
  readonly #reporter: InvariantReporter
  readonly #history: EtcdHistory
  readonly #uids = new Map<string, string>()
  readonly #addresses = new Map<string, string>()
  /**
   * The history of each owner's pod limit, by uid: `replicas + maxSurge` for a Deployment, and
   * `replicas` for a ReplicaSet.
   */
  readonly #bounds = new Map<string, { time: Micros; total: number }[]>()
  readonly #bootTime: Micros
  readonly #responsesLost: () => boolean

  /**
   * `run.responsesLost` returns whether a recent request may have taken effect without its client
   * receiving the response.
   */
  constructor(
    reporter: InvariantReporter,
    history: EtcdHistory,
    run: { readonly bootTime: Micros; readonly responsesLost: () => boolean },
  ) {
    this.#reporter = reporter
    this.#history = history
    this.#bootTime = run.bootTime
    this.#responsesLost = run.responsesLost
    history.onRevision((_, events) => {
      for (const event of events) this.#checkEvent(event)
    })
  }

  #checkEvent(event: EtcdEvent): void {
    const { key } = event.kv
    if (!key.startsWith('/registry/') || internalPrefixes.some((prefix) => key.startsWith(prefix)))
      return
    const before = event.prevKv?.value as KubeObject | undefined
    if (event.type === 'delete') {
      if (before) this.#checkDeletion(key, before)
      return
    }
    const after = event.kv.value as KubeObject
    this.#checkIdentity(key, before, after)
    if (before) this.#checkUpdate(key, before, after, event.kv)
    this.#checkByKind(key, before, after)
  }

  #checkIdentity(key: string, before: KubeObject | undefined, { metadata }: KubeObject): void {
    const { name, namespace, uid = '', creationTimestamp } = metadata
    const check = this.#checkerFor(key)
    check(
      Boolean(name && uid && creationTimestamp),
      'A1',
      () => 'name, uid or creationTimestamp is missing',
    )
    const keySuffix = namespace ? `/${namespace}/${name}` : `/${name}`
    check(key.endsWith(keySuffix), 'A1', () => `holds the object ${keySuffix}`)
    const previousKey = this.#uids.get(uid)
    check(previousKey === undefined || (before !== undefined && previousKey === key), 'A1', () => {
      return `uid ${uid} was already used by ${previousKey}`
    })
    this.#uids.set(uid, key)
    const controllers = metadata.ownerReferences?.filter(({ controller }) => controller) ?? []
    check(controllers.length <= 1, 'A13', () => `${controllers.length} controllers`)
  }

  #checkUpdate(key: string, before: KubeObject, after: KubeObject, kv: KeyValue): void {
    const check = this.#checkerFor(key)
    const [old, current] = [before.metadata, after.metadata]
    check(old.uid === current.uid, 'A8', () => 'uid changed')
    check(old.creationTimestamp === current.creationTimestamp, 'A8', () => 'creation time changed')
    check(!isEqual(before, after), 'A8', () => `written at ${kv.modRevision} without a change`)
    const generations = () => `generation ${old.generation} became ${current.generation}`
    const increase = (current.generation ?? 0) - (old.generation ?? 0)
    check(increase === 0 || increase === 1, 'A8', generations)
    if (increase === 1 && !current.deletionTimestamp) {
      check(
        !isEqual(specOf(before), specOf(after)),
        'A8',
        () => `${generations()}, but the spec did not change`,
      )
    }
    if (!old.deletionTimestamp) return
    check(current.deletionTimestamp !== undefined, 'A9', () => 'lost its deletionTimestamp')
    // A second delete request may specify a different propagation policy, which adds its finalizer.
    const propagation = ['foregroundDeletion', 'orphan']
    const added =
      current.finalizers?.filter((f) => !old.finalizers?.includes(f) && !propagation.includes(f)) ??
      []
    check(added.length === 0, 'A9', () => `got finalizers ${added} while being deleted`)
  }

  #checkDeletion(key: string, before: KubeObject): void {
    const { finalizers = [] } = before.metadata
    const message = () => `was removed with finalizers ${finalizers}`
    this.#reporter.assert(finalizers.length <= 1, 'A9', `${key}: ${message()}`)
    if (key.startsWith(services)) this.#releaseAddresses(before as Service)
    this.#bounds.delete(before.metadata.uid ?? '')
  }

  #checkByKind(key: string, before: KubeObject | undefined, after: KubeObject): void {
    if (key.startsWith(pods)) this.#checkPod(key, before as Pod | undefined, after as Pod)
    else if (key.startsWith(services)) this.#checkService(key, before as Service, after as Service)
    else if (key.startsWith(deployments))
      this.#observeDeployment(before as Deployment, after as Deployment)
    else if (key.startsWith(replicaSets)) this.#checkReplicaSet(key, before as ReplicaSet, after)
    else if (key.startsWith(nodes)) this.#observeNode(before as Node | undefined, after as Node)
    else if (key.startsWith(leases)) this.#observeLease(before as Lease | undefined, after as Lease)
    else if (key.startsWith(claimsPrefix)) {
      checkClaim(this.#reporter, this.#history.state, after as PersistentVolumeClaim)
    } else if (key.startsWith(attachmentsPrefix)) {
      const write = { attachment: after as VolumeAttachment, responsesLost: this.#responsesLost() }
      checkAttachment(this.#reporter, this.#history.state, write)
    }
  }

  #checkPod(key: string, before: Pod | undefined, after: Pod): void {
    const check = this.#checkerFor(key)
    const [from, to] = [before?.spec.nodeName, after.spec.nodeName]
    check(!from || from === to, 'SC1', () => `moved from ${from} to ${to}`)
    if (before && !from && to) checkBinding(this.#reporter, this.#history, after)
    if (!before) this.#checkPodCreation(key, after)
    const [old, current] = [before?.status.phase ?? 'Pending', after.status.phase ?? 'Pending']
    // A mirror pod stays if its static pod is removed and added while the API server is away.
    const isMirror = after.metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined
    const legal = isMirror || (allowedPhases[old]?.includes(current) ?? false)
    check(legal, 'KL3', () => `went from ${old} to ${current}`)
    for (const container of after.status.containerStatuses ?? []) {
      const { name, restartCount, state } = container
      const previous = before?.status.containerStatuses?.find((c) => c.name === name)
      if (restartCount > (previous?.restartCount ?? 0)) {
        this.#reporter.sometimes('a container was restarted')
      }
      if (state?.waiting?.reason === 'CrashLoopBackOff') {
        this.#reporter.sometimes('a container backed off (CrashLoopBackOff)')
      }
    }
    for (const { type, reason } of after.status.conditions ?? []) {
      if (type === 'PodScheduled' && reason === 'Unschedulable') {
        this.#reporter.sometimes('a pod could not be scheduled at first')
      }
      if (type === 'DisruptionTarget') {
        this.#reporter.sometimes('a pod was evicted from a lost node')
      }
    }
  }

  /**
   * Checks CM2: the ReplicaSet controller never creates more pods than were recently desired. The
   * limit doubles if the responses to a whole batch may have been lost, because the controller then
   * creates those pods again.
   */
  #checkPodCreation(key: string, pod: Pod): void {
    const owner = controllerOf(pod)
    const bounds = this.#bounds.get(owner?.uid ?? '')
    if (owner?.kind !== 'ReplicaSet' || !bounds) return
    let total = 1
    for (const [other, kv] of this.#history.state) {
      if (!other.startsWith(pods) || other === key) continue
      const { metadata, status } = kv.value as Pod
      const active = !metadata.deletionTimestamp && !isFinished(status.phase)
      if (active && controllerOf(kv.value as Pod)?.uid === owner.uid) total++
    }
    const bound = this.#recentMaxBound(bounds) * (this.#responsesLost() ? 2 : 1)
    this.#reporter.assert(
      total <= bound,
      'CM2',
      () => `${owner.name} has ${total} pods, limit ${bound}`,
    )
  }

  #recordBound(uid: string, total: number): void {
    const bounds = this.#bounds.get(uid) ?? []
    bounds.push({ time: this.#reporter.now, total })
    this.#bounds.set(uid, bounds)
  }

  /**
   * Returns the most pods that a Deployment or ReplicaSet was allowed to have at any time during
   * the last `maxStaleness`.
   */
  #recentMaxBound(bounds: readonly { readonly time: Micros; readonly total: number }[]): number {
    const recent = this.#reporter.now - maxStaleness
    const from = Math.max(
      0,
      bounds.findLastIndex(({ time }) => time < recent),
    )
    return Math.max(...bounds.slice(from).map((b) => b.total))
  }

  #checkService(key: string, before: Service | undefined, after: Service): void {
    if (before) this.#releaseAddresses(before)
    for (const address of addressesOf(after)) {
      const holder = this.#addresses.get(address)
      const message = () => `${key}: ${address} is already allocated to ${holder}`
      this.#reporter.assert(holder === undefined, 'A15', message)
      this.#addresses.set(address, key)
    }
  }

  #releaseAddresses(service: Service): void {
    for (const address of addressesOf(service)) this.#addresses.delete(address)
  }

  #observeDeployment(before: Deployment | undefined, after: Deployment): void {
    this.#recordBound(after.metadata.uid ?? '', maxPodsOf(after))
    const isRollingOut = (before?.status.updatedReplicas ?? 0) < (before?.spec.replicas ?? 0)
    if (before && isRollingOut && !isEqual(before.spec.template, after.spec.template)) {
      this.#reporter.sometimes('a rollout was interrupted by another')
    }
  }

  /**
   * Checks CM3: the Deployment controller never scales its ReplicaSets beyond `replicas + maxSurge`
   * in total.
   */
  #checkReplicaSet(key: string, before: ReplicaSet | undefined, object: KubeObject): void {
    const after = object as ReplicaSet
    this.#recordBound(after.metadata.uid ?? '', after.spec.replicas ?? 1)
    const owner = controllerOf(after)
    const grew = (after.spec.replicas ?? 0) > (before?.spec.replicas ?? 0)
    const bounds = this.#bounds.get(owner?.uid ?? '')
    if (!grew || !bounds) return
    let total = 0
    for (const [other, kv] of this.#history.state) {
      if (!other.startsWith(replicaSets)) continue
      const value = other === key ? after : (kv.value as ReplicaSet)
      if (controllerOf(value)?.uid === owner?.uid) total += value.spec.replicas ?? 0
    }
    const recent = this.#reporter.now - maxStaleness
    const from = Math.max(
      0,
      bounds.findLastIndex(({ time }) => time < recent),
    )
    const bound = Math.max(...bounds.slice(from).map((b) => b.total))
    const message = () =>
      `${key}: ReplicaSets of ${owner?.name} request ${total} pods, limit ${bound}`
    this.#reporter.assert(total <= bound, 'CM3', message)
  }

  #observeNode(before: Node | undefined, after: Node): void {
    const ready = (node: Node | undefined) => readyCondition(node)?.status
    if (ready(before) === 'True' && ready(after) !== 'True') {
      this.#reporter.sometimes('a node became NotReady')
    }
  }

  #observeLease(before: Lease | undefined, after: Lease): void {
    const [old, current] = [before?.spec.holderIdentity, after.spec.holderIdentity]
    if (!old || old === current || this.#reporter.now < this.#bootTime) return
    const { name } = after.metadata
    if (name === 'kube-controller-manager') {
      this.#reporter.sometimes('a controller-manager took over')
    } else if (name === 'kube-scheduler') this.#reporter.sometimes('a scheduler took over')
  }

  #checkerFor(key: string) {
    return (holds: boolean, rule: string, message: () => string): void =>
      this.#reporter.assert(holds, rule, () => `${key}: ${message()}`)
  }
}

/**
 * The fields whose change may raise the generation: everything except metadata and status, plus
 * labels and annotations, which count for some kinds.
 */
function specOf(object: KubeObject): unknown {
  const { metadata, status, ...rest } = object as KubeObject & { readonly status?: unknown }
  return { ...rest, labels: metadata.labels, annotations: metadata.annotations }
}

const isFinished = (phase: string | undefined): boolean =>
  phase === 'Succeeded' || phase === 'Failed'

function addressesOf({ spec }: Service): readonly string[] {
  const ips = (spec.clusterIPs ?? []).filter((ip) => ip !== 'None' && ip !== '')
  const ports = (spec.ports ?? []).flatMap(({ nodePort, protocol }) =>
    nodePort ? [`node port ${nodePort}/${protocol}`] : [],
  )
  return [...ips, ...ports]
}

function maxPodsOf({ spec }: Deployment): number {
  const replicas = spec.replicas ?? 1
  if (spec.strategy?.type === 'Recreate') return replicas
  const surge = spec.strategy?.rollingUpdate?.maxSurge ?? '25%'
  const share = typeof surge === 'number' ? surge : (replicas * Number.parseInt(surge, 10)) / 100
  return replicas + Math.ceil(share)
}
