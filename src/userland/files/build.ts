import type { Micros } from '../../sim/time'
import { type Bytes, bytesOf } from './bytes'
import { type FileNode, type Folder, newFile, newFolder } from './node'

/** Files by their path from the root, as listed by an image or a volume. */
export type FileList = { readonly [path: string]: Bytes | FileNode }

/**
 * Builds a directory tree from `files` on top of `base`, without modifying `base`. A string value
 * becomes a regular file with that content.
 */
export function treeOf(files: FileList, base?: Folder, modified: Micros = 0): Folder {
  const root = copyOf(base, modified)
  /** The directories that this call created or copied, and may therefore modify. */
  const own = new Set<Folder>([root])
  for (const [path, given] of Object.entries(files)) {
    const steps = path.split('/').filter((step) => step !== '')
    const name = steps.pop()
    if (name === undefined) continue
    let folder = root
    for (const step of steps) {
      const next = folder.entries.get(step)
      if (next?.type === 'folder' && own.has(next)) {
        folder = next
        continue
      }
      const copy = copyOf(next?.type === 'folder' ? next : undefined, modified)
      own.add(copy)
      folder.entries.set(step, copy)
      folder = copy
    }
    const node = typeof given === 'string' ? newFile(bytesOf(given), { modified }) : given
    folder.entries.set(name, node)
  }
  return root
}

function copyOf(folder: Folder | undefined, modified: Micros): Folder {
  return folder ? { ...folder, entries: new Map(folder.entries) } : newFolder({ modified })
}
