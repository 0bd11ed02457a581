import { gatewayGroup } from '../../api/gateway-group'
import { DEPLOYMENTS, GATEWAYCLASSES } from '../../api/resources'
import type { ClusterSpec } from '../../lab/spec'
import { gatePod, type Manifests, rights } from './gate-pod'

const name = 'gateway-system'
const controller = 'gateway-controller'
const labels = { 'app.kubernetes.io/name': controller }
/** Of the network that the masters are in: each Gateway gets one of them. */
const addressPool = '192.168.0.128/25'

const kinds = [
  ['GatewayClass', 'gatewayclasses', 'gc'],
  ['Gateway', 'gateways', 'gtw'],
  ['GRPCRoute', 'grpcroutes', undefined],
  ['HTTPRoute', 'httproutes', undefined],
  ['ReferenceGrant', 'referencegrants', 'refgrant'],
] as const

/** With these the API server serves the kinds; what it knows of them is built in. */
export const gatewayDefinitions = kinds.map(([kind, plural, short]) => {
  const singular = kind.toLowerCase()
  const schema = {
    openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true },
  }
  const served = {
    served: true,
    schema,
    ...(short === 'refgrant' ? {} : { subresources: { status: {} } }),
  }
  return {
    metadata: {
      name: `${plural}.${gatewayGroup}`,
      annotations: {
        'api-approved.kubernetes.io': 'https://github.com/kubernetes-sigs/gateway-api/pull/3328',
        [`${gatewayGroup}/channel`]: 'standard',
      },
    },
    spec: {
      group: gatewayGroup,
      scope: kind === 'GatewayClass' ? 'Cluster' : 'Namespaced',
      names: {
        kind,
        plural,
        singular,
        listKind: `${kind}List`,
        categories: ['gateway-api'],
        ...(short ? { shortNames: [short] } : {}),
      },
      versions: [{ name: 'v1', storage: true, ...served }],
    },
  }
})

/** A class of the Gateway API, and the controller that serves it. */
export function gatewayAddOn({ hosted, provider }: ClusterSpec): Manifests {
  const all = ['get', 'list', 'watch']
  return [
    ...rights(name, [
      { apiGroups: [''], resources: ['namespaces', 'secrets', 'pods'], verbs: all },
      { apiGroups: [''], resources: ['services'], verbs: [...all, 'create', 'patch'] },
      {
        apiGroups: ['discovery.k8s.io'],
        resources: ['endpointslices'],
        verbs: [...all, 'create', 'patch'],
      },
      { apiGroups: [gatewayGroup], resources: ['*'], verbs: [...all, 'update'] },
    ]),
    [
      GATEWAYCLASSES,
      {
        metadata: { name: 'kubarium' },
        spec: {
          controllerName: 'kubarium/gateway-controller',
          description: "The cluster's own controller",
        },
      },
    ],
    [
      DEPLOYMENTS,
      {
        metadata: { name: controller, namespace: name, labels },
        spec: {
          selector: { matchLabels: labels },
          template: {
            metadata: { labels },
            spec: {
              ...gatePod(name, hosted),
              containers: [
                {
                  name: 'controller',
                  image: 'kubarium/gateway-controller:v1.0.0',
                  // A provider has balancers, with addresses of their own.
                  args: provider === 'none' ? [`--address-pool=${addressPool}`] : [],
                },
              ],
            },
          },
        },
      },
    ],
  ]
}
