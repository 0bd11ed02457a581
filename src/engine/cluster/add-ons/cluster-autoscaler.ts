import { majorMinor } from '../../api/machinery/releases'
import { DEPLOYMENTS, SERVICEACCOUNTS } from '../../api/resources'
import type { ClusterSpec } from '../../lab/spec/spec'
import { autoscalerImage } from '../autoscaler'
import { groupsOf } from '../node-groups'
import { addOnPodSpec, type Manifests } from './shared-manifests'

const name = 'cluster-autoscaler'
const labels = { app: name }

/**
 * The manifests of the cluster autoscaler. As in its upstream examples, it runs on a control plane
 * node.
 */
export function autoscalerAddOn(spec: ClusterSpec): Manifests {
  const metadata = { name, namespace: 'kube-system', labels }
  return [
    [SERVICEACCOUNTS, { metadata }],
    [
      DEPLOYMENTS,
      {
        metadata,
        spec: {
          replicas: 1,
          selector: { matchLabels: labels },
          template: {
            metadata: { labels },
            spec: {
              ...addOnPodSpec(name, false),
              hostNetwork: true,
              containers: [
                {
                  name,
                  image: `${autoscalerImage}:v${majorMinor}.0`,
                  command: [
                    `./${name}`,
                    '--v=4',
                    '--cloud-provider=kubarium',
                    ...groupsOf(spec).map(({ min, max, name: group }) => {
                      return `--nodes=${min}:${max}:${group}`
                    }),
                    ...(spec.nodeGroups.length > 0 ? [`--expander=${spec.expander}`] : []),
                    '--scale-down-unneeded-time=10m',
                    '--skip-nodes-with-local-storage=true',
                  ],
                  resources: { requests: { cpu: '100m', memory: '300Mi' } },
                },
              ],
            },
          },
        },
      },
    ],
  ]
}
