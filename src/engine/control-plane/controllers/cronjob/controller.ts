import type { Schedule } from '../../../api/cron/cron-schedule'
import { timeZone } from '../../../api/cron/time-zones'
import type { CronJob, CronJobStatus, Job } from '../../../api/generated/batch-v1'
import type { ObjectReference } from '../../../api/generated/core-v1'
import { semanticEqual } from '../../../api/machinery/semantic-equal'
import { formatTime } from '../../../api/machinery/time'
import { controllerOf, keyOf } from '../../../api/object'
import { CRONJOBS, JOBS } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import { specCause, stepObject } from '../../../client/causes'
import { explain, withCause, withRule } from '../../../client/decisions'
import type { EventRecorder } from '../../../client/event-recorder'
import type { Reflector } from '../../../client/reflector'
import type { ApiError } from '../../../client/request'
import { isAlreadyExists, isNotFound } from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import type { EventCause } from '../../../sim/causes'
import type { Task } from '../../../sim/task'
import { goQuote } from '../../../std/go-text'
import type { ControllerContext } from '../context'
import { byController, controllerIndex, resolveOwner } from '../owners'
import { isNamespaceTerminating } from '../pod-control'
import {
  dueStart,
  excessHistory,
  finishedTypeOf,
  hasZone,
  historyRule,
  jobFor,
  jobName,
  scheduleOf,
  untilNextStart,
} from './plan'

const workers = 5

/** Creates Jobs on each CronJob's schedule. Upstream's `syncCronJob` and `cleanupFinishedJobs`. */
export function setUpCronJobs(context: ControllerContext): () => void {
  const crons = new CronJobController(context)
  return () => crons.run()
}

class CronJobController {
  readonly #context: ControllerContext
  readonly #client: ApiClient
  readonly #recorder: EventRecorder
  readonly #crons: Reflector<CronJob>
  readonly #jobs: Reflector<Job>
  readonly #queue: WorkQueue

