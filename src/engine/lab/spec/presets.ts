import { regions } from './regions'
import {
  type ClusterSpec,
  defaultSpec,
  type ManagedName,
  newClusterDefaults,
  withoutAddOns,
} from './spec'

/**
 * A predefined cluster spec that the user can start from, with a title and a summary of what it
 * teaches.
 */
export interface Preset {
  readonly id: string
  readonly title: string
  /** A one-sentence summary of what the preset teaches. */
  readonly about: string
  readonly spec: Partial<ClusterSpec>
}

export interface PresetGroup {
  readonly title: string
  readonly presets: readonly Preset[]
}

const podsPerNodeOf: { readonly [managed in ManagedName]: number } = {
  plain: 110,
  gke: 110,
  eks: 58,
  aks: 30,
}

/**
 * Returns the spec fields for a cluster whose masters the given provider hosts, in that provider's
 * first region.
 */
export function managedBy(managed: ManagedName): Partial<ClusterSpec> {
  const [region] = regions[managed]
  const podsPerNode = podsPerNodeOf[managed]
  const location = region ? { region: region.name, zones: region.zones } : {}
  return { hosted: true, provider: 'cloud', managed, podsPerNode, ...location }
}

/** What the clusters of courses have in common: one master, and no zones or add-ons. */
const courseCluster = { ...withoutAddOns, masters: 1, workers: 0, zones: [], directApi: true }

const killercoda: Partial<ClusterSpec> = {
  ...courseCluster,
  installer: 'killercoda',
  firstNodeIp: '172.30.1.2',
  networkDevice: 'enp1s0',
  // Killercoda has 192.168.0.0/16, in whose first /24 the lab has its own servers.
  podCidr: '192.168.128.0/17',
  exam: true,
  workers: 1,
  masterMemory: '2Gi',
  workerMemory: '2Gi',
  localStorage: { className: 'local-path', provisioner: 'rancher.io/local-path' },
}

