// Specs with listed nodes, in the shapes of real clusters.
import { parseSpec } from '#engine/lab/spec/parse-spec'
import type { ClusterSpec, ListedNode } from '#engine/lab/spec/spec'

/** A Linux worker with 4 cores and 8 GiB, all allocatable. `more.labels` adds to its labels. */
export function listed(name: string, more: Partial<ListedNode> = {}): ListedNode {
  const resources = { cpu: '4', memory: '8Gi', pods: '110' }
  const labels = {
    'beta.kubernetes.io/os': 'linux',
    'kubernetes.io/hostname': name.split('.')[0] ?? '',
    'kubernetes.io/os': 'linux',
    ...more.labels,
  }
  return { name, role: 'worker', capacity: resources, allocatable: resources, ...more, labels }
}

export function specOfNodes(
  nodes: readonly ListedNode[],
  more: Partial<ClusterSpec> = {},
): ClusterSpec {
  const parsed = parseSpec({ ...more, nodes })
  if (!parsed.ok) throw new Error(parsed.error)
  return parsed.spec
}
