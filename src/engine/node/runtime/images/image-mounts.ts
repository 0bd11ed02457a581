import { FileTree } from '../../../userland/files/tree'
import { type Image, isPartial } from '../../../userland/images/image'
import type { ContainerConfig } from '../cri'

/**
 * Returns containerd's error message if an image volume or its subPath cannot be mounted. Undefined
 * if all can.
 */
export function validateImageMounts(
  { mounts }: ContainerConfig,
  find: (name: string) => Image | undefined,
): string | undefined {
  const failed = 'failed to mount image volume: ImageVolumeMountFailed:'
  for (const { image, subPath } of mounts ?? []) {
    if (image === undefined) continue
    const found = find(image)
    if (!found) return `${failed} failed to resolve image ${JSON.stringify(image)}: not found`
    if (subPath === undefined) continue
    const node = new FileTree(found.files()).node(subPath.split('/'))
    const where = `failed to ensure image subpath "${subPath}":`
    if (!node && isPartial(found)) continue
    if (!node) return `${failed} ${where} openat ${subPath}: no such file or directory`
    if (node.type !== 'folder') {
      return `${failed} ${where} only directory subpath is supported, subpath: "${subPath}"`
    }
  }
  return undefined
}
