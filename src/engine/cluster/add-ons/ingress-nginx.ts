import { DEPLOYMENTS, INGRESSCLASSES, SERVICES } from '../../api/resources'
import type { ClusterSpec } from '../../lab/spec/spec'
import { admissionName, ingressAdmission } from './ingress-admission'
import { ingressNginxRoles } from './roles'
import {
  hasProxiesOnWorkers,
  type Manifests,
  namespaceWithAccount,
  proxyPodSpec,
  proxyReplicas,
} from './shared-manifests'

const name = 'ingress-nginx'
const controller = 'ingress-nginx-controller'
const labels = {
  'app.kubernetes.io/component': 'controller',
  'app.kubernetes.io/instance': name,
  'app.kubernetes.io/name': name,
}

const ports = [
  { name: 'http', port: 80, targetPort: 'http' },
  { name: 'https', port: 443, targetPort: 'https' },
]

/** The address of every Ingress if there are no load balancers. It is in the masters' network. */
export const ingressAddress = '192.168.0.80'

/**
 * The ingress controller's Service: of type LoadBalancer if there is a cloud provider or MetalLB,
 * and otherwise with an external IP. `externalTrafficPolicy: Local` preserves client addresses, but
 * can't be used with a load balancer if the controller runs on masters, which it excludes.
 */
const service = (hasLoadBalancer: boolean, isOnWorkers: boolean): Manifests[number] => [
  SERVICES,
  {
    metadata: { name: controller, namespace: name, labels },
    spec: {
      ...(hasLoadBalancer ? { type: 'LoadBalancer' } : { externalIPs: [ingressAddress] }),
      ...((isOnWorkers || !hasLoadBalancer) && { externalTrafficPolicy: 'Local' }),
      selector: labels,
      ports,
    },
  },
]

export const ingressController = { namespace: name, name: controller }
const certificatesPath = '/usr/local/certificates'

/**
 * The manifests of ingress-nginx and its default IngressClass. The webhook configuration is
 * separate, because it blocks every Ingress until the controller is ready.
 */
export function ingressNginxAddOn(spec: ClusterSpec): {
  readonly manifests: Manifests
  readonly webhook: Manifests
} {
  const { server, configuration } = ingressAdmission(labels)
  const manifests: Manifests = [
    ...namespaceWithAccount(name),
    ...ingressNginxRoles,
    service(spec.provider !== 'none', hasProxiesOnWorkers(spec)),
    ...server,
    [
      INGRESSCLASSES,
      {
        metadata: {
          name: 'nginx',
          labels,
          annotations: {
            'ingressclass.kubernetes.io/is-default-class': 'true',
            'kubernetes.io/description':
              "ingress-nginx is retired. The Ingress kind isn't, but Gateway API is its successor.",
          },
        },
        spec: { controller: 'k8s.io/ingress-nginx' },
      },
    ],
    [DEPLOYMENTS, deployment(spec)],
  ]
  return { manifests, webhook: configuration }
}

function deployment(spec: ClusterSpec): object {
  const hasLoadBalancer = spec.provider !== 'none'
  return {
    metadata: { name: controller, namespace: name, labels },
    spec: {
      replicas: proxyReplicas,
      selector: { matchLabels: labels },
      strategy: { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: 1 } },
      template: {
        metadata: { labels },
        spec: {
          ...proxyPodSpec(name, labels, spec),
          volumes: [{ name: 'webhook-cert', secret: { secretName: admissionName } }],
          containers: [
            {
              name: 'controller',
              image: 'registry.k8s.io/ingress-nginx/controller:v1.15.1',
              imagePullPolicy: 'IfNotPresent',
              args: [
                '/nginx-ingress-controller',
                '--election-id=ingress-nginx-leader',
                '--election-ttl=2m',
                '--controller-class=k8s.io/ingress-nginx',
                '--ingress-class=nginx',
                `--configmap=$(POD_NAMESPACE)/${controller}`,
                hasLoadBalancer
                  ? `--publish-service=$(POD_NAMESPACE)/${controller}`
                  : `--publish-status-address=${ingressAddress}`,
                '--status-update-interval=10',
                '--validating-webhook=:8443',
                `--validating-webhook-certificate=${certificatesPath}/cert`,
                `--validating-webhook-key=${certificatesPath}/key`,
              ],
              env: [
                { name: 'POD_NAME', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
                {
                  name: 'POD_NAMESPACE',
                  valueFrom: { fieldRef: { fieldPath: 'metadata.namespace' } },
                },
              ],
              ports: [
                { name: 'http', containerPort: 80 },
                { name: 'https', containerPort: 443 },
                { name: 'webhook', containerPort: 8443 },
              ],
              volumeMounts: [{ name: 'webhook-cert', mountPath: certificatesPath, readOnly: true }],
              readinessProbe: {
                httpGet: { path: '/healthz', port: 10_254 },
                // Upstream waits 10 s, which would prolong the boot: it ends when the webhook answers.
                initialDelaySeconds: 2,
              },
            },
          ],
        },
      },
    },
  }
}
