const SYSTEM_NAMESPACES = [
  'kube-system',
  'kube-public',
  'kube-node-lease',
  // What a new cluster lets requests in with.
  'ingress-nginx',
  'gateway-system',
]

/** Namespaces that the cluster needs for itself. */
export function isSystemNamespace(namespace: string | undefined): boolean {
  return namespace !== undefined && SYSTEM_NAMESPACES.includes(namespace)
}
