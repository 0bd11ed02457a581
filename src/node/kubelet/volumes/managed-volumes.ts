// Decides when a kubelet needs its volume manager. Most never do, so that code loads lazily.
import type { Container, Pod, Volume } from '../../../api/generated/core-v1'
import { pluginRegistry } from '../../../client/csi-node'
import type { ProcessEnv } from '../../../sim/process'
import { type Micros, millis, seconds } from '../../../sim/time'
import { machineFilesIfUsed } from '../../../userland/files/machine-files'
import { root } from '../../../userland/files/user'
import type { ContainerConfig } from '../../runtime/cri'
import { containersOf, ephemeralContainersOf, initContainersOf } from '../pod-view'
import type { VolumeManager } from '../volume-manager/volume-manager'

/** A failed mount is retried after half a second, and the delay doubles up to the maximum. */
export const mountRetryMin: Micros = millis(500)
export const mountRetryMax: Micros = seconds(122)
/** The delay between the change of a registration socket and the kubelet's reaction. */
const pluginEventDelay: Micros = millis(10)

/** Exists on a node once its volume manager has had a volume to mount. */
export const volumePluginsDirectory = '/var/lib/kubelet/plugins/kubernetes.io'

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

/** Returns the pod's managed volumes, without those that no container uses. */
export function managedVolumesOf(pod: Pod): readonly Volume[] {
  const uses = allContainersOf(pod).flatMap(({ volumeMounts = [], volumeDevices = [] }) =>
    [...volumeMounts, ...volumeDevices].map(({ name }) => name),
  )
  return (pod.spec.volumes ?? []).filter(
    (volume) => isManaged(volume) && uses.includes(volume.name),
  )
}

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

/** Creates the volume manager for the first managed volume or the first CSI driver. */
export class LazyVolumeManager {
  /** Undefined while the node has had neither. */
  current: VolumeManager | undefined
  readonly #env: ProcessEnv
  readonly #create: () => VolumeManager

  constructor(env: ProcessEnv, create: () => VolumeManager) {
    this.#env = env
    this.#create = create
  }

  get(): VolumeManager {
    this.current ??= this.#create()
    return this.current
  }

  /** Takes over the volumes and drivers that the node already has, and watches for new drivers. */
  start(): void {
    const env = this.#env
    if (machineFilesIfUsed(env)?.for(root).exists(volumePluginsDirectory)) this.get()
    const registry = pluginRegistry(env.host)
    registry.onChange = () =>
      env.clock.after(pluginEventDelay, () => this.get().onPluginChange(), 'kubelet.plugins')
    if (registry.drivers.size > 0) registry.onChange()
  }
}
