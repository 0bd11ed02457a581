// Finds out whether the subject of a diagnosis' entry works, from the API's objects, the machines
// and real requests. It uses only the entry's id and object, and none of the diagnosis' code.

import type { DaemonSet, Deployment } from '#engine/api/generated/apps-v1'
import type { HorizontalPodAutoscaler } from '#engine/api/generated/autoscaling-v2'
import type { Job } from '#engine/api/generated/batch-v1'
import type { Node, PersistentVolumeClaim, Pod, Service } from '#engine/api/generated/core-v1'
import type { Ingress } from '#engine/api/generated/networking-v1'
import type { StorageClass } from '#engine/api/generated/storage-v1'
import { hasCondition, isReady } from '#engine/api/machinery/conditions'
import { serviceSelects } from '#engine/api/networking/service-selector'
import { controllerOf, type KubeObject, keyOf, resourcePath, splitKey } from '#engine/api/object'
import { NAMESPACES } from '#engine/api/resources'
import { ownUserAgent } from '#engine/client/request'
import { newestMember } from '#engine/cluster/etcd-members'
import { serviceRulesOf } from '#engine/cluster/traffic/request-observer'
import type { EtcdMember } from '#engine/control-plane/etcd/member'
import type { TrafficResponse } from '#engine/lab/commands/commands'
import { type Entry, objectId } from '#engine/lab/diagnosis/diagnosis'
import { usesCloudRoutes } from '#engine/lab/spec/spec'
import { kernelNetwork } from '#engine/node/network/kernel'
import type { Machine } from '#engine/sim/machine'
import type { Simulation } from '#engine/sim/simulation'
import { type Micros, seconds } from '#engine/sim/time'
import { groupBy } from '#engine/std/group-by'
import type { Scenario } from '../scenario/scenario'
import { mayCountAsLost } from './diagnosis-exemptions'
import { runtimeOf } from './runtime-rules'

/** Filled in as the requests end. Between `failure` and `isWhole`, either state is true. */
export interface Health {
  /** Why `ok` would be false. Undefined if it wouldn't. */
  failure?: string | undefined
  /** Whether nothing at all is wrong, so that `stuck` would be false. */
  isWhole: boolean
  /** When the failed request ended. Undefined unless a request has failed. */
  failedAt?: Micros
}

export interface PodCounts {
  readonly wanted: number
  readonly total: number
  readonly reportedReady: number
  /** The pods that are Ready in the API, and whose containers all run. */
  readonly running: readonly Pod[]
  /** The pods on machines that are off or isolated, and those on NotReady Nodes that don't run. */
  readonly lost: readonly Pod[]
  /** The other pods that `mayCountAsLost`. */
  readonly doubtful: readonly Pod[]
}

export const idOf = ({ kind = '', metadata: { namespace = '', name = '' } }: KubeObject): string =>
  objectId({ kind, namespace, name })

/** Whether a machine's own network is slow, so that its link to the user's computer is too. */
export function hasSlowLinks(sim: Simulation, name: string): boolean {
  const machine = sim.machine(name)
  return sim.machines.some((to) => {
    const fault = machine && (to.spec.role ?? 'client') === 'client' && sim.links.fault(machine, to)
    return fault && (fault.extraLatencyMicros || fault.lossPermille)
  })
}

const entryKinds =
  /^(Deployment|StatefulSet|DaemonSet|Job|Pod|Service|Ingress|PersistentVolumeClaim)$/

const failsIf = (fails: boolean, failure: string, isWhole = !fails): Health =>
  fails ? { failure, isWhole: false } : { isWhole }
const hasEnded = ({ status }: Pod) => status?.phase === 'Succeeded' || status?.phase === 'Failed'

interface ResponseChecks {
  isSuccess?(response: TrafficResponse): boolean
  /** False for a success that doesn't show that the subject is whole. */
  isClean?(response: TrafficResponse): boolean
}

export class HealthCheck {
  readonly #c: Scenario
  #member: EtcdMember | undefined
  #revision = 0
  #objects: ReadonlyMap<string, KubeObject> = new Map()
  /** The pods that have neither ended nor been deleted, by their workload's id. */
  #pods: ReadonlyMap<string, readonly Pod[]> = new Map()

