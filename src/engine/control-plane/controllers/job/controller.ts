import type { Job, JobStatus } from '../../../api/generated/batch-v1'
import type { Pod } from '../../../api/generated/core-v1'
import { selectorMatches } from '../../../api/machinery/selectors'
import { semanticEqual } from '../../../api/machinery/semantic-equal'
import { controllerOf, keyOf } from '../../../api/object'
import { JOBS, PODS } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import { withCause } from '../../../client/decisions'
import type { EventRecorder } from '../../../client/event-recorder'
import type { Reflector } from '../../../client/reflector'
import type { ApiError, Result } from '../../../client/request'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import type { Task } from '../../../sim/task'
import { type Micros, minutes, seconds } from '../../../sim/time'
import { ConsistencyStore, cacheIsBehind } from '../consistency-store'
import type { ControllerContext } from '../context'
import { Expectations } from '../expectations'
import {
  byController,
  claim,
  controllerIndex,
  ownedOrOrphaned,
  planClaims,
  resolveOwner,
} from '../owners'
import { accountForPods, afterFinalizerRemoval } from './accounting'
import { type BackoffRecord, backoffLeft, noFailures, withFinishedPods } from './backoff'
import { describeOutcome, JobDecisions } from './decisions'
import { type PodPlan, planPods } from './next-pods'
import {
  completionOf,
  earlyFinishOf,
  type FinishCondition,
  isFinished,
  isTracked,
  type JobProgress,
  progressOf,
  untilDeadline,
} from './plan'
import { JobPodControl, noPodChanges, type PodChangeResult } from './pod-control'
import { statusOf, withInterimCondition, withSuspension, withTerminalCondition } from './status'
import { trackingFinalizer } from './tracking-finalizer'

const workers = 5
/** Changes to a Job's pods and status within this period are batched into one sync. */
const batchPeriod: Micros = seconds(1)
const retries = { first: seconds(1), max: minutes(1) }
const jobControllerName = 'kubernetes.io/job-controller'

const isManagedExternally = ({ spec }: Job): boolean =>
  spec.managedBy !== undefined && spec.managedBy !== jobControllerName

/**
 * Runs Jobs to completion, using a tracking finalizer to count each finished pod exactly once.
 * Upstream's `syncJob`.
 */
export function setUpJobs(context: ControllerContext): () => void {
  const jobs = new JobController(context)
  return () => jobs.run()
}

class JobController {
  readonly #context: ControllerContext
  readonly #client: ApiClient
  readonly #recorder: EventRecorder
  readonly #jobPods: JobPodControl
  readonly #jobs: Reflector<Job>
  readonly #pods: Reflector<Pod>
  readonly #queue: WorkQueue
  readonly #orphans: WorkQueue
  readonly #expectations: Expectations
  readonly #writes = new ConsistencyStore()
  readonly #backoffRecords = new Map<string, BackoffRecord>()
  readonly #decisions: JobDecisions

