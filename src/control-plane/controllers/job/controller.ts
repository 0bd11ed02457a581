import type { Job, JobStatus } from '../../../api/generated/batch-v1'
import type { Pod } from '../../../api/generated/core-v1'
import { selectorMatches } from '../../../api/machinery/selectors'
import { semanticEqual } from '../../../api/machinery/semantic-equal'
import { controllerOf, keyOf } from '../../../api/object'
import { JOBS, PODS } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import type { EventRecorder } from '../../../client/event-recorder'
import type { Reflector } from '../../../client/reflector'
import type { ApiError, Result } from '../../../client/request'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import type { Task } from '../../../sim/task'
import { type Micros, minutes, seconds } from '../../../sim/time'
import type { Controller, ControllerContext } from '../context'
import { Expectations } from '../expectations'
import { cacheIsBehind, OwnWrites } from '../own-writes'
import {
  byController,
  claim,
  controllerIndex,
  ownedOrOrphaned,
  planClaims,
  resolveOwner,
} from '../owners'
import { type BackoffRecord, noFailures, withFinishedPods } from './backoff'
import { ledgerOf, settled } from './ledger'
import { planPods } from './next-pods'
import {
  completionOf,
  type Ending,
  endingOf,
  isFinished,
  isTracked,
  type Progress,
  progressOf,
  trackingFinalizer,
  untilDeadline,
} from './plan'
import { type Attempt, JobPods, nothingDone } from './pods'
import { statusOf, withEnd, withIntent, withSuspension } from './status'

const workers = 5
/** Changes to a Job's pods and status within this period are batched into one sync. */
const batchPeriod: Micros = seconds(1)
const retries = { first: seconds(1), max: minutes(1) }
const ownManager = 'kubernetes.io/job-controller'

const isForeign = ({ spec }: Job): boolean =>
  spec.managedBy !== undefined && spec.managedBy !== ownManager

/**
 * Runs Jobs to completion, using a tracking finalizer to count each finished pod exactly once.
 * Upstream's `syncJob`.
 */
export const jobController: Controller = {
  name: 'job-controller',
  wire: (context) => {
    const jobs = new Jobs(context)
    return () => jobs.run()
  },
}

class Jobs {
  readonly #context: ControllerContext
  readonly #client: ApiClient
  readonly #recorder: EventRecorder
  readonly #jobPods: JobPods
  readonly #jobs: Reflector<Job>
  readonly #pods: Reflector<Pod>
  readonly #queue: WorkQueue
  readonly #orphans: WorkQueue
  readonly #expectations: Expectations
  readonly #writes = new OwnWrites()
  readonly #failures = new Map<string, BackoffRecord>()

