import type { Pod } from '#engine/api/generated/core-v1'
import type { EndpointSlice } from '#engine/api/generated/discovery-v1'
import { isReady } from '#engine/api/machinery/conditions'
import { serviceSelects } from '#engine/api/networking/service-selector'
import { containerStatusesOf } from '#engine/api/workloads/pod-containers'
import type { Cluster } from '#engine/cluster/cluster'
import { closedEndpoints, slicesOf } from '#engine/cluster/observe/service-check'
import { serviceRulesOf } from '#engine/cluster/traffic/request-observer'
import { isSystemNamespace } from '#engine/lab/spec/system-namespaces'
import { type Micros, seconds } from '#engine/sim/time'
import type { TestedWorkload, WorkloadId } from '../report'
import type { AppObjects } from './app-objects'
import type { PodHistory, PodRecord } from './pod-history'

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
/** A node that syncs its rules later than this after a deletion was off or cut off. */
const syncLagMax = seconds(3)

/** Checks every Service of the app, and the pods of each workload without one. It only observes. */
export class OutageLog {
  readonly #cluster: Cluster
  readonly #objects: AppObjects
  readonly #pods: PodHistory
  readonly workloads: readonly TestedWorkload[]
  readonly byWorkload = new Map<WorkloadId, Outage>()
  readonly servicesDown: { [service: string]: number } = {}
  readonly deadEndpoints: { [workload: WorkloadId]: number } = {}
  /** Each whole second, from the fault, in which a new pod was ready without listening. */
  readonly earlyStarts = new Map<WorkloadId, Set<number>>()
  /** The workloads of which a pod closed its port while a node's rules still led to it. */
  readonly earlyStops = new Set<WorkloadId>()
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
    this.#watchRules()
  }

  /** Must be called once in each virtual second. */
  check(): void {
    const pods = this.#pods
    const keys = new Set(this.workloads.flatMap(({ services }) => services))
    const failing = [...keys].filter((key) => {
      const service = this.#objects.services.get(key)
      if (service) this.#checkStarts(slicesOf(this.#cluster.sim, this.#cluster.spec, service))
      return service && !this.#cluster.isServiceUp(service)
    })
    for (const key of failing) this.servicesDown[key] = (this.servicesDown[key] ?? 0) + 1
    this.down = this.workloads.filter((workload) => this.#checkWorkload(workload, failing))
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

  /** An outage begins or ends when kube-proxy syncs, so a check at that instant finds even the shortest. */
  #watchRules(): void {
    const { sim } = this.#cluster
    const read = (id: string, key: string) => serviceRulesOf(sim.machine(id))?.slices(key) ?? []
    const rules = new Map<string, readonly EndpointSlice[]>()
    for (const key of this.workloads.flatMap(({ services }) => services))
      for (const { id } of sim.machines) rules.set(`${id} ${key}`, read(id, key))
    sim.causes.subscribe(({ verb, machine, object }) => {
      if (verb !== 'syncRules') return
      const key = `${object?.namespace}/${object?.name}`
      const before = rules.get(`${machine} ${key}`)
      if (!before) return
      for (const { workload, deletion } of this.#closedPods(before))
        if (deletion && this.#pods.elapsed - deletion.at < syncLagMax) this.earlyStops.add(workload)
      const after = read(machine, key)
      rules.set(`${machine} ${key}`, after)
      this.#checkStarts(after)
    })
  }

  #closedPods(slices: readonly EndpointSlice[]): readonly PodRecord[] {
    const pods = this.#pods
    return closedEndpoints(this.#cluster.sim, slices).flatMap(({ targetRef }) =>
      pods.all.filter((one) => one.pod.metadata.uid === targetRef?.uid && !pods.isDead(one)),
    )
  }

  #checkStarts(slices: readonly EndpointSlice[]): void {
    const pods = this.#pods
    for (const one of this.#closedPods(slices)) {
      const hasCrashed = containerStatusesOf(one.pod).some(({ restartCount }) => restartCount > 0)
      const isNew = one.createdAt !== undefined && !hasCrashed
      const [mainPort] = this.workloads.find(({ id }) => id === one.workload)?.ports ?? []
      // How much later a program opens its other ports is only a guess.
      if (!isNew || !pods.isServing(one) || probesPort(one.pod, mainPort)) continue
      const times = this.earlyStarts.get(one.workload) ?? new Set()
      this.earlyStarts.set(one.workload, times.add(Math.ceil(pods.elapsed / seconds(1))))
    }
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

function probesPort({ spec }: Pod, wanted: number | undefined): boolean {
  return spec.containers.some(({ readinessProbe: probe, ports = [] }) => {
    const { port } = probe?.httpGet ?? probe?.tcpSocket ?? probe?.grpc ?? {}
    return port && (ports.find(({ name }) => name === port)?.containerPort ?? port) === wanted
  })
}
