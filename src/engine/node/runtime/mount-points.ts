import { FileSystem } from '../../userland/files/file-system'
import { FileTree } from '../../userland/files/tree'
import { root } from '../../userland/files/user'
import type { Image } from '../../userland/images/image'
import type { ContainerStatus } from './cri'

export const tokenDirectory = '/var/run/secrets/kubernetes.io/serviceaccount'

/**
 * Returns runc's error message if a config volume puts a directory on a file of the image, or a
 * file on a directory. A subPath that names no key is a directory. Undefined if all mounts fit.
 */
export function validateMountPoints(
  { config, podUid }: ContainerStatus,
  image: Image,
): string | undefined {
  if (image.isStandIn) return undefined
  const { mounts = [] } = config
  for (const [index, { path, configVolume, subPath }] of mounts.entries()) {
    if (!configVolume || path === tokenDirectory) continue
    if (mounts.some((outer) => path.startsWith(`${outer.path}/`))) continue
    const files = new FileSystem([{ at: '', tree: new FileTree(image.files()) }], () => 0)
    const target = files.for(root).stat(path)
    const isFile = subPath !== undefined && Object.hasOwn(configVolume.files, subPath)
    if (!target.ok || isFile === (target.value.type !== 'folder')) continue
    const source =
      subPath === undefined
        ? `volumes/kubernetes.io~${configVolume.plugin}/${configVolume.name}`
        : `volume-subpaths/${configVolume.name}/${config.name}/${index}`
    const from = `/var/lib/kubelet/pods/${podUid}/${source}`
    const call = `mount src=${from}, dst=${path}, flags=MS_BIND|MS_REC`
    return `error mounting "${from}" to rootfs at "${path}": ${call}: not a directory`
  }
  return undefined
}
