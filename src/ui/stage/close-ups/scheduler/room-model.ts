// The model of the nodes' free capacity: the requests on each node, and the scheduler's recorded verdict on it.
import type { Node, Pod } from '#engine/api/generated/core-v1'
import { requestsOf, roomOn, totalRequests } from '#engine/api/workloads/node-room'
import { isPodTerminal } from '#engine/api/workloads/pod-phase'
import { untoleratedTaints } from '#engine/api/workloads/toleration'
import type { InspectedDecision } from '#engine/lab/inspections/inspection'
import type { PicturePart } from '#engine/lab/lessons/mark'
import { compareNaturally } from '#engine/std/natural-order'
import { formatCount } from '../../../base/words'
import { byAge } from '../../../kinds/objects/by-age'
import { changesFor, changeText, requestText } from '../../../kinds/pod/scheduling'

const ROWS_MAX = 4
const CANDIDATES_MAX = 6
const INSUFFICIENT = 'Insufficient '

/** Returns a workload's newest pod without a node, or else the pods that it created last. */
export function candidatesOf(pods: readonly Pod[]): readonly Pod[] {
  const staying = pods.filter(({ metadata }) => !metadata.deletionTimestamp)
  const newest = (staying.length > 0 ? staying : pods).toSorted((a, b) => byAge(b, a))
  const pending = newest.find(({ spec }) => !spec.nodeName)
  const createdAt = newest[0]?.metadata.creationTimestamp
  if (pending) return [pending]
  return newest
    .filter((pod) => pod.metadata.creationTimestamp === createdAt)
    .slice(0, CANDIDATES_MAX)
}

/** Returns the resources whose requests the user can view. For a pod that requests nothing, `pods` is shown first. */
export function resourcesOf(
  pod: Pod | undefined,
  mark: PicturePart | undefined,
  decision: InspectedDecision | undefined,
): { readonly resources: readonly string[]; readonly initial: string } {
  const requests = [...(pod ? requestsOf(pod) : [])]
  const [requested = 'pods'] = requests.find(([, amount]) => amount > 0) ?? []
  const lacking = decision?.rejected
    .flatMap(({ reasons }) => reasons)
    .find((reason) => reason.startsWith(INSUFFICIENT))
  const initial = mark?.item ?? lacking?.slice(INSUFFICIENT.length) ?? requested
  return { resources: [...new Set(['cpu', 'memory', initial])], initial }
}

export interface RoomRow {
  readonly node: Node
  /** Its pods that haven't ended, oldest first. */
  readonly pods: readonly Pod[]
  /** In thousandths of the resource's unit. */
  readonly total: number
  /** `1.4 of 4 cpu free`. Empty for `pods`. */
  readonly freeText: string
  /** Undefined if no decision is known, or the scheduler didn't check the node. */
  readonly verdict: Verdict | undefined
}

interface Verdict {
  /** `outdated` if the reason for a rejection no longer holds. */
  readonly type: 'chosen' | 'possible' | 'rejected' | 'outdated'
  readonly text: string
}

export interface RoomInput {
  readonly pod: Pod
  readonly resource: string
  readonly nodes: readonly Node[]
  readonly podsByNode: ReadonlyMap<string, readonly Pod[]>
  readonly decision: InspectedDecision | undefined
}

function freeTextOf(node: Node, pods: readonly Pod[], resource: string): string {
  const { total, free } = roomOn(node, totalRequests(pods), resource)
  return `${requestText(resource, free)} of ${requestText(resource, total)} ${resource} free`
}

/** Describes the scheduler's verdict on a node. The verdict is from the past, but the free amounts are current. */
function verdictOn(
  node: Node,
  pods: readonly Pod[],
  { pod, decision }: RoomInput,
): Verdict | undefined {
  const { name } = node.metadata
  if (name === decision?.node) return { type: 'chosen', text: 'chosen' }
  if (decision?.scores.some((score) => score.node === name))
    return { type: 'possible', text: 'was possible too' }
  const rejection = decision?.rejected.find((one) => one.node === name)
  if (!rejection) return undefined
  const texts = rejection.reasons.flatMap((reason) => {
    const changes = changesFor(reason, rejection.plugin, { pod, node, pods })
    return changes.length > 0 && reason.startsWith(INSUFFICIENT)
      ? `too little: ${freeTextOf(node, pods, reason.slice(INSUFFICIENT.length))}`
      : changes.map(changeText)
  })
  return texts.length > 0
    ? { type: 'rejected', text: texts.join(', ') }
    : { type: 'outdated', text: `at the time: ${rejection.reasons.join(', ')}` }
}

/** Returns a row for a few nodes. It prefers the pod's node, and one rejected node for each filter plugin. */
export function roomRowsOf(input: RoomInput): {
  readonly rows: readonly RoomRow[]
  /** Counts the nodes that have no row. Empty if there are none. */
  readonly omitted: string
} {
  const { pod, resource, nodes, podsByNode, decision } = input
  const own = pod.spec.nodeName ?? decision?.preemption?.node
  const isTaintedMaster = (node: Node) =>
    node.metadata.name !== own &&
    untoleratedTaints(node, pod).some(({ key }) => key === 'node-role.kubernetes.io/control-plane')
  const workers = nodes.filter((node) => !isTaintedMaster(node))
  const open = workers.length > 0 ? workers : nodes
  const byName = (a: Node, b: Node) => compareNaturally(a.metadata.name, b.metadata.name)
  const examples = new Map(decision?.rejected.map(({ plugin, node }) => [plugin, node]))
  const preferred = [...examples.values(), own]
  const rank = ({ metadata }: Node) => preferred.lastIndexOf(metadata.name)
  const rows = open
    .toSorted((a, b) => rank(b) - rank(a) || byName(a, b))
    .slice(0, ROWS_MAX)
    .sort(byName)
    .map((node): RoomRow => {
      const all = podsByNode.get(node.metadata.name) ?? []
      const pods = all.filter((one) => !isPodTerminal(one)).sort(byAge)
      return {
        node,
        pods,
        total: roomOn(node, new Map(), resource).total,
        freeText: resource === 'pods' ? '' : freeTextOf(node, pods, resource),
        verdict: verdictOn(node, pods, input),
      }
    })
  const [others, masters] = [open.length - rows.length, nodes.length - open.length]
  const omitted = [
    others > 0 && formatCount(others, 'more node'),
    masters > 0 && formatCount(masters, 'tainted master'),
  ]
  return { rows, omitted: omitted.filter(Boolean).join(', ') }
}
