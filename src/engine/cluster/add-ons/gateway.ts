import { gatewayGroup } from '../../api/gateway-group'
import { DEPLOYMENTS, GATEWAYCLASSES } from '../../api/resources'
import type { ClusterSpec } from '../../lab/spec/spec'
import { gatewayRoles } from './roles'
import {
  type Manifests,
  namespaceWithAccount,
  proxyPodSpec,
  proxyReplicas,
} from './shared-manifests'

const name = 'gateway-system'
const controller = 'gateway-controller'
const labels = { 'app.kubernetes.io/name': controller }
/**
 * The range from which each Gateway gets its address when there are no load balancers. It is part
 * of the masters' network.
 */
export const gatewayAddressPool = '192.168.0.128/25'

const kinds = [
  ['GatewayClass', 'gatewayclasses', 'gc'],
  ['Gateway', 'gateways', 'gtw'],
  ['GRPCRoute', 'grpcroutes', undefined],
  ['HTTPRoute', 'httproutes', undefined],
  ['ReferenceGrant', 'referencegrants', 'refgrant'],
  ['BackendTLSPolicy', 'backendtlspolicies', 'btlspolicy'],
] as const

/**
 * The Gateway API's CustomResourceDefinitions. Creating them makes the API server serve the kinds,
 * but their schemas are built in.
 */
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
  const versions = kind === 'GRPCRoute' || kind === 'BackendTLSPolicy' ? ['v1'] : ['v1', 'v1beta1']
  const storage = kind === 'ReferenceGrant' ? 'v1beta1' : 'v1'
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
      versions: versions.map((name) => ({ name, storage: name === storage, ...served })),
    },
  }
})

/** The manifests of the `kubarium` GatewayClass and of its controller. */
export function gatewayAddOn(spec: ClusterSpec): Manifests {
  return [
    ...namespaceWithAccount(name),
    ...gatewayRoles,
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
          replicas: proxyReplicas,
          selector: { matchLabels: labels },
          template: {
            metadata: { labels },
            spec: {
              ...proxyPodSpec(name, labels, spec),
              containers: [
                {
                  name: 'controller',
                  image: 'kubarium/gateway-controller:v1.0.0',
                  // The Gateway controller needs its own address pool only if no cloud provider or
                  // MetalLB supplies load balancer addresses.
                  args: spec.provider === 'none' ? [`--address-pool=${gatewayAddressPool}`] : [],
                  startupProbe: {
                    httpGet: { path: '/healthz', port: 8081 },
                    initialDelaySeconds: 1,
                    periodSeconds: 1,
                    failureThreshold: 300,
                  },
                },
              ],
            },
          },
        },
      },
    ],
  ]
}
