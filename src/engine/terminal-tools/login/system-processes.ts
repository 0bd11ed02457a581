// The processes of a machine's services and containers, as its root PID namespace shows them.

import { argvOf } from '../../node/runtime/command'
import type { RunningContainer } from '../../node/runtime/container'
import type { SystemProcesses } from '../../node/runtime/container-options'
import { resolveContainerUser } from '../../node/runtime/container-user'
import { type Cri, criServiceName } from '../../node/runtime/cri'
import { noPid } from '../../node/runtime/resources/memory-cgroup'
import { runtimeKinds } from '../../node/runtime/runtime-kind'
import { type Shim, type ShimSandbox, shimName } from '../../node/runtime/shim'
import type { MachineHost, ProcessEnv } from '../../sim/process'
import type { Micros } from '../../sim/time'
import { machineFiles } from '../../userland/files/machine-files'
import { root } from '../../userland/files/user'
import type { Mounts } from '../../userland/files/walk'
import type { Socket } from '../../userland/net/network'
import { hardwareOf, lacksCapability } from '../../userland/shell/hardware'
import type { ListedProcess } from '../../userland/shell/listed-process'
import { initialNamespaceIds } from '../../userland/shell/namespaces'
import type { Computer } from '../../userland/shell/process'
import type { UnixProcess } from '../../userland/shell/running-process'
import { ignoredByDefault, type Signal } from '../../userland/shell/signals'
import { type Sshd, sessionProcessName } from './sshd'
import { systemdOf, type UnitState } from './systemd'

/** Typical use of the services on an idle machine, by unit name: millicores and MiB. */
const serviceUse: { readonly [unit: string]: readonly [millis: number, mebibytes: number] } = {
  kubelet: [14, 88],
  containerd: [6, 58],
  crio: [6, 58],
  'cri-dockerd': [6, 42],
}
const smallServiceUse = [0, 9] as const
const pauseUser = { uid: 65_535, gid: 65_535 }

type Fields = Pick<ListedProcess, 'pid' | 'args' | 'startedAt' | 'signal'> & Partial<ListedProcess>

function daemon(computer: Computer, fields: Fields): ListedProcess {
  const idle = { cpuTime: 0, cpuRate: 0, isRunnable: false, allocatedBytes: 0 }
  const session = { parent: 1, group: fields.pid, terminal: undefined }
  return { computer, files: { user: root }, ...idle, ...session, ...fields }
}

/** Returns the `signal` method of a process that shuts down on every signal that it can catch. */
const exitOnSignal =
  (process: { terminate(): void; kill(): void }) =>
  (signal: Signal): void => {
    if (signal === 'KILL') process.kill()
    else if (!ignoredByDefault.has(signal)) process.terminate()
  }

function typicalUse(name: string, age: Micros): Partial<ListedProcess> {
  const [millis, mebibytes] = serviceUse[name] ?? smallServiceUse
  const cpuRate = millis / 1_000
  return { cpuRate, cpuTime: Math.round(age * cpuRate), allocatedBytes: mebibytes * 2 ** 20 }
}

function serviceProcess(computer: Computer, unit: UnitState): ListedProcess[] {
  const { program, process, pid, args, since: startedAt } = unit
  if (process?.status !== 'running' || args.length === 0) return []
  const use = typicalUse(program, computer.now() - startedAt)
  return [daemon(computer, { pid, args, startedAt, signal: exitOnSignal(process), ...use })]
}

/** Returns a pod's shim and its pause process. If either dies, the sandbox stops. */
function sandboxProcesses(computer: Computer, host: MachineHost, [id, sandbox]: SandboxEntry) {
  const stop = () => void host.find<Cri>(criServiceName)?.stopPodSandbox(id)
  const signal = exitOnSignal({ terminate: stop, kill: stop })
  const { pid, startedAt } = sandbox
  const kind = Object.values(runtimeKinds).find(({ process }) => host.process(process))
  const args = (kind ?? runtimeKinds.containerd).monitorCommand(id).split(' ')
  const pause = { pid: pid + 1, parent: pid, args: ['/pause'], files: { user: pauseUser } }
  return [
    daemon(computer, { pid, args, startedAt, signal, ...typicalUse('shim', 0) }),
    daemon(computer, { ...pause, startedAt, signal }),
  ] as const
}

type SandboxEntry = readonly [id: string, sandbox: ShimSandbox]

/** Returns the one process of a container whose programs are native, or not in memory. */
function mainProcess(computer: Computer, container: RunningContainer, parent: number) {
  const { image, config, startedAt } = container
  const owner = resolveContainerUser(config, image)
  const { cpuMicros, cpuMillis } = container.cpu.usage
  const argv = argvOf(image, config)
  return daemon(computer, {
    pid: container.machinePidOf(noPid),
    parent,
    args: argv.length > 0 ? argv : [container.commandOf(1)],
    startedAt,
    files: { user: owner.ok ? owner.user : root },
    cpuTime: cpuMicros,
    cpuRate: cpuMillis / 1_000,
    allocatedBytes: container.memory.allocatedBytes,
    signal: exitOnSignal(container),
  })
}

