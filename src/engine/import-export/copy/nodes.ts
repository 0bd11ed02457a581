// The machines of a copy, from the Nodes of the real cluster.
import type { Node } from '../../api/generated/core-v1'
import { findCondition } from '../../api/machinery/conditions'
import { compareQuantity, mustQuantity } from '../../api/machinery/quantity'
import { isControlPlaneNode } from '../../explain/inferred/machines'
import { isReservedNodeName } from '../../lab/spec/listed-nodes'
import { validateNodes } from '../../lab/spec/parse-nodes'
import { defaultSpec, type ListedNode, mastersMax, workersMax } from '../../lab/spec/spec'
import { isSystemTaint } from '../manifests/manifest-of'
import type { Notes } from './notes'

export interface CopiedNodes {
  readonly listed: readonly ListedNode[]
  /** The machines to power off, because their Nodes aren't Ready. */
  readonly down: ReadonlySet<string>
}

/** The name of a real Node's machine in the copy. */
export const machineNameOf = (node: string): string =>
  isReservedNodeName(node) ? `node-${node}` : node

export const defaultResources = {
  cpu: defaultSpec.workerCpu,
  memory: defaultSpec.workerMemory,
  pods: String(defaultSpec.podsPerNode),
} as const

export function copyNodes(nodes: readonly Node[], notes: Notes): CopiedNodes {
  const listed: ListedNode[] = []
  const notReady: ListedNode[] = []
  let masters = 0
  for (const node of nodes) {
    const isMaster = isControlPlaneNode(node) && masters < mastersMax
    const copy = listedNodeOf(node, isMaster ? 'master' : 'worker', notes)
    const isOverLimit = !isMaster && listed.length - masters >= workersMax
    const error = isOverLimit ? `at most ${workersMax} workers are possible` : validateNodes([copy])
    if (error) {
      notes.leaveOut(`Not valid here: ${error}`, node)
      continue
    }
    if (isMaster) masters++
    else if (isControlPlaneNode(node)) {
      notes.guess(`Only ${mastersMax} machines can run the control plane. These don't.`, node)
    }
    listed.push(copy)
    const ready = findCondition(node, 'Ready')
    if (ready && ready.status !== 'True') notReady.push(copy)
  }
  return { listed, down: chooseDown(notReady, masters, notes) }
}

/** Returns the machines to power off. Masters stay on if etcd would lose its quorum. */
function chooseDown(notReady: readonly ListedNode[], masters: number, notes: Notes): Set<string> {
  const hasQuorum = notReady.filter(({ role }) => role === 'master').length * 2 < masters
  const down = new Set<string>()
  for (const { name, role } of notReady) {
    const isDown = role === 'worker' || hasQuorum
    if (isDown) down.add(name)
    const outcome = isDown ? 'are powered off' : 'run anyway, because etcd needs them'
    notes.guess(`These Nodes aren't Ready. In the copy, their machines ${outcome}.`, `Node ${name}`)
  }
  return down
}

function listedNodeOf(node: Node, role: ListedNode['role'], notes: Notes): ListedNode {
  const { metadata, spec, status } = node
  const name = machineNameOf(metadata.name)
  if (name !== metadata.name) {
    notes.guess('The simulator uses these names itself. The Nodes get the prefix “node-”.', node)
  }
  const reported = { ...asStrings(status?.allocatable), ...asStrings(status?.capacity) }
  if (Object.keys(defaultResources).some((resource) => !(resource in reported))) {
    const { cpu, memory } = defaultResources
    notes.guess(`These Nodes report no size. The default is ${cpu} CPUs and ${memory}.`, node)
  }
  const capacity: { [name: string]: string } = { ...defaultResources, ...reported }
  const allocatable = { ...capacity, ...asStrings(status?.allocatable) }
  for (const [resource, amount] of Object.entries(allocatable)) {
    const total = mustQuantity(capacity[resource] ?? 0)
    if (compareQuantity(mustQuantity(amount), total) > 0) capacity[resource] = amount
  }
  const all = spec?.taints ?? []
  if (all.some(({ key }) => /-pressure$|network-unavailable$/.test(key))) {
    notes.leaveOut("The pressure or network conditions of these Nodes aren't copied.", node)
  }
  const taints = all
    .filter((taint) => !isSystemTaint(taint))
    .map(({ key, value, effect }) => (value ? { key, value, effect } : { key, effect }))
  return {
    name,
    role,
    capacity,
    allocatable,
    labels: metadata.labels ?? {},
    ...(taints.length > 0 && { taints }),
    ...(spec?.unschedulable && { unschedulable: true }),
  }
}

const asStrings = (list: { readonly [name: string]: string | number } = {}) =>
  Object.fromEntries(Object.entries(list).map(([name, amount]) => [name, String(amount)]))