  constructor(c: Scenario) {
    this.#c = c
  }

  /** Reads the objects from the newest etcd member. Call it before a member can be stopped, too. */
  refresh(): void {
    const running = newestMember(this.#c.sim, this.#c.spec)
    // The store of a member that has exited stays readable.
    if (running && running.revision >= (this.#member?.revision ?? 0)) this.#member = running
    if (!this.#member || this.#member.revision === this.#revision) return
    this.#revision = this.#member.revision
    const objects = this.#member
      .peek('/registry/')
      .map(({ value }) => value as KubeObject)
      .filter(({ kind, metadata }) => metadata?.uid && kind !== 'Event')
    this.#objects = new Map(objects.map((object) => [idOf(object), object]))
    const pods = objects.filter(({ kind }) => kind === 'Pod') as Pod[]
    const active = pods.filter((pod) => !hasEnded(pod) && !pod.metadata.deletionTimestamp)
    this.#pods = groupBy(active, (pod) => this.#workloadOf(pod))
  }

  /** A claim that waits for its first consumer needs no volume until a pod has used it. */
  #claim(claim: PersistentVolumeClaim | undefined): Health {
    const storageClass = this.get<StorageClass>(`storageclass/${claim?.spec.storageClassName}`)
    const pods = [...this.#objects.values()].filter(({ kind }) => kind === 'Pod') as Pod[]
    const isUsed = pods.some(({ spec }) =>
      spec.volumes?.some((one) => one.persistentVolumeClaim?.claimName === claim?.metadata.name),
    )
    const hasNode = claim?.metadata.annotations?.['volume.kubernetes.io/selected-node']
    const isNeeded =
      isUsed || !!hasNode || storageClass?.volumeBindingMode !== 'WaitForFirstConsumer'
    return failsIf(isNeeded && claim?.status?.phase !== 'Bound', 'not bound')
  }

  /** Undefined if there is no such object. */
  get<T extends KubeObject>(id: string): T | undefined {
    return this.#objects.get(id) as T | undefined
  }

  /** The ids that a diagnosis must have: those of the machinery, and of the objects in `default`. */
  expectedIds(): readonly string[] {
    const machines = this.#c.sim.machines.filter(({ spec }) =>
      /^(master|worker|load-balancer)$/.test(spec.role ?? ''),
    )
    const objects = [...this.#objects.values()]
      .filter((one) => entryKinds.test(one.kind ?? '') && !controllerOf(one))
      .filter(({ metadata }) => metadata.namespace === 'default' && metadata.name !== 'kubernetes')
    return [
      'control-plane',
      'dns',
      ...machines.map(({ id }) => `machine/${id}`),
      ...objects.map(idOf),
    ]
  }

  /** The machines whose links or disk are slow. */
  slowMachines(): readonly string[] {
    const { sim } = this.#c
    return sim.machines
      .filter(({ id, disk }) => disk.slowness > 1 || hasSlowLinks(sim, id))
      .map(({ id }) => id)
  }

  counts(id: string): PodCounts {
    const pods = this.#pods.get(id) ?? []
    const running = pods.filter((pod) => isReady(pod) && this.#runs(pod))
    const lost = pods.filter((pod) => this.#isLost(pod, running.includes(pod)))
    const hasFault = (name: string) => !this.#machine(name).isWhole
    return {
      wanted: this.#wanted(this.get(id)),
      total: pods.length,
      reportedReady: pods.filter(isReady).length,
      running,
      lost,
      doubtful: pods.filter(
        (pod) => !lost.includes(pod) && mayCountAsLost(pod, hasFault, this.slowMachines()),
      ),
    }
  }

  check({ id, type }: Pick<Entry, 'id' | 'type'>): Health {
    switch (type) {
      case 'control-plane':
        return this.#controlPlane()
      case 'dns':
        return this.#dns()
      case 'machine':
        return this.#machine(id.replace('machine/', ''))
      case 'workload':
        return this.#workload(id)
      case 'service':
        return this.#service(this.get<Service>(id) as Service)
      case 'route':
        return this.#request(['outside'], `http://${this.get<Ingress>(id)?.spec?.rules?.[0]?.host}`)
      case 'port-forward':
        return failsIf(typeof this.#c.state.browser?.loads.at(-1)?.status === 'string', 'no page')
      case 'claim':
        return this.#claim(this.get<PersistentVolumeClaim>(id))
      case 'autoscaler': {
        const holds = (type: string) => hasCondition(this.get<HorizontalPodAutoscaler>(id), type)
        return failsIf(!holds('AbleToScale') || !holds('ScalingActive'), "it can't scale")
      }
    }
  }

  #workloadOf(object: KubeObject): string {
    const { namespace = '' } = object.metadata
    const owner = controllerOf(object)
    const found = owner && this.get(objectId({ ...owner, namespace }))
    return found ? this.#workloadOf(found) : idOf(object)
  }

  #wanted(workload: KubeObject | undefined): number {
    if (workload?.kind === 'DaemonSet')
      return (workload as DaemonSet).status?.desiredNumberScheduled ?? 0
    if (workload?.kind === 'Job') {
      const job = workload as Job
      const isOver = ['FailureTarget', 'SuccessCriteriaMet'].some((one) => hasCondition(job, one))
      return job.status?.succeeded || isOver ? 0 : 1
    }
    if ((workload as Pod | undefined)?.status?.phase === 'Succeeded') return 0
    return (workload as Deployment | undefined)?.spec.replicas ?? 1
  }

  #runs({ metadata, spec }: Pod): boolean {
    const machine = this.#c.sim.machine(spec.nodeName ?? '')
    if (!machine?.alive) return false
    const containers = runtimeOf(machine)?.pod(metadata.uid ?? '').containers
    // Containers outlive their runtime's process, but can't be listed without it.
    const { pods } = kernelNetwork(machine.host(machine.bootOwner))
    if (!containers) return [...pods.values()].some(({ name }) => name === metadata.name)
    const running = containers.filter(({ state }) => state === 'running')
    return spec.containers.every(({ name }) => running.some(({ config }) => config.name === name))
  }

  /** For each other machine of the cluster, whether a link to it or from it is cut. */
  #cuts(machine: Machine): readonly boolean[] {
    const { machines, links } = this.#c.sim
    return machines
      .filter((one) => one !== machine && (one.spec.role ?? 'client') !== 'client')
      .map((to) => Boolean(links.fault(machine, to)?.cut || links.fault(to, machine)?.cut))
  }

  #isIsolated(machine: Machine): boolean {
    return !this.#cuts(machine).includes(false)
  }

  #isLost({ spec: { nodeName } }: Pod, isRunning: boolean): boolean {
    const machine = this.#c.sim.machine(nodeName ?? '')
    if (!machine) return nodeName !== undefined
    const isNodeReady = isReady(this.get<Node>(`node/${nodeName}`))
    return machine.power === 'off' || this.#isIsolated(machine) || (!isNodeReady && !isRunning)
  }

  #machine(name: string): Health {
    const machine = this.#c.sim.machine(name)
    if (machine?.power !== 'on') return failsIf(true, 'it has no power')
    const isNode = machine.spec.role !== 'load-balancer'
    const isWhole =
      !this.#cuts(machine).includes(true) &&
      !this.#lacksRoute(name) &&
      (!isNode ||
        (machine.process('kubelet')?.status === 'running' && runtimeOf(machine) !== undefined))
    return failsIf(isNode && !isReady(this.get<Node>(`node/${name}`)), 'it is NotReady', isWhole)
  }

