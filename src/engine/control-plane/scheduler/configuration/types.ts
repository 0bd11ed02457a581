// The types of `kubescheduler.config.k8s.io/v1`: the fields that the scheduler reads, and the
// complete Go structs for strict decoding.
import type { NodeAffinity, TopologySpreadConstraint } from '../../../api/generated/core-v1'
import { configStruct, typeOf } from '../../../api/schema/schema'

export interface SchedulerConfig {
  readonly parallelism?: number
  readonly leaderElection?: LeaderElectionFields
  readonly clientConnection?: Readonly<{ kubeconfig?: string; qps?: number; burst?: number }>
  readonly percentageOfNodesToScore?: number
  readonly podInitialBackoffSeconds?: number
  readonly podMaxBackoffSeconds?: number
  readonly profiles?: readonly ProfileFields[]
}

export interface LeaderElectionFields {
  readonly leaderElect?: boolean
  readonly leaseDuration?: string
  readonly renewDeadline?: string
  readonly retryPeriod?: string
  readonly resourceLock?: string
  readonly resourceName?: string
  readonly resourceNamespace?: string
}

export type Weighted = { readonly name?: string; readonly weight?: number }
export type PluginSet = { readonly [list in 'enabled' | 'disabled']?: readonly Weighted[] }
export type ScoreShape = readonly { readonly utilization?: number; readonly score?: number }[]

export interface ProfileFields {
  readonly schedulerName?: string
  readonly percentageOfNodesToScore?: number
  readonly plugins?: { readonly [extensionPoint: string]: PluginSet }
  readonly pluginConfig?: readonly { readonly name?: string; readonly args?: PluginArgs }[]
}

export interface ScoringStrategy {
  readonly type?: string
  readonly resources?: readonly Weighted[]
  readonly requestedToCapacityRatio?: { readonly shape?: ScoreShape }
}

/** The simulated arguments of all plugins. Decoding leaves each plugin only its own. */
export interface PluginArgs {
  readonly ignoredResources?: readonly string[]
  readonly ignoredResourceGroups?: readonly string[]
  readonly scoringStrategy?: ScoringStrategy
  readonly addedAffinity?: NodeAffinity
  readonly defaultingType?: string
  readonly defaultConstraints?: readonly TopologySpreadConstraint[]
  readonly ignorePreferredTermsOfExistingPods?: boolean
}

export const extensionPoints = `preFilter filter postFilter reserve preScore score preBind bind
  postBind permit preEnqueue queueSort placementGenerate placementScore`.split(/\s+/)

const typeMeta = { apiVersion: 'string', kind: 'string' } as const
const plugin = configStruct('v1.Plugin', { name: 'string', weight: 'int32' })
const pluginSet = configStruct('v1.PluginSet', { enabled: [plugin], disabled: [plugin] })
const pluginSets = [...extensionPoints, 'multiPoint'].map((point) => [point, pluginSet])
const profile = configStruct('v1.KubeSchedulerProfile', {
  schedulerName: 'string',
  percentageOfNodesToScore: 'int32',
  plugins: configStruct('v1.Plugins', Object.fromEntries(pluginSets)),
  pluginConfig: [configStruct('v1.PluginConfig', { name: 'string', args: 'raw' })],
})

export const configurationType = configStruct('v1.KubeSchedulerConfiguration', {
  ...typeMeta,
  parallelism: 'int32',
  leaderElection: configStruct('v1alpha1.LeaderElectionConfiguration', {
    leaderElect: 'bool',
    leaseDuration: 'duration',
    renewDeadline: 'duration',
    retryPeriod: 'duration',
    resourceLock: 'string',
    resourceName: 'string',
    resourceNamespace: 'string',
  }),
  clientConnection: configStruct('v1alpha1.ClientConnectionConfiguration', {
    kubeconfig: 'string',
    acceptContentTypes: 'string',
    contentType: 'string',
    qps: 'double',
    burst: 'int32',
  }),
  enableProfiling: 'bool',
  enableContentionProfiling: 'bool',
  percentageOfNodesToScore: 'int32',
  podInitialBackoffSeconds: 'int64',
  podMaxBackoffSeconds: 'int64',
  profiles: [profile],
  extenders: ['raw'],
  delayCacheUntilActive: 'bool',
})

const resource = configStruct('v1.ResourceSpec', { name: 'string', weight: 'int64' })
const point = configStruct('v1.UtilizationShapePoint', { utilization: 'int32', score: 'int32' })
const scoringStrategy = configStruct('v1.ScoringStrategy', {
  type: 'string',
  resources: [resource],
  requestedToCapacityRatio: configStruct('v1.RequestedToCapacityRatioParam', { shape: [point] }),
})
const spreadConstraint = typeOf('io.k8s.api.core.v1.TopologySpreadConstraint')
const argsFields = {
  DefaultPreemption: { minCandidateNodesPercentage: 'int32', minCandidateNodesAbsolute: 'int32' },
  DynamicResources: { filterTimeout: 'duration', bindingTimeout: 'duration' },
  InterPodAffinity: { hardPodAffinityWeight: 'int32', ignorePreferredTermsOfExistingPods: 'bool' },
  NodeAffinity: { addedAffinity: typeOf('io.k8s.api.core.v1.NodeAffinity') },
  NodeResourcesBalancedAllocation: { resources: [resource] },
  NodeResourcesFit: {
    ignoredResources: ['string'],
    ignoredResourceGroups: ['string'],
    scoringStrategy,
  },
  PodTopologySpread: { defaultConstraints: [spreadConstraint], defaultingType: 'string' },
  VolumeBinding: { bindTimeoutSeconds: 'int64', shape: [point] },
} as const

/** The struct of each plugin's arguments, by the plugin's name. */
export const argsTypes = new Map(
  Object.entries(argsFields).map(([name, fields]) => [
    name,
    configStruct(`v1.${name}Args`, { ...typeMeta, ...fields }),
  ]),
)
