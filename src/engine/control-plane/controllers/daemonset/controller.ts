import type { ControllerRevision, DaemonSet } from '../../../api/generated/apps-v1'
import type { Node, Pod } from '../../../api/generated/core-v1'
import {
  matchesLabels,
  selectorMatches,
  selectorRequirements,
} from '../../../api/machinery/selectors'
import { semanticEqual } from '../../../api/machinery/semantic-equal'
import { controllerOf, keyOf } from '../../../api/object'
import { CONTROLLERREVISIONS, DAEMONSETS, NODES, PODS } from '../../../api/resources'
import { daemonSpec } from '../../../api/workloads/daemon-placement'
import { isPodTerminal } from '../../../api/workloads/pod-phase'
import type { ApiClient } from '../../../client/api-client'
import { withCause } from '../../../client/decisions'
import type { EventRecorder } from '../../../client/event-recorder'
import type { Reflector } from '../../../client/reflector'
import type { ApiError } from '../../../client/request'
import { ignoreNotFound, isNotFound } from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import { type Task, wait } from '../../../sim/task'
import { type Micros, micros, millis, minutes, seconds } from '../../../sim/time'
import { ConsistencyStore, cacheIsBehind } from '../consistency-store'
import type { Controller, ControllerContext } from '../context'
import { Expectations } from '../expectations'
import {
  byController,
  claim,
  controllerIndex,
  ownedOrOrphaned,
  planClaims,
  resolveOwner,
  selectsEverything,
} from '../owners'
import { isNamespaceTerminating, PodControl } from '../pod-control'
import { byNode, nodeIndex } from '../pod-index'
import { nextAvailability } from '../pod-state'
import { currentRevision, trimRevisions } from '../revisions'
import { runInParallel, slowStartBatch } from '../slow-start'
import { DaemonDecisions } from './decisions'
import {
  type DaemonView,
  daemonPod,
  daemonStatus,
  hashLabel,
  isSettled,
  nodeChangeNeedsSync,
  planPlacement,
  targetNode,
} from './plan'
import { allowsSurge, planRollingUpdate } from './rolling-update'
import { SettledNodeTracker } from './settled-nodes'

const workers = 2
const burst = 250
/**
 * Virtual time that a sync spends per node, to model the real controller's several passes over all
 * nodes.
 */
const scanTimePerNode: Micros = micros(20)
/**
 * If a DaemonSet sync's simulated pass over the nodes would take no longer than this, it takes no
 * virtual time.
 */
const scanTimeMin: Micros = millis(2)
const failedBackoffFirst: Micros = seconds(1)
const failedBackoffMax: Micros = minutes(15)
/**
 * The name of the pod index by target node: the node that a pod is bound to, or pinned to by
 * affinity.
 */
const byTarget = 'target'

/** Runs one pod of each DaemonSet on every eligible node. Upstream's `syncDaemonSet`. */
export const daemonSetController: Controller = {
  name: 'daemonset-controller',
  setup: (context) => {
    const daemons = new DaemonSetController(context)
    return () => daemons.run()
  },
}

class DaemonSetController {
  readonly #context: ControllerContext
  readonly #client: ApiClient
  readonly #recorder: EventRecorder
  readonly #podControl: PodControl
  readonly #sets: Reflector<DaemonSet>
  readonly #revisions: Reflector<ControllerRevision>
  readonly #pods: Reflector<Pod>
  readonly #nodes: Reflector<Node>
  readonly #queue: WorkQueue
  readonly #expectations: Expectations
  readonly #decisions: DaemonDecisions
  readonly #writes = new ConsistencyStore()
  /**
   * The tracker of nodes that need no work, for each DaemonSet by `namespace/name`. An entry is
   * created in the DaemonSet's first sync.
   */
  readonly #trackers = new Map<string, SettledNodeTracker>()
  /**
   * The backoff for replacing failed pods, per DaemonSet and node. Upstream's `failedPodsBackoff`.
   */
  readonly #backoff = new Map<string, { readonly delay: Micros; readonly until: Micros }>()

