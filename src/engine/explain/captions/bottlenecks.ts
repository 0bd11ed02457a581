// Finds when an overload began and ended, and which workload was the main bottleneck. That takes a series of samples,
// so the diagnosis, which describes one instant, can't do it.
import type { Pod } from '../../api/generated/core-v1'
import type { RequestQueue } from '../../api/kubelet-stats'
import { isReady } from '../../api/machinery/conditions'
import { keyOf, splitKey } from '../../api/object'
import { queueReason } from '../../lab/diagnosis/slowness'
import type { Phase } from '../../lab/inspections/history'
import type { Bottleneck } from '../../lab/state'
import type { CauseStep, StepId } from '../../sim/causes'
import { type Micros, millis, seconds } from '../../sim/time'
import { groupBy } from '../../std/group-by'
import type { ClusterFacts } from './cluster-facts'
import type { CaptionDraft, Context } from './context'
import { about, type Narrator, type ObjectChange } from './narrator'
import { idOf } from './object-index'

/** A pod is behind once its requests have queued this long in two samples, until the wait is below `shortWait`. */
export const longWait = millis(500)
const shortWait = millis(100)
/** If fewer than half of a workload's pods are behind, it is a bottleneck only if requests wait this long in one. */
const singleWaitMin = seconds(3)
const sampleInterval = seconds(1)
/** Many pods are sampled less often, which keeps the cost the same. */
const intervalPerPod = millis(10)
/** A workload has caught up after this long without a queue, if it has a ready pod. */
const calmTime = seconds(5)
/** A workload without a ready pod gets no requests, so its overload ends after this long, without a caption. */
const episodeIdleMax = seconds(60)
const phasesMax = 50

/** A pod that is falling behind. */
interface Behind extends RequestQueue {
  readonly pod: Pod
  readonly workload: string
  readonly cpuMillis: number
}

/** The time from a workload's first queue until it has caught up. */
interface Episode {
  /** The overload's period on the timeline. Undefined unless the workload has been the main bottleneck. */
  readonly phase: (Phase & { to?: Micros | undefined }) | undefined
  readonly pod: Pod
  /** The time of the latest sample in which the workload was overloaded. */
  readonly seenAt: Micros
}

/** Finds the workloads whose requests wait for CPU time. It samples only after a slow request. */
export class Bottlenecks implements Narrator {
  /** The overloaded workloads, the main bottleneck first. Undefined while there are none. */
  current: readonly Bottleneck[] | undefined
  /** The longest time that requests wait in any pod that is behind. 0 if no pod is. */
  waitMicros: Micros = 0
  readonly phases: Phase[] = []
  readonly #context: Context<ClusterFacts>
  /** By the workload's id. */
  readonly #episodes = new Map<string, Episode>()
  /** The pods that had a long queue in the previous sample, or were behind. */
  #suspects = new Set<string>()
  #isSampling = false
  /** The user's latest input, from which Explain starts. */
  #input: StepId = 0

  constructor(context: Context<ClusterFacts>) {
    this.#context = context
  }

  onCommand(_: unknown, { id }: CauseStep): void {
    this.#input = id
  }

  onWrite(change: ObjectChange): void {
    if (change.step.actor === 'user') this.#input = change.step.id
  }

