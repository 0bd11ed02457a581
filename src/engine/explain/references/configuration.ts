import type { Pod, Volume } from '../../api/generated/core-v1'
import { containersOf } from '../../api/workloads/pod-containers'

/** Whether a volume has files from a ConfigMap or a Secret, and isn't the service account's. */
export function isConfigVolume({ name, configMap, secret, projected }: Volume): boolean {
  if (name.startsWith('kube-api-access-')) return false
  return !!(configMap ?? secret ?? projected?.sources?.some((one) => one.configMap ?? one.secret))
}

/** Whether a pod's spec gives it a variable, or files from a ConfigMap or a Secret. */
export function hasConfiguration({ spec }: Pod): boolean {
  const hasVariables = containersOf(spec).some(({ env, envFrom }) => env ?? envFrom)
  return hasVariables || (spec.volumes ?? []).some(isConfigVolume)
}
