import type { Container, Pod } from '../../api/generated/core-v1'
import type { ContainerConfig } from '../runtime/cri'

type Rights = Pick<
  ContainerConfig,
  | 'user'
  | 'privileged'
  | 'capabilities'
  | 'readOnlyRoot'
  | 'noNewPrivileges'
  | 'seccomp'
  | 'sysctls'
>

/**
 * Whether a security context has any field. Defaulting leaves an empty object where the user set
 * none.
 */
function saysAny(context: object | undefined): boolean {
  for (const _ in context) return true
  return false
}

/**
 * Merges the security contexts of a pod and its container into CRI config fields; the container's
 * settings win. Undefined if both are empty. The kubelet's `determineEffectiveSecurityContext`.
 */
export function rightsOf(pod: Pod, container: Container): Rights | undefined {
  const common = pod.spec?.securityContext
  const own = container.securityContext
  if (!saysAny(common) && !saysAny(own)) return undefined
  const uid = own?.runAsUser ?? common?.runAsUser
  const gid = own?.runAsGroup ?? common?.runAsGroup
  const { fsGroup, supplementalGroups = [], sysctls } = common ?? {}
  const groups = fsGroup === undefined ? supplementalGroups : [...supplementalGroups, fsGroup]
  const says = uid !== undefined || gid !== undefined || groups.length > 0
  const profile = (own?.seccompProfile ?? common?.seccompProfile)?.type ?? 'Unconfined'
  const { privileged, capabilities, readOnlyRootFilesystem: readOnlyRoot } = own ?? {}
  return {
    ...(says ? { user: { uid, gid, groups } } : {}),
    ...(privileged ? { privileged } : {}),
    ...(capabilities ? { capabilities } : {}),
    ...(readOnlyRoot ? { readOnlyRoot } : {}),
    ...(own?.allowPrivilegeEscalation === false ? { noNewPrivileges: true } : {}),
    ...(profile === 'Unconfined' ? {} : { seccomp: true }),
    ...(sysctls
      ? { sysctls: Object.fromEntries(sysctls.map(({ name, value }) => [name, value])) }
      : {}),
  }
}
