// Nodes for a source that has none, guessed from what its pods need.
import type { DaemonSet } from '../../api/generated/apps-v1'
import type { Node, Pod, PodSpec } from '../../api/generated/core-v1'
import {
  compareQuantity,
  formatQuantity,
  quantityMilliValue,
  quantityOf,
} from '../../api/machinery/quantity'
import { type Amounts, amountsOf, podAmounts, sumOf } from '../../api/workloads/pod-resources'
import { defaultSpec, workersMax } from '../../lab/spec/spec'
import { groupBy } from '../../std/group-by'
import { defaultResources } from './nodes'
import { isPod, type SourceWorkload, templateOf } from './workloads'

export const zoneLabel = 'topology.kubernetes.io/zone'
export const hostnameLabel = 'kubernetes.io/hostname'

/** The guessed Nodes are at most half full, so that a drain has room. */
const headroom = 2

/** Returns a Node for each node name that the pods have. */
export function nodesOfPods(pods: readonly Pod[]): readonly Node[] {
  const byNode = groupBy(pods, ({ spec }) => spec.nodeName ?? '')
  byNode.delete('')
  return [...byNode].map(([name, own], index) => {
    const specs = own.map(({ spec }) => spec)
    const zone = own.map(({ metadata }) => metadata.labels?.[zoneLabel]).find(Boolean)
    const needed = specs.map((spec) => requestsOf(spec, headroom)).reduce(sumOf)
    return guessedNode(name, { zone: zone ?? zoneAt(index), specs, needed })
  })
}

/** Returns identical Nodes, enough for workloads whose pods the source lacks too. */
export function nodesOfWorkloads(workloads: readonly SourceWorkload[]): readonly Node[] {
  const demands = workloads.map(({ root }) => {
    if (isPod(root)) return { spec: root.spec, replicas: 1, nodes: 1 }
    const spec = templateOf(root).spec as PodSpec
    const replicas = 'replicas' in root.spec ? Math.max(0, root.spec.replicas ?? 1) : 1
    const needsOwnNodes =
      spec.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution
    const daemons = (root as DaemonSet).status?.desiredNumberScheduled
    return { spec, replicas, nodes: daemons ?? (needsOwnNodes ? replicas : 1) }
  })
  const pods = demands.reduce((sum, { replicas }) => sum + replicas, 0)
  const forPods = Math.ceil((pods * headroom) / defaultSpec.podsPerNode)
  const wanted = demands.reduce((most, { nodes }) => Math.max(most, nodes), forPods)
  const count = Math.min(workersMax, Math.max(defaultSpec.workers, wanted))
  const needed = demands
    .map(({ spec, replicas }) => requestsOf(spec, Math.ceil((replicas * headroom) / count)))
    .reduce(sumOf, new Map())
  const specs = demands.map(({ spec }) => spec)
  return Array.from({ length: count }, (_, index) =>
    guessedNode(`worker-${index + 1}`, { zone: zoneAt(index), specs, needed }),
  )
}

const zoneAt = (index: number): string =>
  defaultSpec.zones[index % defaultSpec.zones.length] as string

/** The requests of `count` pods with this spec, including their slots. */
function requestsOf(spec: PodSpec, count: number): Amounts {
  const one = new Map([...podAmounts(spec, 'requests'), ['pods', quantityOf(1)] as const])
  const times = (millis: number) => Math.ceil((millis * count) / 1000)
  return new Map([...one].map(([name, q]) => [name, quantityOf(times(quantityMilliValue(q)))]))
}

interface Needs {
  readonly zone: string
  readonly specs: readonly PodSpec[]
  readonly needed: Amounts
}

function guessedNode(name: string, { zone, specs, needed }: Needs): Node {
  const size = new Map(amountsOf(defaultResources))
  for (const [resource, amount] of needed) {
    const usual = size.get(resource)
    if (!usual || compareQuantity(amount, usual) > 0) size.set(resource, amount)
  }
  const capacity = Object.fromEntries([...size].map(([key, q]) => [key, formatQuantity(q)]))
  const labels = {
    'kubernetes.io/arch': 'amd64',
    'kubernetes.io/os': 'linux',
    [hostnameLabel]: name.slice(0, 63).replace(/[-.]+$/, ''),
    [zoneLabel]: zone,
    ...Object.fromEntries(specs.flatMap(requiredLabels)),
  }
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name, labels },
    status: { capacity },
  } as unknown as Node
}

/** Labels that satisfy a pod's node selector and the first term of its node affinity. */
function requiredLabels({ nodeSelector = {}, affinity }: PodSpec): (readonly [string, string])[] {
  const required = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution
  const fromAffinity = (required?.nodeSelectorTerms?.[0]?.matchExpressions ?? [])
    .filter(({ operator }) => operator === 'In' || operator === 'Exists')
    .map(({ key, values }) => [key, values?.[0] ?? ''] as const)
  return [...fromAffinity, ...Object.entries(nodeSelector)]
}
