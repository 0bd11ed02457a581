// Whether a machine does its job, and whether its kubelet can run pods and report them.

import type { Node } from '../../../api/generated/core-v1'
import type { PodDisruptionBudget } from '../../../api/generated/policy-v1'
import { isReady, lacksPodNetwork, readyCondition } from '../../../api/machinery/conditions'
import { selectorMatches } from '../../../api/machinery/selectors'
import { isPodActive } from '../../../api/workloads/pod-phase'
import type { Cause } from '../../../lab/diagnosis/causes'
import type { Verdict, Wait } from '../../../lab/diagnosis/diagnosis'
import { peerFilter } from '../../../lab/machine-roles'
import type { MachineState } from '../../../lab/state'
import { seconds } from '../../../sim/time'
import type { DiagnosisContext } from '../context'
import { fieldSource, machineSource, ok, stuck, waiting, worst } from '../verdict'
import { cloudRouteVerdict } from './cloud-routes'
import { controlPlaneOf, cutLink } from './control-plane'
import { kubeletServerVerdict, mappingRemark } from './node-setup'
import { networkAgentVerdict, podNetworkVerdict } from './pod-network'
import { probeVerdict, processVerdict } from './process-faults'
import { outlookOf, willHavePower } from './processes'
import { slowAmong, slowInControlPlane, slowMachineRemark, slowSource } from './slow-machines'

/** A kubelet that can reach the API has a Ready Node this long after its start or a repair. */
const joinTime = seconds(90)

export function machineVerdict(context: DiagnosisContext, id: string): Verdict {
  const { cause } = controlPlaneOf(context).verdict
  const origin = cause && 'origin' in cause ? cause.origin : undefined
  // The control plane's entry already has this cause, so a result states it only once.
  if (origin?.alike.includes(id)) {
    const { process, isReturning, fault } = origin
    const down = { type: 'processDown', machine: id, process, isReturning, fault } as const
    return { ...stuck(down, machineSource(id)), via: 'control-plane' }
  }
  const machine = context.machine(id)
  const isNode = !machine || machine.role === 'worker' || hasKubelet(context, machine)
  const own = isNode ? nodeTrouble(context, id) : powerVerdict(context, machine)
  if (own?.cause?.type === 'noPodNetwork') return networkAgentVerdict(context, id) ?? own
  // A Node is NotReady, too, if its API server listens on another port.
  const isExplained = own && own.cause?.type !== 'notReady' && own.cause?.type !== 'joining'
  const probe = !isExplained && probeVerdict(context, id)
  if (probe) return probe
  if (own && (machine?.power !== 'on' || own.state === 'stuck')) return own
  const others = machine
    ? [
        componentVerdict(context, machine),
        linkVerdict(context, machine),
        isNode && forwardingVerdict(context, id),
        !own && cloudRouteVerdict(context, id),
      ]
    : []
  return (
    worst([...others, own, pressureVerdict(context, context.node(id))]) ??
    podNetworkVerdict(context, id) ??
    drainRemark(context, id) ??
    mappingRemark(context, id) ??
    slowMachineRemark(context, id) ??
    ok
  )
}

const hasKubelet = ({ machinery }: DiagnosisContext, { role }: MachineState) =>
  role === 'master' && !machinery?.isHosted

/** Returns why a node can't run pods, or can't report them. Undefined if it can. */
export const nodeTrouble = (context: DiagnosisContext, id: string): Verdict | undefined =>
  context.once(findNodeTrouble, id)

function findNodeTrouble(context: DiagnosisContext, id: string): Verdict | undefined {
  const { machinery } = context
  const machine = context.machine(id)
  const node = context.node(id)
  const source = machineSource(id)
  if (!machinery) return node && !isReady(node) ? reportedVerdict(context, id) : undefined
  if (!machine) {
    const cause: Cause = { type: 'noMachine', machine: id }
    // The cloud controller manager deletes the Node of an instance that is gone.
    const isRemoved = !node || (node.spec?.providerID && machinery.state.provider?.api === 'ok')
    const { controllers, masters } = controlPlaneOf(context)
    const isCloudCutOff = node && masters.every((one) => isIsolated(context, context.machine(one)!))
    const isStuck = !isRemoved || isCloudCutOff || controllers?.state === 'stuck'
    return isStuck ? stuck(cause, source) : { ...waiting(cause, 'controller'), source }
  }
  if (machine.isReset) return stuck({ type: 'reset', machine: id }, source)
  const local =
    powerVerdict(context, machine) ?? processVerdict(context, id, ['runtime', 'kubelet'])
  if (local?.state === 'stuck') return local
  const { store } = controlPlaneOf(context)
  // While no API server can write, nothing is evicted, so a kubelet that reaches no API doesn't make its pods lost.
  if (store && !(machine.role === 'worker' && isIsolated(context, machine)))
    return local ?? (isReady(node) ? undefined : store)
  const access = apiAccess(context, machine) ?? kubeletServerVerdict(context, id)
  if (!isReady(node)) return worst([local, access]) ?? reportedVerdict(context, id)
  // Some heartbeats still get through to a slow control plane, so the Node may stay Ready.
  return worst([local, access?.cause?.type !== 'slowControlPlane' && access])
}