  #lacksRoute(name: string): boolean {
    const { spec } = this.get<Node>(`node/${name}`) ?? {}
    if (!usesCloudRoutes(this.#c.spec) || this.#c.sim.machine(name)?.spec.isOwn) return false
    return !!spec?.podCIDR && !this.#c.state.provider?.routes.some(({ target }) => target === name)
  }

  #workload(id: string): Health {
    const { wanted, total, running, lost, doubtful } = this.counts(id)
    const { apiVersion, kind, status } = this.get<Deployment & DaemonSet>(id) ?? {}
    const updated = status?.updatedReplicas ?? status?.updatedNumberScheduled ?? 0
    const isUpdated = apiVersion !== 'apps/v1' || (updated >= wanted && total === wanted)
    // A DaemonSet stops wanting a pod on a NotReady Node.
    const nodes = kind === 'DaemonSet' ? this.#nodes() : []
    const isDeleted = this.get(id)?.metadata.deletionTimestamp !== undefined
    const isWhole =
      !isDeleted && isUpdated && lost.length + doubtful.length === 0 && nodes.every(isReady)
    return failsIf(running.length < wanted, `${running.length} of ${wanted} pods run`, isWhole)
  }

  #nodes(): readonly Node[] {
    return [...this.#objects.values()].filter(({ kind }) => kind === 'Node') as Node[]
  }

