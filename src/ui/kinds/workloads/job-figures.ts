// What a Job's counts and a CronJob's fields do at present.
import type { CronJob, Job, JobSpec } from '#engine/api/generated/batch-v1'
import type { Pod } from '#engine/api/generated/core-v1'
import { controllerOf } from '#engine/api/object'
import { successesNeeded } from '#engine/api/workloads/job-goal'
import type { LabState } from '#engine/lab/state'
import { countdownText, durationText } from '../../base/time'
import { formatCount } from '../../base/words'
import { statusWithoutRelated } from '../built-in-kinds'
import { isActive } from '../cluster/reconcilers'
import type { FieldFigure, FigureMeter, FigureStep } from '../field-figure'
import { trueCondition } from '../objects/conditions'
import { containerViews } from '../pod/container-view'
import { cronJob } from './cron-job'

type JobField = 'completions' | 'parallelism' | 'backoffLimit'
type CronJobField =
  'schedule' | 'suspend' | 'concurrencyPolicy' | `${'successful' | 'failed'}JobsHistoryLimit`

interface Facts {
  readonly pods: readonly Pod[]
  /** A CronJob's Jobs, oldest first. */
  readonly jobs: readonly Job[]
  readonly lab: LabState
}

/** A CronJob's Jobs differ only in the number that ends their names. */
function tagOf(job: Job) {
  const { word, tone } = statusWithoutRelated(job, 0)
  const name = job.metadata.name.replace(/^.*-(?=\d{8}$)/, '…')
  return { text: `Job ${name}: ${word}`, tone }
}

const countsRestarts = ({ template }: JobSpec) => template.spec?.restartPolicy === 'OnFailure'

function failureMeter(spec: JobSpec, job: Job | undefined, pods: readonly Pod[]): FigureMeter {
  const { backoffLimit: max = 6 } = spec
  const meter = { label: 'backoffLimit', max, tone: 'red' } as const
  if (!countsRestarts(spec)) {
    const value = job?.status?.failed ?? 0
    return { ...meter, value, text: `${value} failed, limit ${max}` }
  }
  // The Job controller has deleted the pods whose restarts it counted.
  if (job && trueCondition(job, 'Failed')?.reason === 'BackoffLimitExceeded')
    return { ...meter, value: max, text: `limit ${max} reached` }
  const views = pods.filter(isActive).flatMap(containerViews)
  const value = views.reduce((sum, { restarts }) => sum + restarts, 0)
  return { ...meter, value, text: `${formatCount(value, 'restart')}, limit ${max}` }
}

function jobMeters(
  spec: JobSpec,
  job: Job | undefined,
  pods: readonly Pod[],
): readonly FigureMeter[] {
  const { parallelism = 1 } = spec
  const completions = successesNeeded(spec)
  const [done, active] = [job?.status?.succeeded ?? 0, pods.filter(isActive).length]
  return [
    {
      label: 'completions',
      text: `${done} succeeded, needs ${completions}`,
      value: done,
      max: completions,
      tone: 'green',
    },
    {
      label: 'parallelism',
      text: `${active} active, at most ${parallelism}`,
      value: active,
      max: parallelism,
      tone: 'blue',
    },
    failureMeter(spec, job, pods),
  ]
}

/** For a CronJob, the meters are those of its latest Job. */
export function jobFigure(object: Job | CronJob, field: JobField, facts: Facts): FieldFigure {
  const spec = 'jobTemplate' in object.spec ? object.spec.jobTemplate.spec! : object.spec
  const job = object.kind === 'CronJob' ? facts.jobs.at(-1) : (object as Job)
  const pods = facts.pods.filter((pod) => controllerOf(pod)?.uid === job?.metadata.uid)
  const { parallelism = 1, backoffLimit = 6 } = spec
  const completions = successesNeeded(spec)
  const failure = countsRestarts(spec)
    ? `after ${formatCount(Math.max(1, backoffLimit), 'restart')} of its containers`
    : `after ${formatCount(backoffLimit + 1, 'failed pod')}`
  const [value, sentence] =
    field === 'completions'
      ? [completions, `The Job is complete after ${formatCount(completions, 'successful pod')}.`]
      : field === 'parallelism'
        ? [parallelism, `The Job runs up to ${formatCount(parallelism, 'pod')} at a time.`]
        : [backoffLimit, `The Job gives up ${failure}.`]
  return {
    field,
    value: `${value}`,
    meters: jobMeters(job?.spec ?? spec, job, pods),
    tags: [job ? tagOf(job) : { text: 'No Job', tone: 'grey' }],
    sentence,
  }
}

function nextRun(object: CronJob, lab: LabState): FigureStep {
  const [timer] = cronJob.timers(object, lab)
  const due = timer && `due in ${countdownText(Math.max(0, timer.endMicros - lab.time))}`
  const text = object.spec.suspend ? 'none while suspended' : (due ?? 'unknown')
  const [later] = timer ? cronJob.timers(object, { ...lab, time: timer.endMicros }) : []
  const gap = timer && later ? later.endMicros - timer.endMicros : 0
  const note = gap > 0 ? `then ${durationText(gap)} later` : undefined
  return { label: 'Next run', text, note, isAbsent: !timer, isForecast: true }
}

const CONCURRENCY_RULES: { readonly [policy: string]: string } = {
  Allow: 'A new Job starts even while an earlier one runs.',
  Forbid: 'No new Job starts while an earlier one runs.',
  Replace: 'A Job that still runs is deleted when the next one is due.',
}

export function cronJobFigure(
  object: CronJob,
  field: CronJobField,
  { jobs, lab }: Facts,
): FieldFigure {
  const { schedule, timeZone, suspend = false, concurrencyPolicy = 'Allow' } = object.spec
  const figure = { field, steps: [nextRun(object, lab)], tags: jobs.toReversed().map(tagOf) }
  if (field === 'schedule') {
    const order = schedule.includes('@') ? '' : ': minute, hour, day, month, weekday'
    const sentence = `A Job is due at each matching time${timeZone ? ` in ${timeZone}` : ''}${order}.`
    return { ...figure, value: schedule, sentence }
  }
  if (field === 'suspend') {
    const sentence = 'While it is true, no Job is created. Running Jobs go on.'
    return { ...figure, value: `${suspend}`, sentence }
  }
  if (field === 'concurrencyPolicy')
    return { ...figure, value: concurrencyPolicy, sentence: CONCURRENCY_RULES[concurrencyPolicy] }
  const { successfulJobsHistoryLimit = 3, failedJobsHistoryLimit = 1 } = object.spec
  const [label, max, tone] =
    field === 'failedJobsHistoryLimit'
      ? (['Failed', failedJobsHistoryLimit, 'red'] as const)
      : (['Complete', successfulJobsHistoryLimit, 'green'] as const)
  const value = jobs.filter((job) => trueCondition(job, label)).length
  return {
    field,
    value: `${max}`,
    meters: [{ label, text: `${value} kept, at most ${max}`, value, max, tone }],
    tags: figure.tags,
    sentence: 'Beyond the limit, the oldest Job is deleted with its pods.',
  }
}
