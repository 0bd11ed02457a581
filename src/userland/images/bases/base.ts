import { type FileList, treeOf } from '../../files/build'
import {
  type Directory,
  type FileNode,
  newDirectory,
  newLazyDirectory,
  newProgram,
} from '../../files/node'

/** Whose programs an image has, beside those of every shell. */
export type System = 'alpine' | 'busybox' | 'debian'

/** What images are built on. */
export interface Base {
  /** Of the layers that its images share. */
  readonly name: string
  readonly files: () => Directory
  /** `/etc/passwd` and `/etc/group`, for images that add users of their own. */
  readonly passwd: string
  readonly group: string
  /** Missing: it brings no programs of its own. */
  readonly system?: System
}

/** Runs `make` when it is first asked, and then gives the same thing again. */
export function once<T>(make: () => T): () => T {
  let made: { readonly value: T } | undefined
  return () => {
    made ??= { value: make() }
    return made.value
  }
}

/** When images were built, by their files. */
const builtAt = 1_764_547_200_000_000

/** A tree of an image's files on top of its base's, none of them older than the image. */
export function imageTree(files: FileList, base?: Directory): Directory {
  const tree = treeOf(files, base, builtAt)
  const given = Object.values(files)
  while (given.length > 0) {
    const node = given.pop()
    if (typeof node !== 'object' || node.modified !== 0) continue
    node.modified = builtAt
    if (node.type === 'folder') given.push(...node.entries.values())
  }
  return tree
}

/** A folder of an image, filled when somebody first looks into it: one of programs holds hundreds. */
export function imageFolder(files: () => FileList, base?: Directory): Directory {
  return newLazyDirectory(() => imageTree(files(), base).entries, { modified: builtAt })
}

/** `owner` is `gnu/` for programs of GNU and others that complain alike. */
export function programsIn(folder: string, names: string, owner = ''): FileList {
  const list = names.trim().split(/\s+/)
  return Object.fromEntries(list.map((name) => [`${folder}/${name}`, newProgram(owner + name)]))
}

export function foldersOf(paths: string): FileList {
  const list = paths.trim().split(/\s+/)
  return Object.fromEntries(list.map((path) => [path, newDirectory()]))
}

/** What the runtime finds or makes in every root: places for its own mounts. */
export const mountPoints: FileList = {
  ...foldersOf('dev proc sys'),
  'etc/hostname': '',
  'etc/hosts': '',
  'etc/resolv.conf': '',
}

export const temporary: FileNode = newDirectory({ mode: 0o1777 })

export const scratch: Base = {
  name: 'scratch',
  files: once(() => imageTree(mountPoints)),
  passwd: '',
  group: '',
}
