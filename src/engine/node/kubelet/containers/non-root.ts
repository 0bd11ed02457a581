import type { Container, Pod } from '../../../api/generated/core-v1'
import type { ContainerConfig } from '../../runtime/cri'

/** The user `nonroot` of the distroless images. */
const usualUid = 65_532

/**
 * Returns the UID to assume for an image whose USER is unknown: if the pod requires a non-root user
 * and names none, its author knew that the image has one. Undefined otherwise.
 */
export function guessUid({ spec }: Pod, { securityContext }: Container): number | undefined {
  const isRequired = securityContext?.runAsNonRoot ?? spec?.securityContext?.runAsNonRoot
  const uid = securityContext?.runAsUser ?? spec?.securityContext?.runAsUser
  return isRequired && uid === undefined ? usualUid : undefined
}

export function withUid(config: ContainerConfig, uid: number | undefined): ContainerConfig {
  if (uid === undefined) return config
  return { ...config, user: { groups: [], ...config.user, uid } }
}

/**
 * The kubelet's `verifyRunAsNonRoot`: returns why a container violates `runAsNonRoot`, or
 * undefined. `imageUser` is `USER[:GROUP]`, and undefined for root. Unlike a UID, a user name
 * cannot be verified, so it is rejected.
 */
export function verifyRunAsNonRoot(
  pod: Pod,
  container: Container,
  imageUser: string | undefined,
): string | undefined {
  const containerContext = container.securityContext
  const podContext = pod.spec?.securityContext
  if (!(containerContext?.runAsNonRoot ?? podContext?.runAsNonRoot)) return undefined
  const { name, namespace, uid } = pod.metadata
  const where = `(pod: "${name}_${namespace}(${uid})", container: ${container.name})`
  const user = containerContext?.runAsUser ?? podContext?.runAsUser
  if (user === 0) return `container's runAsUser breaks non-root policy ${where}`
  if (user !== undefined) return undefined
  const policy = 'container has runAsNonRoot and image'
  const [uidOrName = '0'] = imageUser?.split(':') ?? []
  if (Number(uidOrName) === 0) return `${policy} will run as root ${where}`
  if (/^\d+$/.test(uidOrName)) return undefined
  return `${policy} has non-numeric user (${uidOrName}), cannot verify user is non-root ${where}`
}
