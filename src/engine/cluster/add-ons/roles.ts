// The roles and bindings of the add-ons, with the permissions of their upstream manifests.
import { gatewayGroup } from '../../api/gateway-group'
import { SERVICEACCOUNTS } from '../../api/resources'
import { account, boundRole, read, rule, user } from './rbac-manifests'
import type { Manifests } from './shared-manifests'

const events = rule('create patch', 'events')
const slices = 'discovery.k8s.io: endpointslices'
const leases = 'coordination.k8s.io: leases'
const leaderElection = (lease: string) => [
  rule('create', leases),
  rule('get update', leases, lease),
]

const nginx = 'ingress-nginx'
const ingressRules = [
  rule(read, 'services'),
  rule(read, 'networking.k8s.io: ingresses ingressclasses'),
  rule('update', 'networking.k8s.io: ingresses/status'),
  rule(read, slices),
  events,
]

export const ingressNginxRoles: Manifests = [
  ...boundRole(
    { name: nginx },
    [account(nginx, nginx)],
    [
      rule('list watch', 'configmaps endpoints nodes pods secrets namespaces'),
      rule('list watch', leases),
      rule('get', 'nodes'),
      ...ingressRules,
    ],
  ),
  ...boundRole(
    { name: nginx, namespace: nginx },
    [account(nginx, nginx)],
    [
      rule('get', 'namespaces'),
      rule(read, 'configmaps pods secrets endpoints'),
      ...ingressRules,
      ...leaderElection('ingress-nginx-leader'),
    ],
  ),
]

export const gatewayRoles: Manifests = boundRole(
  { name: 'gateway-system' },
  [account('gateway-system', 'gateway-system')],
  [
    rule(read, 'namespaces secrets configmaps pods'),
    rule(`${read} create patch`, 'services'),
    rule('update', 'services/status'),
    rule(`${read} create patch`, slices),
    rule(`${read} update`, `${gatewayGroup}: *`),
    events,
  ],
)

const metallb = 'metallb-system'

export const metallbRoles: Manifests = [
  ...boundRole(
    { name: `${metallb}:controller` },
    [account(metallb, 'controller')],
    [
      rule(read, 'services namespaces'),
      rule('list', 'nodes'),
      rule('update', 'services/status'),
      events,
    ],
  ),
  ...boundRole(
    { name: `${metallb}:speaker` },
    [account(metallb, 'speaker')],
    [rule(read, 'services endpoints nodes namespaces'), rule(read, slices), events],
  ),
  ...boundRole(
    { name: 'config-watcher', namespace: metallb },
    [account(metallb, 'controller'), account(metallb, 'speaker')],
    [rule(read, 'configmaps')],
  ),
]

const autoscaler = 'cluster-autoscaler'

export const autoscalerRoles: Manifests = [
  ...boundRole(
    { name: autoscaler },
    [account('kube-system', autoscaler)],
    [
      events,
      rule('create', 'pods/eviction'),
      rule('update', 'pods/status'),
      rule(`${read} update`, 'nodes'),
      rule(read, 'namespaces pods services replicationcontrollers'),
      rule(read, 'persistentvolumeclaims persistentvolumes'),
      rule('list watch', 'policy: poddisruptionbudgets'),
      rule(read, 'apps: statefulsets replicasets daemonsets'),
      rule(
        read,
        'storage.k8s.io: storageclasses csinodes csidrivers csistoragecapacities volumeattachments',
      ),
      rule(`${read} patch`, 'batch: jobs'),
      ...leaderElection(autoscaler),
    ],
  ),
  ...boundRole(
    { name: autoscaler, namespace: 'kube-system' },
    [account('kube-system', autoscaler)],
    [
      rule('create list watch', 'configmaps'),
      rule('delete get update watch', 'configmaps', `${autoscaler}-status`),
    ],
  ),
]

/**
 * The role of the cloud controller manager's own user, for leader election and informers. Its
 * controllers use service accounts, whose roles are in the default policy.
 */
export const cloudManagerRoles: Manifests = boundRole(
  { name: 'system:cloud-controller-manager' },
  [user('system:cloud-controller-manager')],
  [
    rule('create patch update', 'events'),
    rule('list watch', 'nodes services'),
    rule('create get', 'serviceaccounts'),
    rule('create', 'serviceaccounts/token'),
    ...leaderElection('cloud-controller-manager'),
  ],
)

const policyAgent = { name: 'network-policy-agent', namespace: 'kube-system' }

/** The account of the pod network's node agent. kube-proxy's role doesn't cover NetworkPolicies. */
export const policyAgentRoles: Manifests = [
  [SERVICEACCOUNTS, { metadata: policyAgent }],
  ...boundRole(
    { name: policyAgent.name },
    [account(policyAgent.namespace, policyAgent.name)],
    [
      rule('list watch', 'pods namespaces'),
      rule('list watch', 'networking.k8s.io: networkpolicies'),
    ],
  ),
]