  constructor(context: ControllerContext) {
    this.#context = context
    this.#client = context.client('cronjob-controller')
    this.#recorder = context.recorder(this.#client, 'cronjob-controller')
    this.#queue = new WorkQueue(context.env)
    this.#crons = context.informer(CRONJOBS).store
    this.#jobs = context.informer(JOBS).store
    this.#jobs.addIndex(byController, controllerIndex)
    const add = (cron: CronJob) => this.#queue.add(keyOf(cron))
    this.#crons.addHandler({ onAdd: add, onUpdate: (cron, old) => this.#cronChanged(cron, old) })
    const changed = (job: Job) => {
      const { namespace } = job.metadata
      const owner = resolveOwner(CRONJOBS, this.#crons, namespace, controllerOf(job))
      if (owner) this.#queue.add(keyOf(owner))
    }
    this.#jobs.addHandler({ onAdd: changed, onUpdate: changed, onDelete: changed })
  }

  run(): void {
    startWorkers(this.#context.env, this.#queue, workers, (key) => this.#sync(key))
  }

  /**
   * Enqueues an updated CronJob. After a change of schedule or time zone, the sync is delayed until
   * the next start time, so that earlier times of the new schedule are not backfilled.
   */
  #cronChanged(cron: CronJob, old: CronJob): void {
    const { schedule, timeZone } = cron.spec
    if (schedule === old.spec.schedule && timeZone === old.spec.timeZone) {
      this.#queue.add(keyOf(cron))
      return
    }
    const parsed = scheduleOf(cron)
    if (typeof parsed === 'string') {
      const text = `unparseable schedule for cronjob: ${schedule}`
      this.#recorder.event(cron, 'Warning', 'UnParseableCronJobSchedule', text)
      return
    }
    const after = untilNextStart(cron, parsed, this.#context.wall())
    if (after !== undefined) this.#queue.addAfter(keyOf(cron), after)
  }

  *#sync(key: string): Task<SyncResult> {
    const cached = this.#crons.get(key)
    if (!cached) return synced
    const jobs = this.#jobs.byIndex(byController, cached.metadata.uid ?? '')
    const cron = yield* this.#checkUnexpectedJobs(cached, jobs)
    const { causes } = this.#context.env
    for (const job of excessHistory(cron, jobs)) {
      const saw = 'saw more finished Jobs than the history limit allows'
      const cause = withRule(explain(saw, causes.current), historyRule(cron, job))
      yield* withCause(causes, cause, this.#deleteJob(cron, job))
    }
    const status = yield* this.#reconcileActiveJobs(cron, jobs)
    const { outcome, newStatus } = yield* this.#startDueJob(cron, status)
    const next = newStatus ?? status
    if (!semanticEqual(cron.status, next)) {
      const written = yield* this.#client.updateStatus(CRONJOBS, { ...cron, status: next })
      if (!written.ok && !isNotFound(written.error)) return written
    }
    return outcome
  }

  /**
   * Records an UnexpectedJob event for each unfinished Job that the CronJob owns but doesn't list
   * as active. The cache may be stale, so the CronJob is first read again from the API server.
   * Returns the latest CronJob.
   */
  *#checkUnexpectedJobs(cached: CronJob, jobs: readonly Job[]): Task<CronJob> {
    const { namespace, name } = cached.metadata
    let cron = cached
    for (const job of jobs) {
      const isActive = () => cron.status?.active?.some(({ uid }) => uid === job.metadata.uid)
      if (finishedTypeOf(job) || isActive()) continue
      const fresh = yield* this.#client.get(CRONJOBS, { namespace, name })
      if (fresh.ok) cron = fresh.value
      if (isActive()) continue
      const text = `Saw a job that the controller did not create or forgot: ${job.metadata.name}`
      this.#recorder.event(cron, 'Warning', 'UnexpectedJob', text)
    }
    return cron
  }

  /**
   * Returns the CronJob's status with finished and deleted Jobs removed from `active`, and with
   * `lastSuccessfulTime` updated.
   */
  *#reconcileActiveJobs(cron: CronJob, jobs: readonly Job[]): Task<CronJobStatus> {
    const byUid = new Map(jobs.map((job) => [job.metadata.uid, job]))
    const active: ObjectReference[] = []
    let lastSuccessfulTime = cron.status?.lastSuccessfulTime
    for (const reference of cron.status?.active ?? []) {
      const job = byUid.get(reference.uid)
      const finishedType = job && finishedTypeOf(job)
      if (finishedType) {
        const text = `Saw completed job: ${reference.name}, condition: ${finishedType}`
        this.#recorder.event(cron, 'Normal', 'SawCompletedJob', text)
      } else if (job || !(yield* this.#isJobDeleted(reference))) active.push(reference)
      else {
        const text = `Active job went missing: ${reference.name}`
        this.#recorder.event(cron, 'Normal', 'MissingJob', text)
      }
    }
    for (const job of jobs) {
      const { completionTime } = job.status ?? {}
      if (finishedTypeOf(job) !== 'Complete' || !completionTime) continue
      if (!lastSuccessfulTime || completionTime > lastSuccessfulTime) {
        lastSuccessfulTime = completionTime
      }
    }
    const { lastScheduleTime } = cron.status ?? {}
    return {
      ...(active.length > 0 && { active }),
      ...(lastScheduleTime && { lastScheduleTime }),
      ...(lastSuccessfulTime && { lastSuccessfulTime }),
    }
  }

  /**
   * Checks with the API server whether a Job was deleted. A Job that is missing from the cache may
   * just be new.
   */
  *#isJobDeleted({ namespace, name }: ObjectReference): Task<boolean> {
    const found = yield* this.#client.get(JOBS, { namespace, name: name ?? '' })
    return !found.ok && isNotFound(found.error)
  }

  *#startDueJob(cron: CronJob, status: CronJobStatus): Task<StartResult> {
    const { spec, metadata } = cron
    if (metadata.deletionTimestamp || this.#hasUnknownZone(cron) || spec.suspend) {
      return { outcome: synced }
    }
    const schedule = this.#parseSchedule(cron)
    if (!schedule) return { outcome: synced }
    const wall = this.#context.wall()
    const { at, isTooMany, isImpossible } = dueStart(cron, schedule, wall)
    if (isImpossible) {
      const problem = 'time difference between two schedules is less than 1 second'
      const text = `invalid schedule: ${spec.schedule} : ${problem}`
      this.#recorder.event(cron, 'Warning', 'InvalidSchedule', text)
      return { outcome: synced }
    }
    if (isTooMany) {
      const text =
        'too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew'
      this.#recorder.event(cron, 'Warning', 'TooManyMissedTimes', text)
    }
    const outcome: SyncResult = { ok: true, requeueAfter: untilNextStart(cron, schedule, wall) }
    if (at === undefined || formatTime(at) === cron.status?.lastScheduleTime) return { outcome }
    const name = jobName(cron, at)
    let active = status.active ?? []
    if (active.some((reference) => reference.name === name)) return { outcome }
    if (spec.concurrencyPolicy === 'Forbid' && active.length > 0) {
      const text =
        'Not starting job because prior execution is running and concurrency policy is Forbid'
      this.#recorder.event(cron, 'Normal', 'JobAlreadyActive', text)
      return { outcome }
    }
    const { causes } = this.#context.env
    causes.current = this.#recordSchedule(cron)
    if (spec.concurrencyPolicy === 'Replace') {
      const cause = explain('saw an active Job and the concurrencyPolicy Replace', causes.current)
      for (const reference of active) {
        const job = this.#jobs.get(`${metadata.namespace}/${reference.name}`)
        const error = job && (yield* withCause(causes, cause, this.#deleteJob(cron, job)))
        if (error) return { outcome: { ok: false, error } }
      }
      active = []
    }
    const created = yield* this.#client.create(JOBS, jobFor(cron, at))
    if (!created.ok) return yield* this.#handleCreateError(cron, created.error, name, outcome)
    this.#recorder.event(cron, 'Normal', 'SuccessfulCreate', `Created job ${name}`)
    const newStatus = { ...status, lastScheduleTime: formatTime(at) }
    return { outcome, newStatus: { ...newStatus, active: [...active, referenceTo(created.value)] } }
  }

  /** Records that the CronJob is due. Its spec is the cause, so that Explain reaches its Jobs. */
  #recordSchedule(cron: CronJob): EventCause {
    const { causes, self } = this.#context.env
    const action = {
      actor: 'cronjob-controller',
      verb: 'schedule',
      machine: self.machine,
      object: stepObject('CronJob', cron),
      text: `saw that the schedule "${cron.spec.schedule}" of ${cron.metadata.name} was due`,
    }
    return causes.within(specCause(causes, cron), () => causes.add(action))
  }

  /**
   * Handles a failed Job creation. If the Job already exists and belongs to the CronJob, an earlier
   * sync created it without updating the status, so it is added to the status.
   */
  *#handleCreateError(
    cron: CronJob,
    error: ApiError,
    name: string,
    outcome: SyncResult,
  ): Task<StartResult> {
    if (isNamespaceTerminating(error)) return { outcome: synced }
    if (!isAlreadyExists(error)) {
      const text = `Error creating job: ${error.message}`
      this.#recorder.event(cron, 'Warning', 'FailedCreate', text)
      return { outcome: { ok: false, error } }
    }
    const { namespace, uid } = cron.metadata
    const found = yield* this.#client.get(JOBS, { namespace, name })
    if (!found.ok) return { outcome: found }
    const { value: job } = found
    if (controllerOf(job)?.uid !== uid) return { outcome }
    const at = job.metadata.annotations?.['batch.kubernetes.io/cronjob-scheduled-timestamp']
    const active = [
      ...(cron.status?.active ?? []),
      ...(finishedTypeOf(job) ? [] : [referenceTo(job)]),
    ]
    return { outcome, newStatus: { ...cron.status, lastScheduleTime: at, active } }
  }

