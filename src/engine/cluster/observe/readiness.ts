import { providerName } from '../../add-ons/cloud/provider/api'
import type { ProviderServer } from '../../add-ons/cloud/provider/server'
import type { Pod } from '../../api/generated/core-v1'
import { awaitsRoute, isReady, lacksPodNetwork } from '../../api/machinery/conditions'
import type { ApiServer } from '../../control-plane/apiserver/server'
import type { ClusterSpec } from '../../lab/spec/spec'
import { criServiceName } from '../../node/runtime/cri'
import type { Machine } from '../../sim/machine'
import type { Simulation } from '../../sim/simulation'
import { type Micros, seconds } from '../../sim/time'
import { apiEndpointName, etcdHosts, masterNames } from '../addresses'
import { memberOn, voterMachines } from '../etcd-members'
import { lacksRoute } from './cloud-routes'
import { isReset } from './machine-state-cache'
import { programOf } from './programs'
import { StoreView } from './store-view'

/**
 * The cluster counts as settled after this long without a relevant write, provided that nothing is
 * in progress.
 */
const quietPeriod: Micros = seconds(5)
/**
 * After this long without a relevant write, unfinished work is considered stuck and the cluster
 * counts as settled anyway.
 */
const stuckTimeout: Micros = seconds(60)
/**
 * A machine whose Node isn't Ready this long after its boot is considered faulty, and no longer
 * counts as joining.
 */
const joinTimeout: Micros = seconds(30)

/**
 * Determines whether the cluster is ready or has settled, by comparing etcd's contents with the
 * machines' actual state. Only the lab may use it, never a simulated component.
 */
export class Readiness {
  readonly #sim: Simulation
  readonly #spec: ClusterSpec
  readonly #store: StoreView
  #lastChangeCount = -1
  #quietSince: Micros

  constructor(sim: Simulation, spec: ClusterSpec) {
    this.#sim = sim
    this.#spec = spec
    this.#store = new StoreView(sim, spec)
    this.#quietSince = sim.now
  }

  /** The Nodes and pods in etcd, as of the latest `ready` or `settled`. */
  get store(): StoreView {
    return this.#store
  }

