import type { ControllerRevision, StatefulSet } from '../../../api/generated/apps-v1'
import type { PersistentVolumeClaim, Pod } from '../../../api/generated/core-v1'
import { selectorMatches } from '../../../api/machinery/selectors'
import { semanticEqual } from '../../../api/machinery/semantic-equal'
import { keyOf } from '../../../api/object'
import {
  CONTROLLERREVISIONS,
  PERSISTENTVOLUMECLAIMS,
  PODS,
  STATEFULSETS,
} from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import { withCause } from '../../../client/decisions'
import type { EventRecorder } from '../../../client/event-recorder'
import type { Reflector } from '../../../client/reflector'
import type { ApiError } from '../../../client/request'
import {
  ignoreNotFound,
  isAlreadyExists,
  isConflict,
  isNotFound,
  localError,
} from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import type { Task } from '../../../sim/task'
import { ConsistencyStore, cacheIsBehind } from '../consistency-store'
import type { ControllerContext } from '../context'
import {
  byController,
  claim,
  controllerIndex,
  ownedOrOrphaned,
  planClaims,
  selectsEverything,
  watchDependents,
} from '../owners'
import { nextAvailability } from '../pod-state'
import { currentRevision, templateOf, trimRevisions } from '../revisions'
import { explainStep } from './decisions'
import {
  claimsOf,
  hashLabel,
  isInRange,
  ordinalOf,
  planStatefulSet,
  revisionLabel,
  type StatefulSetStep,
  type StatefulSetView,
  statefulPod,
  statefulSetStatus,
} from './plan'
import { isClaimStale, ownersByPolicy } from './retention'

const workers = 5

/**
 * Creates and deletes each StatefulSet's pods in order, with stable names and PVCs. Upstream's
 * `UpdateStatefulSet` and `StatefulPodControl`.
 */
export function setUpStatefulSets(context: ControllerContext): () => void {
  const sets = new StatefulSetController(context)
  return () => sets.run()
}

class StatefulSetController {
  readonly #context: ControllerContext
  readonly #client: ApiClient
  readonly #recorder: EventRecorder
  readonly #sets: Reflector<StatefulSet>
  readonly #revisions: Reflector<ControllerRevision>
  readonly #pods: Reflector<Pod>
  readonly #claims: Reflector<PersistentVolumeClaim>
  readonly #queue: WorkQueue
  readonly #writes = new ConsistencyStore()

