// The labels that a kubelet may set on its own Node: `IsKubeletLabel` in k8s.io/kubelet/pkg/apis.

/** The labels that the kubelet sets again at every start. Its `updateDefaultLabels`. */
export const defaultKubeletLabels: ReadonlySet<string> = new Set([
  'kubernetes.io/hostname',
  'kubernetes.io/os',
  'kubernetes.io/arch',
  'beta.kubernetes.io/os',
  'beta.kubernetes.io/arch',
  'beta.kubernetes.io/instance-type',
  'node.kubernetes.io/instance-type',
  'topology.kubernetes.io/zone',
  'topology.kubernetes.io/region',
  'failure-domain.beta.kubernetes.io/zone',
  'failure-domain.beta.kubernetes.io/region',
])

/** Whether a kubelet may set a label. It may set only a few in Kubernetes' own domains. */
export function isKubeletLabel(key: string): boolean {
  const prefix = `.${key.slice(0, Math.max(0, key.indexOf('/')))}`
  const isIn = (...domains: string[]) => domains.some((domain) => prefix.endsWith(`.${domain}`))
  if (defaultKubeletLabels.has(key) || isIn('kubelet.kubernetes.io', 'node.kubernetes.io')) {
    return true
  }
  return !isIn('kubernetes.io', 'k8s.io')
}
