import { kubeletKubeconfigPath } from '../../api/pki/kubelet-files'
import type { LinkState, MachineRole, MachineState, PhysicalPod } from '../../lab/state'
import { configurationPath } from '../../node/kubelet/command'
import type { Containerd } from '../../node/runtime/containerd'
import { runtimeProcess } from '../../node/runtime/runtime-kind'
import { syncLatencyMicros } from '../../sim/disk'
import type { Machine } from '../../sim/machine'
import { noticesOf } from '../../sim/notices'
import type { Simulation } from '../../sim/simulation'
import { wasRemoved } from '../../userland/files/machine-files'
import { providerIp, storageArrayIp } from '../addresses'

/**
 * The size shown for the API load balancer and the user's computer. It has no effect on the
 * simulation.
 */
const smallMachine = { cpu: '2', memory: '2Gi' }

const staticPods = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler']

const noLinks: readonly LinkState[] = []

/**
 * The inputs from which a machine's state was computed. The cached state is valid while they are
 * unchanged.
 */
interface StateInputs {
  readonly power: Machine['power']
  readonly processes: number
  readonly diskSlowness: number
  readonly isReset: boolean
  readonly movedManifests: readonly string[]
  readonly links: readonly LinkState[]
  readonly runtime: Containerd | undefined
  readonly pulls: Containerd['pulls'] | undefined
  /**
   * The version of the container runtime's pod list, or -1 if the page has not subscribed to each
   * machine's pods.
   */
  readonly pods: number
}

interface CacheEntry {
  readonly inputs: StateInputs
  readonly state: MachineState
}

/**
 * Caches the `MachineState` that the lab publishes, with one entry for each existing machine.
 * Unchanged machines keep their state object and an unchanged list keeps its identity, so a
 * repeated read costs a few comparisons per machine.
 */
export class MachineStateCache {
  readonly #sim: Simulation
  readonly #entries = new Map<Machine, CacheEntry>()
  #links = new Map<number, readonly LinkState[]>()
  #linksVersion = -1
  #list: readonly MachineState[] = []

  constructor(sim: Simulation) {
    this.#sim = sim
  }

  states(withPods: boolean): readonly MachineState[] {
    this.#refreshLinks()
    const machines = this.#machines()
    let isSame = machines.length === this.#list.length
    for (let index = 0; index < machines.length; index++) {
      const state = this.#stateOf(machines[index] as Machine, withPods)
      if (isSame && this.#list[index] !== state) isSame = false
    }
    if (isSame) return this.#list
    this.#list = machines.map((machine) => (this.#entries.get(machine) as CacheEntry).state)
    for (const machine of this.#entries.keys()) {
      if (this.#sim.machine(machine.id) !== machine) this.#entries.delete(machine)
    }
    return this.#list
  }

  /**
   * The machines whose state is sent to the page. The machines of the cloud provider and the
   * storage array are omitted, because the page shows the provider's console and the disks instead.
   */
  #machines(): readonly Machine[] {
    const { machines } = this.#sim
    const hidden = this.#sim.machine(providerIp) ?? this.#sim.machine(storageArrayIp)
    return hidden ? machines.filter((machine) => machine !== hidden) : machines
  }

  #stateOf(machine: Machine, withPods: boolean): MachineState {
    const before = this.#entries.get(machine)
    const process = runtimeProcess(machine)
    const runtime = process?.status === 'running' ? (process.program as Containerd) : undefined
    const inputs: StateInputs = {
      power: machine.power,
      processes: machine.processVersion,
      diskSlowness: machine.disk.slowness,
      isReset: isReset(machine),
      movedManifests: movedManifestsOf(machine),
      links: this.#links.get(machine.index) ?? noLinks,
      runtime,
      pulls: runtime?.pulls,
      pods: withPods ? (runtime?.podsVersion ?? 0) : -1,
    }
    if (before && isSame(before.inputs, inputs) && before.state.since === machine.powerSince) {
      return before.state
    }
    const state = computeState(machine, inputs)
    this.#entries.set(machine, { inputs, state })
    return state
  }

