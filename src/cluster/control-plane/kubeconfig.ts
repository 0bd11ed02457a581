import { balancerName } from '../addresses'

/**
 * The kubeconfig that kubeadm writes for a user. It points to the load balancer in front of the API
 * servers.
 */
export function kubeconfig(user: string): string {
  return `apiVersion: v1
clusters:
- cluster:
    certificate-authority: /etc/kubernetes/pki/ca.crt
    server: https://${balancerName}:6443
  name: kubernetes
contexts:
- context:
    cluster: kubernetes
    user: ${user}
  name: ${user}@kubernetes
current-context: ${user}@kubernetes
kind: Config
users:
- name: ${user}
`
}
