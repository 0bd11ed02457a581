// Finds what a cluster still lacks after a fault. Every function only reads the present.
import type { Job } from '../../api/generated/batch-v1'
import type { Pod } from '../../api/generated/core-v1'
import { isReady } from '../../api/machinery/conditions'
import { isPodActive, isPodTerminal } from '../../api/machinery/pod-phase'
import { isReplacedWhileTerminating } from '../../api/machinery/replacement'
import { noExecuteTaints, toleratedSeconds } from '../../api/machinery/toleration'
import { controllerOf, splitKey } from '../../api/object'
import { formatCount } from '../../lab/explanations/words'
import type { Phase } from '../../lab/inspections/history'
import { volumeWait } from '../storage/volume-wait'
import type { ClusterFacts } from './cluster-facts'
import type { Context } from './context'
import { leaderRoles } from './leaders'
import { troubleOf } from './pod-trouble'
import { etcdLeader, hasQuorum, votesAt, votesNeeded } from './quorum'
import { storageObjectsOf } from './storage-waits'
import { isWorkloadKind, type Workload, workloadProgress } from './workload-progress'

/** The tone of each kind of phase. If several hold at once, the first one counts. */
export const phaseTones = {
  'no quorum': 'bad',
  'API unreachable': 'bad',
  electing: 'warn',
  'taking over': 'warn',
  unnoticed: 'bad',
  'waiting for': 'warn',
  Pending: 'warn',
  'back-off': 'warn',
  stopping: 'busy',
  starting: 'busy',
} as const satisfies { readonly [label: string]: Phase['tone'] }

export interface Finding {
  /** Undefined if a pod is lost for good, so that there is nothing to wait for. */
  readonly phase?: keyof typeof phaseTones
  /** What the phase waits for. */
  readonly subject?: string | undefined
  /** A verdict and its reason. Undefined if the cluster needs only time. */
  readonly obstacle?: readonly [text: string, detail: string] | undefined
}

/** Returns the machines through which the others reach the API. */
export function apiEntrances(facts: ClusterFacts): readonly string[] {
  const balancers = facts.machinesOf('load-balancer')
  return balancers.length > 0 ? balancers : facts.machinesOf('master')
}

/** Returns the masters that are connected to an etcd member with a majority. */
function connectedMasters(facts: ClusterFacts): readonly string[] {
  const members = facts.etcdMachines.filter((one) => votesAt(facts, one) >= votesNeeded(facts))
  const isConnected = (master: string) => members.some((one) => !facts.isLinkCut(master, one))
  return facts.machinesOf('master').filter(isConnected)
}

/** Returns `controllers` and `scheduler`, unless a leader of theirs can write. */
export function inactiveRoles(facts: ClusterFacts): readonly string[] {
  const masters = connectedMasters(facts)
  const isActive = (component: string) => masters.some((one) => facts.leads(one, component))
  return [...leaderRoles].filter(([component]) => !isActive(component)).map(([, role]) => role)
}

/** Undefined if the control plane works. */
export function controlPlaneFinding(facts: ClusterFacts): Finding | undefined {
  const hasPower = (machine: string) => (facts.machine(machine)?.power ?? 'off') !== 'off'
  if (!hasQuorum(facts)) {
    const needs = `etcd needs ${formatCount(votesNeeded(facts), 'vote')} to change anything.`
    const returns = hasQuorum({ ...facts, isRunning: hasPower })
    const obstacle = ["The cluster can't heal without a quorum.", needs] as const
    return { phase: 'no quorum', obstacle: returns ? undefined : obstacle }
  }
  const masters = connectedMasters(facts).filter(hasPower)
  const open = apiEntrances(facts).filter(
    (entrance) => hasPower(entrance) && masters.some((one) => !facts.isLinkCut(entrance, one)),
  )
  if (open.length === 0) {
    const detail = "The workers can't reach a master that works."
    return { phase: 'API unreachable', obstacle: ["The cluster can't heal yet.", detail] }
  }
  if (!open.some((one) => facts.machine(one)?.power === 'on')) return { phase: 'API unreachable' }
  if (!etcdLeader(facts)) return { phase: 'electing' }
  return inactiveRoles(facts).length > 0 ? { phase: 'taking over' } : undefined
}

/** What the faults have done, which the API may not report yet. */
export interface Damage {
  readonly hasReadyWorker: boolean
  /** Whether a machine is not on, or is cut off from the API. */
  isDown(machine: string): boolean
  /** Whether a pod's status still lists a container that has been killed. */
  isStale(pod: Pod): boolean
}

