// Reads the internal state of machines and pods for the page, without affecting the run.
import type { Pod } from '../../api/generated/core-v1'
import { splitKey } from '../../api/object'
import { creationCause, writeOf } from '../../client/causes'
import type { Inspectors } from '../../control-plane/controllers/context'
import type { EtcdMember } from '../../control-plane/etcd/member'
import type { DecisionReport } from '../../control-plane/scheduler/decision-log'
import type { KubeScheduler } from '../../control-plane/scheduler/kube-scheduler'
import type {
  ContainerInspection,
  EtcdInspection,
  InspectedDecision,
  Inspection,
  InspectRequest,
  MachineInspection,
  PodInspection,
} from '../../lab/inspections/inspection'
import type { ClusterSpec } from '../../lab/spec/spec'
import type { Kubelet } from '../../node/kubelet/kubelet'
import { describeRun } from '../../node/runtime/container-diagnosis'
import type { Containerd } from '../../node/runtime/containerd'
import { runtimeProcess } from '../../node/runtime/runtime-kind'
import { type Shim, shimName } from '../../node/runtime/shim'
import type { Machine } from '../../sim/machine'
import type { Simulation } from '../../sim/simulation'
import { memberOn, newestMember } from '../etcd-members'
import { inspectUserChanges } from '../user-changes'
import { contentsOf } from './container-contents'
import { leaderInspectors, programOf } from './programs'
import { inspectService } from './service-rules'

export function runtimeOf(machine: Machine): Containerd | undefined {
  const process = runtimeProcess(machine)
  return process?.status === 'running' ? (process.program as Containerd) : undefined
}

function etcdInspection(etcd: EtcdMember): EtcdInspection {
  const member = etcd.inspect()
  const machineOf = (nodeId: number) => etcd.machineOf(nodeId)
  const { durable, role, term } = member
  return {
    ...etcd.identity,
    dbBytes: etcd.size.bytes,
    dbBytesInUse: etcd.size.bytesInUse,
    quotaBytes: etcd.size.quotaBytes,
    alarms: [...new Set(etcd.alarms.map(({ type }) => type))],
    members: etcd.members.map(({ id, name, machine, peerUrls, isLearner }) => {
      return { id, name, machine, peerUrls, isLearner, isStarted: name !== '' }
    }),
    term,
    votedFor: durable.term === term ? machineOf(durable.vote) : '',
    role,
    leader: machineOf(member.leaderId),
    commitIndex: member.commitIndex,
    appliedIndex: member.appliedIndex,
    lastIndex: member.lastIndex,
    snapshotIndex: member.snapshotIndex,
    revision: member.revision,
    compactRevision: member.compactRevision,
    keys: member.keys,
    voters: etcd.voters.map(({ machine }) => machine),
    progress: member.progress.map(({ id, ...progress }) => ({
      machine: machineOf(id),
      ...progress,
    })),
  }
}

function inspectMachine(machine: Machine, inspectors: Inspectors): MachineInspection {
  const heartbeatDeadline = inspectors.heartbeatDeadline?.(machine.id)
  const member = memberOn(machine)
  const runtime = runtimeOf(machine)
  return {
    kind: 'machine',
    machine: machine.id,
    processes: machine.processes.map(({ name, status, startedAt, restarts }) => ({
      name,
      state: status,
      startedAt,
      restarts,
    })),
    disk: { files: machine.disk.list('').length, unsynced: machine.disk.unsynced },
    images: (runtime?.images() ?? []).map(({ names, sizeBytes }) => ({
      name: names[0] ?? '',
      bytes: sizeBytes,
    })),
    ...(heartbeatDeadline && { heartbeatDeadline }),
    ...(member ? { etcd: etcdInspection(member) } : {}),
  }
}

/** The most recent decision about a pod (`namespace/name`) among all running schedulers. */
function decisionAbout(sim: Simulation, pod: string): InspectedDecision | undefined {
  let latest: (DecisionReport & InspectedDecision) | undefined
  for (const machine of sim.machines) {
    for (const { name } of machine.processes) {
      if (!name.startsWith('kube-scheduler')) continue
      // A process that is starting, or failing to start, isn't a scheduler yet.
      const decision = programOf<Partial<KubeScheduler>>(machine, name)?.decision?.(pod)
      if (!decision || (latest && decision.at <= latest.at)) continue
      latest = { ...decision, machine: machine.id }
    }
  }
  if (!latest) return undefined
  const { pod: _pod, uid: _uid, ...decision } = latest
  return decision
}

interface PodLocation {
  readonly machine: Machine
  readonly uid: string
}

/**
 * Finds the machine whose container runtime has a pod of this name. Prefers the pod with the given
 * UID, and falls back to a leftover pod with the same name.
 */
export function locatePod(
  sim: Simulation,
  namespace: string,
  name: string,
  preferredUid: string | undefined,
): PodLocation | undefined {
  const locations = sim.machines.flatMap((machine) => {
    const uids = runtimeOf(machine)?.uidsOf(namespace, name) ?? []
    return uids.map((uid): PodLocation => ({ machine, uid }))
  })
  return locations.find(({ uid }) => uid === preferredUid) ?? locations.at(-1)
}

