import { FileTree } from '../../userland/files/tree'
import type { Image } from '../../userland/images/image'
import type { ContainerConfig } from './cri'

/**
 * Returns containerd's error message if an image volume or its subPath cannot be mounted. Undefined
 * if all can.
 */
export function imageMountProblem(
  { mounts }: ContainerConfig,
  find: (name: string) => Image | undefined,
): string | undefined {
  const failed = 'failed to mount image volume: ImageVolumeMountFailed:'
  for (const { image, part } of mounts ?? []) {
    if (image === undefined) continue
    const known = find(image)
    if (!known) return `${failed} failed to resolve image ${JSON.stringify(image)}: not found`
    if (part === undefined) continue
    const node = new FileTree(known.files()).node(part.split('/'))
    const where = `failed to ensure image subpath "${part}":`
    if (!node) return `${failed} ${where} openat ${part}: no such file or directory`
    if (node.type !== 'folder') {
      return `${failed} ${where} only directory subpath is supported, subpath: "${part}"`
    }
  }
  return undefined
}
