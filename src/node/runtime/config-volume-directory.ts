import { formatMicroTime } from '../../api/machinery/time'
import type { Jwt } from '../../api/pki/jwt'
import type { Micros } from '../../sim/time'
import type { Bytes } from '../../std/bytes'
import { newLazyFile } from '../../userland/files/lazy-file'
import { type Directory, newDirectory, newFile, newLink } from '../../userland/files/node'
import type { ConfigVolumeFiles } from './cri'

const defaultMode = 0o644

/**
 * Builds the directory of a config volume as the kubelet's `AtomicWriter` does. The visible entries
 * are symlinks through `..data` to a timestamped directory, so that all files change at once.
 * Without `withSymlinks`, returns the plain files.
 */
export function configVolumeDirectory(
  volume: ConfigVolumeFiles,
  withSymlinks: boolean,
  now: Micros,
): Directory {
  const { files, group: gid = 0 } = volume
  const mode = gid === 0 ? 0o755 : 0o2775
  const timestamped = newDirectory({ gid, mode, modified: now })
  for (const [path, content] of Object.entries(files)) addFile(timestamped, path, content, volume)
  if (!withSymlinks) return timestamped
  const directory = newDirectory({ gid, mode: gid === 0 ? 0o1777 : 0o3777, modified: now })
  const name = `..${formatMicroTime(now).replace('Z', '').replace(/[-:T]/g, '_')}`
  directory.entries.set(name, timestamped)
  directory.entries.set('..data', newLink(name, { modified: now }))
  for (const entry of timestamped.entries.keys()) {
    directory.entries.set(entry, newLink(`..data/${entry}`, { modified: now }))
  }
  return directory
}

function addFile(
  directory: Directory,
  path: string,
  content: Bytes | Jwt,
  volume: ConfigVolumeFiles,
): void {
  const { group: gid = 0, mode = defaultMode, modes } = volume
  const segments = path.split('/').filter((segment) => segment !== '')
  const name = segments.pop()
  if (name === undefined) return
  let parent = directory
  for (const segment of segments) {
    const next = parent.entries.get(segment)
    if (next?.type === 'folder') parent = next
    else {
      const created = newDirectory({ gid, mode: directory.mode, modified: directory.modified })
      parent.entries.set(segment, created)
      parent = created
    }
  }
  // With an `fsGroup`, the owner and the group can always read the file.
  const requestedMode = modes?.[path] ?? mode
  const effectiveMode = gid === 0 ? requestedMode : requestedMode | 0o440
  const metadata = { gid, mode: effectiveMode, modified: directory.modified }
  const isText = typeof content === 'string'
  parent.entries.set(name, isText ? newFile(content, metadata) : newLazyFile(content, metadata))
}
