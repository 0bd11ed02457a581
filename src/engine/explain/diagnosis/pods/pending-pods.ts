// Why a pod has no node.

import type { Node, Pod } from '../../../api/generated/core-v1'
import { findCondition } from '../../../api/machinery/conditions'
import { matchesNodeAffinity } from '../../../api/workloads/node-selector'
import { taintText } from '../../../api/workloads/toleration'
import {
  type FieldPath,
  machineId,
  type Source,
  type Verdict,
} from '../../../lab/diagnosis/diagnosis'
import type { SchedulingObstacle } from '../../../lab/diagnosis/scheduling-causes'
import { formatCount } from '../../../lab/explanations/words'
import { minutes, seconds } from '../../../sim/time'
import { groupBy } from '../../../std/group-by'
import { itemsAt } from '../../references/reference'
import { resourceFields } from '../containers/containers'
import type { DiagnosisContext } from '../context'
import { cloudRouteVerdict } from '../machines/cloud-routes'
import { controlPlaneOf } from '../machines/control-plane'
import { nodeTrouble } from '../machines/machines'
import { fieldSource, inherit, machineSource, stuck, waiting } from '../verdict'
import {
  canGrow,
  lastingTaint,
  newWorkers,
  type Occupants,
  type Shortage,
  shortageOn,
  stateTaint,
  suitableNodes,
} from './node-fit'
import { readVerdict, type SchedulerFilter } from './scheduler-verdict'

/** A running scheduler binds or rejects a new pod within this time. */
const scheduleTime = seconds(15)
/** The cluster autoscaler's `--max-node-provision-time`. */
const provisionTime = minutes(15)

/** The filters that depend on more than a node's labels, taints and room, with their fields. */
const relationFields: { readonly [filter in SchedulerFilter]?: FieldPath } = {
  podAffinity: ['affinity', 'podAffinity'],
  antiAffinity: ['affinity', 'podAntiAffinity'],
  spreadLabel: ['topologySpreadConstraints', 0, 'topologyKey'],
  spread: ['topologySpreadConstraints'],
  noVolume: ['volumes'],
  volumeCount: ['volumes'],
  profile: ['schedulerName'],
  noDevice: ['resourceClaims'],
  devices: ['resourceClaims'],
}

export function pendingPodVerdict(context: DiagnosisContext, pod: Pod): Verdict {
  const { name } = pod.metadata
  const { schedulingGates, schedulerName = 'default-scheduler' } = pod.spec
  const [gate] = schedulingGates ?? []
  if (gate) {
    const source = context.podSource(pod, ['spec', 'schedulingGates'])
    return stuck({ type: 'gated', gate: gate.name }, source)
  }
  const { scheduler } = controlPlaneOf(context)
  const next = scheduler ?? waiting({ type: 'scheduling', pod: name }, 'scheduler')
  const { reason, message = '' } = findCondition(pod, 'PodScheduled') ?? {}
  if (reason !== 'Unschedulable') {
    const isLate = context.now > context.timeOf(pod.metadata.creationTimestamp) + scheduleTime
    if (!isLate || reason || schedulerName === 'default-scheduler') return next
    const source = context.podSource(pod, ['spec', 'schedulerName'])
    return stuck({ type: 'noScheduler', name: schedulerName }, source)
  }
  if (pod.status?.nominatedNodeName) return roomWait(pod, 'pods with a lower priority have stopped')
  const rejection = rejectionOf(context, pod, message)
  if (rejection?.state !== 'stuck') return rejection ?? next
  return newNodeWait(context, pod) ?? { ...rejection, message: readVerdict(message).summary }
}

const roomWait = ({ metadata }: Pod, what: string) =>
  waiting({ type: 'awaitsRoom', pod: metadata.name, what }, 'scheduler')

