// Which of a pod's volumes the volume manager mounts, and what the kubelet learns about them.
import type { Container, Pod, Volume } from '../../../api/generated/core-v1'
import { type Micros, millis, seconds } from '../../../sim/time'
import type { ContainerConfig } from '../../runtime/cri'
import { containersOf, ephemeralContainersOf, initContainersOf } from '../pod-view'

/** A failed mount is retried after half a second, and the delay doubles up to the maximum. */
export const mountRetryMin: Micros = millis(500)
export const mountRetryMax: Micros = seconds(122)

export interface MountedVolume {
  /** The node path that containers mount. */
  readonly path: string
  readonly readOnly: boolean
  /** The group in the PersistentVolume's `gid` annotation. Undefined if it names none. */
  readonly group: number | undefined
}

export const allContainersOf = (pod: Pod): readonly Container[] => [
  ...initContainersOf(pod),
  ...containersOf(pod),
  ...ephemeralContainersOf(pod),
]

/** Whether the volume manager mounts a volume. A pod worker sets up the other types itself. */
function isManaged(volume: Volume): boolean {
  const { projected, configMap, secret, downwardAPI, emptyDir, hostPath, image } = volume
  return !(projected ?? configMap ?? secret ?? downwardAPI ?? emptyDir ?? hostPath ?? image)
}

export function hasManagedVolumes({ spec }: Pod): boolean {
  return spec.volumes?.some(isManaged) ?? false
}

/** Returns the volumes that a container uses. The kubelet's `processPodVolumes` skips the others. */
export function usedVolumesOf(pod: Pod): readonly Volume[] {
  const uses = allContainersOf(pod).flatMap(({ volumeMounts = [], volumeDevices = [] }) =>
    [...volumeMounts, ...volumeDevices].map(({ name }) => name),
  )
  return (pod.spec.volumes ?? []).filter(({ name }) => uses.includes(name))
}

export const managedVolumesOf = (pod: Pod): readonly Volume[] =>
  usedVolumesOf(pod).filter(isManaged)

/** Adds the groups of a pod's volumes to a container. `GetExtraSupplementalGroupsForPod`. */
export function withVolumeGroups(
  config: ContainerConfig,
  volumes: ReadonlyMap<string, MountedVolume> | undefined,
): ContainerConfig {
  const added = volumes && [...volumes.values()].flatMap(({ group }) => group ?? [])
  if (!added?.length) return config
  const groups = [...new Set([...(config.user?.groups ?? []), ...added])]
  return { ...config, user: { ...config.user, groups } }
}
