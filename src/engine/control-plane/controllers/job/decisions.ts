// Explains why the Job controller creates and deletes pods, for the cause record.
import type { Job } from '../../../api/generated/batch-v1'
import type { Pod } from '../../../api/generated/core-v1'
import { desiredActive } from '../../../api/workloads/job-goal'
import { isPodActive } from '../../../api/workloads/pod-phase'
import { stepObject } from '../../../client/causes'
import {
  changeCause,
  explain,
  formatPods,
  recordTimeout,
  specChangeCause,
  withRule,
} from '../../../client/decisions'
import type { Reflector } from '../../../client/reflector'
import type { DecisionRule } from '../../../client/rules'
import { type EventCause, mergeCauses } from '../../../sim/causes'
import type { ProcessEnv } from '../../../sim/process'
import { type PodLoss, podLosses, type Vacancy, vacancies } from '../missing-pods'
import { indexOf, isIndexed } from './indexes'
import { conditionOf, type FinishCondition, type JobProgress } from './plan'

const actor = 'job-controller'

const sizeOf = (job: Job): number => desiredActive(job.spec, 0, 0)
const hasSucceeded = (pod: Pod): boolean => pod.status.phase === 'Succeeded'

export class JobDecisions {
  readonly #env: ProcessEnv
  readonly #pods: Reflector<Pod>
  /** The uids of the Jobs whose next pods the backoff has delayed. */
  readonly #delayed = new Set<string | undefined>()

  constructor(env: ProcessEnv, pods: Reflector<Pod>) {
    this.#env = env
    this.#pods = pods
  }

  /** Makes a newly finished pod the sync's decisive cause, in place of the batch's first event. */
  attributeToFinishedPod({ newlySucceeded, newlyFailed }: JobProgress): void {
    const { causes } = this.#env
    const pod = newlyFailed.at(-1) ?? newlySucceeded.at(-1)
    if (pod) causes.current = mergeCauses(changeCause(causes, pod, isPodActive), causes.current)
  }

  noteBackoff(job: Job): void {
    this.#delayed.add(job.metadata.uid)
  }

  forget(job: Job): void {
    this.#delayed.delete(job.metadata.uid)
  }

  /**
   * Returns a cause for each new pod in `drafts`. The decisive cause of a pod that follows a
   * successful one is the Job's spec.
   */
  explainCreations(job: Job, progress: JobProgress, drafts: readonly object[]): EventCause[] {
    const hasWaited = this.#delayed.delete(job.metadata.uid)
    const { causes } = this.#env
    const saw = describeCounts(job, progress)
    const losses = this.#lossesToReplace(job, progress.succeeded)
    const open = vacancies(causes, { owner: job, missing: drafts.length, sizeOf, losses })
    const ordered = isIndexed(job) ? byIndex(open, drafts as readonly Pod[]) : open
    return ordered.map(({ cause, lost }) => {
      if (!lost) return withRule(explain(saw, cause, drafts.length), paceRule(job))
      if (hasSucceeded(lost)) return explain(saw, mergeCauses(this.#sizeCause(job), cause))
      if (!hasWaited) return explain(saw, cause)
      const text = 'waited for the backoff that follows a failed pod'
      const timeout = { actor, object: stepObject('Job', job), text }
      return explain(saw, recordTimeout(this.#env, timeout, cause))
    })
  }

  explainSurplus(job: Job, progress: JobProgress): EventCause {
    const saw = job.spec.suspend ? 'saw that the Job was suspended' : describeCounts(job, progress)
    return explain(saw, this.#sizeCause(job))
  }

  /** Explains the end of a Job whose pods may still be running. */
  explainFinish(job: Job, { type, reason }: FinishCondition): EventCause {
    const { causes } = this.#env
    const { activeDeadlineSeconds, backoffLimit = 6 } = job.spec
    const isKnown = conditionOf(job, 'FailureTarget') ?? conditionOf(job, 'SuccessCriteriaMet')
    if (isKnown) return causes.current
    if (reason === 'DeadlineExceeded') {
      const text = `waited ${activeDeadlineSeconds} s, the Job's activeDeadlineSeconds`
      const started = changeCause<Job>(causes, job, (old) => !old.status?.startTime)
      const because = started.steps.length > 0 ? started : causes.current
      return recordTimeout(this.#env, { actor, object: stepObject('Job', job), text }, because)
    }
    const saw =
      reason === 'BackoffLimitExceeded'
        ? `saw the Job reach its backoffLimit of ${backoffLimit}`
        : `saw that the Job had ${type === 'Failed' ? 'failed' : 'succeeded'} (${reason})`
    return explain(saw, causes.current)
  }

  #sizeCause(job: Job): EventCause {
    return specChangeCause(this.#env.causes, job, (old) => sizeOf(old) !== sizeOf(job))
  }

  /** Yields the Job's lost pods, except for its own deletions and the successes that end its work. */
  *#lossesToReplace(job: Job, succeeded: number): Generator<PodLoss> {
    const { completions = 0, parallelism = 1 } = job.spec
    let final = succeeded - Math.max(0, completions - parallelism)
    for (const loss of podLosses(this.#env.causes, this.#pods, job)) {
      if (loss.step.actor === actor || (hasSucceeded(loss.pod) && final-- > 0)) continue
      yield loss
    }
  }
}

/** Describes the counts with which a Job finishes. */
export function describeOutcome({ succeeded, failed }: JobProgress): string {
  return `counted ${formatPods(succeeded)} that succeeded and ${failed} that failed`
}

/** Undefined for a Job of one pod. */
function paceRule(job: Job): DecisionRule | undefined {
  const { completions = 1, parallelism = 1 } = job.spec
  if (completions === 1) return undefined
  return { kind: 'jobPace', workload: stepObject('Job', job), completions, parallelism }
}

function describeCounts(job: Job, { active, succeeded }: JobProgress): string {
  const desired = desiredActive(job.spec, succeeded, active.length)
  return `wanted ${formatPods(desired)} running and saw ${active.length}`
}

/** Orders the vacancies like `drafts`, so that a failed index explains its own replacement. */
function byIndex(open: readonly Vacancy[], drafts: readonly Pod[]): Vacancy[] {
  const failed = new Map<number | undefined, Vacancy>()
  for (const vacancy of open) {
    if (vacancy.lost && !hasSucceeded(vacancy.lost)) failed.set(indexOf(vacancy.lost), vacancy)
  }
  const matched = drafts.map((draft) => failed.get(indexOf(draft)))
  const others = open.filter((vacancy) => !matched.includes(vacancy))
  return matched.map((vacancy) => vacancy ?? (others.shift() as Vacancy))
}
