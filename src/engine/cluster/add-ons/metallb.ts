import { poolConfigMap } from '../../add-ons/cloud/metallb/pool'
import {
  CONFIGMAPS,
  DAEMONSETS,
  DEPLOYMENTS,
  NAMESPACES,
  SERVICEACCOUNTS,
} from '../../api/resources'
import type { ClusterSpec } from '../../lab/spec/spec'
import { metallbRoles } from './roles'
import { addOnPodSpec, type Manifests } from './shared-manifests'

const { namespace } = poolConfigMap
const version = 'v0.15.2'
const labelsOf = (component: string) => ({ app: 'metallb', component })

/** MetalLB's address pool: ranges of the machines' network that no machine uses. */
const ranges = ['192.168.254.0/24', 'fd00:192:168:254::1-fd00:192:168:254::ff']

function configOf({ dualStack }: ClusterSpec): string {
  const addresses = ranges.slice(0, dualStack ? 2 : 1).map((range) => `  - ${range}\n`)
  return `address-pools:
- name: default
  protocol: layer2
  avoid-buggy-ips: true
  addresses:
${addresses.join('')}`
}

/**
 * The manifests of MetalLB in layer 2 mode: the address pool, the controller that assigns
 * addresses, and the speakers that announce them.
 */
export function metallbAddOn(spec: ClusterSpec): Manifests {
  const account = (name: string) => [SERVICEACCOUNTS, { metadata: { name, namespace } }] as const
  const workload = (component: string, pod: object) => {
    const labels = labelsOf(component)
    const image = `quay.io/metallb/${component}:${version}`
    const containers = [{ name: component, image, command: [`/${component}`] }]
    return {
      metadata: { name: component, namespace, labels },
      spec: {
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec: { ...pod, containers } },
      },
    }
  }
  const speaker = {
    serviceAccountName: 'speaker',
    hostNetwork: true,
    tolerations: [{ operator: 'Exists', effect: 'NoSchedule' }],
  }
  return [
    [NAMESPACES, { metadata: { name: namespace } }],
    account('controller'),
    account('speaker'),
    ...metallbRoles,
    [CONFIGMAPS, { metadata: poolConfigMap, data: { config: configOf(spec) } }],
    [DEPLOYMENTS, workload('controller', addOnPodSpec('controller', spec.hosted))],
    [DAEMONSETS, workload('speaker', speaker)],
  ]
}
