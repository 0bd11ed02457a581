import { type AutoscalerSettings, defaultAutoscaler } from '../add-ons/cloud/autoscaler/options'
import { hypotheticalClusterFactory } from '../control-plane/scheduler/hypothetical-cluster'
import { type ExpanderName, expanderNames } from '../lab/spec/spec'
import { LazyModule } from '../sim/lazy-module'
import { type ComponentFactory, withModule } from './control-plane/command'
import type { ComponentFlags } from './control-plane/flags'
import { commandFailed } from './control-plane/startup-failure'

const autoscalerModule = new LazyModule(
  () => import('../add-ons/cloud/autoscaler/cluster-autoscaler'),
)

export const autoscalerImage = 'registry.k8s.io/autoscaling/cluster-autoscaler'

/**
 * Configures the cluster autoscaler from its flags, and lets it simulate scheduling with the
 * scheduler's filters.
 */
export function autoscaler(server: string): ComponentFactory {
  return (flags) => {
    const groups = flags.list('nodes').map((text) => /^(\d+):(\d+):(.+)$/.exec(text))
    if (groups.includes(null)) {
      const detail = `wrong nodes configuration: ${flags.text('nodes')}`
      return commandFailed(`failed to parse node group spec: ${detail}`)
    }
    const bounds = groups.map((found) => {
      const [, min, max, name = ''] = found ?? []
      return [name, { min: Number(min), max: Number(max) }] as const
    })
    const expander = flags.text('expander') ?? defaultAutoscaler.expander
    if (!isExpander(expander)) return commandFailed(`Expander ${expander} not supported`)
    const settings = settingsOf(flags, Object.fromEntries(bounds))
    return withModule(autoscalerModule, ({ clusterAutoscaler }) =>
      clusterAutoscaler({
        server,
        snapshots: hypotheticalClusterFactory,
        settings: { ...settings, expander },
      }),
    )
  }
}

const isExpander = (name: string): name is ExpanderName =>
  expanderNames.some((known) => known === name)

function settingsOf(
  flags: ComponentFlags,
  bounds: AutoscalerSettings['bounds'],
): Omit<AutoscalerSettings, 'expander'> {
  const defaults = defaultAutoscaler
  const isOn = (flag: string) => flags.text(flag) !== 'false'
  return {
    bounds,
    scanInterval: flags.duration('scan-interval') ?? defaults.scanInterval,
    scaleDownEnabled: isOn('scale-down-enabled'),
    scaleDownDelayAfterAdd:
      flags.duration('scale-down-delay-after-add') ?? defaults.scaleDownDelayAfterAdd,
    scaleDownDelayAfterFailure:
      flags.duration('scale-down-delay-after-failure') ?? defaults.scaleDownDelayAfterFailure,
    scaleDownUnneededTime:
      flags.duration('scale-down-unneeded-time') ?? defaults.scaleDownUnneededTime,
    scaleDownUnreadyTime:
      flags.duration('scale-down-unready-time') ?? defaults.scaleDownUnreadyTime,
    scaleDownUtilizationThreshold:
      flags.number('scale-down-utilization-threshold') ?? defaults.scaleDownUtilizationThreshold,
    skipNodesWithSystemPods: isOn('skip-nodes-with-system-pods'),
    skipNodesWithLocalStorage: isOn('skip-nodes-with-local-storage'),
    maxNodeProvisionTime:
      flags.duration('max-node-provision-time') ?? defaults.maxNodeProvisionTime,
    okTotalUnreadyCount: flags.number('ok-total-unready-count') ?? defaults.okTotalUnreadyCount,
    maxTotalUnreadyPercentage:
      flags.number('max-total-unready-percentage') ?? defaults.maxTotalUnreadyPercentage,
  }
}