  constructor(context: ControllerContext) {
    this.#context = context
    this.#client = context.client('daemon-set-controller')
    this.#recorder = context.recorder(this.#client, 'daemonset-controller')
    this.#podControl = new PodControl(this.#client, this.#recorder, (pod, ds) =>
      this.#writes.recordWrite(ds, this.#pods, pod),
    )
    this.#queue = new WorkQueue(context.env)
    this.#expectations = new Expectations(context.env.clock)
    this.#sets = context.informer(DAEMONSETS).store
    this.#revisions = context.informer(CONTROLLERREVISIONS).store
    this.#pods = context.informer(PODS).store
    this.#nodes = context.informer(NODES).store
    this.#decisions = new DaemonDecisions(context.env.causes, this.#pods, this.#nodes)
    this.#revisions.addIndex(byController, controllerIndex)
    this.#pods.addIndex(byController, controllerIndex)
    this.#pods.addIndex(byNode, nodeIndex)
    this.#pods.addIndex(byTarget, targetNode)
    const add = (ds: DaemonSet) => this.#queue.add(keyOf(ds))
    this.#sets.addHandler({
      onAdd: add,
      onUpdate: add,
      onDelete: (ds) => {
        this.#writes.forget(keyOf(ds))
        add(ds)
      },
    })
    this.#pods.addHandler({
      onAdd: (pod) => this.#podChanged(pod, true),
      onUpdate: (pod, old) => {
        if (controllerOf(old)?.uid !== controllerOf(pod)?.uid) this.#podChanged(old, false)
        this.#podChanged(pod, false)
      },
      onDelete: (pod) => this.#podDeleted(pod),
    })
    this.#nodes.addHandler({
      onAdd: (node) => this.#nodeChanged(node),
      onUpdate: (node, old) => {
        const same =
          semanticEqual(node.metadata.labels, old.metadata.labels) &&
          semanticEqual(node.spec.taints, old.spec.taints)
        if (!same) this.#nodeChanged(node, old)
      },
      // A deleted node enqueues nothing: its pods are deleted too, and their events trigger the
      // sync.
      onDelete: ({ metadata: { name } }) => {
        for (const tracker of this.#trackers.values()) tracker.markDirty(name)
      },
    })
  }

  run(): void {
    startWorkers(this.#context.env, this.#queue, workers, (key) => this.#sync(key))
  }

  #nodeChanged(node: Node, before?: Node): void {
    if (this.#sets.size === 0) return
    const owners = new Set<string>()
    for (const pod of this.#pods.byIndex(byNode, node.metadata.name)) {
      const owner = controllerOf(pod)
      if (owner) owners.add(owner.uid)
    }
    for (const ds of this.#sets.values()) {
      const key = keyOf(ds)
      this.#trackers.get(key)?.markDirty(node.metadata.name)
      const hasPod = owners.has(ds.metadata.uid ?? '')
      if (nodeChangeNeedsSync(node, ds, hasPod, before)) this.#queue.add(key)
    }
  }

  #ownerOf(pod: Pod): DaemonSet | undefined {
    return resolveOwner(DAEMONSETS, this.#sets, pod.metadata.namespace, controllerOf(pod))
  }

  #podChanged(pod: Pod, isNew: boolean): void {
    if (pod.metadata.deletionTimestamp) {
      this.#podDeleted(pod)
      return
    }
    const owner = this.#ownerOf(pod)
    if (owner) {
      if (isNew) this.#expectations.creationObserved(keyOf(owner))
      this.#podsChanged(owner, pod)
    } else if (!controllerOf(pod) && pod.metadata.labels) {
      for (const ds of this.#sets.byIndex('namespace', pod.metadata.namespace ?? '')) {
        if (selectorMatches(ds.spec.selector, pod.metadata.labels)) this.#podsChanged(ds, pod)
      }
    }
  }

  #podsChanged(ds: DaemonSet, pod: Pod): void {
    const key = keyOf(ds)
    this.#trackers.get(key)?.markDirty(targetNode(pod))
    this.#queue.add(key)
  }

  #podDeleted(pod: Pod): void {
    const owner = this.#ownerOf(pod)
    if (!owner) return
    this.#expectations.deletionObserved(keyOf(owner), keyOf(pod))
    this.#podsChanged(owner, pod)
  }

  *#sync(key: string): Task<SyncResult> {
    if (!this.#writes.isCaughtUp(key)) return cacheIsBehind
    const scanTime = this.#nodes.size * scanTimePerNode
    if (scanTime > scanTimeMin)
      yield* wait(this.#context.env.clock.sleep(scanTime, 'daemonset.look'))
    const ds = this.#sets.get(key)
    if (!ds) {
      this.#expectations.forget(key)
      this.#trackers.delete(key)
      return synced
    }
    if (selectsEverything(ds.spec.selector)) {
      const text = 'This daemon set is selecting all pods. A non-empty selector is required.'
      this.#recorder.event(ds, 'Warning', 'SelectingAll', text)
      return synced
    }
    const { uid = '', deletionTimestamp } = ds.metadata
    if (deletionTimestamp) return synced
    const revisions = this.#revisions.byIndex(byController, uid)
    const { labels = {} } = ds.spec.template.metadata ?? {}
    const { annotations } = ds.metadata
    const owner = {
      ref: DAEMONSETS,
      object: ds,
      template: ds.spec.template,
      labels,
      ...(annotations && { annotations }),
      hashLabel,
    }
    const current = yield* currentRevision(this.#context.env, this.#client, owner, revisions)
    if (!current.ok) return current
    const hash = current.value.metadata.labels?.[hashLabel] ?? ''
    const before = yield* this.#buildView(ds, hash)
    if ('code' in before) return { ok: false, error: before }
    if (!this.#expectations.satisfied(key)) return yield* this.#writeStatus(before, false)
    const error =
      (yield* this.#manage(key, before)) ??
      (yield* this.#cleanUpHistory(ds, current.value.metadata.name, revisions))
    // The status is written even if a request failed, so that it shows the progress made.
    const isFresh = before.wall === this.#context.wall()
    const after = isFresh ? before : yield* this.#buildView(ds, hash)
    if ('code' in after) return { ok: false, error: error ?? after }
    const written = yield* this.#writeStatus(after, true)
    return error ? { ok: false, error } : written
  }

  *#cleanUpHistory(
    ds: DaemonSet,
    current: string,
    revisions: readonly ControllerRevision[],
  ): Task<ApiError | undefined> {
    const { revisionHistoryLimit = 10 } = ds.spec
    if (revisions.length <= revisionHistoryLimit) return undefined
    const inUse = this.#revisionsInUse(ds.metadata.uid ?? '', current, revisions)
    const oldInUse = inUse.size - 1
    const limit = Math.max(0, revisionHistoryLimit - oldInUse)
    const trimmed = yield* trimRevisions(this.#client, revisions, inUse, limit)
    return trimmed.ok ? undefined : trimmed.error
  }

  #revisionsInUse(
    uid: string,
    current: string,
    revisions: readonly ControllerRevision[],
  ): ReadonlySet<string> {
    const hashes = new Set(
      this.#pods.byIndex(byController, uid).map(({ metadata }) => metadata.labels?.[hashLabel]),
    )
    const used = revisions.filter(({ metadata }) => hashes.has(metadata.labels?.[hashLabel]))
    return new Set([current, ...used.map(({ metadata }) => metadata.name)])
  }

  /**
   * Collects the nodes and pods from which a DaemonSet sync plans its changes. Adopts and releases
   * the pods on changed nodes, and marks the nodes that need no work so that later syncs skip them.
   */
  *#buildView(ds: DaemonSet, hash: string): Task<DaemonView | ApiError> {
    const selector = selectorRequirements(ds.spec.selector)
    const matches = ({ metadata: { namespace, labels } }: Pod) =>
      selector !== undefined &&
      namespace === ds.metadata.namespace &&
      matchesLabels(selector, labels)
    const tracker = this.#trackerOf(ds, hash)
    const version = { ds, spec: daemonSpec(ds), hash, wall: this.#context.wall() }
    const nodes: Node[] = []
    const candidates: Pod[] = []
    for (const name of tracker.dirty) {
      const node = this.#nodes.get(name)
      const podsOnNode = this.#pods.byIndex(byTarget, name)
      const { owned, adopt, release } = planClaims(ds, podsOnNode, matches)
      const isOwnershipSettled = adopt.length === 0 && release.length === 0 && owned.length < 2
      if (isOwnershipSettled && isSettled(version, node, owned[0])) {
        tracker.markSettled(name, owned[0])
        continue
      }
      if (node) nodes.push(node)
      candidates.push(...podsOnNode)
    }
    const settled = { pods: tracker.pods, ready: tracker.ready }
    const claimOptions = { client: this.#client, ownerRef: DAEMONSETS, objectRef: PODS }
    const claimed = yield* claim(claimOptions, ds, planClaims(ds, candidates, matches))
    if (!claimed.ok) return claimed.error
    const pods = new Map<string, Pod[]>()
    for (const pod of claimed.value) {
      if (isPodTerminal(pod) && pod.metadata.deletionTimestamp) continue
      const node = targetNode(pod)
      const podsOnNode = pods.get(node)
      if (podsOnNode) podsOnNode.push(pod)
      else pods.set(node, [pod])
    }
    return { ...version, settled, nodes, pods }
  }

  /**
   * Returns the tracker of the nodes on which the DaemonSet needs no work. A new or changed
   * DaemonSet gets a new tracker, so that every node is checked again.
   */
  #trackerOf(ds: DaemonSet, hash: string): SettledNodeTracker {
    const key = keyOf(ds)
    const version = `${ds.metadata.uid} ${ds.metadata.generation} ${hash}`
    let tracker = this.#trackers.get(key)
    if (tracker?.version !== version) {
      const nodeNames = [...this.#nodes.values()].map(({ metadata }) => metadata.name)
      tracker = new SettledNodeTracker(
        version,
        nodeNames.concat(ownedOrOrphaned(this.#pods, ds).map(targetNode)),
      )
      this.#trackers.set(key, tracker)
    }
    return tracker
  }

  *#manage(key: string, view: DaemonView): Task<ApiError | undefined> {
    const { ds } = view
    const plan = planPlacement(view, allowsSurge(ds))
    const failed = plan.failed.filter((pod) => this.#mayDeleteFailedPod(key, pod))
    for (const pod of failed) this.#recordTerminalPodEvent(ds, pod, 'Warning', 'failed', 'kill')
    for (const pod of plan.succeeded)
      this.#recordTerminalPodEvent(ds, pod, 'Normal', 'succeeded', 'delete')
    const remove = [...plan.remove, ...failed, ...plan.succeeded]
    const error = yield* this.#syncNodes(key, view, plan.create, remove)
    if (error) return error
    if (ds.spec.updateStrategy?.type === 'OnDelete' || !this.#expectations.satisfied(key)) {
      return undefined
    }
    const update = planRollingUpdate(view)
    return yield* this.#syncNodes(key, view, update.create, update.remove)
  }

  /**
   * Whether a failed pod may be deleted yet. Pods that keep failing on one node are replaced with
   * exponential backoff.
   */
  #mayDeleteFailedPod(key: string, pod: Pod): boolean {
    const { env } = this.#context
    const now = env.clock.monotonic()
    const backoffKey = `${key}/${pod.metadata.ownerReferences?.[0]?.uid}/${pod.spec.nodeName}`
    const backoff = this.#backoff.get(backoffKey)
    if (backoff && now < backoff.until) {
      this.#queue.addAfter(key, backoff.until - now)
      return false
    }
    const isExpired = !backoff || now - backoff.until > 2 * failedBackoffMax
    const delay = isExpired ? failedBackoffFirst : Math.min(backoff.delay * 2, failedBackoffMax)
    this.#backoff.set(backoffKey, { delay, until: now + delay })
    return true
  }

  #recordTerminalPodEvent(
    ds: DaemonSet,
    pod: Pod,
    type: 'Warning' | 'Normal',
    phase: 'failed' | 'succeeded',
    verb: string,
  ): void {
    const reason = phase === 'failed' ? 'FailedDaemonPod' : 'SucceededDaemonPod'
    const where = `${keyOf(pod)} on node ${pod.spec.nodeName ?? ''}`
    this.#recorder.event(
      ds,
      type,
      reason,
      `Found ${phase} daemon pod ${where}, will try to ${verb} it`,
    )
  }

  /**
   * Creates pods on the nodes in `create` and deletes the pods in `remove`, at most `burst` of
   * each. Upstream's `syncNodes`.
   */
  *#syncNodes(
    key: string,
    view: DaemonView,
    create: readonly string[],
    remove: readonly Pod[],
  ): Task<ApiError | undefined> {
    const { ds, spec, hash } = view
    const { env } = this.#context
    const toCreate = create.slice(0, burst)
    const toDelete = remove.slice(0, burst)
    if (toCreate.length === 0 && toDelete.length === 0) return undefined
    this.#expectations.expect(key, toCreate.length, toDelete.map(keyOf))
    const [control, expectations] = [this.#podControl, this.#expectations]
    let next = 0
    function* createOne(): Task<ApiError | undefined> {
      const pod = daemonPod(ds, spec, toCreate[next++] as string, hash)
      const error = yield* control.create(pod, ds)
      return error && isNamespaceTerminating(error) ? undefined : error
    }
    const creationCauses = toCreate.map((node) =>
      this.#decisions.explainCreation(view, node, create.length),
    )
    const batch = yield* slowStartBatch(env, creationCauses, createOne)
    for (let i = batch.successes; i < toCreate.length; i++) expectations.creationObserved(key)
    function* deleteOne(pod: Pod): Task<ApiError | undefined> {
      const error = yield* control.delete(pod, ds)
      if (error) expectations.deletionObserved(key, keyOf(pod))
      return error && !isNotFound(error) ? error : undefined
    }
    const deletions = toDelete.map((pod) =>
      withCause(env.causes, this.#decisions.explainDeletion(view, pod), deleteOne(pod)),
    )
    const errors = yield* runInParallel(env, deletions)
    return batch.error ?? errors[0]
  }

  *#writeStatus(view: DaemonView, observed: boolean): Task<SyncResult> {
    const { ds } = view
    const status = daemonStatus(view, observed)
    if (!semanticEqual(ds.status, status)) {
      const written = yield* this.#client.updateStatus(DAEMONSETS, { ...ds, status })
      if (!written.ok) return ignoreNotFound(written)
      this.#writes.recordWrite(ds, this.#sets, written.value)
    }
    const { minReadySeconds } = ds.spec
    if (!minReadySeconds) return synced
    const pods = [...view.pods.values()].flat()
    return { ok: true, requeueAfter: nextAvailability(pods, minReadySeconds, view.wall) }
  }
}
