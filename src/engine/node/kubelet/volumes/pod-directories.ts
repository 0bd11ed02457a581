// Sets up the volumes that are directories on the node, like Kubernetes' emptyDir and hostPath
// volume plugins.

import type { Container, Pod, Volume, VolumeMount } from '../../../api/generated/core-v1'
import { mustQuantity, quantityValue } from '../../../api/machinery/quantity'
import type { FileSystem } from '../../../userland/files/file-system'
import { machineFiles } from '../../../userland/files/machine-files'
import { tmpfsSpace } from '../../../userland/files/machine-space'
import { makePath } from '../../../userland/files/make-path'
import { newDirectory } from '../../../userland/files/node'
import { FileTree } from '../../../userland/files/tree'
import { root } from '../../../userland/files/user'
import type { ContainerMount } from '../../runtime/cri'
import { podLimitsOf } from '../containers/pod-resources'
import type { PodContext } from '../pod-context'
import { checkHostPathType } from './host-path'
import { podsDirectory } from './kubelet-directories'
import type { MountedVolume } from './managed-volumes'
import { usedVolumesOf } from './managed-volumes'
import { prepareSubPath } from './sub-paths'
import type { ConfigVolumes } from './volumes'

const emptyDirMode = 0o777
const setgidBit = 0o2000

type VolumeNode = Pick<PodContext, 'env' | 'allocatable'>

/** Returns the path of an emptyDir volume on the node. */
export function emptyDirPath(podUid: string, volume: string): string {
  return `${podsDirectory}/${podUid}/volumes/kubernetes.io~empty-dir/${volume}`
}

/**
 * Returns the node path of a hostPath or emptyDir volume. Undefined for other types.
 */
function volumePath(pod: Pod, { name, emptyDir, hostPath }: Volume): string | undefined {
  if (hostPath) return hostPath.path.replace(/\/+$/, '')
  return emptyDir && emptyDirPath(pod.metadata.uid ?? '', name)
}

/**
 * Creates the pod's emptyDir volumes and checks the types of its hostPath volumes. Returns the
 * FailedMount message, or undefined on success.
 */
export function setUpDirectoryVolumes(pod: Pod, node: VolumeNode): string | undefined {
  const machine = machineFiles(node.env)
  for (const volume of usedVolumesOf(pod)) {
    const { name, emptyDir, hostPath } = volume
    if (emptyDir) setUpEmptyDir(pod, volume, node)
    const reason = hostPath && checkHostPathType(hostPath, machine)
    if (reason)
      return `MountVolume.SetUp failed for volume "${name}" : hostPath type check failed: ${reason}`
  }
  return undefined
}

function setUpEmptyDir(pod: Pod, { name, emptyDir }: Volume, node: VolumeNode): void {
  const machine = machineFiles(node.env)
  const files = machine.for(root)
  const path = emptyDirPath(pod.metadata.uid ?? '', name)
  const isMounted = machine.mounts.some(({ at }) => at === path)
  const inMemory = emptyDir?.medium === 'Memory'
  if (files.exists(path) && (isMounted || !inMemory)) return
  const { fsGroup: gid = 0 } = pod.spec.securityContext ?? {}
  const mode = gid === 0 ? emptyDirMode : emptyDirMode | setgidBit
  makePath(files, path)
  if (inMemory) {
    const bytesMax = tmpfsSize(pod, emptyDir?.sizeLimit, node.allocatable().memory)
    const tree = new FileTree(newDirectory({ gid, mode }), bytesMax).chargeTo(
      tmpfsSpace(node.env.host),
    )
    machine.mount({ at: path, tree, source: 'tmpfs' })
  } else {
    files.changeMode(path, mode)
    files.changeOwner(path, 0, gid)
  }
}

/**
 * Returns the size of an emptyDir in memory: the smallest of its own limit, the pod's memory limit
 * and the node's allocatable memory. The emptyDir plugin's `calculateEmptyDirMemorySize`.
 */
