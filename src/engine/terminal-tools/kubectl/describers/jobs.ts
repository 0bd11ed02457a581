// kubectl's `describeJob` and `describeCronJob`.
import type { CronJob, Job } from '../../../api/generated/batch-v1'
import type { LabelSelector } from '../../../api/generated/meta-v1'
import { formatRequirements, selectorRequirements } from '../../../api/machinery/selectors'
import { humanDuration, parseTime } from '../../../api/machinery/time'
import type { Description } from './description'
import { addPodTemplate } from './pod'
import { controllerName, formatRfc1123, formatTrueFalse } from './values'

/**
 * A list of completed indexes that is longer than this many characters is truncated at the next
 * comma.
 */
const indexesLengthMax = 50
const unset = '<unset>'

const plainSelector = (selector: LabelSelector | undefined) =>
  selector ? formatRequirements(selectorRequirements(selector) ?? []) : unset

export function addJob(to: Description, job: Job): void {
  const { metadata, spec, status = {} } = job
  to.line(0, 'Name:', metadata.name).line(0, 'Namespace:', metadata.namespace)
  to.line(0, 'Selector:', plainSelector(spec?.selector))
  to.labels(metadata.labels).annotations(metadata.annotations)
  const optional = (title: string, value: unknown) => {
    if (value !== undefined) to.line(0, `${title}:`, value)
  }
  optional('Controlled By', controllerName(job))
  optional('Parallelism', spec?.parallelism)
  to.line(0, 'Completions:', spec?.completions ?? unset)
  optional('Completion Mode', spec?.completionMode)
  optional('Suspend', spec?.suspend)
  optional('Backoff Limit', spec?.backoffLimit)
  optional('TTL Seconds After Finished', spec?.ttlSecondsAfterFinished)
  const { startTime, completionTime } = status
  if (startTime) to.line(0, 'Start Time:', formatRfc1123(startTime))
  if (completionTime) to.line(0, 'Completed At:', formatRfc1123(completionTime))
  if (startTime && completionTime) {
    const duration = (parseTime(completionTime) ?? 0) - (parseTime(startTime) ?? 0)
    to.line(0, 'Duration:', humanDuration(duration))
  }
  if (spec?.activeDeadlineSeconds !== undefined) {
    to.line(0, 'Active Deadline Seconds:', `${spec.activeDeadlineSeconds}s`)
  }
  const ready = status.ready === undefined ? '' : ` (${status.ready} Ready)`
  const { active = 0, succeeded = 0, failed = 0 } = status
  const counts = `${active} Active${ready} / ${succeeded} Succeeded / ${failed} Failed`
  to.line(0, 'Pods Statuses:', counts)
  if (spec?.completionMode === 'Indexed') {
    to.line(0, 'Completed Indexes:', indexesText(status.completedIndexes))
  }
  addPodTemplate(to, spec?.template)
}

function indexesText(indexes = ''): string {
  const end = indexes.indexOf(',', indexesLengthMax)
  return end < 0 ? indexes || '<none>' : `${indexes.slice(0, end + 1)}...`
}

export function addCronJob(to: Description, { metadata, spec, status }: CronJob): void {
  to.head(metadata)
  to.line(0, 'Schedule:', spec?.schedule)
  to.line(0, 'Concurrency Policy:', spec?.concurrencyPolicy)
  to.line(0, 'Suspend:', spec?.suspend === undefined ? unset : formatTrueFalse(spec.suspend))
  to.line(0, 'Time Zone:', spec?.timeZone ?? unset)
  to.line(0, 'Successful Job History Limit:', spec?.successfulJobsHistoryLimit ?? unset)
  to.line(0, 'Failed Job History Limit:', spec?.failedJobsHistoryLimit ?? unset)
  const deadline = spec?.startingDeadlineSeconds
  to.line(0, 'Starting Deadline Seconds:', deadline === undefined ? unset : `${deadline}s`)
  const job = spec?.jobTemplate.spec
  to.line(0, 'Selector:', plainSelector(job?.selector))
  to.line(0, 'Parallelism:', job?.parallelism ?? unset)
  to.line(0, 'Completions:', job?.completions ?? unset)
  if (job?.activeDeadlineSeconds !== undefined) {
    to.line(0, 'Active Deadline Seconds:', `${job.activeDeadlineSeconds}s`)
  }
  addPodTemplate(to, job?.template)
  const last = status?.lastScheduleTime
  to.line(0, 'Last Schedule Time:', last ? formatRfc1123(last) : unset)
  const active = (status?.active ?? []).map(({ name }) => name)
  to.line(0, 'Active Jobs:', active.join(', ') || '<none>')
}
