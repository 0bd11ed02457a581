// What a cluster with an installer's names and addresses can't have.
import { type ClusterSpec, defaultSpec } from './spec'

/** With this many nodes, the addresses after any valid `firstNodeIp` stay in its network. */
export const installerNodesMax = 100

/** Names what rules out the spec's `installer` or `firstNodeIp`. Undefined if nothing does. */
export function installerConflict(spec: ClusterSpec): string | undefined {
  if (!spec.installer && !spec.firstNodeIp) return undefined
  if (spec.nodes) return 'listed nodes'
  if (spec.hosted) return 'hosted masters'
  if (spec.provider === 'cloud') return 'a cloud provider'
  if (spec.etcdMachines > 0) return 'external etcd'
  const isTooLarge = spec.masters + spec.workers > installerNodesMax
  return isTooLarge ? `more than ${installerNodesMax} nodes` : undefined
}

/** Returns the same cluster with Kubarium's own names, addresses and load balancer. */
export function withoutInstaller(spec: ClusterSpec): ClusterSpec {
  const { installer, clusterName, firstNodeIp, networkDevice, directApi, localStorage, ...rest } =
    spec
  return installer === 'killercoda' ? { ...rest, podCidr: defaultSpec.podCidr } : rest
}
