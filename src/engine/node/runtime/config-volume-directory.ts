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
  if (!withSymlinks) return addSubPathDirectories(timestamped, volume)
  const directory = newDirectory({ gid, mode: gid === 0 ? 0o1777 : 0o3777, modified: now })
  const name = `..${formatMicroTime(now).replace('Z', '').replace(/[-:T]/g, '_')}`
  directory.entries.set(name, timestamped)
  directory.entries.set('..data', newLink(name, { modified: now }))
  for (const entry of timestamped.entries.keys()) {
    directory.entries.set(entry, newLink(`..data/${entry}`, { modified: now }))
  }
  return addSubPathDirectories(directory, volume)
}

function addSubPathDirectories(top: Directory, { directories = [] }: ConfigVolumeFiles): Directory {
  const metadata = { gid: top.gid, mode: 0o777, modified: top.modified }
  for (const path of directories) makeDirectories(top, path.split('/'), metadata)
  return top
}

/** Returns the directory at a path. Replaces whatever is in its way. */
function makeDirectories(
  top: Directory,
  segments: readonly string[],
  metadata: Pick<Directory, 'gid' | 'mode' | 'modified'>,
): Directory {
  let parent = top
  for (const segment of segments) {
    const found = parent.entries.get(segment)
    const next = found?.type === 'folder' ? found : newDirectory(metadata)
    parent.entries.set(segment, next)
    parent = next
  }
  return parent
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
  const { modified } = directory
  const parent = makeDirectories(directory, segments, { gid, mode: directory.mode, modified })
  // With an `fsGroup`, the owner and the group can always read the file.
  const requestedMode = modes?.[path] ?? mode
  const effectiveMode = gid === 0 ? requestedMode : requestedMode | 0o440
  const metadata = { gid, mode: effectiveMode, modified }
  const isText = typeof content === 'string'
  parent.entries.set(name, isText ? newFile(content, metadata) : newLazyFile(content, metadata))
}
