/** What containers can run by: containerd, CRI-O, or Docker through its shim. */
export const runtimeNames = ['containerd', 'cri-o', 'docker'] as const
export type RuntimeName = (typeof runtimeNames)[number]

/**
 * Who gives Services of type LoadBalancer their addresses: nobody, a pool on bare metal, or a simulated
 * cloud, which rents out the machines, too.
 */
export const providerNames = ['none', 'metallb', 'cloud'] as const
export type ProviderName = (typeof providerNames)[number]

/** Whose manner hosted masters, names and errors follow; `plain` is that of no provider in particular. */
export const managedNames = ['plain', 'gke', 'eks', 'aks'] as const
export type ManagedName = (typeof managedNames)[number]

/** By what the cluster autoscaler chooses among groups that could all help; the first is its default. */
export const expanderNames = ['least-waste', 'most-pods', 'least-nodes', 'price', 'random'] as const
export type ExpanderName = (typeof expanderNames)[number]

/** Instances of one size, of which the autoscaler orders more or fewer. */
export interface NodeGroup {
  readonly name: string
  readonly cpu: string
  readonly memory: string
  readonly max: number
}

/** What a cluster is made of. With the seed and the command log it determines the whole run. */
export interface ClusterSpec {
  readonly seed: number
  readonly masters: number
  readonly workers: number
  /** With etcd members on machines of their own, and none on the masters: so many. 0: on the masters. */
  readonly etcdMachines: number
  /** Masters run outside the user's sight and are not registered as Nodes (managed offerings). */
  readonly hosted: boolean
  readonly provider: ProviderName
  /** Of hosted masters in a cloud. */
  readonly managed: ManagedName
  /** Of the provider. */
  readonly region: string
  /** Of the workers in a cloud, the last so many are your own machines, not the provider's. */
  readonly ownWorkers: number
  /** Beside the group of the first workers; they begin without instances. */
  readonly nodeGroups: readonly NodeGroup[]
  readonly expander: ExpanderName
  readonly workerCpu: string
  readonly workerMemory: string
  readonly masterCpu: string
  readonly masterMemory: string
  readonly podsPerNode: number
  /** Of the workers, in turn; masters have containerd. */
  readonly runtimes: readonly RuntimeName[]
  readonly zones: readonly string[]
  /** One-way delay between two machines: this, plus up to a fifth of it as jitter. */
  readonly latencyMicros: number
  /** What every message to or from a worker takes longer, one way: workers at the edge are far off. */
  readonly edgeLatencyMicros: number
  /** Wall clock of virtual time 0, in milliseconds since 1970. */
  readonly epochMs: number
  readonly serviceCidr: string
  readonly podCidr: string
  /** Nodes, pods and Services have IPv6 addresses beside those of IPv4. */
  readonly dualStack: boolean
  /** It begins with an ingress controller, whose class is the default, and with a GatewayClass. */
  readonly ingress: boolean
  /** etcd's --snapshot-count: log entries between two snapshots; half as many stay behind one. */
  readonly etcdSnapshotCount: number
}

/** Only who runs the masters has a manner of its own. */
export const managedOf = ({ hosted, provider, managed }: ClusterSpec): ManagedName =>
  hosted && provider === 'cloud' ? managed : 'plain'

/** A /16 has a /24 for this many nodes, and a /56 a /64. */
const nodesPerPodCidr = 254
/** Where a larger cluster gets its pod ranges from: 32 768 nodes. */
const widePodCidr = '10.128.0.0/9'
const podCidr6 = 'fd00:10:244::/56'
const widePodCidr6 = 'fd00:10:244::/48'
const serviceCidr6 = 'fd00:10:96::/112'

/** The network that nodes get their pod ranges from: wider than asked where it would run out. */
export function podNetworkOf(spec: ClusterSpec): string {
  const nodes = spec.masters + spec.workers
  return nodes > nodesPerPodCidr && spec.podCidr.endsWith('/16') ? widePodCidr : spec.podCidr
}

/** One for each family of addresses, as `--cluster-cidr` takes them. */
export function podNetworksOf(spec: ClusterSpec): string {
  const first = podNetworkOf(spec)
  if (!spec.dualStack) return first
  const isWide = spec.masters + spec.workers > nodesPerPodCidr
  return `${first},${isWide ? widePodCidr6 : podCidr6}`
}

/** The same for Services, as `--service-cluster-ip-range` takes them. */
export const serviceNetworksOf = ({ serviceCidr, dualStack }: ClusterSpec): string =>
  dualStack ? `${serviceCidr},${serviceCidr6}` : serviceCidr

export const mastersMax = 7
export const workersMax = 5000

export const defaultSpec: ClusterSpec = {
  seed: 1,
  masters: 3,
  workers: 3,
  etcdMachines: 0,
  hosted: false,
  provider: 'none',
  managed: 'plain',
  region: 'lab',
  ownWorkers: 0,
  nodeGroups: [],
  expander: 'least-waste',
  workerCpu: '4',
  workerMemory: '8Gi',
  masterCpu: '2',
  masterMemory: '4Gi',
  podsPerNode: 110,
  runtimes: ['containerd'],
  zones: ['a', 'b', 'c'],
  latencyMicros: 500,
  edgeLatencyMicros: 0,
  epochMs: 1_767_225_600_000,
  serviceCidr: '10.96.0.0/16',
  podCidr: '10.244.0.0/16',
  dualStack: false,
  ingress: false,
  etcdSnapshotCount: 10_000,
}

/** What a new cluster has where nobody says anything else. Earlier ones were saved without it. */
export const newCluster = { ingress: true } as const