/** Undefined if the reason for which the scheduler rejected the pod is gone. */
function rejectionOf(context: DiagnosisContext, pod: Pod, message: string): Verdict | undefined {
  const { filters, clause } = readVerdict(message)
  const quoted = (source?: Source) => stuck({ type: 'unschedulable', reasons: clause }, source)
  if (!context.isListed('Node') || !context.isListed('Pod')) return quoted()
  const suitable = suitableNodes(context, pod)
  if (suitable.length === 0) return unsuitableVerdict(context, pod) ?? quoted()
  const isUsable = (node: Node) =>
    !stateTaint(node, pod) && nodeTrouble(context, node.metadata.name)?.state !== 'stuck'
  const hasRoom = (beside: Occupants) => (node: Node) => !shortageOn(context, node, { pod, beside })
  const usable = suitable.filter(isUsable)
  const relation = filters.find((filter) => relationFields[filter])
  const fits = usable.some(hasRoom('all'))
  const isRejectedForAll = filters.length === 0 && !/claim|no nodes available/i.test(message)
  if (fits && ((!relation && !isRejectedForAll) || context.machinery?.isRequeued(pod))) {
    return undefined
  }
  const leaving = usable.filter(hasRoom('staying')).flatMap((node) => stoppingOn(context, node))
  if (leaving.length > 0) return roomWait(pod, 'other pods have stopped')
  const absent = suitable.filter((node) => !isUsable(node) && hasRoom('staying')(node))
  const canHelp = !fits || relation === 'antiAffinity' || relation === 'spread'
  const missed = canHelp ? absentNodeVerdict(context, pod, absent) : undefined
  if (missed) return missed
  if (fits)
    return quoted(relation && context.podSource(pod, ['spec', ...relationFields[relation]!]))
  if (usable.length === 0) return quoted()
  if (usable.some(hasRoom('lasting'))) return roomWait(pod, 'a Job has finished')
  const tainted = taintVerdict(
    context,
    pod,
    context.objects
      .list<Node>('Node')
      .filter((node) => isKeptOff(node, pod) && hasRoom('all')(node)),
  )
  if (tainted) return tainted
  const shortages = usable.flatMap(
    (node) => shortageOn(context, node, { pod, beside: 'all' }) ?? [],
  )
  return shortageVerdict(context, pod, shortages) ?? quoted(portSource(context, pod))
}

/** Returns the pods that are about to leave a node, but not those that a finalizer keeps past their grace period. */
function stoppingOn(context: DiagnosisContext, { metadata }: Node): readonly Pod[] {
  const isLeaving = ({ metadata: { deletionTimestamp } }: Pod) =>
    context.timeOf(deletionTimestamp) + scheduleTime > context.now
  return context.objects.podsOn(metadata.name).filter(isLeaving)
}

/** Explains a pod that no node's labels and taints suit. Undefined if its volumes are the reason. */
function unsuitableVerdict(context: DiagnosisContext, pod: Pod): Verdict | undefined {
  const nodes = context.objects.list<Node>('Node')
  const untainted = nodes.filter((node) => !lastingTaint(node, pod))
  const matching = nodes.filter((node) => matchesNodeAffinity(node, pod.spec))
  if (matching.some((node) => untainted.includes(node))) return undefined
  const tainted = taintVerdict(context, pod, matching)
  if (tainted) return tainted
  const labels = Object.entries(pod.spec.nodeSelector ?? {})
  const [key, value] =
    labels.find(([k, v]) => !nodes.some(({ metadata }) => metadata.labels?.[k] === v)) ?? []
  if (key !== undefined) {
    const source = context.podSource(pod, ['spec', 'nodeSelector'])
    return stuck({ type: 'noNodeLabel', label: `${key}=${value}` }, source)
  }
  if (nodes.length === 0) return undefined
  const source = context.podSource(
    pod,
    ['spec', 'affinity', 'nodeAffinity'],
    ['spec', 'nodeSelector'],
  )
  return stuck(
    { type: 'unschedulable', reasons: 'no node has the labels that it asks for' },
    source,
  )
}

/** Whether only a taint of the user's keeps a pod off a node. Masters are tainted in every cluster. */
const isKeptOff = (node: Node, pod: Pod) =>
  lastingTaint(node, pod)?.key.startsWith('node-role.') === false &&
  matchesNodeAffinity(node, pod.spec)

/** Names the taint that keeps a pod off these nodes. Undefined if none has one. */
function taintVerdict(
  context: DiagnosisContext,
  pod: Pod,
  nodes: readonly Node[],
): Verdict | undefined {
  const first = nodes.find((node) => isKeptOff(node, pod)) ?? nodes[0]
  const taint = first && lastingTaint(first, pod)
  if (!taint) return undefined
  const machines = nodes.filter((node) => lastingTaint(node, pod)?.key === taint.key).map(nodeName)
  return stuck(
    { type: 'tainted', machines, taint: taintText(taint) },
    context.podSource(pod, ['spec', 'tolerations']),
  )
}

const nodeName = ({ metadata }: Node) => metadata.name

