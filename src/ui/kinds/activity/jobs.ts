import type { Job } from '../../../api/generated/batch-v1'
import { controllerOf, keyOf } from '../../../api/object'
import { formatCount } from '../../base/words'
import { subjectOf } from '../../session/object-path'
import type { ActivityContext, TableChanges } from './activity-context'
import type { Caption } from './caption'
import type { Narrator } from './narrator'
import { worstTrouble } from './pod-trouble'

/** Narrates each Job from start to finish. The successful runs of a CronJob share one caption. */
export class JobNarrator implements Narrator {
  readonly #open = new Set<string>()
  /** The number of finished runs seen for each CronJob, keyed by caption topic. */
  readonly #runs = new Map<string, number>()

  narrate({ jobs }: TableChanges, context: ActivityContext): readonly Caption[] {
    const captions: Caption[] = []
    for (const { key, before, now } of jobs) {
      if (now && !before) this.#open.add(key)
      else if (!now) this.#open.delete(key)
    }
    for (const key of this.#open) {
      const job = context.tables.jobs.get(key)
      if (job) captions.push(...this.#captionsFor(job, context))
    }
    return captions
  }

  #captionsFor(job: Job, context: ActivityContext): readonly Caption[] {
    const { metadata, status } = job
    const { name, namespace, uid } = metadata
    const owner = controllerOf(job)
    const cron = owner?.kind === 'CronJob' ? owner.name : undefined
    const ended = (type: string) =>
      status?.conditions?.find(
        (condition) => condition.type === type && condition.status === 'True',
      )
    const [complete, failed] = [ended('Complete'), ended('Failed')]
    const end = complete ?? failed
    const base = { subjects: [subjectOf(job)], namespace }
    const topic = cron ? `CronJob ${namespace}/${cron}` : `Job ${uid}`
    if (end) {
      this.#open.delete(keyOf(job))
      const runs = cron ? (this.#runs.get(topic) ?? 0) + 1 : 1
      if (cron) this.#runs.set(topic, runs)
      const text = failed ? failedText(job, failed) : completeText(job, cron, runs)
      const [tone, reason] = failed ? (['bad', 'Failed'] as const) : (['good', 'Complete'] as const)
      const time = context.timeOf(end.lastTransitionTime)
      const endTopic = failed ? `${topic} ${uid}` : topic
      return [
        {
          ...base,
          topic: endTopic,
          time,
          tone,
          reason,
          text,
          mark: failed ? 'failure' : 'recovery',
        },
      ]
    }
    const worst = worstTrouble(context.podsOf(`Job ${keyOf(job)}`), context)
    const time = context.timeOf(metadata.creationTimestamp)
    if (worst && worst.trouble.kind !== 'crash') {
      const text = `${worst.trouble.cause}, so Job ${name} can't get on.`
      return [
        {
          ...base,
          topic: `${topic} trouble`,
          time,
          tone: 'bad',
          reason: 'Stuck',
          text,
          mark: 'failure',
        },
      ]
    }
    const reason = cron
      ? `It is time for CronJob ${cron}, so Job ${name} started.`
      : `Job ${name} is running.`
    return [{ ...base, topic, time, tone: 'plain', reason: 'Started', text: reason, interim: true }]
  }
}

function completeText(job: Job, cron: string | undefined, runs: number): string {
  if (cron) {
    const times = runs === 1 ? 'once' : `${runs} times`
    return `CronJob ${cron} has run on schedule ${times}. Its latest Job completed.`
  }
  return `Job ${job.metadata.name} is complete. ${formatCount(job.status?.succeeded ?? 0, 'pod')} succeeded.`
}

interface Failure {
  readonly reason?: string
  readonly message?: string
}

function failedText({ metadata, spec, status }: Job, { reason, message }: Failure): string {
  const { name } = metadata
  const failures = status?.failed ?? 0
  if (reason === 'BackoffLimitExceeded') {
    const limit = spec?.backoffLimit ?? 6
    return `${formatCount(failures, 'pod')} of Job ${name} failed, more than its backoffLimit of ${limit} allows, so the Job failed.`
  }
  if (reason === 'DeadlineExceeded') {
    return `Job ${name} failed because it ran longer than its activeDeadlineSeconds of ${spec?.activeDeadlineSeconds}.`
  }
  return `Job ${name} failed. ${message ?? ''}`.trim()
}
