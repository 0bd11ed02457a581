import { type FileResult, fail } from './errno'
import type { FileNode } from './node'
import type { FileTree, PathSegments } from './tree'
import { executeAccess, hasPermission, type User } from './user'

/** A file tree, or one of its subtrees, attached at a mount point. */
export interface Mount {
  /** The mount point: an absolute path without a trailing slash, and `''` for the root. */
  readonly at: string
  readonly tree: FileTree
  /**
   * The path of the mounted subtree within `tree`, as in a bind mount. Undefined for the whole
   * tree.
   */
  readonly part?: PathSegments
  readonly readOnly?: boolean
  /** Set for a directory that a real machine doesn't mount, so that `df` and `mount` omit it. */
  readonly isHidden?: true
  /** The source that `mount` prints, such as `tmpfs`, `overlay` or `/dev/sda1`. */
  readonly source?: string
  /** The file system type, such as `nfs4`. Undefined if it follows from the source. */
  readonly type?: string
  /** Called on the root mount with each absolute path that `stat` or a read doesn't find. */
  readonly onMissing?: ((path: string) => void) | undefined
  /** The disk or file server that holds the tree. Undefined if the machine can't lose the tree. */
  readonly device?: MountDevice
  /**
   * Charges a write to a tmpfs to the container's memory. Returns false if the OOM killer ended the
   * container instead. Undefined for other file systems, and outside containers.
   */
  readonly reserveMemory?: ((tree: FileTree, bytes: number) => boolean) | undefined
}

/** A machine's connection to the storage behind a mount. */
export interface MountDevice {
  /** Whether the storage is gone, so that every access fails with EIO. */
  readonly hasFailed: boolean
  /** Called for each change to the files. */
  recordWrite(): void
}

export type Mounts = ReadonlyMap<string, Mount>

/** The location that a path resolves to, whether or not a node exists there. */
export interface ResolvedPath {
  /** The canonical path, without symbolic links, `.` and `..`. */
  readonly path: string
  readonly mount: Mount
  readonly segments: PathSegments
  /** The node at the path. Undefined if the parent directory exists but has no such entry. */
  readonly node: FileNode | undefined
  /**
   * The mounts of another container or of the machine, and the path within them, if the lookup went
   * through `/proc/PID/root`. Undefined otherwise.
   */
  readonly otherRoot?: { readonly mounts: Mounts; readonly path: string }
}

const linksMax = 40
const nameMax = 255

/**
 * Makes a path absolute without normalizing it: `/a/./b/../c` stays as it is, because symbolic
 * links determine where `..` leads.
 */
export function absolute(directory: string, path: string): string {
  return path.startsWith('/') ? path : `${directory}/${path}`
}

/**
 * Resolves a path like Linux's `link_path_walk`. A symbolic link in the last segment is followed
 * only if `follow` is true.
 */
export function walk(
  ownMounts: Mounts,
  path: string,
  user: User,
  follow: boolean,
): FileResult<ResolvedPath> {
  if (path === '') return fail('ENOENT')
  let mounts = ownMounts
  /**
   * The path prefix, such as `/proc/PID/root`, through which the lookup entered another root file
   * system. Empty while it is in the process's own root.
   */
  let rootPrefix = ''
  const todo = path.split('/').reverse()
  const mustBeDirectory = path.endsWith('/')
  const trail: ResolvedPath[] = [resolveSegment(mounts, '', undefined)]
  let links = 0
  while (todo.length > 0) {
    const name = todo.pop() as string
    if (name === '' || name === '.') continue
    const here = trail.at(-1) as ResolvedPath
    if (name === '..') {
      if (trail.length > 1) trail.pop()
      continue
    }
    const { node: directory } = here
    if (here.mount.device?.hasFailed) return fail('EIO')
    if (!directory) return fail('ENOENT')
    if (directory.type !== 'folder') return fail('ENOTDIR')
    if (!hasPermission(user, directory, executeAccess, true)) return fail('EACCES')
    if (name.length > nameMax) return fail('ENAMETOOLONG')
    const next = resolveSegment(mounts, `${here.path}/${name}`, here)
    const isLast = todo.every((part) => part === '' || part === '.')
    if (next.node?.type === 'link' && (!isLast || follow || mustBeDirectory)) {
      if (++links > linksMax) return fail('ELOOP')
      const { target, openFile, rootMounts, uid } = next.node
      if (rootMounts) {
        if (user.uid !== 0 && user.uid !== uid) return fail('EACCES')
        rootPrefix += next.path
        mounts = rootMounts()
        trail.splice(0, trail.length, resolveSegment(mounts, '', undefined))
        continue
      }
      if (openFile) {
        trail.push({ ...next, node: openFile })
        continue
      }
      if (target.startsWith('/')) {
        mounts = ownMounts
        rootPrefix = ''
        trail.splice(0, trail.length, resolveSegment(mounts, '', undefined))
      }
      todo.push(...target.split('/').reverse())
      continue
    }
    if (!next.node && !isLast) return fail('ENOENT')
    trail.push(next)
  }
  const found = trail.at(-1) as ResolvedPath
  if (found.mount.device?.hasFailed) return fail('EIO')
  if (mustBeDirectory && found.node && found.node.type !== 'folder') return fail('ENOTDIR')
  if (rootPrefix === '') return { ok: true, value: found }
  return {
    ok: true,
    value: { ...found, path: rootPrefix + found.path, otherRoot: { mounts, path: found.path } },
  }
}

/**
 * Resolves one segment: to the mount at `path` if there is one, otherwise to the entry in the
 * parent directory.
 */
function resolveSegment(
  mounts: Mounts,
  path: string,
  directory: ResolvedPath | undefined,
): ResolvedPath {
  const mount = mounts.get(path)
  if (mount) {
    const segments = mount.part ?? []
    return { path, mount, segments, node: mount.tree.node(segments) }
  }
  const { mount: same, segments, node } = directory as ResolvedPath
  const name = path.slice(path.lastIndexOf('/') + 1)
  const child = node?.type === 'folder' ? node.entries.get(name) : undefined
  return { path, mount: same, segments: [...segments, name], node: child }
}