/** The presets, by topic. A new page starts with the first preset. No preset sets the seed. */
export const presetGroups: readonly PresetGroup[] = [
  {
    title: 'Control plane',
    presets: [
      {
        id: 'default',
        title: 'Three masters',
        about: 'The default. Any one master can fail.',
        spec: {},
      },
      {
        id: 'single',
        title: 'Single master',
        about: 'If its only master goes down, nothing can be changed.',
        spec: { masters: 1 },
      },
      {
        id: 'two',
        title: 'Two masters',
        about: 'Worse than one. If either fails, the control plane stops.',
        spec: { masters: 2 },
      },
      {
        id: 'four',
        title: 'Four masters',
        about: 'No safer than three. Still only one master can fail.',
        spec: { masters: 4 },
      },
      {
        id: 'five',
        title: 'Five masters',
        about: 'Two masters can fail. Each write needs three of the five.',
        spec: { masters: 5 },
      },
      {
        id: 'seven',
        title: 'Seven masters',
        about: 'Three masters can fail. Each write needs four of the seven.',
        spec: { masters: 7 },
      },
      {
        id: 'external-etcd',
        title: 'External etcd',
        about: 'etcd runs on three machines of its own.',
        spec: { etcdMachines: 3 },
      },
      {
        id: 'exam',
        title: 'Exam practice',
        about: 'You are root on controlplane, as CKA exercises expect.',
        spec: { exam: true, masters: 1, workers: 1, zones: ['a'] },
      },
    ],
  },
  {
    title: 'As in a course',
    presets: [
      {
        id: 'minikube',
        title: 'minikube',
        about: 'One machine is both master and worker, as most tutorials expect.',
        spec: {
          ...courseCluster,
          installer: 'minikube',
          firstNodeIp: '192.168.49.2',
          runtimes: ['docker'],
          serviceCidr: '10.96.0.0/12',
          masterCpu: '4',
          masterMemory: '8Gi',
          localStorage: { className: 'standard', provisioner: 'k8s.io/minikube-hostpath' },
        },
      },
      {
        id: 'kind',
        title: 'kind',
        about: 'One node, with the names of “kind create cluster”.',
        spec: {
          ...courseCluster,
          installer: 'kind',
          firstNodeIp: '172.18.0.2',
          masterCpu: '4',
          masterMemory: '8Gi',
          localStorage: { className: 'standard', provisioner: 'rancher.io/local-path' },
        },
      },
      {
        id: 'killercoda',
        title: 'Like Killercoda',
        about: 'You are root on controlplane, as its scenarios expect.',
        spec: killercoda,
      },
      {
        id: 'killercoda-4gb',
        title: 'Like Killercoda, 4 GB',
        about: 'Its larger machine, without a worker.',
        spec: { ...killercoda, workers: 0, masterMemory: '4Gi' },
      },
    ],
  },
  {
    title: 'Cloud',
    presets: [
      {
        id: 'cloud',
        title: 'Cloud, self-managed',
        about: 'The provider rents out machines. You run the masters.',
        spec: { provider: 'cloud' },
      },
      {
        id: 'gke',
        title: 'Managed, like GKE',
        about: 'Google runs the masters. kubectl sees only workers.',
        spec: managedBy('gke'),
      },
      {
        id: 'eks',
        title: 'Managed, like EKS',
        about: 'Amazon runs the masters. Up to 58 pods per node.',
        spec: managedBy('eks'),
      },
      {
        id: 'aks',
        title: 'Managed, like AKS',
        about: 'Microsoft runs the masters. Up to 30 pods per node.',
        spec: managedBy('aks'),
      },
      {
        id: 'node-groups',
        title: 'Several node groups',
        about: 'The autoscaler picks the size of each new worker.',
        spec: {
          provider: 'cloud',
          workers: 2,
          nodeGroups: [
            { name: 'small', cpu: '2', memory: '4Gi', max: 5 },
            { name: 'big', cpu: '16', memory: '64Gi', max: 3 },
          ],
        },
      },
      {
        id: 'mixed',
        title: 'Hybrid cloud',
        about: 'Two of the five workers are your own machines.',
        spec: { provider: 'cloud', workers: 5, ownWorkers: 2 },
      },
    ],
  },
  {
    title: 'Places and sizes',
    presets: [
      {
        id: 'bare-metal',
        title: 'Bare metal',
        about: 'No ingress controller, disks or metrics until you install them.',
        spec: withoutAddOns,
      },
      {
        id: 'metallb',
        title: 'Bare metal with MetalLB',
        about: 'LoadBalancer Services get an address from a pool.',
        spec: { provider: 'metallb' },
      },
      {
        id: 'edge',
        title: 'Edge sites',
        about: 'The workers are at remote sites, 100 ms away.',
        spec: { workers: 6, zones: ['site-1', 'site-2', 'site-3'], edgeLatencyMicros: 100_000 },
      },
      {
        id: 'slow',
        title: 'Slow network',
        about: '50 ms between all machines, as between continents.',
        spec: { latencyMicros: 50_000 },
      },
      {
        id: 'zones',
        title: 'Three zones, 3 + 9',
        about: 'Cut power in one zone, or spread pods across all.',
        spec: { workers: 9, zones: ['a', 'b', 'c'] },
      },
      {
        id: 'big',
        title: 'Big, 3 + 30',
        about: 'Watch the scheduler spread pods over thirty workers.',
        spec: { workers: 30 },
      },
      {
        id: 'small',
        title: 'Small workers',
        about: 'Pods soon stay Pending, and the scheduler says why.',
        spec: { workerCpu: '1', workerMemory: '1Gi', podsPerNode: 12 },
      },
    ],
  },
]

export const presets: readonly Preset[] = presetGroups.flatMap((group) => group.presets)

/** Builds a lesson's spec, which has calls only if its `Start` asks for them. */
export function lessonSpecOf(preset: Preset, seed: number, hasCalls: boolean): ClusterSpec {
  const { calls, ...spec } = specOf(preset, seed)
  return hasCalls ? { ...spec, calls } : spec
}

/**
 * Builds a complete spec from a preset and a seed, with defaults for the fields that the preset
 * omits.
 */
export function specOf(preset: Preset, seed: number): ClusterSpec {
  return { ...defaultSpec, ...newClusterDefaults, ...preset.spec, seed }
}
