// Gives a volume's files to the pod's `fsGroup`: `SetVolumeOwnership` in Kubernetes' pkg/volume.
import type { Pod } from '../../../api/generated/core-v1'
import type { UserFiles } from '../../../userland/files/file-system'

const readWriteMask = 0o660
/** The execute and setgid bits, which only directories get. */
const directoryMask = 0o2110

export function setVolumeOwnership(files: UserFiles, path: string, { spec }: Pod): void {
  const { fsGroup, fsGroupChangePolicy } = spec.securityContext ?? {}
  const top = files.stat(path)
  if (fsGroup === undefined || !top.ok) return
  const mask = readWriteMask | directoryMask
  const rootMatches = top.value.gid === fsGroup && (top.value.mode & mask) === mask
  if (fsGroupChangePolicy === 'OnRootMismatch' && rootMatches) return
  const pending = [path]
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const found = files.stat(next, false)
    if (!found.ok) continue
    const { value: node } = found
    const { mode } = node
    files.changeOwner(next, undefined, fsGroup, false)
    if (node.type === 'link') continue
    files.changeMode(next, mode | (node.type === 'folder' ? mask : readWriteMask))
    if (node.type === 'folder')
      for (const name of node.entries.keys()) pending.push(`${next}/${name}`)
  }
}
