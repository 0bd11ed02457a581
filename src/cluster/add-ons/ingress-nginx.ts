import { DEPLOYMENTS, INGRESSCLASSES, SERVICES } from '../../api/resources'
import type { ClusterSpec } from '../../lab/spec'
import { addOnPodSpec, type Manifests, rbacManifests } from './shared-manifests'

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

/**
 * The ingress controller's Service, of type LoadBalancer if there is a cloud provider or MetalLB.
 * Load balancers exclude masters, so `externalTrafficPolicy: Local`, which preserves client
 * addresses, is set only if the controller runs on a worker.
 */
const service = (hasLoadBalancer: boolean, isOnWorker: boolean): Manifests[number] => [
  SERVICES,
  {
    metadata: { name: controller, namespace: name, labels },
    spec: {
      ...(hasLoadBalancer && { type: 'LoadBalancer' }),
      ...(hasLoadBalancer && isOnWorker && { externalTrafficPolicy: 'Local' }),
      selector: labels,
      ports,
    },
  },
]

/**
 * The manifests of ingress-nginx and its default IngressClass, without the admission webhook. The
 * controller runs behind a load balancer if there is one. Otherwise it uses host ports 80 and 443,
 * and Ingresses get its node's address.
 */
export function ingressNginxAddOn({ hosted, provider }: ClusterSpec): Manifests {
  const hasLoadBalancer = provider !== 'none'
  const hostPort = (port: number) => (hasLoadBalancer ? {} : { hostPort: port })
  return [
    ...rbacManifests(name, [
      {
        apiGroups: [''],
        resources: ['endpoints', 'secrets', 'services'],
        verbs: ['list', 'watch'],
      },
      { apiGroups: [''], resources: ['configmaps', 'pods'], verbs: ['get', 'list', 'watch'] },
      { apiGroups: [''], resources: ['nodes', 'services'], verbs: ['get'] },
      { apiGroups: [''], resources: ['events'], verbs: ['create', 'patch'] },
      {
        apiGroups: ['networking.k8s.io'],
        resources: ['ingresses', 'ingressclasses'],
        verbs: ['get', 'list', 'watch'],
      },
      { apiGroups: ['networking.k8s.io'], resources: ['ingresses/status'], verbs: ['update'] },
      { apiGroups: ['discovery.k8s.io'], resources: ['endpointslices'], verbs: ['list', 'watch'] },
      {
        apiGroups: ['coordination.k8s.io'],
        resources: ['leases'],
        verbs: ['get', 'create', 'update'],
      },
    ]),
    service(hasLoadBalancer, hosted),
    [
      INGRESSCLASSES,
      {
        metadata: {
          name: 'nginx',
          labels,
          annotations: { 'ingressclass.kubernetes.io/is-default-class': 'true' },
        },
        spec: { controller: 'k8s.io/ingress-nginx' },
      },
    ],
    [
      DEPLOYMENTS,
      {
        metadata: { name: controller, namespace: name, labels },
        spec: {
          selector: { matchLabels: labels },
          strategy: { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: 1 } },
          template: {
            metadata: { labels },
            spec: {
              ...addOnPodSpec(name, hosted),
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
                      : '--report-node-internal-ip-address',
                    '--status-update-interval=10',
                  ],
                  env: [
                    { name: 'POD_NAME', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
                    {
                      name: 'POD_NAMESPACE',
                      valueFrom: { fieldRef: { fieldPath: 'metadata.namespace' } },
                    },
                  ],
                  ports: [
                    { name: 'http', containerPort: 80, ...hostPort(80) },
                    { name: 'https', containerPort: 443, ...hostPort(443) },
                  ],
                  readinessProbe: {
                    httpGet: { path: '/healthz', port: 10_254 },
                    initialDelaySeconds: 10,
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
