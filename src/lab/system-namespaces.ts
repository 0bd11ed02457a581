const SYSTEM_NAMESPACES = [
  'kube-system',
  'kube-public',
  'kube-node-lease',
  // The namespaces of the ingress and Gateway controllers that a new cluster comes with.
  'ingress-nginx',
  'gateway-system',
]

/** Returns whether a namespace holds cluster infrastructure rather than the user's workloads. */
export function isSystemNamespace(namespace: string | undefined): boolean {
  return namespace !== undefined && SYSTEM_NAMESPACES.includes(namespace)
}
