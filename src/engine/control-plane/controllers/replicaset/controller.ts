import type { Pod } from '../../../api/generated/core-v1'
import { matchesLabels, type Requirements } from '../../../api/machinery/selectors'
import { semanticEqual } from '../../../api/machinery/semantic-equal'
import { controllerOf, type KubeObject, keyOf } from '../../../api/object'
import { PODS } from '../../../api/resources'
import { isPodActive } from '../../../api/workloads/pod-phase'
import type { ApiClient } from '../../../client/api-client'
import { explain, formatPods, specChangeCause, withCause } from '../../../client/decisions'
import type { Reflector } from '../../../client/reflector'
import type { ApiError } from '../../../client/request'
import { isNotFound } from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import type { EventCause } from '../../../sim/causes'
import type { Task } from '../../../sim/task'
import { ConsistencyStore, cacheIsBehind } from '../consistency-store'
import type { Controller, ControllerContext } from '../context'
import { Expectations } from '../expectations'
import { podLosses, vacancies } from '../missing-pods'
import {
  byController,
  claim,
  controllerIndex,
  controllerRef,
  ownedOrOrphaned,
  planClaims,
  resolveOwner,
} from '../owners'
import { isNamespaceTerminating, PodControl, podFromTemplate } from '../pod-control'
import { podsToDelete } from '../pod-ranking'
import { isPodTerminating, nextAvailability } from '../pod-state'
import { runInParallel, slowStartBatch } from '../slow-start'
import { type ReplicaKind, replicaSetKind, replicationControllerKind } from './kinds'
import { planReplicas, replicaSetStatus, sameStatus } from './plan'

const workers = 5

export const replicaSetController: Controller = controllerFor(replicaSetKind)
export const replicationController: Controller = controllerFor(replicationControllerKind)

function controllerFor<T extends KubeObject>(kind: ReplicaKind<T>): Controller {
  return {
    name: kind.name,
    setup: (context) => {
      const replicas = new ReplicaController(context, kind)
      return () => replicas.run()
    },
  }
}

/**
 * Keeps the desired number of pods running for each ReplicaSet or ReplicationController. Upstream's
 * `syncReplicaSet` and `manageReplicas`.
 */
class ReplicaController<T extends KubeObject> {
  readonly #context: ControllerContext
  readonly #kind: ReplicaKind<T>
  readonly #client: ApiClient
  readonly #podControl: PodControl
  readonly #objects: Reflector<T>
  readonly #pods: Reflector<Pod>
  readonly #queue: WorkQueue
  readonly #expectations: Expectations
  readonly #writes = new ConsistencyStore()

