// Adapts the simulator's own workloads to listed nodes (`ClusterSpec.nodes`), whose labels and
// taints weren't chosen for them.
import type { Container, PodSpec, Taint, Toleration } from '../../api/generated/core-v1'
import { tolerates } from '../../api/workloads/toleration'
import type { ListedNode } from '../../lab/spec/spec'

interface Workload {
  readonly spec: { readonly template: { readonly spec: PodSpec } }
}

const cordonTaint: Taint = { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' }

/**
 * Returns a workload whose pods request nothing, so that they don't displace the user's. A
 * DaemonSet's pods run on every node, and a Deployment's on at least one.
 */
export function fitToNodes(manifest: object, kind: string, nodes?: readonly ListedNode[]): object {
  if (!nodes || (kind !== 'DaemonSet' && kind !== 'Deployment')) return manifest
  const workload = manifest as Workload
  const { template } = workload.spec
  const { nodeSelector, ...anywhere } = template.spec
  const isSelected = ({ labels }: ListedNode) =>
    Object.entries(nodeSelector ?? {}).every(([key, value]) => labels[key] === value)
  const keepsSelector = kind === 'DaemonSet' ? nodes.every(isSelected) : nodes.some(isSelected)
  const candidates = keepsSelector ? nodes.filter(isSelected) : nodes
  const { tolerations = [], containers } = anywhere
  const spec: PodSpec = {
    ...(keepsSelector ? template.spec : anywhere),
    containers: containers.map(withoutRequests),
    tolerations: [...tolerations, ...missingTolerations(tolerations, candidates)],
  }
  return { ...workload, spec: { ...workload.spec, template: { ...template, spec } } }
}

/** Sets the requests to zero, because an absent request defaults to the limit. */
function withoutRequests(container: Container): Container {
  const { resources } = container
  if (!resources) return container
  const names = Object.keys({ ...resources.limits, ...resources.requests })
  const requests = Object.fromEntries(names.map((name) => [name, '0']))
  return { ...container, resources: { ...resources, requests } }
}

/**
 * Returns the tolerations that a pod lacks for the nodes with the fewest untolerated taints,
 * preferring uncordoned nodes. Empty if it can already run on a node.
 */
function missingTolerations(
  tolerations: readonly Toleration[],
  nodes: readonly ListedNode[],
): Toleration[] {
  const uncordoned = nodes.filter(({ unschedulable }) => !unschedulable)
  const isUntolerated = (taint: Taint) =>
    taint.effect !== 'PreferNoSchedule' && !tolerations.some((one) => tolerates(one, taint))
  const obstacles = (uncordoned.length > 0 ? uncordoned : nodes).map(({ taints, unschedulable }) =>
    [...(taints ?? []), ...(unschedulable ? [cordonTaint] : [])].filter(isUntolerated),
  )
  const fewest = Math.min(...obstacles.map(({ length }) => length))
  const taints = obstacles.filter(({ length }) => length === fewest).flat()
  const distinct = new Map(taints.map((taint) => [`${taint.key}:${taint.effect}`, taint]))
  return [...distinct.values()].map(({ key, effect }) => ({ key, operator: 'Exists', effect }))
}