/** Explains a pod that would fit on nodes which are down or cordoned. Undefined without such nodes. */
function absentNodeVerdict(
  context: DiagnosisContext,
  pod: Pod,
  nodes: readonly Node[],
): Verdict | undefined {
  const isDown = (node: Node) => nodeTrouble(context, nodeName(node))?.state === 'stuck'
  const isCordoned = (node: Node) => node.spec?.unschedulable === true
  const [down, cordoned] = [
    nodes.filter(isDown),
    nodes.filter((one) => isCordoned(one) && !isDown(one)),
  ]
  const coming = nodes.filter((node) => !isDown(node) && !isCordoned(node)).map(nodeName)
  const routed = coming.find((name) => !cloudRouteVerdict(context, name))
  if (routed) return roomWait(pod, `${routed} takes pods again`)
  if (coming[0]) return inherit(cloudRouteVerdict(context, coming[0]), machineId(coming[0]))
  const needed = cordoned[0] ? cordoned : down
  if (!needed[0]) return undefined
  const first = nodeName(needed[0])
  const source = cordoned[0]
    ? fieldSource(cordoned[0], ['spec', 'unschedulable'])
    : (nodeTrouble(context, first)?.source ?? machineSource(first))
  const suitable = new Set(suitableNodes(context, pod))
  const obstacleOn = (node: Node): SchedulingObstacle => {
    if (!matchesNodeAffinity(node, pod.spec)) return 'labels'
    if (!suitable.has(node)) return lastingTaint(node, pod) ? 'taint' : 'volume'
    if (isDown(node)) return 'unavailable'
    if (isCordoned(node)) return 'cordoned'
    const shortage = shortageOn(context, node, { pod, beside: 'all' })
    return shortage ? ('port' in shortage ? 'port' : 'room') : 'placement'
  }
  const all = new Set([...needed, ...context.objects.list<Node>('Node')])
  const [own, ...others] = Array.from(groupBy([...all], obstacleOn), ([why, group]) => ({
    why,
    machines: group.map(nodeName),
  }))
  return stuck({ type: 'needsNode', count: 1, ...own!, others }, source)
}

function newNodeWait(context: DiagnosisContext, pod: Pod): Verdict | undefined {
  const [worker] = context.once(newWorkers)
  const joins = (what: string) => ({ ...roomWait(pod, what), wait: { type: 'boot' } as const })
  if (worker) return joins(`${worker} has joined, and the scheduler tries again`)
  const event = context.latestEvent(pod, ({ reason = '' }) => reason.endsWith('ScaleUp'))
  const since = event ? context.occurredAt(event) : context.timeOf(pod.metadata.creationTimestamp)
  const isGrowing = event ? event.reason === 'TriggeredScaleUp' : canGrow(context)
  return isGrowing && context.now < since + provisionTime
    ? joins('the cluster autoscaler has added a node')
    : undefined
}

function amountText(resource: string, thousandths: number): string {
  const units = thousandths / 1000
  if (resource === 'cpu') return Number.isInteger(units) ? String(units) : `${thousandths}m`
  const power = resource.includes('/') ? 0 : Math.min(4, Math.floor(Math.log2(units || 1) / 10))
  return `${Math.floor((10 * units) / 1024 ** power) / 10}${['', 'Ki', 'Mi', 'Gi', 'Ti'][power]}`
}

/** Explains a pod for which no node has enough of a resource. Undefined if a node lacks a free host port instead. */
function shortageVerdict(
  context: DiagnosisContext,
  pod: Pod,
  shortages: readonly Shortage[],
): Verdict | undefined {
  const amounts = shortages.flatMap((one) => ('resource' in one ? one : []))
  const [first] = amounts
  if (!first || amounts.length < shortages.length) return undefined
  const { resource, requested } = first
  if (resource === 'pods') {
    const source = fieldSource(context.workloadOf(pod), ['spec', 'replicas'])
    return stuck({ type: 'unschedulable', reasons: 'every node is at its pod limit' }, source)
  }
  // An extended resource always has a limit, while its request may only be the API server's default.
  const bounds = resource.includes('/') ? (['limits'] as const) : undefined
  const source = context.podSource(pod, ...resourceFields(pod.spec, resource, bounds))
  if (amounts.some((one) => one.resource !== resource)) {
    return stuck(
      { type: 'unschedulable', reasons: 'no node has room for all its requests' },
      source,
    )
  }
  const left = Math.max(...amounts.map((one) => one.free))
  const isWholeCpus = resource === 'cpu' && left % 1000 === 0
  const free = isWholeCpus ? formatCount(left / 1000, 'CPU') : amountText(resource, left)
  const name = resource === 'cpu' ? 'CPU' : resource
  return stuck(
    { type: 'tooLittle', resource: name, requested: amountText(resource, requested), free },
    source,
  )
}

function portSource(context: DiagnosisContext, pod: Pod): Source {
  const fields = itemsAt(pod.spec.containers, 'spec', 'containers').flatMap(([{ ports }, at]) =>
    itemsAt(ports, ...at, 'ports').flatMap(([port, path]) =>
      port.hostPort ? [[...path, 'hostPort']] : [],
    ),
  )
  return context.podSource(pod, ...fields, ['spec', 'hostNetwork'])
}
