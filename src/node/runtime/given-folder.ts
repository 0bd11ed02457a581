import { formatMicroTime } from '../../api/machinery/time'
import type { Micros } from '../../sim/time'
import type { Bytes } from '../../userland/files/bytes'
import { type Directory, newDirectory, newFile, newLink } from '../../userland/files/node'
import type { GivenFiles } from './cri'

const usualMode = 0o644

/**
 * Builds the directory of a config volume as the kubelet's `AtomicWriter` does. The visible entries
 * are symlinks through `..data` to a timestamped directory, so that all files change at once.
 * Without `withSymlinks`, returns the plain files.
 */
export function givenFolder(given: GivenFiles, isLinked: boolean, now: Micros): Directory {
  const { files, group: gid = 0 } = given
  const mode = gid === 0 ? 0o755 : 0o2775
  const moment = newDirectory({ gid, mode, modified: now })
  for (const path of Object.keys(files)) put(moment, path, files[path] as Bytes, given)
  if (!isLinked) return moment
  const folder = newDirectory({ gid, mode: gid === 0 ? 0o1777 : 0o3777 })
  const name = `..${formatMicroTime(now).replace('Z', '').replace(/[-:T]/g, '_')}`
  folder.entries.set(name, moment)
  folder.entries.set('..data', newLink(name))
  for (const first of moment.entries.keys()) {
    folder.entries.set(first, newLink(`..data/${first}`))
  }
  return folder
}

function put(folder: Directory, path: string, content: Bytes, given: GivenFiles): void {
  const { group: gid = 0, mode = usualMode, modes } = given
  const steps = path.split('/').filter((step) => step !== '')
  const name = steps.pop()
  if (name === undefined) return
  let at = folder
  for (const step of steps) {
    const next = at.entries.get(step)
    if (next?.type === 'folder') at = next
    else {
      const made = newDirectory({ gid, mode: folder.mode })
      at.entries.set(step, made)
      at = made
    }
  }
  // With an `fsGroup`, the owner and the group can always read the file.
  const own = modes?.[path] ?? mode
  const shared = gid === 0 ? own : own | 0o440
  at.entries.set(name, newFile(content, { gid, mode: shared, modified: folder.modified }))
}
