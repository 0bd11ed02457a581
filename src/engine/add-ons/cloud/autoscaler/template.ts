import type { Node, Taint } from '../../../api/generated/core-v1'
import type { InstanceGroup } from '../provider/api'

/** Matches taints that describe one node's current state. A template node doesn't inherit them. */
const transientTaints =
  /^(node\.kubernetes\.io\/|node\.cloudprovider\.kubernetes\.io\/|.*ClusterAutoscaler$)/

/**
 * Predicts a group's next node, from an existing node or else from the group's instance type. The
 * cluster autoscaler's `TemplateNodeInfo`.
 */
export function templateNode(
  group: InstanceGroup,
  sample: Node | undefined,
  { name, zone }: { readonly name: string; readonly zone: string | undefined },
): Node {
  const zoneLabels = zone ? Object.fromEntries(group.zoneKeys.map((key) => [key, zone])) : {}
  const ownLabels = { 'kubernetes.io/hostname': name, ...zoneLabels }
  if (sample) {
    const { labels } = sample.metadata
    const taints = (sample.spec.taints ?? []).filter(({ key }: Taint) => !transientTaints.test(key))
    return {
      ...sample,
      metadata: { name, labels: { ...labels, ...ownLabels } },
      spec: { taints },
    }
  }
  const { cpu, memory, pods, labels } = group
  const size = { cpu, memory, pods: String(pods), 'ephemeral-storage': '100Gi' }
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: {
      name,
      labels: {
        ...ownLabels,
        'kubernetes.io/arch': 'amd64',
        'kubernetes.io/os': 'linux',
        ...labels,
      },
    },
    spec: {},
    status: { capacity: size, allocatable: size },
  }
}
