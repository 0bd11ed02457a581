import type { Job } from '#engine/api/generated/batch-v1'
import { JOBS } from '#engine/api/resources'
import { desiredActive, isWorkQueue, successesNeeded } from '#engine/api/workloads/job-goal'
import type { LabState } from '#engine/lab/state'
import { clockText, microsOf, SECOND } from '../../base/time'
import { formatCount, pluralize } from '../../base/words'
import { equalityRow, limitRow } from '../cluster/comparison'
import type { Comparison, Kind, LabTimer, RelatedObjects, Status } from '../kind'
import { trueCondition, withReason } from '../objects/conditions'
import { objectTimer } from '../objects/object-timer'

export const job = {
  status: statusOf,
  next: nextSteps,
  comparison: comparisonOf,
  progress: ({ spec, status }) => ({
    // More pods of a work queue may succeed than it needs.
    done: Math.min(status?.succeeded ?? 0, successesNeeded(spec)),
    desired: successesNeeded(spec),
    label: 'succeeded',
  }),
  conditions: {
    Complete: { yes: 'The Job is complete.', no: "The Job isn't complete." },
    SuccessCriteriaMet: { yes: 'Enough pods succeeded.', no: 'More pods have to succeed.' },
    Failed: {
      yes: "The Job failed and won't be retried.",
      no: "The Job hasn't failed.",
      inverse: true,
    },
    FailureTarget: {
      yes: 'The Job is failing. Its remaining pods are being deleted.',
      no: "The Job isn't failing.",
      inverse: true,
    },
    Suspended: {
      yes: 'The Job is suspended and runs no pods.',
      no: "The Job isn't suspended.",
      inverse: true,
    },
  },
  template: ({ spec }) => spec?.template,
  timers: timersOf,
} satisfies Kind<Job>

/** Formats a Job's successes: `2 of 5 succeeded`, or `3 succeeded (1 needed)` for a work queue. */
function succeededText(object: Job): string {
  const succeeded = object.status?.succeeded ?? 0
  return isWorkQueue(object.spec)
    ? `${succeeded} succeeded (1 needed)`
    : `${succeeded} of ${successesNeeded(object.spec)} succeeded`
}

function statusOf(object: Job, { epochMs }: RelatedObjects): Status {
  const { spec, status } = object
  const { failed = 0, active = 0 } = status ?? {}
  const text = succeededText(object)
  const failure = trueCondition(object, 'Failed')
  if (failure) {
    const reason = failure.reason || 'Failed'
    const sentence = withReason("The Job failed and won't be retried", failure)
    return { tone: 'red', word: reason, sentence, brief: `failed: ${reason}` }
  }
  if (trueCondition(object, 'Complete')) {
    const at = microsOf(status?.completionTime, epochMs)
    const when = at === undefined ? '' : ` at ${clockText(at, 0)}`
    const sentence = `Completed${when}. ${formatCount(status?.succeeded ?? 0, 'pod')} succeeded.`
    return { tone: 'green', word: 'Complete', sentence, brief: `complete, ${text}` }
  }
  if (spec?.suspend) {
    const sentence = 'Suspended. It runs no pods until you resume it.'
    return { tone: 'amber', word: 'Suspended', sentence, brief: 'suspended' }
  }
  const sentence = `${formatCount(active, 'pod')} running, ${text}.${failuresText(object)}`
  const brief = `${text}, ${active} running`
  return { tone: failed > 0 ? 'amber' : 'blue', word: 'Running', sentence, brief }
}

function failuresText(object: Job): string {
  const { failed = 0 } = object.status ?? {}
  if (failed === 0) return ''
  return ` ${formatCount(failed, 'pod')} failed. ${limitText(object)}`
}

function limitText({ spec }: Job): string {
  const perIndex = spec?.backoffLimitPerIndex
  const retries = (limit: number) => (limit === 1 ? '1 retry' : `${limit} retries`)
  return perIndex === undefined
    ? `The limit is ${retries(spec?.backoffLimit ?? 6)}.`
    : `The limit is ${retries(perIndex)} per index.`
}

function comparisonOf(object: Job): readonly Comparison[] {
  const { spec, status } = object
  const { succeeded = 0, active = 0, failed = 0 } = status ?? {}
  const needed = successesNeeded(object.spec)
  const finishedCondition = trueCondition(object, 'Complete') ?? trueCondition(object, 'Failed')
  const isDone = succeeded >= needed || trueCondition(object, 'Complete') !== undefined
  const rows: Comparison[] = [
    {
      label: 'Succeeded',
      desired: isWorkQueue(object.spec) ? 'at least 1' : String(needed),
      observed: String(succeeded),
      matches: isDone,
    },
    finishedCondition || isWorkQueue(object.spec)
      ? limitRow('Running', finishedCondition ? '0' : `up to ${spec?.parallelism ?? 1}`, active)
      : equalityRow('Running', desiredActive(object.spec, succeeded, active), active),
  ]
  const perIndex = spec?.backoffLimitPerIndex
  const limit = perIndex === undefined ? `${spec?.backoffLimit ?? 6}` : `${perIndex} per index`
  return [...rows, limitRow('Failed', `up to ${limit}`, failed)]
}

function nextSteps(object: Job): readonly string[] {
  const finishedCondition = trueCondition(object, 'Complete') ?? trueCondition(object, 'Failed')
  if (finishedCondition) return ['Nothing. The Job has finished.']
  if (object.spec?.suspend) return ['No pods until you resume it.']
  const { succeeded = 0, active = 0 } = object.status ?? {}
  const left = successesNeeded(object.spec) - succeeded
  if (left <= 0) {
    return active > 0
      ? [
          `The Job is complete when ${formatCount(active, 'running pod')} ${pluralize(active, 'has')} ended.`,
        ]
      : ['The Job controller marks the Job as complete.']
  }
  if (object.spec?.parallelism === 0) return ['No pods while its parallelism is 0.']
  const more = desiredActive(object.spec, succeeded, active) - active
  if (more > 0) {
    const pause = object.status?.failed ? ', after a back-off because pods failed' : ''
    return [`The Job controller creates ${formatCount(more, 'more pod')}${pause}.`]
  }
  return [
    `The Job is complete when ${formatCount(left, 'more pod')} ${pluralize(left, 'has')} succeeded.`,
  ]
}

/**
 * Returns a Job's timer: `activeDeadlineSeconds` while it runs, or `ttlSecondsAfterFinished` once
 * it has finished.
 */
function timersOf(object: Job, { epochMs }: LabState): readonly LabTimer[] {
  const { spec, status } = object
  const { name } = object.metadata
  const finishedCondition = trueCondition(object, 'Complete') ?? trueCondition(object, 'Failed')
  if (finishedCondition) {
    const start = microsOf(finishedCondition.lastTransitionTime, epochMs)
    const ttl = spec?.ttlSecondsAfterFinished
    if (ttl === undefined || start === undefined) return []
    const description = `Job ${name} and its pods are deleted (ttlSecondsAfterFinished)`
    return [objectTimer(JOBS, object, { id: 'ttl', description, start, end: start + ttl * SECOND })]
  }
  const start = microsOf(status?.startTime, epochMs)
  const limit = spec?.activeDeadlineSeconds
  if (limit === undefined || start === undefined || spec?.suspend) return []
  const description = `Job ${name} reaches its activeDeadlineSeconds`
  return [
    objectTimer(JOBS, object, { id: 'deadline', description, start, end: start + limit * SECOND }),
  ]
}
