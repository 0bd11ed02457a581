// Statements about the progress of Jobs and CronJobs, and about limits such as backoffLimit.
import type { RuleOf } from '../../client/rules'
import { countdownText } from '../../lab/explanations/caption'
import { formatCount } from '../../lab/explanations/words'
import type { Micros } from '../../sim/time'
import { kind, paceText, pods, type StatementSubject, title } from './kind'

type About = { workload: StatementSubject }
/** `isSerial` is true if completions and parallelism are both 1, so that each failed pod is one try. */
type Tries = About & { failed: number; limit: number; isSerial: boolean }

export type JobCounts = About & {
  done: number
  needed: number
  isQueue: boolean
  pace?: number | undefined
}

function countText({ workload, done, needed, isQueue, pace }: JobCounts): string {
  if (isQueue) return `${title(workload)} has ${pods(done)} done, and needs at least ${needed}.`
  return `${title(workload)} has ${done} of ${pods(needed)} done${pace ? `, ${paceText(pace)}` : ''}.`
}

const limitText = (limit: number) => `Its backoffLimit is ${limit}.`

export const jobKinds = {
  jobCounts: kind('count', countText),
  jobProgress: kind('progress', countText),
  jobPace: kind(
    'reason',
    ({ completions, parallelism }: RuleOf<'jobPace'>) =>
      `completions is ${completions}, and parallelism is ${parallelism}.`,
  ),
  jobTimedOut: kind('point', ({ workload, seconds }: About & { seconds: number }) => [
    `${title(workload)} ran out of time.`,
    `Its activeDeadlineSeconds is ${seconds}.`,
  ]),
  jobGaveUp: kind(
    'point',
    ({ workload, failed, limit, isSerial, hasRestarts }: Tries & { hasRestarts: boolean }) =>
      hasRestarts
        ? [`${title(workload)} gave up.`, `Restarts count toward its backoffLimit of ${limit}.`]
        : [
            `${title(workload)} gave up after ${formatCount(failed, isSerial ? 'try' : 'failed pod')}.`,
            limitText(limit),
          ],
  ),
  jobRetries: kind(
    'point',
    ({ workload, failed, limit, isSerial, delay }: Tries & { delay: Micros | undefined }) => {
      const next = isSerial ? `try ${failed + 1} of ${limit + 1}` : 'another pod'
      if (delay === undefined)
        return [
          `${title(workload)} ${isSerial ? `is on ${next}` : 'keeps trying'}.`,
          limitText(limit),
        ]
      const start = `${title(workload)} starts ${next} in ${countdownText(delay)}.`
      return [start, limitText(limit), 'Each failure doubles the back-off, up to 10 min.']
    },
  ),
  jobExpired: kind(
    'point',
    ({ workload, seconds }: RuleOf<'jobExpired'>) =>
      `${title(workload)} had ended, and was deleted after its ttlSecondsAfterFinished of ${seconds}.`,
  ),
  jobsStarted: kind(
    'point',
    ({ workload, count }: About & { count: number }) =>
      `${title(workload)} has started ${formatCount(count, 'Job')}.`,
  ),
  jobsSkipped: kind(
    'aside',
    (_: About) =>
      'It starts none while another is active, because its concurrencyPolicy is Forbid.',
  ),
  historyLimit: kind(
    'reason',
    ({ field, limit }: RuleOf<'historyLimit'>) =>
      `Older Jobs are deleted, because ${field} is ${limit}.`,
  ),
}