/**
 * The pod's containers as the kubelet reports them, or as the container runtime does while the
 * kubelet is down.
 */
function containersAt({ machine, uid }: PodLocation): readonly ContainerInspection[] {
  const diagnoses = runtimeOf(machine)?.diagnosePod(uid)
  const fromKubelet = programOf<Kubelet>(machine, 'kubelet')?.containerSummaries(uid)
  const containers =
    fromKubelet ?? [...(diagnoses?.keys() ?? [])].map((name) => ({ name, probes: [] }))
  const stats = runtimeOf(machine)
    ?.stats()
    .pods.find((pod) => pod.uid === uid)
  return containers.map((container) => {
    const { source, lastOutput } = diagnoses?.get(container.name) ?? {}
    const used = stats?.containers.find(({ name }) => name === container.name)
    const throttledPercent = Math.round(used?.throttling.recentPercent ?? 0)
    const running = runtimeOf(machine)?.runningContainer(uid, container.name)
    return {
      ...container,
      ...describeLatestRun(machine, uid, container.name),
      ...(used && { usage: { cpu: Math.round(used.cpuMillis), memory: used.workingSetBytes } }),
      ...(lastOutput && { lastOutput }),
      ...(running && { contents: contentsOf(machine, running) }),
      ...(source && { source }),
      ...(throttledPercent > 0 && { throttledPercent }),
    }
  })
}

/** Reads a pod (`namespace/name`) from etcd. Undefined if it doesn't exist, or no member runs. */
export function storedPod(sim: Simulation, spec: ClusterSpec, pod: string): Pod | undefined {
  const stored = newestMember(sim, spec)?.peek(`/registry/pods/${pod}`)
  return stored?.find(({ key }) => key.endsWith(`/${pod}`))?.value as Pod | undefined
}

function inspectPod(
  sim: Simulation,
  spec: ClusterSpec,
  namespace: string,
  name: string,
): PodInspection | undefined {
  const pod = storedPod(sim, spec, `${namespace}/${name}`)
  const location = locatePod(sim, namespace, name, runtimeUidOf(pod))
  if (!pod && !location) return undefined
  const decision = decisionAbout(sim, `${namespace}/${name}`)
  const creation = pod && sim.causes.step(creationCause(sim.causes, pod).steps[0] ?? 0)
  const created = creation && (writeOf(creation)?.after as Pod | undefined)
  return {
    kind: 'pod',
    ...(location ? { machine: location.machine.id } : {}),
    containers: location ? containersAt(location) : [],
    ...(decision ? { decision } : {}),
    ...(created?.spec.nodeName ? { isPreassigned: true } : {}),
  }
}

/**
 * The UID under which a pod runs on its machine. For a mirror pod, that is the static pod's UID
 * from the `config.hash` annotation.
 */
export function runtimeUidOf(pod: Pod | undefined): string | undefined {
  return pod?.metadata.annotations?.['kubernetes.io/config.hash'] ?? pod?.metadata.uid
}

type ContainerCompletionRequest = Extract<InspectRequest, { readonly container: string }>

function completeInContainer(
  sim: Simulation,
  { pod, container, line }: ContainerCompletionRequest,
): Inspection | undefined {
  const { namespace, name } = splitKey(pod)
  const location = locatePod(sim, namespace, name, undefined)
  const completion =
    location && runtimeOf(location.machine)?.completionContext(location.uid, container, line)
  return completion && { kind: 'completion', from: completion.from, words: completion.candidates }
}

/**
 * Returns the internal state of a machine or a pod, a summary of the cause record, or the Tab
 * completions in a container. Undefined if the target doesn't exist.
 */
export function inspect(
  sim: Simulation,
  spec: ClusterSpec,
  request:
    | ContainerCompletionRequest
    | Extract<
        InspectRequest,
        { readonly kind: 'autoscaler' | 'machine' | 'pod' | 'service' | 'userChanges' }
      >,
): Inspection | undefined {
  if (request.kind === 'completion') return completeInContainer(sim, request)
  if (request.kind === 'pod') return inspectPod(sim, spec, request.namespace, request.name)
  if (request.kind === 'service') {
    return inspectService(sim, spec, `${request.namespace}/${request.name}`)
  }
  if (request.kind === 'autoscaler') {
    const report = leaderInspectors(sim, spec).autoscaler?.(`${request.namespace}/${request.name}`)
    return report && { kind: 'autoscaler', ...report }
  }
  if (request.kind === 'userChanges') return inspectUserChanges(sim.causes)
  const machine = sim.machine(request.machine)
  return machine && inspectMachine(machine, leaderInspectors(sim, spec))
}

/** Undefined if the container has had no run. */
function describeLatestRun(machine: Machine, podUid: string, name: string) {
  const [runtime, shim] = [runtimeOf(machine), programOf<Shim>(machine, shimName)]
  const run = runtime?.pod(podUid).containers.findLast(({ config }) => config.name === name)
  return run && runtime && shim && describeRun(run, shim, runtime.imageStore())
}
