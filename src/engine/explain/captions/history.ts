import type { DaemonSet, Deployment } from '../../api/generated/apps-v1'
import { keyOf } from '../../api/object'
import type { HistoryInspection, VisitBucket, WorkloadSample } from '../../lab/inspections/history'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import { type Micros, millis, seconds } from '../../sim/time'
import type { ClusterFacts, Visit } from './cluster-facts'
import type { Context } from './context'
import type { Narrator, ObjectChange } from './narrator'
import { idOf } from './object-index'
import { isWorkloadKind, workloadProgress } from './workload-progress'

/** The most time buckets of the timeline's chart. When a run outgrows them, each pair of neighbors is merged. */
export const bucketsMax = 512
const workloadsMax = 100
/** With more pods than this, their usage isn't measured. */
const measuredPodsMax = 300
const visitTimeout = seconds(5)
const sampleInterval = seconds(5)
/** Many pods are measured less often, which keeps the cost the same. */
const intervalPerPod = millis(100)

/** Records a run's visits, and the pods and usage of the user's workloads, in bounded memory. */
export class RunRecorder implements Narrator {
  readonly #context: Context<ClusterFacts>
  #bucketMicros = seconds(1)
  /** By the bucket's number. Sparse. */
  #visits: VisitBucket[] = []
  /** At most one sample for each bucket, by the id of an existing workload. */
  readonly #samples = new Map<string, WorkloadSample[]>()
  #isSampling = false

  constructor(context: Context<ClusterFacts>) {
    this.#context = context
  }

  /** Returns the chart's data. While requests queue, it omits the latest visits, as only the fast ones have ended. */
  inspect(workload: string | undefined, now: Micros, waitMicros: Micros): HistoryInspection {
    const until = waitMicros > 0 ? now - Math.min(waitMicros, visitTimeout) - seconds(1) : now
    const visits = this.#visits.flat().filter(({ at }) => at <= until)
    const samples = [...(this.#samples.get(workload ?? '') ?? [])]
    return { kind: 'history', bucketMicros: this.#bucketMicros, visits, samples }
  }

  onVisit({ startedAt, endedAt, failure }: Visit): void {
    this.#makeRoom(endedAt)
    const [succeeded, failed] = failure ? [0, 1] : [1, 0]
    this.#addVisits({ at: startedAt, succeeded, failed, totalMicros: endedAt - startedAt })
  }

  onWrite({ kind, object, after, step }: ObjectChange): void {
    if (!isWorkloadKind(kind) || isSystemNamespace(object.metadata.namespace)) return
    const id = idOf(object)
    if (!after) this.#samples.delete(id)
    else if (this.#samples.has(id)) {
      const last = this.#samples.get(id)?.at(-1)
      this.#sample(id, step.time, this.#context.index.pods.size <= measuredPodsMax ? last : {})
    } else if (this.#samples.size < workloadsMax) {
      this.#samples.set(id, [])
      this.#sample(id, step.time)
      if (!this.#isSampling) this.#measureAfter(step.time)
    }
  }

  #addVisits(added: VisitBucket): void {
    const index = Math.floor(added.at / this.#bucketMicros)
    const { succeeded = 0, failed = 0, totalMicros = 0 } = this.#visits[index] ?? {}
    this.#visits[index] = {
      at: index * this.#bucketMicros,
      succeeded: succeeded + added.succeeded,
      failed: failed + added.failed,
      totalMicros: totalMicros + added.totalMicros,
    }
  }

  #makeRoom(now: Micros): void {
    while (now >= bucketsMax * this.#bucketMicros) {
      this.#bucketMicros *= 2
      const visits = this.#visits.flat()
      this.#visits = []
      for (const bucket of visits) this.#addVisits(bucket)
      for (const samples of this.#samples.values()) {
        for (const sample of samples.splice(0)) this.#addSample(samples, sample)
      }
    }
  }

  #addSample(samples: WorkloadSample[], sample: WorkloadSample): void {
    const bucketOf = ({ at }: WorkloadSample) => Math.floor(at / this.#bucketMicros)
    const last = samples.at(-1)
    if (last && bucketOf(last) === bucketOf(sample)) samples.pop()
    samples.push(sample)
  }

  #sample(id: string, at: Micros, usage?: Partial<WorkloadSample>): void {
    const workload = this.#context.index.get<Deployment & DaemonSet>(id)
    if (!workload) return
    const ready = workload.status?.readyReplicas ?? workload.status?.numberReady ?? 0
    this.#makeRoom(at)
    const sample = { ...usage, at, ready, wanted: workloadProgress(workload).desired }
    this.#addSample(this.#samples.get(id) as WorkloadSample[], sample)
  }

  #measureAfter(now: Micros): void {
    this.#isSampling = this.#samples.size > 0
    if (!this.#isSampling) return
    const { facts, index } = this.#context
    const at = now + Math.max(sampleInterval, this.#bucketMicros, index.pods.size * intervalPerPod)
    facts.observeAt(at, () => {
      const usage = index.pods.size <= measuredPodsMax ? facts.podUsage() : undefined
      for (const id of usage ? this.#samples.keys() : []) {
        const pods = index.podsOf(id).flatMap((pod) => usage?.get(keyOf(pod)) ?? [])
        const cpuMillis = Math.round(pods.reduce((sum, pod) => sum + pod.cpuMillis, 0))
        const memoryBytes = pods.reduce((sum, pod) => sum + pod.workingSetBytes, 0)
        const waitingCount = pods.reduce((sum, { queue }) => sum + (queue?.count ?? 0), 0)
        this.#sample(id, at, { cpuMillis, memoryBytes, ...(waitingCount > 0 && { waitingCount }) })
      }
      this.#measureAfter(at)
    })
  }
}
