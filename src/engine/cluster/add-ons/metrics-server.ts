// metrics-server's release manifest, components.yaml, adapted as an administrator would for a
// cluster of kubeadm. The names and selectors are upstream's, so that its manifest applies over it.
import { PODMETRICS } from '../../api/metrics'
import { rbacGroup } from '../../api/rbac/policy'
import {
  CLUSTERROLES,
  DEPLOYMENTS,
  ROLEBINDINGS,
  SERVICEACCOUNTS,
  SERVICES,
} from '../../api/resources'
import type { ClusterSpec } from '../../lab/spec/spec'
import { account, boundRole, clusterBinding, read, rule } from './rbac-manifests'
import { addOnPodSpec, type Manifests, spreadOverNodes } from './shared-manifests'

export const metricsServerRepository = 'registry.k8s.io/metrics-server/metrics-server'
export const metricsServerName = { namespace: 'kube-system', name: 'metrics-server' }

const { namespace, name } = metricsServerName
const labels = { 'k8s-app': name }
const metadata = { name, namespace, labels }
const subjects = [account(namespace, name)]

/** Above this many workers, a second replica's scrapes and pod watch cost too much to simulate. */
const redundantWorkersMax = 100

const aggregatedRoles = ['admin', 'edit', 'view'].map((role) => [
  `rbac.authorization.k8s.io/aggregate-to-${role}`,
  'true',
])

const roles: Manifests = [
  [
    CLUSTERROLES,
    {
      metadata: {
        name: 'system:aggregated-metrics-reader',
        labels: { ...labels, ...Object.fromEntries(aggregatedRoles) },
      },
      rules: [rule(read, `${PODMETRICS.group}: pods nodes`)],
    },
  ],
  ...boundRole({ name: 'system:metrics-server' }, subjects, [
    rule('get', 'nodes/metrics'),
    rule(read, 'pods nodes'),
  ]),
  clusterBinding('metrics-server:system:auth-delegator', 'system:auth-delegator', subjects),
  [
    ROLEBINDINGS,
    {
      metadata: { ...metadata, name: 'metrics-server-auth-reader' },
      roleRef: {
        apiGroup: rbacGroup,
        kind: 'Role',
        name: 'extension-apiserver-authentication-reader',
      },
      subjects,
    },
  ],
]

const probe = (path: string) => ({ httpGet: { path, port: 'https', scheme: 'HTTPS' } })

const container = {
  name,
  image: `${metricsServerRepository}:v0.9.0`,
  args: [
    '--cert-dir=/tmp',
    '--secure-port=10250',
    '--kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname',
    '--kubelet-use-node-status-port',
    '--metric-resolution=15s',
    // The kubelets' serving certificates are self-signed.
    '--kubelet-insecure-tls',
  ],
  ports: [{ name: 'https', containerPort: 10_250 }],
  livenessProbe: probe('/livez'),
  readinessProbe: { ...probe('/readyz'), initialDelaySeconds: 20 },
  securityContext: {
    allowPrivilegeEscalation: false,
    capabilities: { drop: ['ALL'] },
    readOnlyRootFilesystem: true,
    runAsNonRoot: true,
    runAsUser: 1000,
    seccompProfile: { type: 'RuntimeDefault' },
  },
  volumeMounts: [{ name: 'tmp-dir', mountPath: '/tmp' }],
}

/**
 * All of metrics-server's objects except its APIService. While that API is unavailable, no
 * namespace can be deleted, so a second replica covers the loss of a machine where one fits.
 */
export function metricsServerAddOn({ hosted, masters, workers }: ClusterSpec): Manifests {
  const isRedundant = (hosted ? workers : masters) > 1 && workers <= redundantWorkersMax
  // On workers, requests would take capacity that the user's lessons count on.
  const resources = hosted ? {} : { requests: { cpu: '100m', memory: '200Mi' } }
  const pod = {
    ...addOnPodSpec(name, hosted),
    topologySpreadConstraints: spreadOverNodes(labels),
    containers: [{ ...container, resources }],
    volumes: [{ name: 'tmp-dir', emptyDir: {} }],
  }
  // Otherwise the cluster autoscaler would never remove the pod's node.
  const annotations = { 'cluster-autoscaler.kubernetes.io/safe-to-evict': 'true' }
  const deployment = {
    replicas: isRedundant ? 2 : 1,
    selector: { matchLabels: labels },
    strategy: { rollingUpdate: { maxUnavailable: 0 } },
    template: { metadata: { labels, annotations }, spec: pod },
  }
  const port = { name: 'https', port: 443, targetPort: 'https', appProtocol: 'https' }
  return [
    [SERVICEACCOUNTS, { metadata }],
    ...roles,
    [SERVICES, { metadata, spec: { selector: labels, ports: [port] } }],
    [DEPLOYMENTS, { metadata, spec: deployment }],
  ]
}

const { group, version } = PODMETRICS

export const metricsApiService = {
  metadata: { name: `${version}.${group}`, labels },
  spec: {
    group,
    version,
    service: metricsServerName,
    insecureSkipTLSVerify: true,
    groupPriorityMinimum: 100,
    versionPriority: 100,
  },
}