  constructor(context: ControllerContext) {
    this.#context = context
    this.#client = context.client('statefulset-controller')
    this.#recorder = context.recorder(this.#client, 'statefulset-controller')
    this.#queue = new WorkQueue(context.env)
    this.#sets = context.informer(STATEFULSETS).store
    this.#revisions = context.informer(CONTROLLERREVISIONS).store
    this.#pods = context.informer(PODS).store
    this.#claims = context.informer(PERSISTENTVOLUMECLAIMS).store
    this.#revisions.addIndex(byController, controllerIndex)
    this.#pods.addIndex(byController, controllerIndex)
    const add = (set: StatefulSet) => this.#queue.add(keyOf(set))
    this.#sets.addHandler({
      onAdd: add,
      onUpdate: add,
      onDelete: (set) => this.#writes.forget(keyOf(set)),
    })
    const selects = (set: StatefulSet, labels: { readonly [key: string]: string }) =>
      selectorMatches(set.spec.selector, labels)
    // A PVC's deletion triggers a sync, because a new pod may be waiting for its predecessor's PVCs
    // to be deleted.
    this.#claims.addHandler({
      onDelete: ({ metadata }) => {
        for (const set of this.#sets.byIndex('namespace', metadata.namespace ?? '')) {
          if (metadata.name.includes(`-${set.metadata.name}-`)) add(set)
        }
      },
    })
    watchDependents({ ref: STATEFULSETS, store: this.#sets, selects }, this.#pods, (set) =>
      this.#queue.addBatchedIfFailing(keyOf(set)),
    )
  }

  run(): void {
    startWorkers(this.#context.env, this.#queue, workers, (key) => this.#sync(key))
  }

  *#sync(key: string): Task<SyncResult> {
    if (!this.#writes.isCaughtUp(key)) return cacheIsBehind
    const set = this.#sets.get(key)
    if (!set || selectsEverything(set.spec.selector)) return synced
    const { uid = '' } = set.metadata
    const candidates = ownedOrOrphaned(this.#pods, set)
    this.#queue.recordScan(key, candidates.length)
    const plan = planClaims(
      set,
      candidates,
      (pod) =>
        selectorMatches(set.spec.selector, pod.metadata.labels) &&
        ordinalOf(set, pod) !== undefined,
    )
    const claimOptions = { client: this.#client, ownerRef: STATEFULSETS, objectRef: PODS }
    const claimed = yield* claim(claimOptions, set, plan)
    if (!claimed.ok) return claimed
    const revisions = this.#revisions.byIndex(byController, uid)
    const { labels = {} } = set.spec.template.metadata ?? {}
    const { template } = set.spec
    const owner = { ref: STATEFULSETS, object: set, template, labels, hashLabel }
    const update = yield* currentRevision(this.#context.env, this.#client, owner, revisions)
    if (!update.ok) return update
    const recorded = revisions.find(({ metadata }) => metadata.name === set.status?.currentRevision)
    const current = recorded ?? update.value
    const view: StatefulSetView = {
      set,
      pods: claimed.value,
      current: current.metadata.name,
      update: update.value.metadata.name,
      wall: this.#context.wall(),
    }
    return yield* this.#apply(view, current, revisions)
  }

  *#apply(
    view: StatefulSetView,
    current: ControllerRevision,
    revisions: readonly ControllerRevision[],
  ): Task<SyncResult> {
    const { set } = view
    const done: StatefulSetStep[] = []
    let failure: ApiError | undefined
    if (!set.metadata.deletionTimestamp) {
      for (const pod of view.pods) failure ??= yield* this.#syncClaims(set, pod)
      for (const step of failure ? [] : planStatefulSet(view)) {
        if (step.type === 'create' && this.#hasStaleClaims(set, step.ordinal)) {
          if (set.spec.podManagementPolicy === 'Parallel') continue
          break
        }
        const { causes } = this.#context.env
        const cause = explainStep(causes, this.#pods, view, step)
        failure = yield* withCause(causes, cause, this.#applyStep(view, step, current))
        if (failure) break
        done.push(step)
      }
    }
    const status = statefulSetStatus(view, done)
    if (!semanticEqual(set.status, status)) {
      const written = yield* this.#client.updateStatus(STATEFULSETS, { ...set, status })
      if (!written.ok) return ignoreNotFound(written)
      this.#writes.recordWrite(set, this.#sets, written.value)
    }
    if (failure) return { ok: false, error: failure }
    const used = view.pods.map(({ metadata }) => metadata.labels?.[revisionLabel] ?? '')
    const inUse = new Set([view.current, view.update, ...used])
    const limit = set.spec.revisionHistoryLimit ?? 10
    const trimmed = yield* trimRevisions(this.#client, revisions, inUse, limit)
    if (!trimmed.ok) return trimmed
    const minReady = set.spec.minReadySeconds ?? 0
    return { ok: true, requeueAfter: nextAvailability(view.pods, minReady, view.wall) }
  }

  *#applyStep(
    view: StatefulSetView,
    step: StatefulSetStep,
    current: ControllerRevision,
  ): Task<ApiError | undefined> {
    const { set } = view
    if (step.type === 'repair') return yield* this.#repair(set, step.pod)
    if (step.type === 'delete') {
      const { namespace, name, uid } = step.pod.metadata
      const options = { preconditions: { uid } }
      const deleted = yield* this.#client.delete(PODS, { namespace, name }, options)
      if (!deleted.ok && isNotFound(deleted.error)) return undefined
      return this.#recordPodEvent(
        set,
        'Delete',
        `Pod ${name}`,
        deleted.ok ? undefined : deleted.error,
      )
    }
    const subject = `Pod ${set.metadata.name}-${step.ordinal}`
    const failed =
      (yield* this.#createClaims(set, step.ordinal)) ?? this.#findDeletedClaim(set, step.ordinal)
    if (failed) return this.#recordPodEvent(set, 'Create', subject, failed)
    const template = step.isUpdate ? set.spec.template : (templateOf(current) ?? set.spec.template)
    const revision = step.isUpdate ? view.update : view.current
    const pod = statefulPod(set, template, step.ordinal, revision)
    const created = yield* this.#client.create(PODS, pod)
    if (!created.ok && isAlreadyExists(created.error)) return created.error
    if (created.ok) this.#writes.recordWrite(set, this.#pods, created.value)
    return this.#recordPodEvent(set, 'Create', subject, created.ok ? undefined : created.error)
  }

  /** Upstream's `UpdateStatefulPod`, which retries a conflict without an event. */
  *#repair(set: StatefulSet, pod: Pod): Task<ApiError | undefined> {
    const subject = `Pod ${pod.metadata.name}`
    const failed = yield* this.#createClaims(set, ordinalOf(set, pod) ?? 0)
    if (failed) return this.#recordPodEvent(set, 'Update', subject, failed)
    const updated = yield* this.#client.update(PODS, pod)
    if (!updated.ok && isConflict(updated.error)) return updated.error
    if (updated.ok) this.#writes.recordWrite(set, this.#pods, updated.value)
    return this.#recordPodEvent(set, 'Update', subject, updated.ok ? undefined : updated.error)
  }

  #recordPodEvent(
    set: StatefulSet,
    verb: 'Create' | 'Update' | 'Delete',
    subject: string,
    error: ApiError | undefined,
  ): ApiError | undefined {
    const action = `${verb} ${subject} in StatefulSet ${set.metadata.name}`
    if (error) {
      const text = `${action} failed error: ${error.message}`
      this.#recorder.event(set, 'Warning', `Failed${verb}`, text)
    } else this.#recorder.event(set, 'Normal', `Successful${verb}`, `${action} successful`)
    return error
  }

  /**
   * Whether an ordinal's PVCs still belong to a pod that a scale-down removed. The new pod must
   * wait until they are deleted, and then gets new PVCs.
   */
  #hasStaleClaims(set: StatefulSet, ordinal: number): boolean {
    const pod = `${set.metadata.name}-${ordinal}`
    return claimsOf(set, ordinal).some((desired) => {
      const claim = this.#claims.get(keyOf(desired))
      return claim !== undefined && isClaimStale(set, pod, claim)
    })
  }

  /** Returns the error for a new pod whose PVC is being deleted, and could never be mounted. */
  #findDeletedClaim(set: StatefulSet, ordinal: number): ApiError | undefined {
    const deleted = claimsOf(set, ordinal).find(
      (desired) => this.#claims.get(keyOf(desired))?.metadata.deletionTimestamp,
    )
    return deleted && localError(`pvc ${deleted.metadata.name} is being deleted`)
  }

  /** A Pending pod gets its PVCs again if they were deleted: `createMissingPersistentVolumeClaims`. */
  *#syncClaims(set: StatefulSet, pod: Pod): Task<ApiError | undefined> {
    const isWaiting = pod.status.phase === 'Pending' && !pod.metadata.deletionTimestamp
    if (isWaiting && isInRange(set, pod)) {
      const failed = yield* this.#createClaims(set, ordinalOf(set, pod) ?? 0)
      if (failed) return failed
    }
    return yield* this.#applyRetentionPolicy(set, pod)
  }

  *#applyRetentionPolicy(set: StatefulSet, pod: Pod): Task<ApiError | undefined> {
    for (const { metadata } of claimsOf(set, ordinalOf(set, pod) ?? 0)) {
      const claim = this.#claims.get(`${metadata.namespace}/${metadata.name}`)
      const ownerReferences = claim && ownersByPolicy(set, pod, claim)
      if (!ownerReferences) continue
      const changed = { ...claim, metadata: { ...claim.metadata, ownerReferences } }
      const written = yield* this.#client.update(PERSISTENTVOLUMECLAIMS, changed)
      if (!written.ok && !isNotFound(written.error)) return written.error
      if (written.ok) this.#writes.recordWrite(set, this.#claims, written.value)
    }
    return undefined
  }

  *#createClaims(set: StatefulSet, ordinal: number): Task<ApiError | undefined> {
    const pod = `${set.metadata.name}-${ordinal}`
    for (const desired of claimsOf(set, ordinal)) {
      if (this.#claims.get(keyOf(desired))) continue
      const created = yield* this.#client.create(PERSISTENTVOLUMECLAIMS, desired)
      if (!created.ok && isAlreadyExists(created.error)) continue
      const subject = `Claim ${desired.metadata.name} Pod ${pod} in StatefulSet ${set.metadata.name}`
      if (!created.ok) {
        const text = `Create ${subject} failed error: ${created.error.message}`
        this.#recorder.event(set, 'Warning', 'FailedCreate', text)
        return localError(`failed to create PVC ${desired.metadata.name}: ${created.error.message}`)
      }
      this.#writes.recordWrite(set, this.#claims, created.value)
      this.#recorder.event(set, 'Normal', 'SuccessfulCreate', `Create ${subject} success`)
    }
    return undefined
  }
}
