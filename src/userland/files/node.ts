import type { Task } from '../../sim/task'
import type { Micros } from '../../sim/time'
import type { Bytes } from './bytes'
import type { Errno } from './errno'
import type { Mounts } from './walk'

/** The inode metadata of a file: its owner, permissions and modification time. */
export interface Ownership {
  uid: number
  gid: number
  /** The lower twelve bits of the file mode, such as `0o644` or `0o1777`. */
  mode: number
  /** The modification time, by the wall clock. */
  modified: Micros
  /**
   * Whether the content is generated on every access, as in `/proc`. Such a node is never copied,
   * and such a directory allows no entries to be added or removed.
   */
  readonly isAlive?: boolean
}

export interface RegularFile extends Ownership {
  readonly type: 'file'
  content: Bytes
  /** The number of hard links. Undefined means one. */
  links?: number
}

export interface Folder extends Ownership {
  readonly type: 'folder'
  readonly entries: Map<string, FileNode>
}

export interface SymbolicLink extends Ownership {
  readonly type: 'link'
  readonly target: string
  /**
   * The node that the link resolves to instead of `target`, for magic links such as `/proc/1/fd/0`,
   * whose target has no path.
   */
  readonly opens?: FileNode
  /**
   * Returns the mounts of the other container or machine whose root the link points to, for
   * `/proc/PID/root`.
   */
  readonly leadsTo?: () => Mounts
}

/** A special file that has no content on disk: `/dev/null`, a terminal, a socket. */
export interface DeviceFile extends Ownership {
  readonly type: 'device'
  readonly device: Device
}

export interface Device {
  /** Reads up to `max` bytes without waiting. Returns `''` at end of file. */
  read(max: number): Bytes
  write(bytes: Bytes): void
  /**
   * Blocking variants of `read` and `write`, for callers that run in a task. Undefined if the
   * device never blocks.
   */
  readonly waiting?: {
    read(max: number): Task<Bytes>
    write(bytes: Bytes): Task<boolean>
  }
  /** Whether every write fails with ENOSPC, as on `/dev/full`. */
  readonly isFull?: boolean
  /**
   * Returns the error with which `open` currently fails, or undefined if the device can be opened.
   */
  refusal?(): Errno | undefined
  /** The major and minor device numbers, which `ls -l` prints. */
  readonly numbers?: readonly [number, number]
}

export type FileNode = RegularFile | Folder | SymbolicLink | DeviceFile

export const folderMode = 0o755
export const fileMode = 0o644

type Some = Partial<Ownership>

export function newFolder(own: Some = {}, entries: Iterable<readonly [string, FileNode]> = []) {
  const folder: Folder = { type: 'folder', entries: new Map(entries), ...owned(own, folderMode) }
  return folder
}

export function newFile(content: Bytes, own: Some = {}): RegularFile {
  return { type: 'file', content, ...owned(own, fileMode) }
}

/**
 * Creates a simulated binary. Its content names the program to run, so every copy of the file runs
 * that program too.
 */
export function newProgram(program: string, own: Some = {}): RegularFile {
  return { type: 'file', content: `${binaryHead}${program}\0`, ...owned(own, 0o755) }
}

/**
 * Returns the name of the program in a simulated binary. Undefined if the content is not such a
 * binary.
 */
export function programIn(content: Bytes): string | undefined {
  if (!content.startsWith(binaryHead)) return undefined
  return content.slice(binaryHead.length, content.indexOf('\0', binaryHead.length))
}

const binaryHead: Bytes = '\x7fELF\x02\x01\x01\0\0\0\0\0\0\0\0\0'

export function newLink(target: string, own: Some = {}): SymbolicLink {
  return { type: 'link', target, ...owned(own, 0o777) }
}

/** Creates a file whose content is generated on every read. */
export function newLiveFile(read: () => Bytes, own: Some = {}, write = (_: Bytes) => {}) {
  const file: RegularFile = {
    type: 'file',
    isAlive: true,
    get content() {
      return read()
    },
    set content(bytes) {
      write(bytes)
    },
    ...owned(own, 0o444),
  }
  return file
}

/** Creates a directory whose entries are generated once, on first access. */
export function newLateFolder(
  list: () => Iterable<readonly [string, FileNode]>,
  own: Some = {},
): Folder {
  let made: Map<string, FileNode> | undefined
  return {
    type: 'folder',
    get entries() {
      made ??= new Map(list())
      return made
    },
    ...owned(own, folderMode),
  }
}

/** Creates a directory whose entries are generated on every access. */
export function newLiveFolder(list: () => ReadonlyMap<string, FileNode>, own: Some = {}): Folder {
  return {
    type: 'folder',
    isAlive: true,
    get entries() {
      return list() as Map<string, FileNode>
    },
    ...owned(own, 0o555),
  }
}

export function newDevice(device: Device, own: Some = {}): DeviceFile {
  return { type: 'device', device, ...owned(own, 0o666) }
}

function owned({ uid = 0, gid = 0, mode, modified = 0 }: Some, usual: number): Ownership {
  return { uid, gid, mode: mode ?? usual, modified }
}