  constructor(context: ControllerContext) {
    const { env } = context
    this.#context = context
    this.#client = context.client('job-controller')
    this.#recorder = context.recorder(this.#client, 'job-controller')
    this.#queue = new WorkQueue(env.clock, retries)
    this.#orphans = new WorkQueue(env.clock, retries)
    this.#expectations = new Expectations(env.clock)
    this.#jobs = context.informer(JOBS).store
    this.#pods = context.informer(PODS).store
    this.#pods.addIndex(byController, controllerIndex)
    this.#jobPods = new JobPods(env, this.#client, this.#recorder, this.#expectations, (job, pod) =>
      this.#writes.wrote(job, this.#pods, pod),
    )
    this.#jobs.addHandler({
      onAdd: (job) => this.#queue.add(keyOf(job)),
      onUpdate: (job, old) => this.#jobChanged(job, old),
      onDelete: (job) => this.#jobGone(job),
    })
    this.#pods.addHandler({
      onAdd: (pod) => this.#podChanged(pod, undefined),
      onUpdate: (pod, old) => this.#podChanged(pod, old),
      onDelete: (pod) => this.#podGone(pod),
    })
  }

  run(): void {
    const { env } = this.#context
    startWorkers(env, this.#queue, workers, (key) => this.#sync(key))
    startWorkers(env, this.#orphans, workers, (key) => this.#release(key))
  }

  #ownerOf(pod: Pod): Job | undefined {
    return resolveOwner(JOBS, this.#jobs, pod.metadata.namespace, controllerOf(pod))
  }

  #jobChanged(job: Job, old: Job): void {
    if (isFinished(job)) this.#releaseAll(job)
    else if (job.metadata.generation !== old.metadata.generation) this.#queue.add(keyOf(job))
    else this.#queue.addAfter(keyOf(job), batchPeriod)
  }

  #jobGone(job: Job): void {
    this.#writes.forget(keyOf(job))
    this.#failures.delete(keyOf(job))
    this.#queue.add(keyOf(job))
    this.#releaseAll(job)
  }

  /**
   * Enqueues the pods of a finished or deleted Job for finalizer removal, because no sync of the
   * Job will handle them.
   */
  #releaseAll(job: Job): void {
    for (const pod of this.#pods.byIndex(byController, job.metadata.uid ?? '')) {
      if (isTracked(pod)) this.#orphans.add(keyOf(pod))
    }
  }

  #podChanged(pod: Pod, old: Pod | undefined): void {
    if (pod.metadata.deletionTimestamp) {
      this.#podGone(pod)
      return
    }
    const formerOwner = old && controllerOf(old)?.uid !== controllerOf(pod)?.uid
    const former = formerOwner ? this.#ownerOf(old) : undefined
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
    if (old && !formerOwner && semanticEqual(old.metadata.labels, labels)) return
    for (const job of this.#jobs.byIndex('namespace', namespace ?? '')) {
      if (selectorMatches(job.spec.selector, labels)) {
        this.#queue.addAfter(keyOf(job), batchPeriod)
      }
    }
  }

  /** Handles a pod that is terminating or deleted. */
  #podGone(pod: Pod): void {
    const owner = this.#ownerOf(pod)
    if (!owner || isFinished(owner)) {
      const isJobs = !controllerOf(pod) || controllerOf(pod)?.kind === 'Job'
      if (isJobs && isTracked(pod)) this.#orphans.add(keyOf(pod))
      return
    }
    this.#expectations.deletionObserved(keyOf(owner), keyOf(pod))
    this.#queue.addAfter(keyOf(owner), batchPeriod)
  }

  /**
   * Removes the tracking finalizer from a pod whose Job is deleted or finished. Upstream's
   * `syncOrphanPod`.
   */
  *#release(key: string): Task<SyncResult> {
    const pod = this.#pods.get(key)
    if (!pod || !isTracked(pod)) return synced
    const controller = controllerOf(pod)
    if (controller && controller.kind !== 'Job') return synced
    const job = this.#ownerOf(pod)
    if (job && (isForeign(job) || !isFinished(job))) return synced
    const error = yield* this.#jobPods.untrack(pod)
    return error ? { ok: false, error } : synced
  }

  *#sync(key: string): Task<SyncResult> {
    if (!this.#writes.areSeen(key)) return cacheIsBehind
    const job = this.#jobs.get(key)
    if (!job) this.#expectations.forget(key)
    if (!job || isForeign(job)) return synced
    if (isFinished(job)) {
      this.#failures.delete(key)
      return synced
    }
    const isSatisfied = this.#expectations.satisfied(key)
    const claimed = yield* this.#claim(job)
    if (!claimed.ok) return claimed
    return yield* this.#advance(started(job, this.#context.now()), claimed.value, isSatisfied)
  }

  #claim(job: Job): Task<Result<readonly Pod[]>> {
    const plan = planClaims(job, ownedOrOrphaned(this.#pods, job), (pod) =>
      selectorMatches(job.spec.selector, pod.metadata.labels),
    )
    const kinds = { client: this.#client, ownerRef: JOBS, objectRef: PODS }
    return claim({ ...kinds, finalizer: trackingFinalizer }, job, plan)
  }

  /**
   * Creates and deletes a Job's pods, then updates its status. `isSatisfied` is true if the cache
   * shows all creations and deletions of earlier syncs.
   */
  *#advance(job: Job, pods: readonly Pod[], isSatisfied: boolean): Task<SyncResult> {
    const key = keyOf(job)
    const wall = this.#context.wall()
    const progress = progressOf(job, pods)
    const { active, newlySucceeded, newlyFailed } = progress
    const before = this.#failures.get(key) ?? noFailures
    const failures = withFinishedPods(before, newlySucceeded, newlyFailed)
    const decided = endingOf(job, pods, progress, wall)
    let attempt = nothingDone
    let after: Micros | undefined
    let ending: Ending | undefined
    const isManaged = !decided && isSatisfied && !job.metadata.deletionTimestamp
    if (decided) {
      attempt = yield* this.#jobPods.stop(job, active)
      if (attempt.deleted === active.length && isSatisfied) ending = decided
    } else {
      if (isManaged) {
        const plan = planPods(job, pods, progress, failures, wall)
        after = plan.after && Math.max(plan.after, batchPeriod)
        if (plan.dismiss.length > 0) attempt = yield* this.#jobPods.dismiss(job, plan.dismiss)
        else if (plan.create.length > 0) attempt = yield* this.#jobPods.create(job, plan.create)
      }
      const left = active.length + attempt.created - attempt.deleted
      ending = completionOf(job, progress.succeeded, left)
    }
    const suspension = isManaged && !ending
    const report = { progress, attempt, ending, suspension }
    const error = (yield* this.#report(job, pods, report, failures)) ?? attempt.error
    if (error) return { ok: false, error }
    const waits = [after, untilDeadline(job, wall)].filter((wait) => wait !== undefined && wait > 0)
    return waits.length > 0 ? { ok: true, requeueAfter: Math.min(...(waits as Micros[])) } : synced
  }

  /**
   * Writes the uncounted pods to the Job's status, removes their finalizers, and then writes the
   * updated counters. Upstream's `trackJobStatusAndRemoveFinalizers`.
   */
  *#report(
    job: Job,
    pods: readonly Pod[],
    { progress, attempt, ending, suspension }: Report,
    failures: BackoffRecord,
  ): Task<ApiError | undefined> {
    const now = this.#context.now()
    const ledger = ledgerOf(job, pods, progress, ending)
    let status = statusOf(job, progress, ledger, attempt)
    if (suspension) {
      const suspended = withSuspension(status, job.spec.suspend === true, now)
      if (suspended !== status) this.#tellSuspension(job)
      status = suspended
    }
    if (ending) status = withIntent(status, ending, now)
    const noted = yield* this.#write(job, status)
    if (!noted.ok) return noted.error
    this.#failures.set(keyOf(job), failures)
    const error = yield* this.#jobPods.release(job, ledger.release)
    if (error) return error
    status = statusOf(noted.value, progress, settled(ledger), attempt)
    const isOver = ending && ledger.isWhole && status.terminating === 0
    if (ending && isOver) status = withEnd(status, ending, now)
    const written = yield* this.#write(noted.value, status)
    if (!written.ok) return written.error
    if (ending && isOver) this.#tellEnd(written.value, ending)
    return undefined
  }

  *#write(job: Job, status: JobStatus): Task<Result<Job>> {
    if (semanticEqual(job.status, status)) return { ok: true, value: job }
    const written = yield* this.#client.updateStatus(JOBS, { ...job, status })
    if (written.ok) this.#writes.wrote(job, this.#jobs, written.value)
    return written
  }

  #tellSuspension(job: Job): void {
    if (job.spec.suspend) this.#recorder.event(job, 'Normal', 'Suspended', 'Job suspended')
    else this.#recorder.event(job, 'Normal', 'Resumed', 'Job resumed')
  }

  #tellEnd(job: Job, { type, reason, message }: Ending): void {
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

interface Report {
  readonly progress: Progress
  readonly attempt: Attempt
  readonly ending: Ending | undefined
  /** Whether to update the Job's Suspended condition. */
  readonly suspension: boolean
}

/** Sets the Job's `startTime` on its first sync, unless the Job is suspended. */
function started(job: Job, now: string): Job {
  if (job.status?.startTime || job.spec.suspend) return job
  return { ...job, status: { ...job.status, startTime: now } }
}