  ready(): boolean {
    this.#store.refresh()
    const { nodes } = this.#store
    const ready = this.#nodeMachines().every((machine) => {
      const node = nodes.get(machine.id)
      const hasKubeProxy = machine.process('kube-proxy')?.status === 'running'
      return machine.power === 'on' && hasKubeProxy && isReady(node)
    })
    return (
      ready &&
      this.#areNodesInitialized() &&
      this.#hasLeaders() &&
      this.#sim.machine(apiEndpointName(this.#spec))?.power === 'on'
    )
  }

  /**
   * Whether kubeadm has finished installing the optional add-ons, if there are any. An Ingress or
   * a claim that is created earlier may get no default class, and the Ingress no checks.
   */
  hasAddOns(): boolean {
    const [first = ''] = masterNames(this.#spec)
    const installer = this.#sim.machine(first)?.process('kubeadm')
    const { ingress, storage, localStorage } = this.#spec
    return !(ingress || storage || localStorage) || installer?.status === 'exited'
  }

  settled(): boolean {
    this.#store.refresh()
    const { changeCount } = this.#store
    if (changeCount !== this.#lastChangeCount) {
      this.#lastChangeCount = changeCount
      this.#quietSince = this.#sim.now
    }
    const quiet = this.#sim.now - this.#quietSince
    if (quiet < quietPeriod || this.#isPowerChanging()) return false
    const masters = masterNames(this.#spec).flatMap((name) => this.#sim.machine(name) ?? [])
    if (!this.#isQuorumPossible() || masters.every(isReset)) return true
    if (!this.#hasLeaders() || !this.#nodesMatchMachines()) return false
    return quiet >= stuckTimeout || !this.#hasUnfinishedWork()
  }

  /**
   * Identifies the unfinished work that the user's next command may depend on: one key for each
   * rollout in progress, starting pod and joining machine.
   */
  pending(): readonly string[] {
    this.#store.refresh()
    const { nodes, busyPods, busyObjects } = this.#store
    const keys = [...busyObjects]
    for (const { metadata, spec } of busyPods) {
      const canStart = !spec.nodeName || this.#sim.machine(spec.nodeName)?.power === 'on'
      if (canStart && !metadata.deletionTimestamp) keys.push(metadata.uid ?? '')
    }
    for (const { id, power, powerSince } of this.#nodeMachines()) {
      const isNew = power === 'on' && this.#sim.now - powerSince < joinTimeout
      const node = isNew ? nodes.get(id) : undefined
      const isJoining = isNew && (!isReady(node) || awaitsRoute(node))
      if (power === 'booting' || isJoining) keys.push(id)
    }
    return keys
  }

  #nodeMachines(): Machine[] {
    return this.#sim.machines.filter(({ spec: { role } }) =>
      role === 'master' ? !this.#spec.hosted : role === 'worker',
    )
  }

  #isPowerChanging(): boolean {
    return this.#sim.machines.some(({ power }) => power === 'booting' || power === 'shutting-down')
  }

  /**
   * Whether a majority of etcd's voters are powered on and connected to one member, and a
   * master can reach that member.
   */
  #isQuorumPossible(): boolean {
    const sim = this.#sim
    const voters = voterMachines(sim, this.#spec)
    const hosts = voters.flatMap((name) => sim.machine(name) ?? [])
    const masters = masterNames(this.#spec).flatMap((name) => sim.machine(name) ?? [])
    const majority = Math.floor(voters.length / 2) + 1
    const reaches = (one: Machine, other: Machine) =>
      other === one
        ? one.power === 'on'
        : sim.links.canDeliver(one, other) && sim.links.canDeliver(other, one)
    return hosts.some((host) => {
      const reached = hosts.filter((other) => reaches(host, other))
      const isUsed = masters.some((master) => reaches(master, host))
      return host.power === 'on' && reached.length >= majority && isUsed
    })
  }

  #hasLeaders(): boolean {
    const names = masterNames(this.#spec)
    const etcd = etcdHosts(this.#spec).some(
      ({ name }) => memberOn(this.#sim.machine(name))?.isLeader,
    )
    const leads = (component: string) =>
      names.some((name) => {
        const process = this.#sim.machine(name)?.process(component)
        if (process?.status !== 'running') return false
        return (process.program.inspect?.() as { leading: boolean } | undefined)?.leading === true
      })
    const hasCloud = this.#spec.provider !== 'cloud' || leads('cloud-controller-manager')
    return etcd && hasCloud && leads('kube-controller-manager') && leads('kube-scheduler')
  }

  /**
   * Whether the cloud controllers have initialized the Node of every instance and created its
   * route, so that pods can be scheduled there.
   */
  #areNodesInitialized(): boolean {
    if (this.#spec.provider !== 'cloud') return true
    return this.#nodeMachines().every(({ id, spec }) => {
      const node = this.#store.nodes.get(id)
      return spec.isOwn || (node?.spec.providerID && !awaitsRoute(node))
    })
  }

  /**
   * Whether every Node's Ready condition matches its machine's actual state, and no pod on a lost
   * node still awaits eviction.
   */
  #nodesMatchMachines(): boolean {
    const lost: string[] = []
    for (const node of this.#store.nodes.values()) {
      const { name } = node.metadata
      const machine = this.#sim.machine(name)
      const kubelet = machine?.process('kubelet')?.status === 'running'
      const alive = machine
        ? machine.power === 'on' && kubelet && this.#reachesApi(machine)
        : undefined
      const ready = isReady(node)
      // The Node stays Ready for the first 30 seconds without a runtime.
      if (alive && !machine?.find(criServiceName)) return false
      // The kubelet itself reports that it has no pod network, and that lasts until the user acts.
      if (alive && lacksPodNetwork(node)) continue
      if (alive !== undefined && alive !== ready) return false
      if (!ready) lost.push(name)
    }
    return !lost.some((name) => [...this.#store.podsOn(name)].some(waitsForEviction))
  }

  /** A master's kubelet uses the local API server, and a worker's the load balancer. */
  #reachesApi(machine: Machine): boolean {
    if (machine.spec.role === 'master') {
      const server = machine.process('kube-apiserver')
      return (
        server?.status === 'running' && (server.program as Partial<ApiServer>).isServing === true
      )
    }
    const { links } = this.#sim
    const balancer = this.#sim.machine(apiEndpointName(this.#spec))
    return !balancer || (links.canDeliver(machine, balancer) && links.canDeliver(balancer, machine))
  }

  /** Whether a route is missing that the route controller can create in its next period. */
  #isRouteDue(): boolean {
    const provider = programOf<ProviderServer>(this.#sim.machine(providerName), providerName)
    if (!provider?.isServing) return false
    return this.#nodeMachines().some((one) => lacksRoute(one) && this.#store.nodes.has(one.id))
  }

  #hasUnfinishedWork(): boolean {
    const { nodes, busyPods, busyObjects } = this.#store
    if (busyObjects.size > 0 || this.#isRouteDue()) return true
    for (const pod of busyPods) {
      const node = nodes.get(pod.spec.nodeName ?? '')
      if (!node || isReady(node)) return true
    }
    return false
  }
}

/**
 * Whether a pod on a lost node will be evicted, because it doesn't tolerate the unreachable taint
 * indefinitely.
 */
function waitsForEviction(pod: Pod): boolean {
  if (pod.metadata.deletionTimestamp || pod.metadata.annotations?.['kubernetes.io/config.mirror']) {
    return false
  }
  const tolerations = pod.spec.tolerations?.filter(
    ({ key, effect }) =>
      (!key || key === 'node.kubernetes.io/unreachable') && (!effect || effect === 'NoExecute'),
  )
  return !tolerations?.some(({ tolerationSeconds }) => tolerationSeconds === undefined)
}
