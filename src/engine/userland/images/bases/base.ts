import { type FileList, treeOf } from '../../files/build'
import {
  type Directory,
  type FileNode,
  newDirectory,
  newLazyDirectory,
  newProgram,
} from '../../files/node'

/**
 * The distribution of a base image, which selects the programs that an image has in addition to the
 * common ones.
 */
export type BaseSystem = 'alpine' | 'busybox' | 'debian'

/** A base image, as named by `FROM` in a Dockerfile. */
export interface BaseImage {
  /** Identifies the layers that all images with this base share. */
  readonly name: string
  readonly files: () => Directory
  /**
   * The base image's `/etc/passwd` (and, in `group`, its `/etc/group`). Images that add users
   * append to them.
   */
  readonly passwd: string
  readonly group: string
  /** The base image's distribution. Undefined if the base image has no programs of its own. */
  readonly system?: BaseSystem
}

/**
 * Returns a function that calls `create` lazily, on first use, and returns the same value from then
 * on.
 */
export function once<T>(create: () => T): () => T {
  let cached: { readonly value: T } | undefined
  return () => {
    cached ??= { value: create() }
    return cached.value
  }
}

/** The modification time of image files, in microseconds since the Unix epoch (2025-12-01). */
const builtAt = 1_764_547_200_000_000

/**
 * Builds an image's file tree on top of its base image's tree. Files without a modification time
 * get the image's build time.
 */
export function imageTree(files: FileList, base?: Directory): Directory {
  const tree = treeOf(files, base, builtAt)
  const pending = Object.values(files)
  while (pending.length > 0) {
    const node = pending.pop()
    if (typeof node !== 'object' || node.modified !== 0) continue
    node.modified = builtAt
    if (node.type === 'folder') pending.push(...node.entries.values())
  }
  return tree
}

/**
 * Creates a directory of an image that is populated lazily on first access, because a directory
 * such as `/usr/bin` has hundreds of entries.
 */
export function lazyImageDirectory(files: () => FileList, base?: Directory): Directory {
  return newLazyDirectory(() => imageTree(files(), base).entries, { modified: builtAt })
}

/**
 * Creates an executable file in the directory for each of the whitespace-separated names. `prefix`
 * is `gnu/` for GNU programs, and for others that print GNU-style error messages.
 */
export function programsIn(directory: string, names: string, prefix = ''): FileList {
  const list = names.trim().split(/\s+/)
  return Object.fromEntries(list.map((name) => [`${directory}/${name}`, newProgram(prefix + name)]))
}

/** Creates an empty directory for each of the whitespace-separated paths. */
export function emptyDirectories(paths: string): FileList {
  const list = paths.trim().split(/\s+/)
  return Object.fromEntries(list.map((path) => [path, newDirectory()]))
}

/** The mount points that the container runtime expects, or creates, in every root file system. */
export const mountPoints: FileList = {
  ...emptyDirectories('dev proc sys'),
  'etc/hostname': '',
  'etc/hosts': '',
  'etc/resolv.conf': '',
}

export const tmpDirectory: FileNode = newDirectory({ mode: 0o1777 })

export const scratch: BaseImage = {
  name: 'scratch',
  files: once(() => imageTree(mountPoints)),
  passwd: '',
  group: '',
}