  /** Samples the queues from now on, until they are all short. */
  watch(now: Micros): void {
    if (this.#isSampling) return
    this.#isSampling = true
    const { facts, index } = this.#context
    const at = now + Math.max(sampleInterval, index.pods.size * intervalPerPod)
    facts.observeAt(at, () => {
      this.#isSampling = false
      this.#sample(at)
      if (this.#suspects.size + this.#episodes.size > 0) this.watch(at)
    })
  }

  #sample(now: Micros): void {
    const behind = this.#findBehind()
    // On a full node, other workloads wait too, so the one that uses the most CPU is the main bottleneck. The current
    // main bottleneck counts double, so that a near tie doesn't change the order.
    const weightOf = ([id, pods]: readonly [string, readonly Behind[]]) =>
      pods.reduce((sum, { cpuMillis }) => sum + cpuMillis, 0) *
      (id === this.current?.[0]?.workload ? 2 : 1)
    const found = [...groupBy(behind, ({ workload }) => workload)]
      .filter(([id, pods]) => this.#isOverloaded(id, pods))
      .sort((a, b) => weightOf(b) - weightOf(a))
      .map(([, pods], index) => this.#report(pods, index === 0, now))
    this.current = found.length > 0 ? found : undefined
    this.waitMicros = Math.max(0, ...behind.map(({ waitMicros }) => waitMicros))
    for (const [id, episode] of this.#episodes) {
      if (now - episode.seenAt >= calmTime) this.#end(id, episode, now)
    }
  }

  /** Whether a workload is overloaded. One of many pods can have a queue by chance, although the workload keeps up. */
  #isOverloaded(id: string, pods: readonly Behind[]): boolean {
    return (
      this.current?.some(({ workload }) => workload === id) ||
      2 * pods.length >= this.#context.index.podsOf(id).filter(isReady).length ||
      pods.some(({ waitMicros }) => waitMicros >= singleWaitMin)
    )
  }

  #findBehind(): readonly Behind[] {
    const { facts, index } = this.#context
    const wasBehind = new Set(this.current?.flatMap(({ pods }) => Object.keys(pods)))
    const before = this.#suspects
    this.#suspects = new Set()
    return [...facts.podUsage()].flatMap(([key, { queue, cpuMillis }]) => {
      const pod = index.pods.get(key)
      if (!pod || !queue || queue.waitMicros < (wasBehind.has(key) ? shortWait : longWait))
        return []
      this.#suspects.add(key)
      const workload = index.workloadOf(pod) ?? idOf(pod)
      return before.has(key) ? { ...queue, pod, workload, cpuMillis } : []
    })
  }

  #report(pods: readonly Behind[], isFirst: boolean, now: Micros): Bottleneck {
    const { workload, pod } = pods[0] as Behind
    const name = nameOf(workload)
    const lead = isFirst
      ? `${name} is the bottleneck. Its requests wait`
      : `Requests to ${name} also wait`
    const held = pods.map(({ pod, heldBy }) => ({ machine: pod.spec.nodeName ?? '', heldBy }))
    const text = `${lead} ${queueReason(held)}.`
    const open = this.#episodes.get(workload)
    if (!open) this.#add({ tone: 'warn', reason: 'Bottleneck', text }, pod, now)
    let phase = open?.phase
    if (phase) phase.to = undefined
    else if (isFirst) {
      phase = { label: `${name} overloaded`, tone: 'warn', from: now, workload }
      if (this.phases.push(phase) > phasesMax) this.phases.shift()
    }
    this.#episodes.set(workload, { phase, pod, seenAt: now })
    const counts = pods.map((each) => [keyOf(each.pod), each.count])
    return { workload, name, text, pods: Object.fromEntries(counts) }
  }

  #end(id: string, { phase, pod, seenAt }: Episode, now: Micros): void {
    const { index } = this.#context
    if (phase) phase.to = seenAt
    const isServing = [index.pods.get(keyOf(pod)), ...index.podsOf(id)].some(isReady)
    if (isServing || now - seenAt >= episodeIdleMax) this.#episodes.delete(id)
    const text = `${nameOf(id)} has caught up. Its requests no longer wait for CPU time.`
    if (isServing)
      this.#add({ tone: 'good', reason: 'Caught up', isUndiagnosed: true, text }, pod, now)
  }

  #add(draft: CaptionDraft, pod: Pod, now: Micros): void {
    const context = this.#context
    context.runTimers(now)
    context.now = now
    context.step = this.#input || context.step
    const subject = context.index.get(context.index.workloadOf(pod) ?? '') ?? pod
    context.add({ ...about(subject), ...draft })
  }
}

const nameOf = (id: string): string => splitKey(id.split(' ')[1] ?? '').name
