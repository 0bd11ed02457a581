// Applies a profile's `pluginConfig`. Most arguments act like fields of the pod, so they are
// implemented by passing the default plugin an adjusted pod.
import type { NodeAffinity, PodSpec } from '../../../api/generated/core-v1'
import { matchesNodeSelector } from '../../../api/workloads/node-selector'
import type { ClusterInfo, FilterStep, SchedulerPlugin } from '../framework'
import type { PodInfo } from '../node-info'
import { selectorsOf } from '../plugins/spread-constraint'
import { strategyScoreStep } from './scoring-strategy'
import type { PluginArgs } from './types'

export function withArgs(plugin: SchedulerPlugin, args: PluginArgs): SchedulerPlugin {
  if (plugin.name === 'NodeResourcesFit') return withFitArgs(plugin, args)
  if (args.addedAffinity) return withAddedAffinity(plugin, args.addedAffinity)
  if (args.defaultingType === 'List') return withDefaultConstraints(plugin, args)
  if (!args.ignorePreferredTermsOfExistingPods) return plugin
  return scoringOnlyIf(plugin, ({ terms }) => !!terms?.preferred.length)
}

function scoringOnlyIf(plugin: SchedulerPlugin, test: (pod: PodInfo) => boolean): SchedulerPlugin {
  return {
    ...plugin,
    scoreStep: (pod, ...rest) => (test(pod) ? plugin.scoreStep?.(pod, ...rest) : undefined),
  }
}

function withAdjustedPod(
  plugin: SchedulerPlugin,
  adjust: (pod: PodInfo, cluster: ClusterInfo) => PodInfo,
): SchedulerPlugin {
  return {
    ...plugin,
    filterStep: (pod, cluster) => plugin.filterStep?.(adjust(pod, cluster), cluster),
    scoreStep: (pod, cluster, nodes) => plugin.scoreStep?.(adjust(pod, cluster), cluster, nodes),
    queueingHint: (pod, change, cluster) =>
      plugin.queueingHint?.(adjust(pod, cluster), change, cluster) ?? true,
  }
}

function withSpec(info: PodInfo, fields: Partial<PodSpec>): PodInfo {
  return { ...info, pod: { ...info.pod, spec: { ...info.pod.spec, ...fields } } }
}

function withFitArgs(plugin: SchedulerPlugin, args: PluginArgs): SchedulerPlugin {
  const { ignoredResources = [], ignoredResourceGroups = [], scoringStrategy } = args
  // Only extended resources can be ignored.
  const isIgnored = (name: string) =>
    (name.includes('/') && ignoredResources.includes(name)) ||
    ignoredResourceGroups.some((group) => name.startsWith(`${group}/`))
  const adjusted = withAdjustedPod(plugin, (pod) => {
    const scalars = new Map([...pod.requests.scalars].filter(([name]) => !isIgnored(name)))
    return { ...pod, requests: { ...pod.requests, scalars } }
  })
  if (!scoringStrategy) return adjusted
  const strategy = scoringStrategy.type
  return { ...adjusted, strategy, scoreStep: (pod) => strategyScoreStep(scoringStrategy, pod) }
}

function withAddedAffinity(plugin: SchedulerPlugin, added: NodeAffinity): SchedulerPlugin {
  const preferred = 'preferredDuringSchedulingIgnoredDuringExecution'
  const selector = added.requiredDuringSchedulingIgnoredDuringExecution
  const reasons = ["node(s) didn't match scheduler-enforced node affinity"]
  const rejection = { plugin: plugin.name, reasons, unresolvable: true }
  const addedTerms = added[preferred]?.filter((term) => term.weight && term.preference) ?? []
  return {
    ...plugin,
    filterStep(pod, cluster) {
      const own = plugin.filterStep?.(pod, cluster) as FilterStep | undefined
      return {
        only: own?.only,
        reject: (info) =>
          info.node && matchesNodeSelector(info.node, selector) ? own?.reject(info) : rejection,
      }
    },
    scoreStep(info, ...rest) {
      const own = info.pod.spec.affinity?.nodeAffinity?.[preferred] ?? []
      const nodeAffinity = { [preferred]: [...addedTerms, ...own] }
      return plugin.scoreStep?.(withSpec(info, { affinity: { nodeAffinity } }), ...rest)
    },
  }
}

function withDefaultConstraints(plugin: SchedulerPlugin, args: PluginArgs): SchedulerPlugin {
  const hasConstraints = ({ pod }: PodInfo) => !!pod.spec.topologySpreadConstraints?.length
  return withAdjustedPod(scoringOnlyIf(plugin, hasConstraints), (info, { listers }) => {
    const { labels, workload } = selectorsOf(info.pod, listers)
    if (hasConstraints(info) || (labels.length === 0 && !workload)) return info
    const matchLabels = Object.assign({}, ...labels, workload?.matchLabels)
    const labelSelector = { ...workload, matchLabels }
    const constraints = args.defaultConstraints?.map((each) => ({ ...each, labelSelector }))
    return withSpec(info, { topologySpreadConstraints: constraints })
  })
}
