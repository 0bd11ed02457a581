import type { Pod } from '../../api/generated/core-v1'
import { keyOf } from '../../api/object'
import { seconds } from '../../sim/time'
import type { ClusterFacts } from './cluster-facts'
import type { Context } from './context'
import { type Narrator, type ObjectChange, subjectOf, subjectsMax } from './narrator'
import { troubleReasons } from './pod-trouble'

/** The caption waits this long, which is enough for a standby scheduler to take a released Lease and bind the pod. */
const takeoverTime = seconds(3)

/** Narrates new pods that stay Pending because no scheduler is active. No write reports that, so it uses a timer. */
export class NoSchedulerNarrator implements Narrator {
  readonly #context: Context<ClusterFacts>

  constructor(context: Context<ClusterFacts>) {
    this.#context = context
  }

  onWrite(change: ObjectChange): void {
    if (change.kind !== 'Pod') return
    const context = this.#context
    const { object: pod, before, after } = change as ObjectChange<Pod>
    const { nodeName, schedulerName } = pod.spec
    const timer = `no scheduler ${keyOf(pod)}`
    const isNewForScheduler = !before && schedulerName === 'default-scheduler'
    if (!after || nodeName || pod.status.conditions?.length) context.clearTimer(timer)
    else if (isNewForScheduler && !context.facts.hasActiveScheduler())
      context.setTimer(timer, takeoverTime, () => this.#narrate(pod))
  }

  #narrate({ metadata: { name, namespace } }: Pod): void {
    const { pods } = this.#context.index
    this.#context.group(`no scheduler ${namespace}`, name, (names) => ({
      tone: 'bad',
      reason: troubleReasons.pending,
      mark: 'failure',
      text: `${names.length === 1 ? `Pod ${name} is` : `${names.length} pods are`} Pending, because no scheduler is active.`,
      subjects: names
        .slice(0, subjectsMax)
        .flatMap((one) => pods.get(`${namespace}/${one}`) ?? [])
        .map(subjectOf),
      namespace,
    }))
  }
}