  #controlPlane(): Health {
    const c = this.#c
    const request = {
      method: 'PATCH',
      path: resourcePath(NAMESPACES, { name: 'kube-public' }),
      contentType: 'application/merge-patch+json',
      body: { metadata: { annotations: { checked: String(c.now) } } },
      userAgent: ownUserAgent,
    } as const
    const health: Health = failsIf(c.state.leases.length < 2, 'a component has no leader', false)
    c.inject('checker.write', () => c.cluster.outside.send(request)).onDone(({ status }) => {
      if (status === 200) health.isWhole = health.failure === undefined
      else Object.assign(health, { failure: `a write gets ${status}`, failedAt: c.now })
    })
    return health
  }

  /** Looks a name up in a pod on each worker. */
  #dns(): Health {
    const pods = [...this.#pods.values()].flat().filter((pod) => this.#runs(pod))
    const senders = this.#workers().flatMap((worker) => {
      const isOwn = ({ metadata, spec }: Pod) =>
        spec.nodeName === worker && metadata.namespace === 'default'
      return pods
        .filter(isOwn)
        .slice(0, 1)
        .map((pod) => `pod/${keyOf(pod)}`)
    })
    const coversWorkers = senders.length === this.#workers().length
    const resolves = ({ error = '' }: TrafficResponse) => !error.startsWith('Could not resolve')
    return this.#request(senders, 'http://kubernetes.default.svc.cluster.local.:1', {
      isSuccess: resolves,
      // The connection times out after 5 s, and a lookup that has to be repeated adds as much.
      isClean: ({ latencyMicros }) => coversWorkers && latencyMicros < seconds(7),
    })
  }

  /** Requests come from the Service's known caller, or else from every worker. */
  #service(service: Service): Health {
    const {
      spec,
      metadata: { namespace },
    } = service
    const caller = `pod/${namespace}/caller`
    const url = `http://${spec.clusterIP}:${spec.ports?.[0]?.port}`
    // Another app's pod can have taken over an endpoint's address.
    const isClean = ({ pod = '' }: TrafficResponse) => {
      const found = this.get<Pod>(objectId({ kind: 'Pod', ...splitKey(pod) }))
      return !found || serviceSelects(service, found.metadata)
    }
    const health = this.#request(this.#pods.has(caller) ? [caller] : this.#workers(), url, {
      isClean,
    })
    const workload = this.get(
      objectId({ kind: 'Deployment', namespace: namespace ?? '', name: spec.selector?.app ?? '' }),
    )
    return this.#wanted(workload) === 0 ? { isWhole: true } : health
  }

  /** The workers that have Service rules, and that reach any other machine. */
  #workers(): readonly string[] {
    const isOn = (one: Machine) => one.spec.role === 'worker' && one.power === 'on'
    return this.#c.sim.machines
      .filter((one) => isOn(one) && serviceRulesOf(one) && !this.#isIsolated(one))
      .map(({ id }) => id)
  }

  #request(
    senders: readonly string[],
    url: string,
    { isSuccess = ({ status }) => status === 200, isClean = () => true }: ResponseChecks = {},
  ): Health {
    const c = this.#c
    const health: Health = { isWhole: false }
    // With one request from each sender, a Service could miss its dead endpoint for minutes.
    const all = [...senders, ...senders, ...senders]
    let successCount = 0
    for (const from of all) {
      const future = c.inject('checker.request', () => c.cluster.request(from, url))
      if (typeof future === 'string') continue
      future.onDone((response) => {
        const failure = `a request from ${from} gets ${response.error ?? response.status}`
        if (!isSuccess(response)) Object.assign(health, { failure, failedAt: c.now })
        else if (isClean(response)) health.isWhole = ++successCount === all.length
      })
    }
    return health
  }
}