  constructor(context: ControllerContext, kind: ReplicaKind<T>) {
    this.#context = context
    this.#kind = kind
    this.#client = context.client(kind.account)
    this.#queue = new WorkQueue(context.env)
    this.#expectations = new Expectations(context.env.clock)
    this.#objects = context.informer(kind.ref).store
    this.#pods = context.informer(PODS).store
    this.#podControl = new PodControl(
      this.#client,
      context.recorder(this.#client, kind.account),
      (pod, owner) => this.#recordWrite(owner, this.#pods, pod),
    )
    this.#objects.addIndex(byController, controllerIndex)
    this.#pods.addIndex(byController, controllerIndex)
    this.#objects.addHandler({
      onAdd: (object) => this.#queue.add(keyOf(object)),
      onUpdate: (object) => this.#queue.add(keyOf(object)),
      onDelete: (object) => {
        this.#writes.forget(keyOf(object))
        this.#expectations.forget(keyOf(object))
        this.#queue.add(keyOf(object))
      },
    })
    this.#pods.addHandler({
      onAdd: (pod) => this.#podAdded(pod),
      onUpdate: (pod, old) => this.#podUpdated(pod, old),
      onDelete: (pod) => this.#podDeleted(pod),
    })
  }

  run(): void {
    startWorkers(this.#context.env, this.#queue, workers, (key) => this.#sync(key))
  }

  #ownerOf(pod: Pod): T | undefined {
    const { namespace } = pod.metadata
    return resolveOwner(this.#kind.ref, this.#objects, namespace, controllerOf(pod))
  }

  #podAdded(pod: Pod): void {
    if (pod.metadata.deletionTimestamp) {
      this.#podDeleted(pod)
      return
    }
    if (!controllerOf(pod)) {
      this.#enqueueMatching(pod)
      return
    }
    const owner = this.#ownerOf(pod)
    if (!owner) return
    this.#expectations.creationObserved(keyOf(owner))
    this.#queue.add(keyOf(owner))
  }

  #podUpdated(pod: Pod, old: Pod): void {
    if (pod.metadata.uid !== old.metadata.uid) {
      this.#podDeleted(old)
      this.#podAdded(pod)
      return
    }
    if (pod.metadata.deletionTimestamp) {
      this.#podDeleted(pod)
      return
    }
    if (controllerOf(old)?.uid !== controllerOf(pod)?.uid) {
      const former = this.#ownerOf(old)
      if (former) this.#queue.add(keyOf(former))
    }
    const owner = this.#ownerOf(pod)
    if (owner) this.#queue.addBatchedIfFailing(keyOf(owner))
    else if (!controllerOf(pod) && !sameLabelsAndController(pod, old)) this.#enqueueMatching(pod)
  }

  #podDeleted(pod: Pod): void {
    const owner = this.#ownerOf(pod)
    if (!owner) return
    this.#expectations.deletionObserved(keyOf(owner), keyOf(pod))
    this.#queue.add(keyOf(owner))
  }

  #enqueueMatching(pod: Pod): void {
    if (!pod.metadata.labels) return
    for (const object of this.#objects.byIndex('namespace', pod.metadata.namespace ?? '')) {
      const selector = this.#kind.selector(object)
      if (selector && matchesLabels(selector, pod.metadata.labels)) this.#queue.add(keyOf(object))
    }
  }

  #recordWrite(owner: KubeObject, cache: Reflector<Pod> | Reflector<T>, written: KubeObject): void {
    if (this.#kind.readsOwnWrites) this.#writes.recordWrite(owner, cache, written)
  }

  *#sync(key: string): Task<SyncResult> {
    if (!this.#writes.isCaughtUp(key)) return cacheIsBehind
    const object = this.#objects.get(key)
    if (!object) {
      this.#expectations.forget(key)
      return synced
    }
    const selector = this.#kind.selector(object)
    if (!selector) return synced
    const mayManage = this.#expectations.satisfied(key)
    const { uid = '', deletionTimestamp } = object.metadata
    const candidates = ownedOrOrphaned(this.#pods, object)
    this.#queue.recordScan(key, candidates.length)
    const terminatingPods = this.#kind.countsTerminating
      ? candidates.filter(isPodTerminating)
      : undefined
    const claimed = yield* this.#claim(object, selector, candidates.filter(isPodActive))
    if (!claimed.ok) return claimed
    let failure: ApiError | undefined
    if (mayManage && !deletionTimestamp) {
      failure = yield* this.#manageReplicas(key, object, claimed.value)
    }
    const terminating = terminatingPods?.filter(
      (pod) => controllerOf(pod)?.uid === uid && matchesLabels(selector, pod.metadata.labels),
    ).length
    const wall = this.#context.wall()
    const spec = this.#kind.spec(object)
    const status = replicaSetStatus(spec, this.#kind.status(object), {
      active: claimed.value,
      terminating,
      failure,
      wall,
      now: this.#context.now(),
    })
    const statusError = yield* this.#writeStatus(object, status)
    if (statusError) return { ok: false, error: statusError }
    if (failure) return { ok: false, error: failure }
    const requeueAfter = nextAvailability(claimed.value, spec.minReadySeconds, wall)
    return { ok: true, requeueAfter }
  }

  #claim(object: T, selector: Requirements, pods: readonly Pod[]) {
    const plan = planClaims(object, pods, (pod) => matchesLabels(selector, pod.metadata.labels))
    const claimOptions = { client: this.#client, ownerRef: this.#kind.ref, objectRef: PODS }
    return claim(claimOptions, object, plan)
  }

  *#manageReplicas(key: string, object: T, active: readonly Pod[]): Task<ApiError | undefined> {
    const plan = planReplicas(active.length, this.#kind.spec(object).replicas)
    if (plan.type === 'keep') return undefined
    const { causes } = this.#context.env
    const sizeOf = (version: T) => this.#kind.spec(version).replicas
    const desired = sizeOf(object)
    const saw = `wanted ${formatPods(desired)} and saw ${active.length}`
    if (plan.type === 'delete') {
      const deletion = this.#deletePods(key, object, active, plan.count)
      return yield* withCause(
        causes,
        explain(saw, this.#surplusCause(object), active.length - desired),
        deletion,
      )
    }
    const losses = podLosses(causes, this.#pods, object)
    const shortage = { owner: object, missing: desired - active.length, sizeOf, losses }
    const open = vacancies(causes, shortage, plan.count).map(({ cause }) =>
      explain(saw, cause, shortage.missing),
    )
    return yield* this.#createPods(key, object, open)
  }

  /**
   * Returns the scale-down that made pods surplus. If the status has shown no surplus since, the
   * cause is instead the event that queued this sync, such as a stray pod with matching labels.
   */
  #surplusCause(object: T): EventCause {
    const { causes } = this.#context.env
    const { replicas, generation } = this.#kind.spec(object)
    const status = this.#kind.status(object)
    const wasSettled = status?.observedGeneration === generation && status?.replicas === replicas
    if (wasSettled) return causes.current
    return specChangeCause(causes, object, (old) => this.#kind.spec(old).replicas !== replicas)
  }

  /** Creates one pod for each of `causes`. */
  *#createPods(key: string, object: T, causes: readonly EventCause[]): Task<ApiError | undefined> {
    const count = causes.length
    const template = this.#kind.template(object)
    if (!template) return undefined
    const pod = podFromTemplate(template, object, controllerRef(this.#kind.ref, object))
    this.#expectations.expect(key, count, [])
    const control = this.#podControl
    function* createOne(): Task<ApiError | undefined> {
      const error = yield* control.create(pod, object)
      return error && isNamespaceTerminating(error) ? undefined : error
    }
    const { successes, error } = yield* slowStartBatch(this.#context.env, causes, createOne)
    for (let i = successes; i < count; i++) this.#expectations.creationObserved(key)
    return error
  }

  *#deletePods(
    key: string,
    object: T,
    active: readonly Pod[],
    count: number,
  ): Task<ApiError | undefined> {
    const chosen = podsToDelete(active, this.#relatedPods(object), count, this.#context.wall())
    this.#expectations.expect(key, 0, chosen.map(keyOf))
    const [control, expectations] = [this.#podControl, this.#expectations]
    function* deleteOne(pod: Pod): Task<ApiError | undefined> {
      const error = yield* control.delete(pod, object)
      if (error) expectations.deletionObserved(key, keyOf(pod))
      return error && !isNotFound(error) ? error : undefined
    }
    const errors = yield* runInParallel(this.#context.env, chosen.map(deleteOne))
    return errors[0]
  }

  /**
   * Returns the active pods of all objects with the same controller, such as all ReplicaSets of a
   * Deployment.
   */
  #relatedPods(object: T): readonly Pod[] {
    const controller = controllerOf(object)
    const siblings = controller ? this.#objects.byIndex(byController, controller.uid) : [object]
    return siblings
      .flatMap(({ metadata }) => this.#pods.byIndex(byController, metadata.uid ?? ''))
      .filter(isPodActive)
  }

  *#writeStatus(
    object: T,
    status: ReturnType<typeof replicaSetStatus>,
  ): Task<ApiError | undefined> {
    const { ref } = this.#kind
    if (sameStatus(this.#kind.status(object), status)) return undefined
    const first = yield* this.#client.updateStatus(ref, this.#kind.withStatus(object, status))
    if (first.ok) {
      this.#recordWrite(object, this.#objects, first.value)
      return undefined
    }
    const { namespace, name, uid } = object.metadata
    const fresh = yield* this.#client.get(ref, { namespace, name })
    if (!fresh.ok) return isNotFound(fresh.error) ? undefined : fresh.error
    if (fresh.value.metadata.uid !== uid) return undefined
    const second = yield* this.#client.updateStatus(ref, this.#kind.withStatus(fresh.value, status))
    if (!second.ok) return second.error
    this.#recordWrite(object, this.#objects, second.value)
    return undefined
  }
}

function sameLabelsAndController(a: Pod, b: Pod): boolean {
  return (
    semanticEqual(a.metadata.labels, b.metadata.labels) &&
    controllerOf(a)?.uid === controllerOf(b)?.uid
  )
}
