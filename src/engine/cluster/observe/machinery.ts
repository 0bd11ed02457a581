// Reads what the diagnosis needs from the machines. It sends nothing and wakes no container.

import type { Pod } from '../../api/generated/core-v1'
import type { ApiServer } from '../../control-plane/apiserver/server'
import type { KubeScheduler } from '../../control-plane/scheduler/kube-scheduler'
import type { Machinery, PolicyBlock, ProcessFacts } from '../../explain/diagnosis/facts'
import { type CommandTypeOf, commandRoles } from '../../lab/commands/command-roles'
import { type ClusterSpec, managedOf } from '../../lab/spec/spec'
import { storageDriverOf } from '../../lab/spec/storage-driver'
import type { Kubelet } from '../../node/kubelet/kubelet'
import { kernelNetwork } from '../../node/network/kernel'
import type { KubeProxy } from '../../node/network/kube-proxy'
import { isOnLoopback } from '../../node/runtime/network/sockets'
import { queueOf } from '../../node/runtime/resources/stats'
import { runtimeProcess } from '../../node/runtime/runtime-kind'
import { type Shim, shimName } from '../../node/runtime/shim'
import type { Machine } from '../../sim/machine'
import type { Simulation } from '../../sim/simulation'
import { type Micros, minutes } from '../../sim/time'
import { type Systemd, systemdName } from '../../terminal-tools/login/systemd'
import { peekSysctl } from '../../userland/linux/kernel'
import { forwardingSysctls } from '../../userland/linux/sysctls'
import type { LocalPorts } from '../../userland/net/local-ports'
import { masterNames } from '../addresses'
import { masterComponentNames } from '../control-plane/images'
import { type RequestObserver, serviceRulesOf } from '../traffic/request-observer'
import { lacksRoute, reachesProvider } from './cloud-routes'
import { hiddenFiles } from './hidden-files'
import { runtimeOf } from './inspection'
import { localImageAdvice } from './local-image-advice'
import { containerLogTail, processLogTail } from './log-tails'
import { leaderInspectors, programOf } from './programs'
import { setupFacts } from './setup-facts'
import { staticPodFacts } from './static-pod-facts'

export interface MachinerySources {
  readonly sim: Simulation
  readonly spec: ClusterSpec
  readonly requests: RequestObserver
  readonly localPorts: LocalPorts
}

/** The faults that interrupt no component. */
const podFaults: readonly string[] = [
  'crashContainer',
  'setRegistry',
  'slowAttach',
] satisfies CommandTypeOf<'fault'>[]
/** The steps after which components retry: the user's faults and repairs, and etcd's elections. */
const disturbances = new Set([
  ...Object.entries(commandRoles).flatMap(([type, role]) =>
    role === 'neither' || podFaults.includes(type) ? [] : type,
  ),
  'elect',
  'markHealthy',
  'initCluster',
])
/** Every component has retried by then. */
const disturbanceAgeMax = minutes(6)
const staticPodNames: readonly string[] = masterComponentNames(false)
/** The exit codes of SIGKILL and SIGTERM. */
const signalCodes = [137, 143]

