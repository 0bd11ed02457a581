// Puts the scheduler's decision into words, with what would have to change on each node that it
// rejected. The diagnosis names only one cause for the pod.
import type { Node, Pod } from '#engine/api/generated/core-v1'
import { requestsOf, roomOn, takenPorts, totalRequests } from '#engine/api/workloads/node-room'
import { isPodTerminal } from '#engine/api/workloads/pod-phase'
import { taintText, untoleratedTaints } from '#engine/api/workloads/toleration'
import type { InspectedDecision } from '#engine/lab/inspections/inspection'
import { formatList } from '../../base/words'
import { amountText } from '../machine/allocation'

/** The changes that would let a pod fit on a group of nodes, given the current cluster state. */
export interface NeededChange {
  readonly nodes: readonly string[]
  readonly changes: readonly string[]
}

interface FitContext {
  readonly pod: Pod
  readonly node: Node
  /** The node's pods that haven't ended. */
  readonly pods: readonly Pod[]
}

/** A change that no user would make in a running cluster, such as a larger machine. */
interface Impractical {
  readonly impractical: string
}

type Change = string | Impractical

export const changeText = (change: Change): string =>
  typeof change === 'string' ? change : change.impractical

const FITS_NOW = 'fits now, and the scheduler will try again'

/**
 * Explains what would have to change on each node that the scheduler rejected. The reasons come
 * from the scheduler's last decision, and the resource figures from the current state.
 */
export function neededChanges(
  decision: InspectedDecision,
  pod: Pod,
  nodes: readonly Node[],
  podsByNode: ReadonlyMap<string, readonly Pod[]>,
): readonly NeededChange[] {
  const byName = new Map(nodes.map((node) => [node.metadata.name, node]))
  const groups = new Map<string, { nodes: string[]; changes: readonly string[]; effort: number }>()
  for (const { node: name, plugin, reasons } of decision.rejected) {
    const node = byName.get(name)
    const pods = (podsByNode.get(name) ?? []).filter((one) => !isPodTerminal(one))
    const found = node
      ? reasons.flatMap((reason) => changesFor(reason, plugin, { pod, node, pods }))
      : ['no longer exists']
    const texts = found.map(changeText)
    const changes = texts.length > 0 ? texts : [FITS_NOW]
    const group = groups.get(changes.join())
    if (group) group.nodes.push(name)
    else groups.set(changes.join(), { nodes: [name], changes, effort: effortOf(found) })
  }
  return [...groups.values()]
    .map((group) => ({ ...group, nodes: group.nodes.sort() }))
    .sort((a, b) => a.effort - b.effort || (a.nodes[0]! < b.nodes[0]! ? -1 : 1))
    .map(({ effort: _, ...group }) => group)
}

/** Ranks a node for sorting: 0 if the pod already fits, up to 3 if a change is impractical. */
function effortOf(changes: readonly Change[]): number {
  return changes.some((change) => typeof change !== 'string') ? 3 : Math.min(2, changes.length)
}

/** Explains one reason of a filter plugin. Empty if the reason no longer holds. */
export function changesFor(reason: string, plugin: string, context: FitContext): readonly Change[] {
  const { node, pods } = context
  if (reason.startsWith('Insufficient ')) return shortage(reason.slice(13), context)
  if (reason === 'Too many pods') {
    const { free } = roomOn(node, totalRequests(pods), 'pods')
    return free > 0 ? [] : [`has ${pods.length} pods, its maximum`]
  }
  switch (plugin) {
    case 'NodeUnschedulable':
      return node.spec?.unschedulable ? ['must be uncordoned'] : []
    case 'TaintToleration':
      return taintChanges(context)
    case 'NodeAffinity':
      if (reason.includes('scheduler-enforced')) return ["must match the profile's addedAffinity"]
      return affinityChanges(context)
    case 'DynamicResources':
      return ["can't provide the devices that the pod claims"]
    case 'NodePorts':
      return portChanges(context)
    case 'NodeName':
      return [`isn't ${context.pod.spec?.nodeName ?? 'the node that the pod specifies'}`]
    case 'PodTopologySpread':
      return ['needs pods in other domains first, or a larger maxSkew']
    case 'InterPodAffinity':
      return [podAffinityChange(reason)]
    case 'VolumeBinding':
      return ["can't access the pod's volume, or the volume doesn't exist yet"]
    case 'VolumeZone':
      return ["is in another zone than the pod's volume"]
    case 'VolumeRestrictions':
      return ['must wait until another pod no longer uses the volume']
    case 'NodeVolumeLimits':
      return ['has as many disks attached as it can take']
    default:
      return [reason]
  }
}