  /** Rebuilds the index of faulty links by source machine, if any link fault has changed. */
  #refreshLinks(): void {
    const { links: wires, everyMachine } = this.#sim
    if (wires.faultsVersion === this.#linksVersion) return
    this.#linksVersion = wires.faultsVersion
    const links = new Map<number, LinkState[]>()
    for (const { from, to, fault } of wires.faults()) {
      const { cut, extraLatencyMicros, lossPermille } = fault
      const found = links.get(from) ?? []
      links.set(from, found)
      found.push({
        to: everyMachine[to - 1]?.id ?? '',
        state: cut ? 'cut' : 'slow',
        ...(extraLatencyMicros ? { extraLatencyMicros } : {}),
        ...(lossPermille ? { lossPermille } : {}),
      })
    }
    this.#links = links
  }
}

export function isReset(machine: Machine): boolean {
  const status = machine.process('kubelet')?.status
  if (status === undefined || status === 'running') return false
  return [configurationPath, kubeletKubeconfigPath].every((path) => wasRemoved(machine.disk, path))
}

/** A static pod that hasn't run since the boot counts only if its manifest waits in `/etc/kubernetes`. */
function movedManifestsOf(machine: Machine): readonly string[] {
  if (machine.spec.role !== 'master') return []
  const lacks = (path: string) => wasRemoved(machine.disk, `/etc/kubernetes/${path}.yaml`)
  return staticPods.filter(
    (name) => lacks(`manifests/${name}`) && (machine.process(name) !== undefined || !lacks(name)),
  )
}

function isSame(a: StateInputs, b: StateInputs): boolean {
  return (
    a.power === b.power &&
    a.processes === b.processes &&
    a.isReset === b.isReset &&
    a.movedManifests.join() === b.movedManifests.join() &&
    a.diskSlowness === b.diskSlowness &&
    a.links === b.links &&
    a.runtime === b.runtime &&
    a.pulls === b.pulls &&
    a.pods === b.pods
  )
}

function computeState(
  machine: Machine,
  { links, runtime, pulls, pods, isReset, movedManifests, diskSlowness }: StateInputs,
): MachineState {
  const { id, ip, power, powerSince, spec, processes } = machine
  return {
    id,
    role: (spec.role as MachineRole | undefined) ?? 'client',
    ...(spec.runsWorkloads && { runsWorkloads: true }),
    power,
    ip,
    ...(spec.zone === undefined ? {} : { zone: spec.zone }),
    ...(spec.size ?? smallMachine),
    ...(spec.remoteMicros ? { remoteMicros: spec.remoteMicros } : {}),
    processes: processes.map(({ name, status }) => {
      const notices = noticesOf(machine, name)
      return notices
        ? { name, state: status, notice: `${notices.join('. ')}.` }
        : { name, state: status }
    }),
    links,
    since: powerSince,
    ...(diskSlowness > 1 ? { diskLatencyMicros: diskSlowness * syncLatencyMicros } : {}),
    ...(isReset ? { isReset } : {}),
    ...(movedManifests.length > 0 ? { movedManifests } : {}),
    ...(pulls && pulls.length > 0 ? { pulls } : {}),
    ...(pods >= 0 ? { pods: runtime ? podsOf(runtime) : [] } : {}),
  }
}

function podsOf(runtime: Containerd): PhysicalPod[] {
  return runtime.podUids().map((uid) => {
    const { sandboxes, containers } = runtime.pod(uid)
    const sandbox = sandboxes.at(-1)
    const ip = sandbox?.ip
    return {
      uid,
      namespace: sandbox?.config.namespace ?? '',
      name: sandbox?.config.name ?? '',
      ...(ip ? { ip } : {}),
      containers: new Set(containers.map(({ config }) => config.name)).size,
      running: containers.filter(({ state }) => state === 'running').length,
    }
  })
}
