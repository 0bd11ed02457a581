/** The namespaces of the ingress and Gateway controllers that a new cluster comes with. */
export const INGRESS_NAMESPACE = 'ingress-nginx'
export const GATEWAY_NAMESPACE = 'gateway-system'

export const SYSTEM_NAMESPACES: readonly string[] = [
  'kube-system',
  'kube-public',
  'kube-node-lease',
  INGRESS_NAMESPACE,
  GATEWAY_NAMESPACE,
  'metallb-system',
  'local-path-storage',
  'kube-flannel',
]

/** Returns whether a namespace holds cluster infrastructure rather than the user's workloads. */
export function isSystemNamespace(namespace: string | undefined): boolean {
  return namespace !== undefined && SYSTEM_NAMESPACES.includes(namespace)
}
