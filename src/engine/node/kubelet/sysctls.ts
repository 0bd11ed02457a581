// The sysctls that pods may set: `patternAllowlist` in pkg/kubelet/sysctl.
import type { Pod } from '../../api/generated/core-v1'
import { isSafeSysctl } from '../../api/workloads/sysctls'
import type { AdmitRejection } from './admission'

const namespaced =
  /^(net\.|fs\.mqueue\.|kernel\.(sem|shm(all|max|mni|_rmid_forced)?|msg(max|mnb|mni)?)$)/

const normalize = (name: string) => name.replaceAll('/', '.')
const prefixOf = (pattern: string) => normalize(pattern).replace(/\*$/, '')

/** Returns the error for `allowedUnsafeSysctls`. Undefined if each pod has its own copy of all. */
export function validateSysctlPatterns(patterns: readonly string[]): string | undefined {
  const shared = patterns.map(prefixOf).find((prefix) => !namespaced.test(prefix))
  return shared === undefined ? undefined : `the sysctls "${shared}" are not known to be namespaced`
}

/** Undefined if each of the pod's sysctls is safe or matches one of the patterns. */
export function admitSysctls(
  { spec }: Pod,
  patterns: readonly string[],
): AdmitRejection | undefined {
  for (const sysctl of spec.securityContext?.sysctls ?? []) {
    const name = normalize(sysctl.name)
    const matches = (pattern: string) =>
      pattern.endsWith('*') ? name.startsWith(prefixOf(pattern)) : name === normalize(pattern)
    if (isSafeSysctl(name) || patterns.some(matches)) continue
    return { reason: 'SysctlForbidden', message: `forbidden sysctl: "${name}" not allowlisted` }
  }
  return undefined
}
