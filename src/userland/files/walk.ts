import { type FileResult, fail } from './errno'
import type { FileNode } from './node'
import type { FileTree, Steps } from './tree'
import { executes, may, type User } from './user'

/** A tree, or a part of it, that stands at a path. */
export interface Mount {
  /** Absolute, without a slash at its end; the root's is `''`. */
  readonly at: string
  readonly tree: FileTree
  /** The part of the tree that is seen; missing: all of it. */
  readonly part?: Steps
  readonly readOnly?: boolean
  /** As `mount` prints it: `tmpfs`, `overlay`, `/dev/sda1`. */
  readonly source?: string
}

export type Mounts = ReadonlyMap<string, Mount>

/** Where a path leads, whether or not something is there. */
export interface Place {
  /** The path without links, `.` and `..`. */
  readonly path: string
  readonly mount: Mount
  readonly steps: Steps
  /** Missing: the folder exists, the name in it does not. */
  readonly node: FileNode | undefined
  /** The mounts of somebody else, where the path has led out of its own, and what it is there. */
  readonly beyond?: { readonly mounts: Mounts; readonly path: string }
}

const linksMax = 40
const nameMax = 255

/** A path from a folder, with all its parts: `/a/./b/../c` stays so, for links decide where `..` leads. */
export function absolute(folder: string, path: string): string {
  return path.startsWith('/') ? path : `${folder}/${path}`
}

/** Follows a path as the kernel does; the last link only if asked. */
export function walk(own: Mounts, path: string, user: User, follow: boolean): FileResult<Place> {
  if (path === '') return fail('ENOENT')
  let mounts = own
  /** How the root of the mounts is reached. */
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

/** The mount that stands at the path, or else the name in the folder before it. */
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