function containerProcesses(computer: Computer, container: RunningContainer, shimPid: number) {
  const processes = container.loadedProcesses
  if (processes.length === 0) return [mainProcess(computer, container, shimPid)]
  const outerPid = (pid: number) =>
    processes.some((process) => process.pid === pid) ? container.machinePidOf(pid) : shimPid
  return processes.map((process: UnixProcess) =>
    daemon(computer, {
      pid: outerPid(process.pid),
      parent: outerPid(process.parent),
      group: outerPid(process.group),
      args: process.args,
      startedAt: process.startedAt,
      files: process.files,
      cpuTime: process.cpuTime,
      cpuRate: process.cpuRate,
      isRunnable: process.isRunnable,
      allocatedBytes: container.memory.bytesOf(process.pid),
      inContainer: process,
      signal: (signal) => process.signal(signal),
    }),
  )
}

/** Returns the machine's shim. Undefined on a machine without a container runtime. */
export function shimOf(host: MachineHost): Shim | undefined {
  const process = host.process(shimName)
  return process?.status === 'running' ? (process.program as Shim) : undefined
}

/** Returns the PID of a control-plane component that runs in a container, or 0 if none does. */
export function componentPid(host: MachineHost, name: string): number {
  const containers = [...(shimOf(host)?.sandboxes.values() ?? [])].flatMap((pod) => pod.containers)
  const found = containers.find(({ component, config }) => component && config.name === name)
  return found?.machinePidOf(noPid) ?? 0
}

/** Returns the listening sockets of the `hostNetwork` pods, with the machine's PIDs. */
export function hostNetworkSockets(host: MachineHost): Socket[] {
  const shim = shimOf(host)
  if (!shim) return []
  const pods = [...shim.sandboxes.values()].filter(({ sockets }) => sockets === shim.hostSockets)
  return pods.flatMap(({ sockets, containers }) =>
    sockets.all.flatMap(({ protocol, address, port, pid, owner }) => {
      const container = containers.find((each) => each === owner)
      if (!container) return []
      const program = container.commandOf(pid)
      return { protocol, address, port, pid: container.machinePidOf(pid), daemon: program }
    }),
  )
}

/** Translates the owner of a process in a user namespace to the machine's IDs. */
function withHostIds(process: ListedProcess, firstHostId: number | undefined): ListedProcess {
  if (!firstHostId) return process
  const { uid, gid } = process.files.user
  const user = { uid: uid + firstHostId, gid: gid + firstHostId }
  return { ...process, firstHostId, files: { user } }
}

/** Returns the machine's mounts, with the viewer's `/proc`, `/sys` and `/dev`. */
function machineMounts(viewer: Computer, env: ProcessEnv): Mounts {
  const own = [...viewer.files.table].filter(([at]) => /^\/(proc|sys|dev)(\/|$)/.test(at))
  return new Map([...machineFiles(env).table, ...own])
}

/** Implements `Computer.systemProcesses` for a machine or a `hostPID` container. */
export const systemProcesses: SystemProcesses = (computer, env, wakesContainers) => {
  const { host } = env
  const startedAt = hardwareOf(computer).bootedAt
  const init = { pid: 1, parent: 0, args: ['/usr/lib/systemd/systemd', '--system'], startedAt }
  const services = [
    daemon(computer, { ...init, signal: () => {}, ...typicalUse('systemd', 0) }),
    ...(systemdOf(host)?.units() ?? []).flatMap((unit) => serviceProcess(computer, unit)),
  ]
  const pods = [...(shimOf(host)?.sandboxes ?? [])].flatMap((entry) => {
    const [, { containers, pid, firstHostId }] = entry
    if (wakesContainers) for (const container of containers) container.wake()
    const running = containers.filter(({ exited }) => !exited.done)
    const [shim, pause] = sandboxProcesses(computer, host, entry)
    const inPod = [pause, ...running.flatMap((each) => containerProcesses(computer, each, pid))]
    return [shim, ...inPod.map((process) => withHostIds(process, firstHostId))]
  })
  const owner = host.process(sessionProcessName) ?? host.process('sshd')
  const sessions = owner?.status === 'running' ? (owner.program as Sshd).computer : undefined
  const canTrace = !lacksCapability(computer, 'SYS_PTRACE')
  const rootMounts = canTrace ? () => machineMounts(computer, env) : undefined
  const namespaces = canTrace ? { ids: initialNamespaceIds, hostname: env.self.machine } : undefined
  return [
    ...services.map((service) => ({ ...service, rootMounts, namespaces })),
    ...pods,
    ...(sessions?.processes.all ?? []),
  ].filter(({ pid }) => !computer.processes.find(pid))
}
