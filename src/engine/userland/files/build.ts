import type { Micros } from '../../sim/time'
import { type Bytes, bytesOf } from '../../std/bytes'
import { type Directory, type FileNode, newDirectory, newFile } from './node'

/** Files by their path from the root, as listed by an image or a volume. */
export type FileList = { readonly [path: string]: Bytes | FileNode }

/**
 * Builds a directory tree from `files` on top of `base`, without modifying `base`. A string value
 * becomes a regular file with that content.
 */
export function treeOf(files: FileList, base?: Directory, modified: Micros = 0): Directory {
  const root = copyOf(base, modified)
  /**
   * The directories that `treeOf` has created or copied. They are not shared with `base`, so they
   * can be modified.
   */
  const writable = new Set<Directory>([root])
  for (const [path, entry] of Object.entries(files)) {
    const segments = path.split('/').filter((segment) => segment !== '')
    const name = segments.pop()
    if (name === undefined) continue
    let directory = root
    for (const segment of segments) {
      const next = directory.entries.get(segment)
      if (next?.type === 'folder' && writable.has(next)) {
        directory = next
        continue
      }
      const copy = copyOf(next?.type === 'folder' ? next : undefined, modified)
      writable.add(copy)
      directory.entries.set(segment, copy)
      directory = copy
    }
    const node = typeof entry === 'string' ? newFile(bytesOf(entry), { modified }) : entry
    directory.entries.set(name, node)
  }
  return root
}

function copyOf(directory: Directory | undefined, modified: Micros): Directory {
  return directory
    ? { ...directory, entries: new Map(directory.entries) }
    : newDirectory({ modified })
}
