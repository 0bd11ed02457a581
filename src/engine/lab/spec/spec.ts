/**
 * The container runtimes that a node can use: containerd, CRI-O, or Docker through its CRI shim.
 */
export const runtimeNames = ['containerd', 'cri-o', 'docker'] as const
export type RuntimeName = (typeof runtimeNames)[number]

/**
 * The source of addresses for LoadBalancer Services: none, a MetalLB pool on bare metal, or a
 * simulated cloud, which also provides the machines.
 */
export const providerNames = ['none', 'metallb', 'cloud'] as const
export type ProviderName = (typeof providerNames)[number]

/**
 * The managed offering whose hosted masters, names and errors are imitated. `plain` is a generic
 * provider.
 */
export const managedNames = ['plain', 'gke', 'eks', 'aks'] as const
export type ManagedName = (typeof managedNames)[number]

/**
 * The cluster autoscaler's expanders, which choose between node groups that could all fit the
 * pending pods. The first is the default.
 */
export const expanderNames = ['least-waste', 'most-pods', 'least-nodes', 'price', 'random'] as const
export type ExpanderName = (typeof expanderNames)[number]

export const installerNames = ['minikube', 'kind', 'killercoda'] as const
export type InstallerName = (typeof installerNames)[number]

export const localProvisioners = ['k8s.io/minikube-hostpath', 'rancher.io/local-path'] as const

export interface LocalStorage {
  readonly className: string
  readonly provisioner: (typeof localProvisioners)[number]
}

/** A group of instances of one size, which the cluster autoscaler scales up and down. */
export interface NodeGroup {
  readonly name: string
  readonly cpu: string
  readonly memory: string
  readonly max: number
}

/** Quantities by resource name, as in a Node's status. `cpu`, `memory` and `pods` are required. */
type NodeResources = { readonly [name: string]: string }

/** A machine whose Node has exactly these properties. Its zone is that of its zone label. */
export interface ListedNode {
  readonly name: string
  /** A master runs the control plane. Whether it also runs other pods depends on its taints. */
  readonly role: 'master' | 'worker'
  readonly capacity: NodeResources
  readonly allocatable: NodeResources
  readonly labels: { readonly [key: string]: string }
  readonly taints?: readonly {
    readonly key: string
    readonly value?: string
    readonly effect: string
  }[]
  /** Whether the Node starts cordoned. */
  readonly unschedulable?: boolean
}

/** The configuration of a cluster. Together with the journal, it determines the whole run. */
export interface ClusterSpec {
  readonly seed: number
  readonly masters: number
  readonly workers: number
  /** The number of dedicated machines for external etcd. If it is 0, etcd runs on the masters. */
  readonly etcdMachines: number
  /**
   * Whether the masters are hidden from the user and not registered as Nodes, as in managed
   * offerings.
   */
  readonly hosted: boolean
  readonly provider: ProviderName
  /** The managed offering to imitate. Applies only to hosted masters in a cloud. */
  readonly managed: ManagedName
  /** The cloud provider's region. */
  readonly region: string
  /**
   * In a cloud, how many of the last workers are the user's own machines instead of the provider's.
   */
  readonly ownWorkers: number
  /** Node groups in addition to that of the initial workers. They start with no instances. */
  readonly nodeGroups: readonly NodeGroup[]
  readonly expander: ExpanderName
  readonly workerCpu: string
  readonly workerMemory: string
  readonly masterCpu: string
  readonly masterMemory: string
  readonly podsPerNode: number
  /**
   * The container runtimes, assigned to the workers round-robin. Masters use containerd, or with an
   * `installer` the first runtime.
   */
  readonly runtimes: readonly RuntimeName[]
  readonly zones: readonly string[]
  /** The one-way latency between two machines. Jitter adds up to a fifth. */
  readonly latencyMicros: number
  /**
   * Extra one-way latency of every message to or from a worker, for workers at remote edge sites.
   */
  readonly edgeLatencyMicros: number
  /** The wall-clock time at virtual time 0, in milliseconds since the Unix epoch. */
  readonly epochMs: number
  readonly serviceCidr: string
  readonly podCidr: string
  /** Whether nodes, pods and Services have IPv6 addresses in addition to IPv4. */
  readonly dualStack: boolean
  /**
   * Whether the cluster starts with an ingress controller, whose class is the default, and with a
   * GatewayClass.
   */
  readonly ingress: boolean
  /** Whether the cluster starts with a CSI driver and a default StorageClass. */
  readonly storage: boolean
  /** Whether the cluster starts with metrics-server. */
  readonly metrics: boolean
  /**
   * etcd's `--snapshot-count`: the number of log entries between snapshots. Half as many are
   * retained before a snapshot.
   */
  readonly etcdSnapshotCount: number
  /**
   * The cluster's Nodes, which determine the fields of `fieldsOfNodes`. Undefined if the machines
   * are numbered, and have the sizes above.
   */
  readonly nodes?: readonly ListedNode[]
  /**
   * Whether the machines are set up as exam exercises expect: named `controlplane` and `node01`,
   * with the terminal as root on the first master. See `isExam`.
   */
  readonly exam?: boolean
  /**
   * Whether stand-ins call the Services that their configuration names, and take a few seconds to
   * listen. Undefined in the runs and lessons that were written without calls.
   */
  readonly calls?: boolean
  /** The tool whose names and defaults the cluster has. Undefined for Kubarium's own. See `installers.ts`. */
  readonly installer?: InstallerName
  /** minikube's profile, or kind's `--name`. Undefined for the installer's own name. */
  readonly clusterName?: string
  /** The first master's address, which the other nodes follow. Undefined for the lab's own network. */
  readonly firstNodeIp?: string
  /** The name of the nodes' network device. Undefined for `eth0`. */
  readonly networkDevice?: 'enp1s0'
  /** Whether clients connect directly to a single master, without an API load balancer. */
  readonly directApi?: boolean
  /** The provisioner of a default class whose volumes are folders on one node. Undefined for none. */
  readonly localStorage?: LocalStorage
  /**
   * Whether the pods of `ingress`, `storage` and `metrics` start only when an object needs one of them, or
   * after half a minute. Undefined in every cluster but the demo's, whose boot a first visit waits for.
   */
  readonly lateAddOns?: boolean
}