function shortage(resource: string, { pod, node, pods }: FitContext): readonly Change[] {
  const requested = requestsOf(pod).get(resource) ?? 0
  const { total, free } = roomOn(node, totalRequests(pods), resource)
  if (requested <= free) return []
  const figure = (amount: number) => requestText(resource, amount)
  const named = (amount: number) => `${figure(amount)} ${resource}`
  if (requested > total)
    return [
      { impractical: `is too small: ${named(requested)} requested, ${figure(total)} in total` },
    ]
  const figures = `${named(requested)} requested, ${figure(free)} of ${figure(total)} free`
  return [`needs ${named(requested - free)} more (${figures})`]
}

/** Formats thousandths of a resource's unit, without the resource's name: `1.5`, `512 MiB`. */
export function requestText(resource: string, thousandths: number): string {
  const amount = resource === 'cpu' ? thousandths : thousandths / 1000
  return amountText(resource, amount).replace(` ${resource}`, '')
}

const HEALTH_TAINTS: { readonly [key: string]: string } = {
  'node.kubernetes.io/not-ready': 'must become Ready',
  'node.kubernetes.io/unreachable': 'must send heartbeats again',
  'node.kubernetes.io/unschedulable': 'must be uncordoned',
  'node.kubernetes.io/network-unavailable': 'must get its pod network',
  'node.kubernetes.io/memory-pressure': 'must have free memory again',
  'node.kubernetes.io/disk-pressure': 'must have free disk space again',
}

function taintChanges({ node, pod }: FitContext): readonly Change[] {
  const texts = untoleratedTaints(node, pod).map((taint) => {
    const { key } = taint
    const health = HEALTH_TAINTS[key]
    if (health) return health
    const text = `has the taint ${taintText(taint)}, which the pod must tolerate`
    return key.startsWith('node-role.kubernetes.io/') ? { impractical: text } : text
  })
  return [...new Set(texts)]
}

function affinityChanges({ node, pod }: FitContext): readonly string[] {
  const labels = node.metadata.labels ?? {}
  const missing = Object.entries(pod.spec?.nodeSelector ?? {}).filter(
    ([name, value]) => labels[name] !== value,
  )
  if (missing.length > 0) {
    return missing.map(([name, value]) => {
      const has = labels[name]
      const instead = has === undefined ? '' : ` (has ${has})`
      return `needs the label ${name}=${value}${instead}`
    })
  }
  return pod.spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution
    ? ["must match one term of the pod's nodeAffinity"]
    : []
}

function portChanges({ pod, pods }: FitContext): readonly string[] {
  return pods.flatMap((other) =>
    takenPorts(pod, [other]).map((taken) => {
      const [protocol, , port] = taken.split('/')
      return `needs port ${port}/${protocol}, which ${other.metadata.name} uses`
    }),
  )
}

function podAffinityChange(reason: string): string {
  if (reason.includes('existing pods')) return 'runs a pod whose anti-affinity excludes this one'
  if (reason.includes('anti-affinity')) return "runs a pod that this one's anti-affinity excludes"
  return 'needs a pod that this one has affinity to'
}

/**
 * Explains why the scheduler chose a node. The scheduler breaks ties for the top score at random.
 */
function choiceText({ feasible, scores }: InspectedDecision, node: string): string {
  if (feasible === 1) return `Only ${node} fits.`
  const best = Math.max(...scores.map(({ total }) => total))
  const tied = scores.filter(({ total }) => total === best).length
  return tied > 1
    ? `${feasible} nodes fit. ${tied} tied for the top score; ${node} was picked at random.`
    : `${feasible} nodes fit. ${node} has the top score.`
}

/** Summarizes a scheduling decision, such as `2 nodes fit. worker-1 has the top score.` */
export function decisionSentence(decision: InspectedDecision): string {
  const { nodes, evaluated, node, preemption } = decision
  const checkedText =
    evaluated < nodes && evaluated > 0 ? ` ${evaluated} of ${nodes} were checked.` : ''
  if (node) return `${choiceText(decision, node)}${checkedText}`
  const none = nodes === 1 ? "The only node doesn't fit." : `None of the ${nodes} nodes fits.`
  if (!preemption) return none
  const victims = preemption.victims.map((victim) => victim.split('/').at(-1) ?? victim)
  return `${none} Preempting ${formatList(victims)} on ${preemption.node} makes room.`
}