function powerVerdict(context: DiagnosisContext, { id, power }: MachineState): Verdict | undefined {
  const source = machineSource(id)
  if (power === 'on') return undefined
  if (power === 'booting') return { ...waiting({ type: 'booting', machine: id }, 'boot'), source }
  if (power === 'shutting-down') {
    return { ...waiting({ type: 'shuttingDown', machine: id }, 'shutdown'), source }
  }
  const cause: Cause = { type: 'off', machine: id, isNodeReady: isReady(context.node(id)) }
  return willHavePower(context, id) ? { ...waiting(cause, 'boot'), source } : stuck(cause, source)
}

/** Returns why a machine's kubelet and kube-proxy can't reach the API. Undefined if they can. */
export function apiAccess(context: DiagnosisContext, machine: MachineState): Verdict | undefined {
  const { id, role } = machine
  const { api, store, masters, endpoint } = controlPlaneOf(context)
  const cause: Cause = { type: 'cutOff', machine: id, isNodeReady: isReady(context.node(id)) }
  if (role === 'master') {
    // A master's kubelet uses the local API server.
    const link = !masters.includes(id) && cutLink(context, [id], masters)
    if (link) return stuck(cause, isIsolated(context, machine) ? machineSource(id) : link)
    return store ?? processVerdict(context, id, ['kube-apiserver'])
  }
  const link = cutLink(context, [id], endpoint ? [endpoint] : [])
  if (!link || (api?.state === 'stuck' && !isIsolated(context, machine))) return api
  return stuck(cause, isIsolated(context, machine) ? machineSource(id) : link)
}

/** Whether a machine reaches no other machine of the cluster. */
export function isIsolated(context: DiagnosisContext, { id }: MachineState): boolean {
  const cut = context.once(cutPeers).get(id)
  if (!cut) return false
  const { machines = [] } = context.machinery?.state ?? {}
  const isPeer = peerFilter(machines)
  const isApart = (other: MachineState) => other.id === id || !isPeer(other) || cut.has(other.id)
  return machines.every(isApart)
}

/** Whether a kubelet renews its Node's Lease, as it also does without a container runtime. */
export function sendsHeartbeats(context: DiagnosisContext, id: string): boolean {
  const machine = context.machine(id)
  if (!machine || outlookOf(context, id, 'kubelet') !== 'running') return false
  return (apiAccess(context, machine) ?? kubeletServerVerdict(context, id))?.state !== 'stuck'
}

/**
 * Returns the wait until a lost machine's Node is NotReady. Undefined if the Node keeps turning Ready again, because
 * only the direction from the API endpoint to the machine is cut, so that the kubelet's status reports still arrive.
 */
export function notReadyWait(context: DiagnosisContext, id: string): Wait | undefined {
  const lacksRuntime = outlookOf(context, id, 'runtime') !== 'running'
  if (lacksRuntime && sendsHeartbeats(context, id)) return { type: 'runtimeDown' }
  const { endpoint = '' } = controlPlaneOf(context)
  const isCut = (from: string, to: string) =>
    context.machine(from)?.links.some((link) => link.to === to && link.state === 'cut')
  const sends = outlookOf(context, id, 'kubelet') === 'running' && !isCut(id, endpoint)
  if (!sends || !isCut(endpoint, id)) {
    return { type: 'nodeNotReady', until: context.deadline('nodeNotReady', id) }
  }
  const disturbedAt = context.machinery?.disturbedAt() ?? Number.NEGATIVE_INFINITY
  return context.now < disturbedAt + joinTime ? { type: 'nodeNotReady' } : undefined
}

/** Explains a Node that isn't Ready although nothing is known to be wrong with its machine. */
function reportedVerdict(context: DiagnosisContext, machine: string): Verdict {
  const { machinery, now } = context
  const node = context.node(machine)
  const source = machineSource(machine)
  const { status, message = '', lastTransitionTime } = readyCondition(node) ?? {}
  const since = Math.max(
    context.timeOf(node?.metadata.creationTimestamp),
    machinery?.process(machine, 'kubelet')?.startedAt ?? Number.NEGATIVE_INFINITY,
    machinery?.process(machine, 'runtime')?.startedAt ?? Number.NEGATIVE_INFINITY,
    machinery?.disturbedAt() ?? Number.NEGATIVE_INFINITY,
  )
  const hasNoNetwork = status === 'False' && lacksPodNetwork(node)
  const isJoining = hasNoNetwork
    ? now < context.timeOf(lastTransitionTime) + joinTime / 3
    : now < since + joinTime
  const isDeleted = !node && machinery?.hasRegistered(machine)
  const slow = !isDeleted && status !== 'False' && slowNodeVerdict(context, machine, isJoining)
  if (slow) return slow
  if (isJoining && !isDeleted) return { ...waiting({ type: 'joining', machine }, 'boot'), source }
  if (!node) return stuck({ type: 'noNode', machine }, source)
  return stuck(
    { type: hasNoNetwork ? 'noPodNetwork' : 'notReady', machine, message },
    source,
    message,
  )
}

