import type { Pod } from '../../api/generated/core-v1'
import { isSafeSysctl } from '../../api/machinery/sysctls'

/**
 * Returns why a kubelet without `--allowed-unsafe-sysctls` rejects a pod. Undefined if all its
 * sysctls are safe.
 */
export function forbiddenSysctl({ spec }: Pod): string | undefined {
  const names = spec?.securityContext?.sysctls?.map(({ name }) => name) ?? []
  const unsafe = names.find((name) => !isSafeSysctl(name))
  return unsafe === undefined ? undefined : `forbidden sysctl: "${unsafe}" not allowlisted`
}
