import type { Job, JobCondition } from '../../api/generated/batch-v1'
import type { Pod } from '../../api/generated/core-v1'
import { controllerOf } from '../../api/object'
import { formatCount } from '../../lab/explanations/words'
import { triesStatement } from '../results/job-tries'
import { wordsOf } from '../statements/statement'
import type { Context } from './context'
import { about, type Narrator, type ObjectChange, unknownActor } from './narrator'
import { idOf } from './object-index'
import { troubleOf, troubleText } from './pod-trouble'

/** The runs of one CronJob. Each run's captions replace those of the last successful run. */
interface Runs {
  count: number
  started?: number
  completed?: number
}

/** The number of CronJobs whose runs are counted. The oldest count is dropped first. */
const cronJobsMax = 1000

/** Narrates each Job's problems and its end, and the runs of CronJobs. */
export class JobNarrator implements Narrator {
  readonly #context: Context
  /** The ids of the running Jobs whose problem has a caption. */
  readonly #stuck = new Set<string>()
  /** The runs of each CronJob, by its UID. */
  readonly #runs = new Map<string, Runs>()

  constructor(context: Context) {
    this.#context = context
  }

  onWrite(change: ObjectChange): void {
    if (change.kind === 'Job') this.#narrateJob(change as ObjectChange<Job>)
    else if (change.kind === 'Pod' && change.after) this.#narratePod(change.after as Pod)
  }

  #narrateJob({ object: job, before, after, step }: ObjectChange<Job>): void {
    const context = this.#context
    const name = context.index.nameOf(job)
    const base = about(job)
    const cronJob = controllerOf(job)?.kind === 'CronJob' ? controllerOf(job) : undefined
    const end = endOf(job)
    if (!after || end) this.#stuck.delete(idOf(job))
    if (!before && cronJob && step.actor !== 'user' && step.actor !== unknownActor) {
      const runs = this.#runsOf(cronJob.uid)
      const text = `It is time for CronJob ${cronJob.name}, so it created Job ${name}.`
      context.captions.remove(runs.started)
      runs.started = context.add({ ...base, tone: 'plain', reason: 'Started', text })
    }
    if (!end || !before || endOf(before)) return
    if (end.type === 'Failed') {
      const tries = triesStatement({ job, retryAt: undefined }, 0)
      const text = tries ? wordsOf(tries).join(' ') : `Job ${name} failed. ${end.message}`
      context.add({ ...base, tone: 'bad', reason: 'Failed', mark: 'failure', text })
      return
    }
    const complete = { ...base, tone: 'good', reason: 'Complete', mark: 'recovery' } as const
    if (!cronJob) {
      const pods = formatCount(job.status?.succeeded ?? 0, 'pod')
      context.add({ ...complete, text: `Job ${name} is complete. ${pods} succeeded.` })
      return
    }
    const runs = this.#runsOf(cronJob.uid)
    const times = ++runs.count === 1 ? 'once' : `${runs.count} times`
    const since = context.facts ? '' : ' since this page was opened'
    const text = `Job ${name} is complete. CronJob ${cronJob.name} has now succeeded ${times}${since}.`
    context.captions.remove(runs.completed)
    runs.completed = context.add({ ...complete, text })
  }

  #runsOf(cronJob: string): Runs {
    const runs = this.#runs.get(cronJob) ?? { count: 0 }
    this.#runs.set(cronJob, runs)
    if (this.#runs.size > cronJobsMax) this.#runs.delete(this.#runs.keys().next().value as string)
    return runs
  }

  #narratePod(pod: Pod): void {
    const context = this.#context
    if (controllerOf(pod)?.kind !== 'Job') return
    const job = context.index.get<Job>(context.index.workloadOf(pod) ?? '')
    const trouble = troubleOf(pod, context)
    if (!job || !trouble || endOf(job) || this.#stuck.has(idOf(job))) return
    this.#stuck.add(idOf(job))
    const text = troubleText(`Job ${this.#context.index.nameOf(job)} is stuck`, trouble)
    context.add({ ...about(job), tone: 'bad', reason: 'Stuck', mark: 'failure', text })
  }
}

/** Returns the condition with which a Job ended. Undefined while it runs. */
function endOf({ status }: Job): JobCondition | undefined {
  return status?.conditions?.find(
    ({ type, status }) => (type === 'Complete' || type === 'Failed') && status === 'True',
  )
}
