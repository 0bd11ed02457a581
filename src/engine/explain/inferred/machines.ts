// The machines of a real cluster, as far as its API describes them.
import type { Node, Pod } from '../../api/generated/core-v1'
import type { MachineState } from '../../lab/state'
import { compareNaturally } from '../../std/natural-order'

/** The roles of control-plane Nodes in kubeadm, k3s and RKE2, in older clusters, and in RKE. */
const CONTROL_PLANE_ROLES = ['control-plane', 'master', 'controlplane', 'etcd']
/** The prefixes of the taints that Kubernetes adds and removes as a Node's state changes. */
const STATE_TAINT_PREFIXES = ['node.kubernetes.io/', 'node.cloudprovider.kubernetes.io/']

/** Placeholders for the properties of a machine that the Kubernetes API doesn't report. */
const UNKNOWN = { power: 'unknown', processes: [], links: [], since: 0 } as const

/** Reads the same labels as `findNodeRoles`, which fills the ROLES column of `kubectl get nodes`. */
export function isControlPlaneNode({ metadata: { labels = {} } }: Node): boolean {
  return CONTROL_PLANE_ROLES.some(
    (role) => `node-role.kubernetes.io/${role}` in labels || labels['kubernetes.io/role'] === role,
  )
}

/** Whether a Node has a permanent taint that keeps ordinary pods away. */
function isDedicated({ spec }: Node): boolean {
  return (spec?.taints ?? []).some(
    ({ key, effect }) =>
      effect !== 'PreferNoSchedule' && !STATE_TAINT_PREFIXES.some((one) => key.startsWith(one)),
  )
}

function machineOfNode(node: Node): MachineState {
  const { metadata, status } = node
  const zone =
    metadata.labels?.['topology.kubernetes.io/zone'] ??
    metadata.labels?.['failure-domain.beta.kubernetes.io/zone']
  const isMaster = isControlPlaneNode(node)
  return {
    ...UNKNOWN,
    id: metadata.name,
    role: isMaster ? 'master' : 'worker',
    ...(isMaster && !isDedicated(node) ? { runsWorkloads: true } : {}),
    ip: status?.addresses?.find(({ type }) => type === 'InternalIP')?.address ?? '',
    ...(zone ? { zone } : {}),
    cpu: String(status?.capacity?.cpu ?? ''),
    memory: String(status?.capacity?.memory ?? ''),
  }
}

const byId = (a: MachineState, b: MachineState): number => compareNaturally(a.id, b.id)

/** Returns a machine for each Node, in natural order. */
export function machinesOfNodes(nodes: readonly Node[]): readonly MachineState[] {
  return nodes.map(machineOfNode).sort(byId)
}

/** Returns a machine for each `nodeName` of the pods, for a user who may not list Nodes. */
export function machinesOfPods(pods: readonly Pod[]): readonly MachineState[] {
  const ipByNode = new Map<string, string>()
  for (const { spec, status } of pods) {
    if (spec?.nodeName && !ipByNode.get(spec.nodeName)) {
      ipByNode.set(spec.nodeName, status?.hostIP ?? '')
    }
  }
  return [...ipByNode]
    .map(([id, ip]): MachineState => ({ ...UNKNOWN, id, role: 'worker', ip, cpu: '', memory: '' }))
    .sort(byId)
}