  constructor(context: ControllerContext) {
    const { env } = context
    this.#context = context
    context.inspectors.jobBackoff = (key) =>
      backoffLeft(this.#backoffRecords.get(key) ?? noFailures, context.wall())
    this.#client = context.client('job-controller')
    this.#recorder = context.recorder(this.#client, 'job-controller')
    this.#queue = new WorkQueue(env, retries)
    this.#orphans = new WorkQueue(env, retries)
    this.#expectations = new Expectations(env.clock)
    this.#jobs = context.informer(JOBS).store
    this.#pods = context.informer(PODS).store
    this.#pods.addIndex(byController, controllerIndex)
    this.#decisions = new JobDecisions(env, this.#pods)
    this.#jobPods = new JobPodControl(
      env,
      this.#client,
      this.#recorder,
      this.#expectations,
      (job, pod) => this.#writes.recordWrite(job, this.#pods, pod),
    )
    this.#jobs.addHandler({
      onAdd: (job) => this.#queue.add(keyOf(job)),
      onUpdate: (job, old) => this.#jobChanged(job, old),
      onDelete: (job) => this.#jobDeleted(job),
    })
    this.#pods.addHandler({
      onAdd: (pod) => this.#podChanged(pod, undefined),
      onUpdate: (pod, old) => this.#podChanged(pod, old),
      onDelete: (pod) => this.#podDeleted(pod),
    })
  }

  run(): void {
    const { env } = this.#context
    startWorkers(env, this.#queue, workers, (key) => this.#sync(key))
    startWorkers(env, this.#orphans, workers, (key) => this.#syncOrphanPod(key))
  }

  #ownerOf(pod: Pod): Job | undefined {
    return resolveOwner(JOBS, this.#jobs, pod.metadata.namespace, controllerOf(pod))
  }

  #jobChanged(job: Job, old: Job): void {
    if (isFinished(job)) this.#enqueueOrphanPods(job)
    else if (job.metadata.generation !== old.metadata.generation) this.#queue.add(keyOf(job))
    else this.#queue.addAfter(keyOf(job), batchPeriod)
  }

  #jobDeleted(job: Job): void {
    this.#writes.forget(keyOf(job))
    this.#backoffRecords.delete(keyOf(job))
    this.#decisions.forget(job)
    this.#queue.add(keyOf(job))
    this.#enqueueOrphanPods(job)
  }

  /**
   * Enqueues the pods of a finished or deleted Job for finalizer removal, because no sync of the
   * Job will handle them.
   */
  #enqueueOrphanPods(job: Job): void {
    for (const pod of this.#pods.byIndex(byController, job.metadata.uid ?? '')) {
      if (isTracked(pod)) this.#orphans.add(keyOf(pod))
    }
  }

  #podChanged(pod: Pod, old: Pod | undefined): void {
    if (pod.metadata.deletionTimestamp) {
      this.#podDeleted(pod)
      return
    }
    const hasOwnerChanged = old && controllerOf(old)?.uid !== controllerOf(pod)?.uid
    const former = hasOwnerChanged ? this.#ownerOf(old) : undefined
    if (former) this.#queue.addAfter(keyOf(former), batchPeriod)
    if (controllerOf(pod)) {
      const owner = this.#ownerOf(pod)
      if (!owner) return
      if (!old) this.#expectations.creationObserved(keyOf(owner))
      this.#queue.addAfter(keyOf(owner), batchPeriod)
      return
    }
    if (isTracked(pod)) this.#orphans.add(keyOf(pod))
    const { namespace, labels } = pod.metadata
    if (old && !hasOwnerChanged && semanticEqual(old.metadata.labels, labels)) return
    for (const job of this.#jobs.byIndex('namespace', namespace ?? '')) {
      if (selectorMatches(job.spec.selector, labels)) {
        this.#queue.addAfter(keyOf(job), batchPeriod)
      }
    }
  }

  /** Handles a pod that is terminating or deleted. */
  #podDeleted(pod: Pod): void {
    const owner = this.#ownerOf(pod)
    if (!owner || isFinished(owner)) {
      const mayBeJobPod = !controllerOf(pod) || controllerOf(pod)?.kind === 'Job'
      if (mayBeJobPod && isTracked(pod)) this.#orphans.add(keyOf(pod))
      return
    }
    this.#expectations.deletionObserved(keyOf(owner), keyOf(pod))
    this.#queue.addAfter(keyOf(owner), batchPeriod)
  }

  /**
   * Removes the tracking finalizer from a pod whose Job is deleted or finished. Upstream's
   * `syncOrphanPod`.
   */
  *#syncOrphanPod(key: string): Task<SyncResult> {
    const pod = this.#pods.get(key)
    if (!pod || !isTracked(pod)) return synced
    const controller = controllerOf(pod)
    if (controller && controller.kind !== 'Job') return synced
    const job = this.#ownerOf(pod)
    if (job && (isManagedExternally(job) || !isFinished(job))) return synced
    const error = yield* this.#jobPods.removeFinalizer(pod)
    return error ? { ok: false, error } : synced
  }

  *#sync(key: string): Task<SyncResult> {
    if (!this.#writes.isCaughtUp(key)) return cacheIsBehind
    const job = this.#jobs.get(key)
    if (!job) this.#expectations.forget(key)
    if (!job || isManagedExternally(job)) return synced
    if (isFinished(job)) {
      this.#backoffRecords.delete(key)
      return synced
    }
    const isSatisfied = this.#expectations.satisfied(key)
    const claimed = yield* this.#claim(job)
    if (!claimed.ok) return claimed
    return yield* this.#reconcile(
      withStartTime(job, this.#context.now()),
      claimed.value,
      isSatisfied,
    )
  }

  #claim(job: Job): Task<Result<readonly Pod[]>> {
    const plan = planClaims(job, ownedOrOrphaned(this.#pods, job), (pod) =>
      selectorMatches(job.spec.selector, pod.metadata.labels),
    )
    const claimOptions = { client: this.#client, ownerRef: JOBS, objectRef: PODS }
    return claim({ ...claimOptions, finalizer: trackingFinalizer }, job, plan)
  }

  /**
   * Creates and deletes a Job's pods, then updates its status. `isSatisfied` is true if the cache
   * shows all creations and deletions of earlier syncs.
   */
  *#reconcile(job: Job, pods: readonly Pod[], isSatisfied: boolean): Task<SyncResult> {
    const key = keyOf(job)
    const wall = this.#context.wall()
    const progress = progressOf(job, pods)
    const { active, newlySucceeded, newlyFailed } = progress
    this.#decisions.attributeToFinishedPod(progress)
    const before = this.#backoffRecords.get(key) ?? noFailures
    const backoff = withFinishedPods(before, newlySucceeded, newlyFailed)
    const earlyFinish = earlyFinishOf(job, pods, progress, wall)
    let changes = noPodChanges
    let after: Micros | undefined
    let finish: FinishCondition | undefined
    const isManaged = !earlyFinish && isSatisfied && !job.metadata.deletionTimestamp
    if (earlyFinish) {
      // The status write has the same cause, because it reports this decision.
      this.#context.env.causes.current = this.#decisions.explainFinish(job, earlyFinish)
      changes = yield* this.#jobPods.deleteActive(job, active)
      if (changes.deleted === active.length && isSatisfied) finish = earlyFinish
    } else {
      if (isManaged) {
        const plan = planPods(job, pods, progress, backoff, wall)
        after = plan.after && Math.max(plan.after, batchPeriod)
        changes = yield* this.#applyPlan(job, progress, plan)
      }
      const activeCount = active.length + changes.created - changes.deleted
      finish = completionOf(job, progress.succeeded, activeCount)
    }
    const shouldSyncSuspension = isManaged && !finish
    const update = { progress, changes, finish, shouldSyncSuspension }
    const error = (yield* this.#updateStatus(job, pods, update, backoff)) ?? changes.error
    if (error) return { ok: false, error }
    const waits = [after, untilDeadline(job, wall)].filter((wait) => wait !== undefined && wait > 0)
    return waits.length > 0 ? { ok: true, requeueAfter: Math.min(...(waits as Micros[])) } : synced
  }

  *#applyPlan(job: Job, progress: JobProgress, plan: PodPlan): Task<PodChangeResult> {
    if (plan.remove.length > 0) {
      const cause = this.#decisions.explainSurplus(job, progress)
      const deletion = this.#jobPods.deleteSurplus(job, plan.remove)
      return yield* withCause(this.#context.env.causes, cause, deletion)
    }
    if (plan.after) this.#decisions.noteBackoff(job)
    if (plan.create.length === 0) return noPodChanges
    const causes = this.#decisions.explainCreations(job, progress, plan.create)
    return yield* this.#jobPods.create(job, plan.create, causes)
  }

  /**
   * Writes the uncounted pods to the Job's status, removes their finalizers, and then writes the
   * updated counters. Upstream's `trackJobStatusAndRemoveFinalizers`.
   */
  *#updateStatus(
    job: Job,
    pods: readonly Pod[],
    { progress, changes, finish, shouldSyncSuspension }: StatusUpdate,
    backoff: BackoffRecord,
  ): Task<ApiError | undefined> {
    const now = this.#context.now()
    const accounting = accountForPods(job, pods, progress, finish)
    let status = statusOf(job, progress, accounting, changes)
    if (shouldSyncSuspension) {
      const suspended = withSuspension(status, job.spec.suspend === true, now)
      if (suspended !== status) this.#recordSuspensionEvent(job)
      status = suspended
    }
    if (finish) status = withInterimCondition(status, finish, now)
    const firstWrite = yield* this.#writeStatus(job, status)
    if (!firstWrite.ok) return firstWrite.error
    this.#backoffRecords.set(keyOf(job), backoff)
    const { causes } = this.#context.env
    causes.current = { steps: causes.current.steps }
    const error = yield* this.#jobPods.removeFinalizers(job, accounting.release)
    if (error) return error
    status = statusOf(firstWrite.value, progress, afterFinalizerRemoval(accounting), changes)
    const isDone = finish && accounting.isComplete && status.terminating === 0
    if (finish && isDone) {
      status = withTerminalCondition(status, finish, now)
      causes.decide({ saw: describeOutcome(progress) })
    }
    const written = yield* this.#writeStatus(firstWrite.value, status)
    if (!written.ok) return written.error
    if (finish && isDone) this.#recordFinishEvent(written.value, finish)
    return undefined
  }

  *#writeStatus(job: Job, status: JobStatus): Task<Result<Job>> {
    if (semanticEqual(job.status, status)) return { ok: true, value: job }
    const written = yield* this.#client.updateStatus(JOBS, { ...job, status })
    if (written.ok) this.#writes.recordWrite(job, this.#jobs, written.value)
    return written
  }

  #recordSuspensionEvent(job: Job): void {
    if (job.spec.suspend) this.#recorder.event(job, 'Normal', 'Suspended', 'Job suspended')
    else this.#recorder.event(job, 'Normal', 'Resumed', 'Job resumed')
  }

  #recordFinishEvent(job: Job, { type, reason, message }: FinishCondition): void {
    if (type === 'Failed') {
      this.#recorder.event(job, 'Warning', reason, message)
      return
    }
    if ((job.status?.succeeded ?? 0) > (job.spec.completions ?? Number.POSITIVE_INFINITY)) {
      const text = 'Too many succeeded pods running after completion count reached'
      this.#recorder.event(job, 'Warning', 'TooManySucceededPods', text)
    }
    this.#recorder.event(job, 'Normal', 'Completed', 'Job completed')
  }
}

interface StatusUpdate {
  readonly progress: JobProgress
  readonly changes: PodChangeResult
  readonly finish: FinishCondition | undefined
  /** Whether to update the Job's Suspended condition. */
  readonly shouldSyncSuspension: boolean
}

/** Sets the Job's `startTime` on its first sync, unless the Job is suspended. */
function withStartTime(job: Job, now: string): Job {
  if (job.status?.startTime || job.spec.suspend) return job
  return { ...job, status: { ...job.status, startTime: now } }
}
