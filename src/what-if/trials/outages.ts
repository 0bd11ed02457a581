import { isReady } from '../../api/machinery/conditions'
import { serviceSelects } from '../../api/machinery/service-selector'
import type { Cluster } from '../../cluster/cluster'
import { refusingPodsOf } from '../../cluster/observe/service-check'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import { type Micros, seconds } from '../../sim/time'
import type { TestedWorkload, WorkloadId } from '../report'
import type { AppObjects } from './app-objects'
import type { PodHistory } from './pod-history'

interface Outage {
  /** The time of each failed check, from the fault. */
  readonly times: Micros[]
  /**
   * The best pod that the workload had when it went down. `old`: the fault spared one that had served.
   * `new`: one had only just become ready.
   */
  readonly pod: 'old' | 'new' | undefined
}

/** A pod that has been ready for this long has served. */
const newPodAge = seconds(45)

/** Checks every Service of the app, and the pods of each workload without one. It only observes. */
export class OutageLog {
  readonly #cluster: Cluster
  readonly #objects: AppObjects
  readonly #pods: PodHistory
  readonly workloads: readonly TestedWorkload[]
  readonly byWorkload = new Map<WorkloadId, Outage>()
  readonly servicesDown: { [service: string]: number } = {}
  readonly deadEndpoints: { [workload: WorkloadId]: number } = {}
  /** The seconds for which a new pod was in a Service without listening, where no visit shows that. */
  readonly earlyEndpoints: { [workload: WorkloadId]: number } = {}
  /** The workloads that failed the latest check. */
  down: readonly TestedWorkload[] = []
  /** When a pod of the app or of the cluster last changed, or a check had a new result. */
  changedAt: Micros = 0
  /** Like `changedAt`, but also any time at which a workload was down, or a dead pod was ready. */
  troubleAt: Micros = 0
  #state = ''

  constructor(
    { cluster, objects, pods }: { cluster: Cluster; objects: AppObjects; pods: PodHistory },
    workloads: readonly TestedWorkload[],
  ) {
    this.#cluster = cluster
    this.#objects = objects
    this.#pods = pods
    this.workloads = workloads
  }

  /** Must be called once in each virtual second. */
  check(): void {
    const pods = this.#pods
    const keys = new Set(this.workloads.flatMap(({ services }) => services))
    const failing = [...keys].filter((key) => {
      const service = this.#objects.services.get(key)
      return service && !this.#cluster.isServiceUp(service)
    })
    for (const key of failing) this.servicesDown[key] = (this.servicesDown[key] ?? 0) + 1
    this.down = this.workloads.filter((workload) => this.#checkWorkload(workload, failing))
    for (const one of this.workloads) if (one.use !== 'required') this.#checkNewPods(one)
    const watched = pods.all.filter(
      ({ workload, pod, isGone }) =>
        !isGone &&
        (isSystemNamespace(pod.metadata.namespace) ||
          this.workloads.some(({ id }) => id === workload)),
    )
    const state = [failing, watched.map(({ pod }) => pod.metadata.resourceVersion)].join()
    if (state !== this.#state) this.changedAt = pods.elapsed
    this.#state = state
    const hasTrouble =
      this.down.length > 0 || watched.some((one) => pods.isDead(one) && isReady(one.pod))
    this.troubleAt = hasTrouble ? pods.elapsed : Math.max(this.troubleAt, this.changedAt)
  }

  /** Whether a workload was down within `margin` of a time. */
  wasDown(id: WorkloadId, at: Micros, margin: Micros): boolean {
    return this.byWorkload.get(id)?.times.some((time) => Math.abs(time - at) <= margin) ?? false
  }

  #checkNewPods({ id, namespace, services }: TestedWorkload): void {
    const { sim, spec } = this.#cluster
    const isRefusing = services
      .flatMap((key) => this.#objects.services.get(key) ?? [])
      .flatMap((service) => refusingPodsOf(sim, spec, service))
      .map((name) => this.#pods.find(`${namespace}/${name}`))
      .some((one) => one?.workload === id && one.createdAt !== undefined && !one.deletion)
    if (isRefusing) this.earlyEndpoints[id] = (this.earlyEndpoints[id] ?? 0) + 1
  }

  /** Returns whether it is down. A pod without a controller is down even if its Service has others. */
  #checkWorkload({ id, kind, services }: TestedWorkload, failing: readonly string[]): boolean {
    const pods = this.#pods
    const own = pods.of(id).filter(({ isGone }) => !isGone)
    const ready = own.filter(({ pod }) => isReady(pod))
    const service = this.#objects.services.get(services.find((key) => failing.includes(key)) ?? '')
    if (services.length > 0 && ready.some((one) => pods.isDead(one)))
      this.deadEndpoints[id] = (this.deadEndpoints[id] ?? 0) + 1
    const hasPod = ready.some((one) => !pods.isDead(one))
    if (!service && (hasPod || (services.length > 0 && kind !== 'Pod'))) return false
    const ages = own
      .filter(
        (one) =>
          !one.deletion &&
          !pods.isDead(one) &&
          (!service || serviceSelects(service, one.pod.metadata)),
      )
      .flatMap(({ readyAt }) => (readyAt === undefined ? [] : pods.elapsed - readyAt))
    const best = Math.max(...ages) > newPodAge ? 'old' : 'new'
    const outage = this.byWorkload.get(id) ?? {
      times: [],
      pod: ages.length > 0 ? best : undefined,
    }
    outage.times.push(pods.elapsed)
    this.byWorkload.set(id, outage)
    return true
  }
}