  #hasUnknownZone(cron: CronJob): boolean {
    const { timeZone: zone } = cron.spec
    if (zone === undefined || timeZone(zone)) return false
    const message = `invalid timeZone: ${goQuote(zone)}: unknown time zone ${zone}`
    this.#recorder.event(cron, 'Warning', 'UnknownTimeZone', message)
    return true
  }

  #parseSchedule(cron: CronJob): Schedule | undefined {
    const text = goQuote(cron.spec.schedule)
    if (hasZone(text)) {
      const message = `CRON_TZ or TZ used in schedule ${text} is not officially supported, see https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/ for more details`
      this.#recorder.event(cron, 'Warning', 'UnsupportedSchedule', message)
    }
    const schedule = scheduleOf(cron)
    if (typeof schedule !== 'string') return schedule
    const message = `unparseable schedule: ${text} : ${schedule}`
    this.#recorder.event(cron, 'Warning', 'UnparseableSchedule', message)
    return undefined
  }

  *#deleteJob(cron: CronJob, job: Job): Task<ApiError | undefined> {
    const { namespace, name } = job.metadata
    const options = { propagationPolicy: 'Background' } as const
    const deleted = yield* this.#client.delete(JOBS, { namespace, name }, options)
    if (deleted.ok) {
      this.#recorder.event(cron, 'Normal', 'SuccessfulDelete', `Deleted job ${name}`)
      return undefined
    }
    if (isNotFound(deleted.error)) return undefined
    const text = `Deleted job: ${deleted.error.message}`
    this.#recorder.event(cron, 'Warning', 'FailedDelete', text)
    return deleted.error
  }
}

interface StartResult {
  readonly outcome: SyncResult
  /** The CronJob's status after a Job was started. Undefined if none was started. */
  readonly newStatus?: CronJobStatus
}

function referenceTo({ metadata }: Job): ObjectReference {
  const { namespace, name, uid, resourceVersion } = metadata
  return { apiVersion: 'batch/v1', kind: 'Job', namespace, name, uid, resourceVersion }
}
