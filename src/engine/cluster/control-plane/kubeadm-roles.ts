// The roles and bindings that `kubeadm init` creates on top of the API server's default policy.
import { account, boundRole, clusterBinding, group, rule, user } from '../add-ons/rbac-manifests'
import type { Manifests } from '../add-ons/shared-manifests'

const namespace = 'kube-system'
const bootstrappers = group('system:bootstrappers:kubeadm:default-node-token')
const nodes = group('system:nodes')
const signingRequests = 'system:certificates.k8s.io:certificatesigningrequests'

/** The binding that makes the user of admin.conf an administrator: `EnsureAdminClusterRoleBinding`. */
export const adminBinding = clusterBinding('kubeadm:cluster-admins', 'cluster-admin', [
  group('kubeadm:cluster-admins'),
])

export const kubeletClientBinding = clusterBinding(
  'kubeadm:apiserver-kubelet-client',
  'system:kubelet-api-admin',
  [user('kube-apiserver-kubelet-client')],
)

export const proxyBinding = clusterBinding('kubeadm:node-proxier', 'system:node-proxier', [
  account(namespace, 'kube-proxy'),
])

const readConfigMap = (name: string) => [rule('get', 'configmaps', name)]

/** The permissions that `kubeadm join` needs, and those for the rotation of kubelet certificates. */
export const bootstrapRoles: Manifests = [
  clusterBinding('kubeadm:kubelet-bootstrap', 'system:node-bootstrapper', [bootstrappers]),
  clusterBinding('kubeadm:node-autoapprove-bootstrap', `${signingRequests}:nodeclient`, [
    bootstrappers,
  ]),
  clusterBinding(
    'kubeadm:node-autoapprove-certificate-rotation',
    `${signingRequests}:selfnodeclient`,
    [nodes],
  ),
  ...boundRole({ name: 'kubeadm:get-nodes' }, [bootstrappers], [rule('get', 'nodes')]),
  ...boundRole(
    { name: 'kubeadm:bootstrap-signer-clusterinfo', namespace: 'kube-public' },
    [user('system:anonymous')],
    readConfigMap('cluster-info'),
  ),
]

/** The permissions to read the components' configurations. */
export const configurationRoles: Manifests = [
  ...boundRole(
    { name: 'kubeadm:nodes-kubeadm-config', namespace },
    [bootstrappers, nodes],
    readConfigMap('kubeadm-config'),
  ),
  ...boundRole(
    { name: 'kubeadm:kubelet-config', namespace },
    [nodes, bootstrappers],
    readConfigMap('kubelet-config'),
  ),
  ...boundRole({ name: 'kube-proxy', namespace }, [bootstrappers], readConfigMap('kube-proxy')),
]
