// Which nodes run a DaemonSet's pods. The controller and the diagnosis share these rules.
import type { DaemonSet } from '../generated/apps-v1'
import type { Node, PodSpec, Toleration } from '../generated/core-v1'
import { semanticEqual } from '../machinery/semantic-equal'
import { matchesNodeAffinity } from './node-selector'
import { tolerates } from './toleration'

const exists = (key: string, effect: string): Toleration => ({
  key: `node.kubernetes.io/${key}`,
  operator: 'Exists',
  effect,
})
const daemonTolerations: readonly Toleration[] = [
  exists('not-ready', 'NoExecute'),
  exists('unreachable', 'NoExecute'),
  exists('disk-pressure', 'NoSchedule'),
  exists('memory-pressure', 'NoSchedule'),
  exists('pid-pressure', 'NoSchedule'),
  exists('unschedulable', 'NoSchedule'),
]

/**
 * Returns the pod spec that all of a DaemonSet's pods share: its template plus the default daemon
 * tolerations, without the per-node affinity.
 */
export function daemonSpec({ spec: { template } }: DaemonSet): PodSpec {
  return withDaemonTolerations(template.spec as PodSpec)
}

function withDaemonTolerations(spec: PodSpec): PodSpec {
  const tolerations = [...(spec.tolerations ?? [])]
  const defaults = spec.hostNetwork
    ? [...daemonTolerations, exists('network-unavailable', 'NoSchedule')]
    : daemonTolerations
  for (const toleration of defaults) {
    if (!tolerations.some((other) => semanticEqual(other, toleration))) tolerations.push(toleration)
  }
  return { ...spec, tolerations }
}

interface Placement {
  readonly shouldRun: boolean
  readonly shouldContinueRunning: boolean
}

const eligible: Placement = { shouldRun: true, shouldContinueRunning: true }
const keepExistingOnly: Placement = { shouldRun: false, shouldContinueRunning: true }
const ineligible: Placement = { shouldRun: false, shouldContinueRunning: false }

/**
 * Decides whether a node should get a daemon pod, and whether an existing pod may keep running on
 * it. Upstream's `NodeShouldRunDaemonPod`.
 */
export function placement(spec: PodSpec, node: Node): Placement {
  if (spec.nodeName && spec.nodeName !== node.metadata.name) return ineligible
  if ((spec.nodeSelector || spec.affinity) && !matchesNodeAffinity(node, spec)) return ineligible
  const { taints } = node.spec
  if (!taints) return eligible
  const tolerations = spec.tolerations ?? []
  let found = eligible
  for (const taint of taints) {
    if (taint.effect === 'PreferNoSchedule') continue
    if (tolerations.some((toleration) => tolerates(toleration, taint))) continue
    if (taint.effect === 'NoExecute') return ineligible
    found = keepExistingOnly
  }
  return found
}
