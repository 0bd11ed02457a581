// Whether a Job runs or has finished, and whether a CronJob's Jobs do.

import { parseZonedSchedule } from '../../../api/cron/zoned-schedule'
import type { CronJob, Job } from '../../../api/generated/batch-v1'
import type { Pod } from '../../../api/generated/core-v1'
import { findCondition, hasCondition } from '../../../api/machinery/conditions'
import { formatTime } from '../../../api/machinery/time'
import { keyOf } from '../../../api/object'
import { desiredActive } from '../../../api/workloads/job-goal'
import { containerStatusesOf } from '../../../api/workloads/pod-containers'
import { isPodActive, isPodTerminal } from '../../../api/workloads/pod-phase'
import type { Verdict } from '../../../lab/diagnosis/diagnosis'
import { type Micros, minutes } from '../../../sim/time'
import { crashesMin } from '../containers/crashes'
import { failureLineOf } from '../containers/log-lines'
import { unencodedSecretRemark } from '../containers/variables'
import type { DiagnosisContext } from '../context'
import { controlPlaneOf } from '../machines/control-plane'
import { ownCallRemark } from '../network/own-calls'
import { examinePod } from '../pods/pods'
import { fieldSource, ok, remark, stuck, waiting, worst } from '../verdict'
import {
  controllerWait,
  countsOf,
  creationVerdict,
  podsVerdict,
  type WorkloadVerdict,
} from './workloads'

/** A CronJob whose next run is later than this has nothing to wait for, and gets a remark. */
const runWaitMax = minutes(10)

export function jobVerdict(context: DiagnosisContext, job: Job): WorkloadVerdict {
  const pods = context.objects.podsOf(job)
  const findings = pods.filter(isPodActive).map((pod) => examinePod(context, pod))
  const failure = ['Failed', 'FailureTarget']
    .map((type) => findCondition(job, type))
    .find((one) => one?.status === 'True')
  const succeeded = job.status?.succeeded ?? 0
  const isOver =
    job.spec.suspend ||
    failure ||
    hasCondition(job, 'Complete') ||
    hasCondition(job, 'SuccessCriteriaMet')
  const wanted = isOver ? 0 : desiredActive(job.spec, succeeded, findings.length)
  const counts = countsOf(wanted, findings)
  if (isOver && !failure) return { ...(unencodedSecretRemark(context, pods[0]) ?? ok), counts }
  const last = pods
    .filter(({ status }) => status?.phase === 'Failed')
    .sort(
      (a, b) =>
        context.timeOf(a.metadata.creationTimestamp) - context.timeOf(b.metadata.creationTimestamp),
    )
    .at(-1)
  const known = last && lastingFailure(context, last)
  const logLine = last && failureLineOf(context, last)
  if (failure) {
    const { reason, message = '' } = failure
    const template = context.workloadOf(job) === job ? [] : ['spec', 'jobTemplate']
    const deadline = fieldSource(context.workloadOf(job), [
      ...template,
      'spec',
      'activeDeadlineSeconds',
    ])
    const source = reason === 'DeadlineExceeded' ? deadline : undefined
    return {
      ...((!source && known) || stuck({ type: 'jobFailed', message, logLine }, source, message)),
      counts,
    }
  }
  const leaving = pods.filter((pod) => pod.metadata.deletionTimestamp && !isPodTerminal(pod))
  const isShort = findings.length < wanted
  const blocking = isShort && job.spec.podReplacementPolicy === 'Failed' ? leaving : []
  const own = podsVerdict(wanted, [...findings, ...blocking.map((pod) => examinePod(context, pod))])
  const retry = last && retryVerdict(context, job, last)
  const missing =
    isShort &&
    (creationVerdict(context, job) ??
      controlPlaneOf(context).controllers ??
      retry ??
      controllerWait(context, job))
  const verdict = worst([succeeded === 0 && known, own, missing])
  return { ...(verdict ?? ownCallRemark(context, pods.filter(isPodActive)) ?? ok), counts }
}

/** Explains the back-off after a pod whose failure has no known cause. */
function retryVerdict(context: DiagnosisContext, job: Job, last: Pod): Verdict {
  const { status } = job
  const until = context.machinery?.jobRetryAt(keyOf(job))
  const crashed = containerStatusesOf(last).find(({ state }) => state?.terminated?.exitCode)
  const isLoop = (status?.failed ?? 0) >= crashesMin && !status?.succeeded
  if (!crashed || !isLoop)
    return waiting({ type: 'retrying', what: 'run its pod' }, 'backOff', until)
  const logLine = failureLineOf(context, last)
  const { exitCode = 0 } = crashed.state?.terminated ?? {}
  return stuck({ type: 'crashes', container: crashed.name, exitCode, isRepeated: true, logLine })
}

/** Returns a failed pod's cause, if the next pod is going to have it too. */
function lastingFailure(context: DiagnosisContext, pod: Pod): Verdict | undefined {
  const { verdict } = examinePod(context, pod)
  return verdict.state === 'stuck' && verdict.source && !pod.metadata.deletionTimestamp
    ? verdict
    : undefined
}

export function cronJobVerdict(context: DiagnosisContext, cronJob: CronJob): WorkloadVerdict {
  const { schedule, timeZone, suspend } = cronJob.spec
  const latest = context.objects
    .controlledBy<Job>('Job', cronJob)
    .toSorted(
      (a, b) =>
        context.timeOf(a.metadata.creationTimestamp) - context.timeOf(b.metadata.creationTimestamp),
    )
    .at(-1)
  const verdict = latest ? jobVerdict(context, latest) : { ...ok, counts: countsOf(0, []) }
  const { counts } = verdict
  const isOutdated =
    latest && context.writtenAt(cronJob) > context.timeOf(latest.metadata.creationTimestamp)
  if (suspend) return { ...ok, counts }
  const present = isOutdated && counts.wanted === 0 ? { ...ok, counts } : verdict
  // Without `timeZone`, a real controller manager's zone isn't known.
  if (present.cause || counts.wanted > 0 || (!timeZone && !context.machinery)) return present
  const parsed = parseZonedSchedule(timeZone ? `TZ=${timeZone} ${schedule}` : schedule)
  if (typeof parsed === 'string') return present
  const epoch = context.epochMs * 1000
  const last = cronJob.status?.lastScheduleTime ?? cronJob.metadata.creationTimestamp
  const next = parsed.next(
    epoch + (schedule.startsWith('@every') ? context.timeOf(last) : context.now),
  )
  if (next === undefined || next - epoch > context.now + runWaitMax) {
    const time = next === undefined ? undefined : clockText(next, epoch + context.now)
    const source = fieldSource(cronJob, ['spec', 'schedule'])
    return { ...remark({ type: 'nextRun', time }, source), counts }
  }
  if (latest || cronJob.status?.lastScheduleTime) return present
  return {
    ...(controlPlaneOf(context).controllers ??
      waiting({ type: 'firstRun' }, 'schedule', next - epoch)),
    counts,
  }
}

/** Returns `14:01 UTC`, with the date unless that is today. Both times count from the Unix epoch. */
function clockText(time: Micros, now: Micros): string {
  const [date = '', clock = ''] = formatTime(time).split('T')
  return `${clock.slice(0, 5)} UTC${formatTime(now).startsWith(date) ? '' : ` on ${date}`}`
}
