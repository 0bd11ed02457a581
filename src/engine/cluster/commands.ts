import { providerName } from '../add-ons/cloud/provider/api'
import type { LabCommand } from '../lab/commands/commands'
import { parseDuration } from '../lab/commands/duration'
import type { ClusterSpec } from '../lab/spec/spec'
import type { Containerd } from '../node/runtime/containerd'
import { runtimeProcess } from '../node/runtime/runtime-kind'
import { syncLatencyMicros } from '../sim/disk'
import type { Machine } from '../sim/machine'
import type { LinkFault } from '../sim/network'
import type { Simulation } from '../sim/simulation'
import { etcdHosts, masterNames, outsideIp, storageArrayIp } from './addresses'
import type { Cloud } from './cloud'
import { describeImage } from './describe-image'
import { podOf } from './input-steps'
import type { MachineDeps, WorkerOptions } from './machines/machines'
import { isWorker, nextWorker } from './machines/workers'
import type { NetworkSplit } from './network-split'

const cut = (fault: LinkFault | undefined): LinkFault => ({ ...fault, cut: true })

type Direction = 'both' | 'in' | 'out'

/**
 * Updates the injected fault on the network links between `machine` and each of `others`.
 * `direction` selects the inbound links, the outbound links or both.
 */
function changeLinks(
  machine: Machine,
  others: readonly Machine[],
  direction: Direction,
  change: (fault: LinkFault | undefined) => LinkFault | undefined,
): void {
  const { links } = machine.sim
  for (const other of others) {
    if (other === machine) continue
    if (direction !== 'in') links.setFault(machine, other, change(links.fault(machine, other)))
    if (direction !== 'out') links.setFault(other, machine, change(links.fault(other, machine)))
  }
}

function peersOf(sim: Simulation, spec: ClusterSpec, machine: Machine): Machine[] {
  const members = etcdHosts(spec).map(({ name }) => name)
  const names = members.includes(machine.id) ? members : masterNames(spec)
  return sim.machines.filter(({ id }) => names.includes(id) && id !== machine.id)
}

function crashPodContainer(
  sim: Simulation,
  command: Extract<LabCommand, { type: 'crashContainer' }>,
): string | undefined {
  const { container } = command
  const { namespace, name: pod } = podOf(command)
  for (const machine of sim.machines) {
    const runtime = runtimeProcess(machine)
    if (runtime?.status !== 'running') continue
    const { crashContainer } = runtime.program as Containerd
    if (crashContainer.call(runtime.program, namespace, pod, container)) return undefined
  }
  const what = container ? `container "${container}" of pod` : 'container of pod'
  return `no running ${what} "${namespace}/${pod}" on any machine`
}

function addWorker(context: CommandContext, options: WorkerOptions): string | undefined {
  if (context.cloud && !options.own) return context.cloud.addInstance(options)
  const spec = nextWorker(context.sim, context.machineDeps, options)
  if (typeof spec === 'string') return spec
  context.sim.addMachine(spec).powerOn()
  return undefined
}

/**
 * Removes a worker. Other machines can't be removed, because the configuration of the remaining
 * machines refers to them.
 */
function removeWorker(machine: Machine): string | undefined {
  if (!isWorker(machine)) {
    return `"${machine.id}" is not a worker: only workers can be removed; power it off instead`
  }
  machine.sim.removeMachine(machine)
  return undefined
}

function slowLinks(
  machine: Machine,
  { latency, lossPermille }: Extract<LabCommand, { type: 'slowLinks' }>,
): void {
  const extraLatencyMicros = parseDuration(latency) ?? 0
  changeLinks(machine, machine.sim.machines, 'both', (fault) => {
    if (extraLatencyMicros > 0 || lossPermille)
      return { ...fault, extraLatencyMicros, lossPermille }
    return fault?.cut ? { cut: true } : undefined
  })
}

type ClockCommandType = 'speed' | 'advance' | 'advanceTo' | 'settle' | 'step' | 'awaitStep'
/**
 * The lab command types that `perform` doesn't apply: controls of the simulation clock, and
 * commands that take virtual time or run on the user's computer.
 */
type TimedCommandType =
  | ClockCommandType
  | 'request'
  | 'startTraffic'
  | 'stopTraffic'
  | 'openPage'
  | 'pressBrowser'
  | 'typeLine'
  | 'awaitLine'
  | 'closeShell'
  | 'finishDownload'
  | 'writeFile'
  | 'writeDirectory'
  | 'beginStep'
  | 'finishExam'
  | 'buildImage'
type MachineCommand = Exclude<LabCommand, { type: TimedCommandType }>

/**
 * Returns an error message for the first unknown machine name. Undefined if all the machines exist.
 */
function unknownMachine(sim: Simulation, names: readonly string[]): string | undefined {
  const missing = names.find((name) => !sim.machine(name))
  if (missing === undefined) return undefined
  const existing = sim.machines.map(({ id }) => id).join(', ')
  return `there is no machine "${missing}"; there are ${existing}`
}

function mapPort(
  { sim, machineDeps }: CommandContext,
  { machine, hostPort, port }: Extract<LabCommand, { type: 'mapPort' }>,
): undefined {
  const { ip } = sim.machine(machine) as Machine
  machineDeps.publicAddresses.localPorts.set(hostPort, { host: ip, port })
}