/** Whether `exam` is in effect. It isn't where a provider names the machines or hides the masters. */
export const isExam = ({ exam, hosted, provider }: ClusterSpec): boolean =>
  exam === true && !hosted && provider !== 'cloud'

/**
 * Returns the managed offering in effect, which is `plain` unless a cloud provider hosts the
 * masters.
 */
export const managedOf = ({ hosted, provider, managed }: ClusterSpec): ManagedName =>
  hosted && provider === 'cloud' ? managed : 'plain'

/**
 * Whether packets for another node's pods need a route at the provider. By default GKE, EKS and AKS
 * need none, because their own networks know the pods' addresses.
 */
export const usesCloudRoutes = (spec: ClusterSpec): boolean =>
  spec.provider === 'cloud' && managedOf(spec) === 'plain'

export const hasApiBalancer = ({ directApi, masters, hosted }: ClusterSpec): boolean =>
  !directApi || masters > 1 || hosted

/** Whether the cluster autoscaler runs. Listed nodes belong to no known node group. */
export const hasAutoscaler = ({ provider, nodes }: ClusterSpec): boolean =>
  provider === 'cloud' && nodes === undefined

/**
 * The number of nodes that the default pod CIDRs can serve, with a /24 each from a /16, or a /64
 * each from a /56.
 */
const nodesPerPodCidr = 254
/** The pod CIDR of larger clusters, which has room for 32,768 nodes. */
const widePodCidr = '10.128.0.0/9'
const podCidr6 = 'fd00:10:244::/56'
const widePodCidr6 = 'fd00:10:244::/48'
const serviceCidr6 = 'fd00:10:96::/112'

/**
 * Returns the IPv4 CIDR from which nodes get their pod ranges. A /16 that is too small for the
 * cluster is replaced with a wider one.
 */
export function podNetworkOf(spec: ClusterSpec): string {
  const nodes = spec.masters + spec.workers
  return nodes > nodesPerPodCidr && spec.podCidr.endsWith('/16') ? widePodCidr : spec.podCidr
}

/** Returns the pod CIDRs, one per IP family, in the format of `--cluster-cidr`. */
export function podNetworksOf(spec: ClusterSpec): string {
  const first = podNetworkOf(spec)
  if (!spec.dualStack) return first
  const isWide = spec.masters + spec.workers > nodesPerPodCidr
  return `${first},${isWide ? widePodCidr6 : podCidr6}`
}

/** Returns the Service CIDRs, one per IP family, in the format of `--service-cluster-ip-range`. */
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
  storage: false,
  metrics: false,
  etcdSnapshotCount: 10_000,
}

/**
 * Defaults that apply only to new clusters. They are not in `defaultSpec`, because that also fills
 * in stored specs that predate these fields.
 */
export const newClusterDefaults = {
  ingress: true,
  storage: true,
  metrics: true,
  calls: true,
} as const

/** Returns the spec for a new cluster like an earlier one. */
export function renewSpec({ lateAddOns: _, ...spec }: ClusterSpec): ClusterSpec {
  return { ...spec, calls: true }
}

/** The spec fields of a cluster that has only what kubeadm installs. */
export const withoutAddOns = { ingress: false, storage: false, metrics: false } as const
