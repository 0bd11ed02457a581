import type { Future } from '../../sim/task'
import type { Micros } from '../../sim/time'
import type { Bytes } from '../../std/bytes'
import { done, type FileResult, fail } from './errno'
import { type Device, type FileNode, newDevice, newDirectory, newFile, newLink } from './node'
import { OpenFile } from './open-file'
import type { PathSegments } from './tree'
import { hasPermission, readAccess, type User, writeAccess } from './user'
import { absolute, type Mount, type Mounts, type ResolvedPath, walk } from './walk'

export type OpenMode = 'read' | 'write' | 'append'

/**
 * The mounted file trees that all processes of a container or a machine share, like a Linux mount
 * namespace.
 */
export class FileSystem {
  readonly #mounts = new Map<string, Mount>()
  readonly #now: () => Micros

  constructor(mounts: readonly Mount[], now: () => Micros) {
    for (const mount of mounts) this.#mounts.set(mount.at, mount)
    this.#now = now
  }

  get mounts(): readonly Mount[] {
    return [...this.#mounts.values()]
  }

  mount(mount: Mount): void {
    this.#mounts.set(mount.at, mount)
  }

  unmount(at: string): void {
    this.#mounts.delete(at)
  }

  /** The mount table by mount point, for access from outside, such as through `/proc/PID/root`. */
  get table(): Mounts {
    return this.#mounts
  }

  /**
   * Returns a view of the same files with the given directory as the root, like Linux's `chroot`.
   */
  chroot({ path: outerPath, mount, segments, otherRoot }: ResolvedPath): FileSystem {
    const path = otherRoot?.path ?? outerPath
    const root = { ...mount, tree: mount.tree, at: '', part: segments }
    const all = otherRoot ? [...otherRoot.mounts.values()] : this.mounts
    const inside = all.filter(({ at }) => at.startsWith(`${path}/`))
    const moved = inside.map((mount) => ({
      ...mount,
      tree: mount.tree,
      at: mount.at.slice(path.length),
    }))
    return new FileSystem([root, ...moved], this.#now)
  }

  /**
   * Returns one process's view of the files, with the user's permissions and a working directory.
   */
  for(user: User, cwd = '/'): UserFiles {
    return new UserFiles(this.#mounts, this.#now, user, cwd)
  }
}

/**
 * The file system calls of one process, with its user, working directory and umask. No call takes
 * virtual time.
 */
export class UserFiles {
  readonly #mounts: ReadonlyMap<string, Mount>
  readonly #now: () => Micros
  readonly user: User
  /** The working directory, against which relative paths are resolved. */
  cwd: string
  /** The permission bits to clear on new files and directories, unless the caller passes a mode. */
  umask = 0o022

  constructor(mounts: ReadonlyMap<string, Mount>, now: () => Micros, user: User, cwd: string) {
    this.#mounts = mounts
    this.#now = now
    this.user = user
    this.cwd = cwd
  }

  /**
   * Copies the view for a child process: the same files, with a separate working directory and
   * umask.
   */
  copy(user = this.user): UserFiles {
    const files = new UserFiles(this.#mounts, this.#now, user, this.cwd)
    files.umask = this.umask
    return files
  }

  /** Resolves a path. The result's `node` is undefined if only the parent directory exists. */
  find(path: string, follow = true): FileResult<ResolvedPath> {
    const absolutePath = path === '' ? '' : absolute(this.cwd, path)
    return walk(this.#mounts, absolutePath, this.user, follow)
  }

  /**
   * Returns the node at a path without reading it, which needs no permission on the file itself.
   */
  stat(path: string, follow = true): FileResult<FileNode> {
    const found = this.find(path, follow)
    if (!found.ok && found.error !== 'ENOENT') return found
    const node = found.ok ? found.value.node : undefined
    return node ? { ok: true, value: node } : this.#reportMissing(path)
  }

  #reportMissing(path: string): FileResult<never> {
    this.#mounts.get('')?.onMissing?.(absolute(this.cwd, path))
    return fail('ENOENT')
  }

  exists(path: string): boolean {
    return this.stat(path).ok
  }

  /** Returns the canonical path, without symbolic links, `.` and `..`. */
  realPath(path: string): FileResult<string> {
    const found = this.find(path)
    if (!found.ok) return found
    return found.value.node ? { ok: true, value: found.value.path || '/' } : fail('ENOENT')
  }

  /** Whether the user has the given permission bits on a path, like `access(2)`. */
  canAccess(path: string, access: number): boolean {
    const found = this.find(path)
    if (!found.ok || !found.value.node) return false
    const { mount, node } = found.value
    if ((access & writeAccess) !== 0 && mount.readOnly) return false
    return hasPermission(this.user, node, access, node.type === 'folder')
  }

  /** Resolves on the next write to the disk or volume that contains the path. */
  nextWrite(path: string): Future<void> {
    const found = this.find(path)
    const mount = found.ok ? found.value.mount : (this.#mounts.get('') as Mount)
    return mount.tree.nextChange()
  }

  /**
   * Reads a whole file. For a device, returns only the bytes that are available without waiting.
   */
  read(path: string): FileResult<Bytes> {
    const opened = this.open(path, 'read')
    if (!opened.ok) return opened
    const { node } = opened.value
    const isLarge = node.type === 'file' && node.extents !== undefined
    if (isLarge && opened.value.size > wholeFileMax) return fail('EFBIG')
    const max = node.type === 'device' ? deviceReadMax : Number.POSITIVE_INFINITY
    return { ok: true, value: opened.value.read(max) }
  }

  /** Returns the names in a directory, sorted bytewise. */
  list(path: string): FileResult<readonly string[]> {
    const found = this.stat(path)
    if (!found.ok) return found
    if (found.value.type !== 'folder') return fail('ENOTDIR')
    if (!hasPermission(this.user, found.value, readAccess, true)) return fail('EACCES')
    return { ok: true, value: [...found.value.entries.keys()].sort() }
  }

  /** Creates a file, or replaces its content. */
  write(path: string, content: Bytes, mode?: number): FileResult {
    const opened = this.open(path, 'write', mode)
    if (!opened.ok) return opened
    return opened.value.write(content)
  }

  /**
   * Opens a file. `write` truncates it, and both `write` and `append` create it if it is missing.
   */
  open(path: string, openMode: OpenMode, mode = 0o666 & ~this.umask): FileResult<OpenFile> {
    const found = this.find(path)
    if (!found.ok) return found.error === 'ENOENT' ? this.#reportMissing(path) : found
    const { mount, node, segments } = found.value
    const openError = node?.type === 'device' && node.device.openError?.()
    if (openError) return fail(openError)
    if (openMode === 'read') {
      if (!node) return this.#reportMissing(path)
      if (node.type === 'folder') return fail('EISDIR')
      if (!hasPermission(this.user, node, readAccess)) return fail('EACCES')
      return { ok: true, value: new OpenFile(node, mount, this.#now) }
    }
    if (node?.type === 'folder') return fail('EISDIR')
    if (node?.type === 'device') {
      if (!hasPermission(this.user, node, writeAccess)) return fail('EACCES')
      return { ok: true, value: new OpenFile(node, mount, this.#now) }
    }
    if (node) {
      if (mount.readOnly) return fail('EROFS')
      if (mount.tree.swapFiles?.has(node)) return fail('ETXTBSY')
      if (!hasPermission(this.user, node, writeAccess)) return fail('EACCES')
    } else {
      const created = this.#add(found.value, newFile('', this.#newMetadata(mode)))
      if (!created.ok) return created
    }
    const writableNode = mount.tree.writableNode(segments) as FileNode
    const file = new OpenFile(writableNode, mount, this.#now)
    if (openMode === 'write') file.truncate()
    else file.enableAppend()
    return { ok: true, value: file }
  }

  makeDirectory(path: string, mode = 0o777 & ~this.umask): FileResult {
    const found = this.find(path, false)
    if (!found.ok) return found
    if (found.value.node) return fail('EEXIST')
    return this.#add(found.value, newDirectory(this.#newMetadata(mode)))
  }

  /** Creates a symbolic link. `target` is stored verbatim and need not exist. */
  makeSymlink(target: string, path: string): FileResult {
    const found = this.find(path, false)
    if (!found.ok) return found
    if (found.value.node) return fail('EEXIST')
    return this.#add(found.value, newLink(target, this.#newMetadata(0o777)))
  }

  /** Creates a special file, like `mknod(2)`. */
  makeDevice(path: string, device: Device, mode: number): FileResult {
    const found = this.find(path, false)
    if (!found.ok) return found
    if (found.value.node) return fail('EEXIST')
    return this.#add(found.value, newDevice(device, this.#newMetadata(mode)))
  }

  /** Creates a hard link to an existing file. */
  makeHardLink(existing: string, path: string): FileResult {
    const from = this.find(existing, false)
    if (!from.ok) return from
    const { node, mount, segments } = from.value
    if (!node) return fail('ENOENT')
    if (node.type === 'folder') return fail('EPERM')
    const to = this.find(path, false)
    if (!to.ok) return to
    if (to.value.node) return fail('EEXIST')
    if (to.value.mount.tree !== mount.tree) return fail('EXDEV')
    const writableNode = mount.tree.writableNode(segments) as FileNode
    const linked = this.#add(to.value, writableNode)
    if (linked.ok && writableNode.type === 'file')
      writableNode.links = (writableNode.links ?? 1) + 1
    return linked
  }

  /** Removes a file, a link or an empty directory. */
  remove(path: string): FileResult {
    const found = this.find(path, false)
    if (!found.ok) return found
    const { node, mount, path: real } = found.value
    if (!node) return fail('ENOENT')
    if (mount.at === real) return fail('EBUSY')
    if (node.type === 'folder' && node.entries.size > 0) return fail('ENOTEMPTY')
    const removed = this.#unlink(found.value)
    if (removed.ok && node.type === 'file' && node.links) node.links--
    return removed
  }

  /**
   * Moves a node, replacing an existing file at the destination. A directory can replace only an
   * empty directory.
   */
  rename(from: string, to: string): FileResult {
    const source = this.find(from, false)
    if (!source.ok) return source
    const target = this.find(to, false)
    if (!target.ok) return target
    const { node, mount } = source.value
    if (!node) return fail('ENOENT')
    const { node: replaced } = target.value
    if (replaced === node) return done
    if (target.value.mount.tree !== mount.tree) return fail('EXDEV')
    if (node.type === 'folder') {
      if (`${target.value.path}/`.startsWith(`${source.value.path}/`)) return fail('EINVAL')
      if (replaced && replaced.type !== 'folder') return fail('ENOTDIR')
      if (replaced && replaced.entries.size > 0) return fail('ENOTEMPTY')
    } else if (replaced?.type === 'folder') return fail('EISDIR')
    const denied = this.#checkEntryChange(source.value) ?? this.#checkEntryChange(target.value)
    if (denied) return denied
    // The tree may change an added node in place, so it must not be one of the shared base.
    const moved = mount.tree.writableNode(source.value.segments) as FileNode
    this.#unlink(source.value)
    return this.#add(target.value, moved)
  }

  /** Sets a file's mode. Only the owner and root may do this. */
  changeMode(path: string, mode: number): FileResult {
    return this.#change(
      path,
      () => true,
      (node) => {
        node.mode = mode & 0o7777
      },
    )
  }

  /**
   * Sets a file's owner and group. Only root may set the owner, or a group that the user is not in.
   */
  changeOwner(
    path: string,
    uid: number | undefined,
    gid: number | undefined,
    follow = true,
  ): FileResult {
    const isOwnGroup = gid === undefined || gid === this.user.gid || this.user.groups?.includes(gid)
    const change = (node: FileNode) => {
      node.uid = uid ?? node.uid
      node.gid = gid ?? node.gid
      // Like Linux, clear setuid and setgid, so that chown cannot create a program that runs as
      // another user.
      if (node.type === 'file') node.mode &= (node.mode & 0o010) === 0 ? ~0o4000 : ~0o6000
    }
    const keepsOwner = (node: FileNode) => isOwnGroup === true && (uid ?? node.uid) === node.uid
    return this.#change(path, keepsOwner, change, follow)
  }

  /** Sets the modification time, and creates an empty file if the path does not exist. */
  touch(path: string, modified = this.#now(), follow = true): FileResult {
    if (!this.stat(path, follow).ok) {
      const created = this.open(path, 'append')
      if (!created.ok) return created
    }
    const change = (node: FileNode) => {
      node.modified = modified
    }
    return this.#change(path, () => true, change, follow)
  }

  #change(
    path: string,
    keepsOwner: (node: FileNode) => boolean,
    change: (node: FileNode) => void,
    follow = true,
  ): FileResult {
    const found = this.find(path, follow)
    if (!found.ok) return found
    const { node, mount, segments } = found.value
    if (!node) return fail('ENOENT')
    if (mount.readOnly) return fail('EROFS')
    const { uid, lacksChown } = this.user
    const isAllowed = keepsOwner(node) ? uid === 0 || uid === node.uid : uid === 0 && !lacksChown
    if (!isAllowed) return fail('EPERM')
    mount.device?.recordWrite()
    change(mount.tree.writableNode(segments) as FileNode)
    return done
  }

  #newMetadata(mode: number) {
    return { uid: this.user.uid, gid: this.user.gid, mode, modified: this.#now() }
  }

  #add(resolved: ResolvedPath, node: FileNode): FileResult {
    const denied = this.#checkEntryChange(resolved)
    if (denied) return denied
    const { mount, segments } = resolved
    const parentPath = segments.slice(0, -1)
    const parent = mount.tree.writableNode(parentPath)
    // A new entry in a setgid directory inherits the directory's group.
    if (parent && (parent.mode & setGid) !== 0 && !resolved.node) {
      node.gid = parent.gid
      if (node.type === 'folder') node.mode |= setGid
    }
    if (parent) parent.modified = this.#now()
    mount.device?.recordWrite()
    mount.tree.put(parentPath, segments.at(-1) as string, node)
    return done
  }

  #unlink(resolved: ResolvedPath): FileResult {
    const denied = this.#checkEntryChange(resolved)
    if (denied) return denied
    const { mount, segments } = resolved
    const parentPath = segments.slice(0, -1)
    const parent = mount.tree.writableNode(parentPath)
    if (parent) parent.modified = this.#now()
    mount.device?.recordWrite()
    mount.tree.remove(parentPath, segments.at(-1) as string)
    return done
  }

  /**
   * Checks that an entry may be created or removed at a path. Returns the failure, or undefined if
   * the change is allowed.
   */
  #checkEntryChange({ mount, segments, node }: ResolvedPath): FileResult | undefined {
    if (segments.length === (mount.part ?? []).length) return fail('EBUSY')
    if (mount.readOnly) return fail('EROFS')
    const parent = mount.tree.node(segments.slice(0, -1) as PathSegments)
    if (parent?.type !== 'folder') return fail('ENOENT')
    if (node && mount.tree.swapFiles?.has(node)) return fail('EPERM')
    if (parent.isLive) return fail(node ? 'EPERM' : 'ENOENT')
    if (!hasPermission(this.user, parent, writeAccess, true)) return fail('EACCES')
    const isOwnedByOther = node && this.user.uid !== 0 && node.uid !== this.user.uid
    if ((parent.mode & sticky) !== 0 && isOwnedByOther && parent.uid !== this.user.uid) {
      return fail('EPERM')
    }
    return undefined
  }
}

/** The largest file that `read` returns as one string. */
const wholeFileMax = 2 ** 27
const setGid = 0o2000
const sticky = 0o1000
/** The most bytes that `read` returns from an endless device such as `/dev/zero`. */
const deviceReadMax = 1 << 20
