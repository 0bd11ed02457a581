// A real cluster's control plane components, as their mirror pods and leader Leases report them.
import type { Pod } from '#engine/api/generated/core-v1'
import { podView } from '../pod/state'
import { componentCatalog } from './component-catalog'
import { type ComponentName, type ComponentView, componentNames, type Leaders } from './components'

export interface ComponentReports {
  /** The mirror pods on the machine. */
  readonly pods: { readonly [name in ComponentName]?: Pod }
  readonly holders: Leaders['holders']
  /** The status of the Ready condition of the machine's Node. */
  readonly nodeReady: string | undefined
}

/**
 * Describes the components that have a mirror pod on a machine, or whose leader Lease it holds. Others
 * are left out, because they may run as a service, inside one binary as in k3s, or elsewhere.
 */
export function reportedComponents(
  machine: string,
  { pods, holders, nodeReady }: ComponentReports,
): readonly ComponentView[] {
  return componentNames.flatMap((name): ComponentView[] => {
    const [pod, holder] = [pods[name], holders[name]]
    const active = holder === machine
    if (!pod && !active) return []
    const { state, sentence } = pod
      ? podReport(name, pod, nodeReady)
      : { state: 'unknown' as const, sentence: `${name} has no visible pod.` }
    const standby = holder !== undefined && !active
    const lease = ` The leader lease names ${active ? 'this instance' : holder}.`
    return [
      {
        name,
        label: componentCatalog[name].label,
        state,
        active,
        standby,
        deposed: false,
        lapsed: false,
        sentence: holder === undefined ? sentence : sentence + lease,
      },
    ]
  })
}

function podReport(
  name: ComponentName,
  pod: Pod,
  nodeReady: string | undefined,
): Pick<ComponentView, 'state' | 'sentence'> {
  const { state, word } = podView(pod, { nodeReady })
  switch (state) {
    case 'ready':
      return { state: 'running', sentence: `The pod of ${name} is ready.` }
    case 'unknown':
      return { state, sentence: `The state of ${name} is unknown, because no heartbeat arrives.` }
    case 'running':
    case 'creating':
      return { state: 'starting', sentence: `The pod of ${name} isn't ready (${word}).` }
    default:
      return { state: 'down', sentence: `The pod of ${name} isn't running (${word}).` }
  }
}
