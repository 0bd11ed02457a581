import { type FileResult, fail } from './errno'
import type { FileNode } from './node'
import type { FileTree, Steps } from './tree'
import { executes, may, type User } from './user'

/** A file tree, or one of its subtrees, attached at a mount point. */
export interface Mount {
  /** The mount point: an absolute path without a trailing slash, and `''` for the root. */
  readonly at: string
  readonly tree: FileTree
  /**
   * The path of the mounted subtree within `tree`, as in a bind mount. Undefined for the whole
   * tree.
   */
  readonly part?: Steps
  readonly readOnly?: boolean
  /** The source that `mount` prints, such as `tmpfs`, `overlay` or `/dev/sda1`. */
  readonly source?: string
}

export type Mounts = ReadonlyMap<string, Mount>

/** The location that a path resolves to, whether or not a node exists there. */
export interface Place {
  /** The canonical path, without symbolic links, `.` and `..`. */
  readonly path: string
  readonly mount: Mount
  readonly steps: Steps
  /** The node at the path. Undefined if the parent directory exists but has no such entry. */
  readonly node: FileNode | undefined
  /**
   * Set if the path led into another container's or the machine's root through `/proc/PID/root`:
   * the mounts of that root, and the path relative to it.
   */
  readonly beyond?: { readonly mounts: Mounts; readonly path: string }
}

const linksMax = 40
const nameMax = 255

/**
 * Makes a path absolute without normalizing it: `/a/./b/../c` stays as it is, because symbolic
 * links determine where `..` leads.
 */
export function absolute(folder: string, path: string): string {
  return path.startsWith('/') ? path : `${folder}/${path}`
}

/**
 * Resolves a path like Linux's `link_path_walk`. A symbolic link in the last segment is followed
 * only if `follow` is true.
 */
export function walk(own: Mounts, path: string, user: User, follow: boolean): FileResult<Place> {
  if (path === '') return fail('ENOENT')
  let mounts = own
  /** The path through which the root of `mounts` was reached. Empty for the process's own root. */
  let way = ''
  const todo = path.split('/').reverse()
  const mustBeFolder = path.endsWith('/')
  const trail: Place[] = [placeOf(mounts, '', undefined)]
  let links = 0
  while (todo.length > 0) {
    const name = todo.pop() as string
    if (name === '' || name === '.') continue
    const here = trail.at(-1) as Place
    if (name === '..') {
      if (trail.length > 1) trail.pop()
      continue
    }
    const { node: folder } = here
    if (!folder) return fail('ENOENT')
    if (folder.type !== 'folder') return fail('ENOTDIR')
    if (!may(user, folder, executes, true)) return fail('EACCES')
    if (name.length > nameMax) return fail('ENAMETOOLONG')
    const next = placeOf(mounts, `${here.path}/${name}`, here)
    const isLast = todo.every((part) => part === '' || part === '.')
    if (next.node?.type === 'link' && (!isLast || follow || mustBeFolder)) {
      if (++links > linksMax) return fail('ELOOP')
      const { target, opens, leadsTo, uid } = next.node
      if (leadsTo) {
        if (user.uid !== 0 && user.uid !== uid) return fail('EACCES')
        way += next.path
        mounts = leadsTo()
        trail.splice(0, trail.length, placeOf(mounts, '', undefined))
        continue
      }
      if (opens) {
        trail.push({ ...next, node: opens })
        continue
      }
      if (target.startsWith('/')) {
        mounts = own
        way = ''
        trail.splice(0, trail.length, placeOf(mounts, '', undefined))
      }
      todo.push(...target.split('/').reverse())
      continue
    }
    if (!next.node && !isLast) return fail('ENOENT')
    trail.push(next)
  }
  const found = trail.at(-1) as Place
  if (mustBeFolder && found.node && found.node.type !== 'folder') return fail('ENOTDIR')
  if (way === '') return { ok: true, value: found }
  return {
    ok: true,
    value: { ...found, path: way + found.path, beyond: { mounts, path: found.path } },
  }
}

/**
 * Resolves one segment: to the mount at `path` if there is one, otherwise to the entry in the
 * parent directory.
 */
function placeOf(mounts: Mounts, path: string, folder: Place | undefined): Place {
  const mount = mounts.get(path)
  if (mount) {
    const steps = mount.part ?? []
    return { path, mount, steps, node: mount.tree.node(steps) }
  }
  const { mount: same, steps, node } = folder as Place
  const name = path.slice(path.lastIndexOf('/') + 1)
  const child = node?.type === 'folder' ? node.entries.get(name) : undefined
  return { path, mount: same, steps: [...steps, name], node: child }
}