/** Returns the number of pods that a workload wants. `before` is for kinds that don't report it. */
export function wantedPods({ index }: Context, id: string, before: number): number {
  const [kind = ''] = id.split(' ')
  const object = index.get<Workload>(id)
  if (kind === 'Job') {
    const { active = 0, terminating = 0, conditions } = (object as Job | undefined)?.status ?? {}
    const isOver = !object || conditions?.some(({ status }) => status === 'True')
    return isOver ? 0 : active || terminating || 1
  }
  if (!isWorkloadKind(kind) && kind !== 'ReplicaSet') return before
  return object && !object.metadata.deletionTimestamp ? workloadProgress(object).desired : 0
}

/** Returns why a workload, or a bare pod (`Pod default/a`), has too few pods. Empty if it is whole. */
export function workloadFindings(
  context: Context<ClusterFacts>,
  [id, before]: readonly [id: string, podCount: number],
  damage: Damage,
): readonly Finding[] {
  const [kind, key = ''] = id.split(' ')
  const { name } = splitKey(key)
  const bare = kind === 'Pod' ? context.index.pods.get(key) : undefined
  if (bare?.status.phase === 'Succeeded') return []
  if (kind === 'Pod' && !(bare && isPodActive(bare))) {
    return [{ obstacle: [`Pod ${name} is lost.`, 'It has no controller, so nothing replaces it.'] }]
  }
  const pods = bare ? [bare] : context.index.podsOf(id).filter((pod) => !isPodTerminal(pod))
  const isMissing = (pod: Pod) =>
    !isPodActive(pod) ||
    !isReady(pod) ||
    damage.isStale(pod) ||
    damage.isDown(pod.spec.nodeName ?? '')
  const missing = pods.filter(isMissing)
  if (pods.length - missing.length >= wantedPods(context, id, before)) return []
  const findings = missing.flatMap((pod) => podFinding(context, pod, name, damage) ?? [])
  return [...findings, { phase: 'starting' }]
}

/** Undefined if the pod is simply starting, or has been given up. */
function podFinding(
  context: Context<ClusterFacts>,
  pod: Pod,
  workload: string,
  { isDown, hasReadyWorker }: Damage,
): Finding | undefined {
  const { index, facts } = context
  const { name } = pod.metadata
  const { nodeName = '', tolerations } = pod.spec
  const node = index.node(nodeName)
  const because = (detail: string) => [`${workload} can't heal yet.`, detail] as const
  const noWorker = hasReadyWorker ? undefined : because('No worker is Ready.')
  const isLost = nodeName !== '' && (isDown(nodeName) || !isReady(node))
  const isOver = !isPodActive(pod)
  if (isOver && isReplacedWhileTerminating(pod, (key) => index.get(`Job ${key}`))) return undefined
  if (facts.machine(nodeName)?.power === 'shutting-down' || (isOver && !isLost)) {
    return { phase: 'stopping' }
  }
  if (isLost) {
    if (isReady(node)) return { phase: 'unnoticed' }
    if (!isDown(nodeName)) return undefined
    const waiting = { phase: 'waiting for', subject: nodeName } as const
    if (facts.machine(nodeName)?.power === 'booting') return waiting
    const taints = noExecuteTaints(node)
    const isTied = taints.length > 0 && toleratedSeconds(taints, tolerations) === Infinity
    const how = controllerOf(pod)?.kind === 'DaemonSet' ? 'is tied to' : 'is never evicted from'
    const unconfirmed = `Nothing confirms that ${name} stopped. It is replaced once ${nodeName} is back, or its Node is deleted or marked out of service.`
    const reason = isOver ? unconfirmed : isTied && `${name} ${how} ${nodeName}.`
    return { ...waiting, obstacle: reason ? because(reason) : noWorker }
  }
  const wait = nodeName ? volumeWait(pod, storageObjectsOf(context)) : undefined
  if (wait?.isBlocked) {
    return { phase: 'waiting for', subject: 'a volume', obstacle: because(wait.sentence) }
  }
  const { kind, cause = '' } = troubleOf(pod, context) ?? {}
  if (kind === 'pending') {
    const obstacle = noWorker ?? because(`${name} is Pending because ${cause}.`)
    return { phase: 'Pending', obstacle }
  }
  if (kind === undefined || kind === 'unready') return undefined
  const isCrash = kind === 'crash' || kind === 'memory'
  return { phase: 'back-off', obstacle: isCrash ? undefined : because(`${cause}.`) }
}
