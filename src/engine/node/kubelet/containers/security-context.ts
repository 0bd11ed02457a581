import type { Container, Pod } from '../../../api/generated/core-v1'
import type { ContainerConfig } from '../../runtime/cri'

type SecurityConfig = Pick<
  ContainerConfig,
  | 'user'
  | 'privileged'
  | 'capabilities'
  | 'readOnlyRoot'
  | 'noNewPrivileges'
  | 'seccomp'
  | 'seccompProfilePath'
  | 'appArmorProfile'
  | 'sysctls'
>

const seccompDirectory = '/var/lib/kubelet/seccomp'

/**
 * Whether a security context has any field. Defaulting leaves an empty object where the user set
 * none.
 */
function hasAnyField(context: object | undefined): boolean {
  for (const _ in context) return true
  return false
}

/**
 * Merges the security contexts of a pod and its container into CRI config fields; the container's
 * settings win. Undefined if both are empty. The kubelet's `determineEffectiveSecurityContext`.
 */
export function effectiveSecurityContext(
  pod: Pod,
  container: Container,
): SecurityConfig | undefined {
  const podContext = pod.spec?.securityContext
  const containerContext = container.securityContext
  if (!hasAnyField(podContext) && !hasAnyField(containerContext)) return undefined
  const uid = containerContext?.runAsUser ?? podContext?.runAsUser
  const gid = containerContext?.runAsGroup ?? podContext?.runAsGroup
  const { fsGroup, supplementalGroups = [], sysctls } = podContext ?? {}
  const groups = fsGroup === undefined ? supplementalGroups : [...supplementalGroups, fsGroup]
  const strict =
    podContext?.supplementalGroupsPolicy === 'Strict' && ({ hasStrictGroups: true } as const)
  const setsUser = strict || uid !== undefined || gid !== undefined || groups.length > 0
  const { privileged, capabilities, readOnlyRootFilesystem: readOnlyRoot } = containerContext ?? {}
  // The runtime applies no seccomp profile to a privileged container.
  const seccomp = privileged
    ? undefined
    : (containerContext?.seccompProfile ?? podContext?.seccompProfile)
  const appArmor = containerContext?.appArmorProfile ?? podContext?.appArmorProfile
  return {
    ...(setsUser ? { user: { uid, gid, groups, ...strict } } : {}),
    ...(privileged ? { privileged } : {}),
    ...(capabilities ? { capabilities } : {}),
    ...(readOnlyRoot ? { readOnlyRoot } : {}),
    ...(containerContext?.allowPrivilegeEscalation === false ? { noNewPrivileges: true } : {}),
    ...(seccomp && seccomp.type !== 'Unconfined' ? { seccomp: true } : {}),
    ...(seccomp?.localhostProfile
      ? { seccompProfilePath: `${seccompDirectory}/${seccomp.localhostProfile}` }
      : {}),
    ...(appArmor?.localhostProfile ? { appArmorProfile: appArmor.localhostProfile } : {}),
    ...(sysctls
      ? { sysctls: Object.fromEntries(sysctls.map(({ name, value }) => [name, value])) }
      : {}),
  }
}

/** Gives a pod without a seccomp profile the runtime's default, as `seccompDefault` asks. */
export function withDefaultSeccomp(pod: Pod): Pod {
  const seccompProfile = { type: 'RuntimeDefault' }
  const securityContext = { seccompProfile, ...pod.spec.securityContext }
  return { ...pod, spec: { ...pod.spec, securityContext } }
}