export function machineryOf(sources: MachinerySources, state: Machinery['state']): Machinery {
  const { sim, spec } = sources
  const machineOf = ({ spec }: Pod) => sim.machine(spec.nodeName ?? '')
  const sandboxes = new Map<Machine, ReturnType<typeof sandboxesOn>>()
  const summariesOf = (pod: Pod) => {
    const machine = machineOf(pod)
    const kubelet = machine && programOf<Kubelet>(machine, 'kubelet')
    return kubelet?.containerSummaries(pod.metadata.uid ?? '') ?? []
  }
  const summaryOf = (pod: Pod, container: string) =>
    summariesOf(pod).find(({ name }) => name === container)
  const sandboxOf = (pod: Pod) => {
    const machine = machineOf(pod)
    if (machine && !sandboxes.has(machine)) sandboxes.set(machine, sandboxesOn(machine))
    return machine && sandboxes.get(machine)?.get(pod.metadata.uid ?? '')
  }
  const runningIn = (pod: Pod) =>
    sandboxOf(pod)?.containers.filter(({ exited }) => !exited.done) ?? []
  let disturbedAt: Micros | undefined
  return {
    state,
    ...setupFacts(sim, sources.localPorts),
    hasRegistered: (id) => programOf<Kubelet>(sim.machine(id), 'kubelet')?.hasRegistered === true,
    causes: sim.causes,
    isHosted: spec.hosted,
    repairsMasters: managedOf(spec) !== 'plain',
    installer: spec.installer,
    makesCalls: spec.calls === true,
    storageDriver: spec.storage ? storageDriverOf(spec).name : undefined,
    disturbedAt: () => (disturbedAt ??= latestDisturbance(sim)),
    process: (machine, name) => processFacts(sim.machine(machine), name),
    staticPod(id, name) {
      const machine = staticPodNames.includes(name) && sim.machine(id)
      return machine ? staticPodFacts(machine, name) : undefined
    },
    hasExpiredCertificate(master) {
      const server = programOf<Partial<ApiServer>>(sim.machine(master), 'kube-apiserver')
      const { notAfter = Number.POSITIVE_INFINITY } =
        server?.authenticator?.loadedCertificates.serving ?? {}
      return sim.epochMs * 1000 + sim.now > notAfter
    },
    isControllerOff: (name) =>
      leaderInspectors(sim, spec).manager?.disabled.includes(name) === true,
    jobRetryAt(key) {
      const left = leaderInspectors(sim, spec).jobBackoff?.(key)
      return left ? sim.now + left : undefined
    },
    isForwardingOff(id) {
      const machine = sim.machine(id)
      return (
        !!machine?.alive &&
        peekSysctl(machine.host(machine.bootOwner), forwardingSysctls.ipv4) === '0'
      )
    },
    lacksRoute: (id) => spec.provider === 'cloud' && lacksRoute(sim.machine(id)),
    reachesProvider: (id) => reachesProvider(sim, id),
    runs(pod) {
      const running = sandboxOf(pod)?.containers ?? []
      for (const { name } of pod.spec.containers) {
        if (!running.some(({ config, exited }) => config.name === name && !exited.done))
          return false
      }
      return true
    },
    hasAddress(pod, ip) {
      const machine = machineOf(pod)
      const pods = machine?.alive && kernelNetwork(machine.host(machine.bootOwner)).pods
      return pod.spec.hostNetwork === true || (!!pods && pods.get(ip)?.name === pod.metadata.name)
    },
    lastRun(pod, container, state) {
      const machine = machineOf(pod)
      const found =
        machine &&
        runtimeOf(machine)
          ?.diagnosePod(pod.metadata.uid ?? '', state)
          .get(container)
      return (
        found && {
          lastOutput: found.lastOutput,
          badScript: found.badScript,
          skippedWork: found.skippedWork,
          failedCalls: found.failedCalls,
          isGuessed: found.source === 'guessed',
        }
      )
    },
    logTail: (pod, name, state) =>
      containerLogTail(machineOf(pod), { podUid: pod.metadata.uid ?? '', name, state }),
    hiddenFiles: (pod, container, name) =>
      hiddenFiles(machineOf(pod), { podUid: pod.metadata.uid, container, name }),
    failedCalls: (pod, container) => sandboxOf(pod)?.callLogs.get(container)?.all ?? [],
    failsLiveness: (pod, container) =>
      !!summaryOf(pod, container)?.probes.some((one) => one.type === 'liveness' && !one.passing),
    isStopping: (pod) => runningIn(pod).some((one) => one.isTerminating),
    restartAt: (pod, container) => summaryOf(pod, container)?.backOffUntil,
    firstProbeTimer: (pod, container, type) =>
      summaryOf(pod, container)?.probes.find((one) => one.type === type)?.firstTimer,
    hasEverPassed: (pod, container, type) =>
      !!summaryOf(pod, container)?.probes.find((one) => one.type === type)?.history?.successBits,
    stopTimer(pod) {
      const timers = summariesOf(pod).flatMap(({ stopTimer }) => stopTimer ?? [])
      return timers.find(({ at }) => at !== undefined) ?? timers[0]
    },
    openPorts: (pod) =>
      (sandboxOf(pod)?.sockets.all ?? []).map((socket) => ({
        port: socket.port,
        protocol: socket.protocol.toUpperCase(),
        isLoopbackOnly: isOnLoopback(socket),
        routes: socket.routes,
      })),
    componentListens: (pod, port) =>
      sandboxOf(pod)?.containers.some(({ component }) => component?.listens(port)) === true,
    getsImage(id, image, mayPull) {
      const machine = sim.machine(id)
      const runtime = machine && runtimeOf(machine)
      return (mayPull ? runtime?.canPull(image) : runtime?.image(image) !== undefined) === true
    },
    localImageAdvice(id, image, pullPolicy) {
      const machine = sim.machine(id)
      const isLocal = machine && runtimeOf(machine)?.imageStore().isInDocker(image)
      return isLocal ? localImageAdvice(spec, image, pullPolicy) : undefined
    },
    slicesOn: (machine, service) => serviceRulesOf(sim.machine(machine))?.slices(service) ?? [],
    isSyncDue: (machine, service) =>
      programOf<Partial<KubeProxy>>(sim.machine(machine), 'kube-proxy')?.isSyncDue?.(service) ===
      true,
    policyBlock: (from, to, port, protocol) =>
      policyBlock(machineOf(to), { from, to, port, protocol }),
    requests: () => sources.requests.counts.list(sim.now) ?? [],
    hasTimedOut: (service, machine) => sources.requests.hasTimedOut(service, machine),
    queueOf: (pod) =>
      runningIn(pod)
        .map(({ cpu }) => queueOf(cpu))
        .find(Boolean),
    isRequeued: ({ metadata }) =>
      masterNames(spec).some((master) =>
        programOf<Partial<KubeScheduler>>(sim.machine(master), 'kube-scheduler')?.isRequeued?.(
          metadata.uid ?? '',
        ),
      ),
  }
}