function machinesIn(command: MachineCommand): string[] {
  if ('machine' in command) return [command.machine]
  if ('groups' in command) return command.groups.flat()
  return 'to' in command ? [command.from, command.to] : []
}

type StoppingCommand = Extract<LabCommand, { type: 'powerOff' | 'crashProcess' | 'restart' }>

const isStopping = (command: LabCommand): command is StoppingCommand =>
  command.type === 'powerOff' || command.type === 'crashProcess' || command.type === 'restart'

/** Returns why a machine can't be stopped. Undefined if it can. */
function refuseStop({ id, ip }: Machine): string | undefined {
  if (ip === outsideIp) {
    return `"${id}" is where your own requests come from: cut it off from the network instead`
  }
  if (id === providerName) {
    return `"${id}" stands for the provider: use setCloudApi to make its API fail`
  }
  return ip === storageArrayIp
    ? `"${id}" is the storage array: use setStorageBackend to make its API fail`
    : undefined
}

const noStorage = 'this cluster has no CSI driver: start one with storage'
const noCloud = 'this cluster has no provider: start one with a cloud'

/** The parts of a cluster that lab commands act on. */
interface CommandContext {
  readonly sim: Simulation
  readonly machineDeps: MachineDeps
  readonly cloud: Cloud | undefined
  readonly split: NetworkSplit
}

/**
 * Applies a lab command to the machines, the network or the provider. Returns an error message on
 * failure.
 */
export function perform(context: CommandContext, command: LabCommand): string | undefined {
  const { sim, machineDeps, cloud, split } = context
  const unknown = unknownMachine(sim, machinesIn(command as MachineCommand))
  if (unknown) return unknown
  const machine = (name: string) => sim.machine(name) as Machine
  const refusal = isStopping(command) ? refuseStop(machine(command.machine)) : undefined
  if (refusal) return refusal
  switch (command.type) {
    case 'powerOff':
      machine(command.machine).powerOff(command.how ?? 'abrupt')
      cloud?.onPowerLost(machine(command.machine))
      return undefined
    case 'powerOn':
      machine(command.machine).powerOn()
      return undefined
    case 'restart':
      machine(command.machine).powerOff('abrupt')
      machine(command.machine).powerOn()
      return undefined
    case 'isolate': {
      const target = machine(command.machine)
      const others =
        command.from === 'peers' ? peersOf(sim, machineDeps.spec, target) : sim.machines
      if (others.length === 0) return `"${command.machine}" has no peers to be cut off from`
      changeLinks(target, others, command.direction ?? 'both', cut)
      return undefined
    }
    case 'slowLinks':
      slowLinks(machine(command.machine), command)
      return undefined
    case 'slowDisk': {
      const factor = Math.round((parseDuration(command.latency) ?? 0) / syncLatencyMicros)
      machine(command.machine).disk.slowness = Math.max(1, factor)
      return undefined
    }
    case 'addDisks':
    case 'slowAttach':
    case 'setStorageBackend':
      machineDeps.storage?.perform(command)
      return machineDeps.storage ? undefined : noStorage
    case 'setRegistry':
      return void machineDeps.registries.set(command)
    case 'reconnect':
      changeLinks(machine(command.machine), sim.machines, 'both', () => undefined)
      split.onReconnected(machine(command.machine))
      return undefined
    case 'cutLink':
    case 'healLink': {
      const [from, to] = [machine(command.from), machine(command.to)]
      if (from === to) return `there is no wire from "${from.id}" to itself`
      const fault = command.type === 'cutLink' ? cut(sim.links.fault(from, to)) : undefined
      sim.links.setFault(from, to, fault)
      if (!fault) split.onLinkHealed(from, to)
      return undefined
    }
    case 'splitNetwork':
      return split.split(command.groups[0].map(machine), command.groups[1].map(machine))
    case 'healNetwork':
      split.heal()
      return undefined
    case 'crashContainer':
      return crashPodContainer(sim, command)
    case 'crashProcess': {
      const process = machine(command.machine).process(command.process)
      if (process?.status !== 'running') {
        return `${command.machine} runs no process "${command.process}"`
      }
      process.kill()
      return undefined
    }
    case 'addWorker': {
      const { type: _, ...options } = command
      return addWorker(context, options)
    }
    case 'stopInstance':
    case 'startInstance':
    case 'deleteInstance':
    case 'deleteRoute':
    case 'setCloudApi':
    case 'setCloudQuota':
    case 'upgradeMasters':
      return cloud ? cloud.perform(command) : noCloud
    case 'removeWorker':
      if (cloud && !machine(command.machine).spec.isOwn) {
        return cloud.perform({ type: 'deleteInstance', machine: command.machine })
      }
      return removeWorker(machine(command.machine))
    case 'mapPort':
      return mapPort(context, command)
    case 'addStandIns':
      return void machineDeps.images.addStandIns(command)
    case 'loadImage':
      return void machineDeps.images.load(command.image)
    case 'setImageTag':
      return new (machineDeps.extras().ImagePlaces)(sim, machineDeps.images).setTag(command)
    case 'describeImage':
      return describeImage(machineDeps.images, command)
    default:
      return `"${command.type}" is not about machines`
  }
}
