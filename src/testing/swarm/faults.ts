import type { LabCommand } from '#engine/lab/commands/commands'
import type { Random } from '#engine/sim/random'
import { type Micros, millis, seconds } from '#engine/sim/time'
import { observerName } from '../checkers/observer'
import type { Scenario } from '../scenario/scenario'

/** Injects a fault. If the fault must be undone later, it schedules that by calling `heal`. */
export type SwarmFault = (
  c: Scenario,
  random: Random,
  heal: (after: Micros, undo: () => void) => void,
) => void

const controlPlaneProcesses = [
  'etcd',
  'kube-apiserver',
  'kube-controller-manager',
  'kube-scheduler',
] as const
const nodeProcesses = ['kubelet', 'kube-proxy', 'containerd'] as const

/** The kinds of fault that the swarm injects. Each run enables a random half of them. */
export const faults: Readonly<Record<string, SwarmFault>> = {
  powerOffAbrupt: (c, random, heal) => powerOff(c, random, heal, 'abrupt'),
  powerOffGraceful: (c, random, heal) => powerOff(c, random, heal, 'graceful'),
  isolate(c, random, heal) {
    const machine = anyMachine(c, random)
    tryCommand(c, { type: 'isolate', machine, from: 'all' })
    heal(randomDuration(random), () => tryCommand(c, { type: 'reconnect', machine }))
  },
  isolateFromPeers(c, random, heal) {
    const machine = anyMaster(c, random)
    tryCommand(c, { type: 'isolate', machine, from: 'peers' })
    heal(randomDuration(random), () => tryCommand(c, { type: 'reconnect', machine }))
  },
  cutOneWay(c, random, heal) {
    const [from, to] = twoMachines(c, random)
    tryCommand(c, { type: 'cutLink', from, to })
    heal(randomDuration(random), () => tryCommand(c, { type: 'healLink', from, to }))
  },
  loseMessages: (c, random, heal) =>
    degradeLinks(c, random, heal, { lossPermille: random.between(50, 500) }),
  slowLinks: (c, random, heal) =>
    degradeLinks(c, random, heal, { extraLatencyMicros: millis(random.between(5, 800)) }),
  killControlPlane(c, random) {
    const process = controlPlaneProcesses[random.below(controlPlaneProcesses.length)] as string
    tryCommand(c, { type: 'crashProcess', machine: anyMaster(c, random), process })
  },
  killNodeProcess(c, random) {
    const process = nodeProcesses[random.below(nodeProcesses.length)] as string
    tryCommand(c, { type: 'crashProcess', machine: anyNode(c, random), process })
  },
  slowDisk(c, random, heal) {
    const machine = c.sim.machine(anyNode(c, random))
    if (!machine) return
    machine.disk.slowness = random.between(10, 1_000)
    heal(randomDuration(random), () => {
      machine.disk.slowness = 1
    })
  },
  crashContainer(c, random) {
    const running = c.sim.machines.flatMap(({ id }) => containersOn(c, id))
    const pod = running[random.below(Math.max(1, running.length))]
    if (pod) tryCommand(c, { type: 'crashContainer', ...pod })
  },
  restartBalancer(c) {
    tryCommand(c, { type: 'crashProcess', machine: 'lb-1', process: 'load-balancer' })
  },
}

/**
 * Undoes all faults: powers on and reconnects every machine, and restores disks and the cloud API.
 */
export function healAll(c: Scenario): void {
  if (c.state.provider) tryCommand(c, { type: 'setCloudApi', state: 'ok' })
  for (const machine of c.sim.machines) {
    machine.disk.slowness = 1
    tryCommand(c, { type: 'reconnect', machine: machine.id })
    if (machine.power !== 'on') tryCommand(c, { type: 'powerOn', machine: machine.id })
  }
}

/**
 * Performs a lab command and ignores its error, because a random command may not apply in the
 * current state.
 */
export function tryCommand(c: Scenario, command: LabCommand): void {
  c.tryPerform(command)
}

export const randomDuration = (random: Random): Micros => millis(random.between(500, 25_000))

export function pick<T>(random: Random, from: readonly T[]): T {
  return from[random.below(from.length)] as T
}

const machinesWithPrefix = (c: Scenario, ...prefixes: readonly string[]): string[] =>
  c.sim.machines.map(({ id }) => id).filter((id) => prefixes.some((p) => id.startsWith(p)))

export const anyMaster = (c: Scenario, random: Random): string =>
  pick(random, machinesWithPrefix(c, 'master-'))
export const anyNode = (c: Scenario, random: Random): string =>
  pick(random, machinesWithPrefix(c, 'master-', 'worker-'))
const anyMachine = (c: Scenario, random: Random): string =>
  pick(random, machinesWithPrefix(c, 'master-', 'worker-', 'lb-'))

function twoMachines(c: Scenario, random: Random): [string, string] {
  const from = anyMachine(c, random)
  const others = machinesWithPrefix(c, 'master-', 'worker-', 'lb-').filter((id) => id !== from)
  return [from, pick(random, others)]
}

function powerOff(
  c: Scenario,
  random: Random,
  heal: (after: Micros, undo: () => void) => void,
  how: 'abrupt' | 'graceful',
): void {
  const machine = anyMachine(c, random)
  tryCommand(c, { type: 'powerOff', machine, how })
  // A quarter of the machines stay off long enough for their pods to be evicted.
  const downtime = random.chance(250) ? seconds(random.between(60, 90)) : randomDuration(random)
  heal(downtime, () => tryCommand(c, { type: 'powerOn', machine }))
}

function degradeLinks(
  c: Scenario,
  random: Random,
  heal: (after: Micros, undo: () => void) => void,
  fault: { readonly lossPermille?: number; readonly extraLatencyMicros?: Micros },
): void {
  const victim = c.sim.machine(anyMachine(c, random))
  const others = c.sim.machines.filter(({ id }) => id !== observerName && id !== victim?.id)
  const set = (linkFault: typeof fault | undefined) => {
    for (const other of others) {
      if (!victim || c.sim.links.fault(victim, other)?.cut) continue
      c.sim.links.setFault(victim, other, linkFault)
      c.sim.links.setFault(other, victim, linkFault)
    }
  }
  set(fault)
  heal(randomDuration(random), () => set(undefined))
}

interface PodContainers {
  pods: readonly {
    sandboxes: readonly { config: { name: string; namespace: string }; ready: boolean }[]
  }[]
}

function containersOn(c: Scenario, machine: string): { namespace: string; pod: string }[] {
  const runtime = c.sim.machine(machine)?.process('containerd')
  if (runtime?.status !== 'running') return []
  const inspection = runtime.program.inspect?.() as PodContainers | undefined
  return (inspection?.pods ?? []).flatMap(({ sandboxes }) => {
    const ready = sandboxes.find((sandbox) => sandbox.ready)
    return ready ? [{ namespace: ready.config.namespace, pod: ready.config.name }] : []
  })
}