/** Returns the newest sandbox of each pod on a machine, by the pod's UID. */
function sandboxesOn(machine: Machine) {
  const all = programOf<Shim>(machine, shimName)?.sandboxes.values() ?? []
  return new Map(Array.from(all, (sandbox) => [sandbox.podUid, sandbox]))
}

function latestDisturbance({ causes, now }: Simulation): Micros {
  for (let id = causes.lastId; id >= causes.firstId; id--) {
    const step = causes.step(id)
    if (!step || step.time < now - disturbanceAgeMax) break
    const isTakeover = step.object?.kind === 'Lease' && step.object.namespace === 'kube-system'
    if (isTakeover || disturbances.has(step.verb)) return step.time
  }
  return Number.NEGATIVE_INFINITY
}

function processFacts(machine: Machine | undefined, name: string): ProcessFacts | undefined {
  const process = machine && (name === 'runtime' ? runtimeProcess(machine) : machine.process(name))
  if (!machine || !process || process.startedAt < machine.powerSince) return undefined
  const { status, startedAt, endedAt } = process
  const server = name === 'kube-apiserver' ? (process.program as Partial<ApiServer>) : undefined
  const isRunning = status === 'running' && (!server || server.isServing === true)
  const code = process.exited.value ?? 0
  const hasFailed = code !== 0 && !signalCodes.includes(code)
  const willRestart = status !== 'running' && isRestartPending(machine, process.name)
  const isConnecting = status === 'running' && !isRunning
  const logTail = () =>
    hasFailed || isConnecting
      ? processLogTail(machine, process.name, hasFailed ? 'exited' : 'running')
      : undefined
  return { isRunning, startedAt, endedAt, hasFailed, willRestart, logTail }
}

/** A process belongs to a systemd unit, or else to a pod in kube-system. */
function isRestartPending(machine: Machine, name: string): boolean {
  const units = (machine.find(systemdName) as Systemd | undefined)?.units()
  const unit = units?.find((one) => one.program === name)
  if (unit) return unit.state === 'activating'
  const kubelet = programOf<Kubelet>(machine, 'kubelet')
  if (!kubelet) return units?.some((one) => one.state === 'activating') === true
  const uids = runtimeOf(machine)?.podUids() ?? []
  return uids.some((uid) => kubelet.containerSummaries(uid)?.some((one) => one.name === name))
}

interface Connection {
  readonly from: Pod
  readonly to: Pod
  readonly port: number
  readonly protocol: string
}

/** As on the real path, the destination's machine evaluates the policies of both ends. */
function policyBlock(
  machine: Machine | undefined,
  { from, to, port, protocol }: Connection,
): PolicyBlock | undefined {
  const table = machine?.alive ? kernelNetwork(machine.host(machine.bootOwner)).policies : undefined
  if (!table?.isActive || from === to) return undefined
  const [sender, receiver] = [from, to].map(
    ({ metadata: { namespace = '', name, labels = {} }, status }) => ({
      ip: status.podIP ?? '',
      pod: { namespace, name, labels },
    }),
  )
  if (!sender || !receiver) return undefined
  const destination = { port, protocol, target: receiver.pod }
  for (const direction of ['egress', 'ingress'] as const) {
    const [subject, peer] = direction === 'egress' ? [sender, receiver] : [receiver, sender]
    const verdict = table.evaluate(direction, subject.pod, peer, destination)
    if (verdict && verdict.allowedBy === undefined)
      return { direction, policies: verdict.isolatedBy }
  }
  return undefined
}