/** Blames a NotReady Node on a severely slow machine: its own, or one of the control plane. Undefined if none is. */
function slowNodeVerdict(
  context: DiagnosisContext,
  node: string,
  isJoining: boolean,
): Verdict | undefined {
  const own = slowAmong(context, (id) => id === node)
  const slow = own ?? slowInControlPlane(context)
  if (!slow) return undefined
  const cause: Cause = { type: 'slowHeartbeats', node, ...slow }
  const source = slowSource(slow)
  const { machinery } = context
  const startedAt = machinery?.process(node, 'kubelet')?.startedAt ?? 0
  const triesSince = Math.max(startedAt, machinery?.disturbedAt() ?? 0)
  const silentSince = context.timeOf(readyCondition(context.node(node))?.lastTransitionTime)
  // If nothing has changed since its Node became NotReady, the kubelet has already failed to get through.
  const mayJoin = isJoining && (!own || triesSince > silentSince)
  return mayJoin ? { ...waiting(cause, 'boot'), source } : stuck(cause, source)
}

function componentVerdict(context: DiagnosisContext, machine: MachineState): Verdict | undefined {
  const { id, role } = machine
  const { machinery } = context
  const hasEtcd = machinery?.state.etcd.some((one) => one.machine === id)
  // While no API server can write to etcd, a master's other components fail only as a consequence.
  const isServer = role === 'master' && !controlPlaneOf(context).store
  return processVerdict(context, id, [
    ...(hasEtcd ? ['etcd'] : []),
    ...(isServer ? ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] : []),
    ...(role === 'load-balancer' ? [role] : []),
    ...(machinery?.process(id, 'kube-proxy') ? ['kube-proxy'] : []),
  ])
}

/** Returns, by machine, the others to which or from which a link is cut. */
export function cutPeers({
  machinery,
}: DiagnosisContext): ReadonlyMap<string, ReadonlySet<string>> {
  const peers = new Map<string, Set<string>>()
  const add = (one: string, other: string) =>
    peers.set(one, (peers.get(one) ?? new Set()).add(other))
  for (const { id, links } of machinery?.state.machines ?? []) {
    for (const { to } of links.filter(({ state }) => state === 'cut')) {
      add(id, to)
      add(to, id)
    }
  }
  return peers
}

/** A cut link is reported on whichever of its two machines has more cut links. */
function linkVerdict(context: DiagnosisContext, machine: MachineState): Verdict | undefined {
  const cutOf = (id: string) => [...(context.once(cutPeers).get(id) ?? [])]
  const own = cutOf(machine.id)
  const others = own.filter((to) => context.machine(to) && cutOf(to).length <= own.length)
  if (others[0] === undefined) return undefined
  const source = { type: 'link', from: machine.id, to: others[0] } as const
  return stuck({ type: 'linkCut', machine: machine.id, others }, source)
}

function pressureVerdict(context: DiagnosisContext, node: Node | undefined): Verdict | undefined {
  const found = node?.status?.conditions?.find(
    ({ type, status }) => type.endsWith('Pressure') && status === 'True',
  )
  if (!node || !found) return undefined
  const machine = node.metadata.name
  const cause: Cause = { type: 'pressure', machine, condition: found.type }
  const until = context.deadline('pressureEnd', machine)
  const source = machineSource(machine)
  // The kubelet evicts pods until the resource is no longer short, and then waits for its transition period.
  const isEvicting = context.now < context.timeOf(found.lastTransitionTime) + joinTime
  return until !== undefined || isEvicting
    ? { ...waiting(cause, 'pressureEnd', until), source }
    : stuck(cause, source, found.message)
}

export function forwardingVerdict(context: DiagnosisContext, machine: string): Verdict | undefined {
  const isOff =
    context.machinery?.isForwardingOff(machine) &&
    context.objects.podsOn(machine).some(({ spec, status }) => !spec.hostNetwork && status?.podIP)
  return isOff ? stuck({ type: 'noForwarding', machine }, machineSource(machine)) : undefined
}

/** Finds a PodDisruptionBudget that would block the drain of a cordoned node. The node itself is still `ok`. */
function drainRemark(context: DiagnosisContext, machine: string): Verdict | undefined {
  if (!context.node(machine)?.spec?.unschedulable) return undefined
  const pods = context.objects.podsOn(machine).filter(isPodActive)
  const budget = context.objects
    .list<PodDisruptionBudget>('PodDisruptionBudget')
    .find(
      ({ metadata, spec, status }) =>
        status?.disruptionsAllowed === 0 &&
        pods.some(
          (pod) =>
            pod.metadata.namespace === metadata.namespace &&
            selectorMatches(spec?.selector, pod.metadata.labels),
        ),
    )
  if (!budget) return undefined
  const { desiredHealthy: needed = 0, currentHealthy: healthy = 0 } = budget.status ?? {}
  const source = fieldSource(budget, ['spec', 'minAvailable'], ['spec', 'maxUnavailable'])
  return {
    state: 'ok',
    cause: { type: 'drainBlocked', machine, budget: budget.metadata.name, needed, healthy },
    source,
  }
}