function tmpfsSize(pod: Pod, ...limits: readonly (string | number | undefined)[]): number {
  const sizes = limits.map((limit) => quantityValue(mustQuantity(limit ?? 0)))
  return Math.min(
    podLimitsOf(pod).memoryLimitBytes ?? Number.POSITIVE_INFINITY,
    ...sizes.filter((bytes) => bytes > 0),
  )
}

/** Where a container's volumes come from. */
interface VolumeSources {
  readonly configVolumes: ConfigVolumes
  /** The volume manager's volumes, by name. Undefined if the pod has none. */
  readonly managed: ReadonlyMap<string, MountedVolume> | undefined
  readonly machine: () => FileSystem
}

/**
 * Returns the mounts that the runtime sets up in a container, or the error message for a subPath
 * that can't be mounted. The kubelet's `makeMounts` and `makeBlockVolumes`.
 */
export function mountsOf(
  pod: Pod,
  container: Container,
  sources: VolumeSources,
): readonly ContainerMount[] | string | undefined {
  const { volumeMounts, volumeDevices } = container
  const devices = volumeDevices?.map(({ name, devicePath }) => ({ name, mountPath: devicePath }))
  const uses = devices ? [...(volumeMounts ?? []), ...devices] : volumeMounts
  const mounts = uses?.map((mount) => mountOf(pod, mount, sources))
  const failed = mounts?.find((mount) => typeof mount === 'string')
  return failed
    ? `${failed} of container "${container.name}"`
    : (mounts as ContainerMount[] | undefined)
}

function mountOf(pod: Pod, mount: VolumeMount, sources: VolumeSources): ContainerMount | string {
  const { configVolumes, managed, machine } = sources
  const path = mount.mountPath.replace(/\/+$/, '')
  const subPath = mount.subPath?.replace(/^\.?\/+|\/+$/g, '') || undefined
  const mounted = managed?.get(mount.name)
  const readOnly = mount.readOnly === true || mounted?.readOnly === true
  const configVolume = configVolumes.find(({ name }) => name === mount.name)
  if (configVolume)
    return subPath === undefined
      ? { path, readOnly, configVolume }
      : { path, readOnly, configVolume, subPath }
  const volume = pod.spec?.volumes?.find(({ name }) => name === mount.name)
  if (volume?.image) {
    const image = volume.image.reference ?? ''
    return subPath === undefined
      ? { path, readOnly: true, image }
      : { path, readOnly: true, image, subPath }
  }
  const directory = mounted?.path ?? (volume && volumePath(pod, volume))
  if (directory === undefined) return { path, readOnly }
  if (subPath === undefined) return { path, readOnly, hostPath: directory }
  const failure = prepareSubPath(machine(), directory, subPath)
  if (failure) return `${failure} for volumeMount "${mount.name}"`
  return { path, readOnly, hostPath: `${directory}/${subPath}` }
}

/** Deletes a pod's emptyDir volumes, which frees their disk space and memory. */
export function removeEmptyDirs(machine: FileSystem, podUid: string): void {
  const directory = emptyDirPath(podUid, '')
  for (const { at, tree, source } of machine.mounts) {
    if (source === 'tmpfs' && at.startsWith(directory)) tree.replace(newDirectory())
  }
  removeDirectory(machine, directory.slice(0, -1))
}

/** Removes a pod's directory with its emptyDir volumes. hostPath volumes are left in place. */
export function removePodDirectory(machine: FileSystem, podUid: string): void {
  removeEmptyDirs(machine, podUid)
  removeDirectory(machine, `${podsDirectory}/${podUid}`)
}

function removeDirectory(machine: FileSystem, path: string): void {
  for (const { at } of machine.mounts) if (at.startsWith(`${path}/`)) machine.unmount(at)
  const found = machine.for(root).find(path)
  if (!found.ok || !found.value.node) return
  const { mount, segments } = found.value
  mount.tree.remove(segments.slice(0, -1), segments.at(-1) as string)
}
