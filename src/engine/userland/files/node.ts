import type { Task } from '../../sim/task'
import type { Micros } from '../../sim/time'
import type { Bytes } from '../../std/bytes'
import type { Errno, FileResult } from './errno'
import type { Mounts } from './walk'

/** The inode metadata of a file: its owner, permissions and modification time. */
export interface FileMetadata {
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
  readonly isLive?: boolean
}

/** A range of a file. A hole reads as zeros, but takes no space on the disk. */
export type Extent =
  | { readonly kind: 'data'; readonly length: number; readonly bytes: Bytes }
  | { readonly kind: 'zeros' | 'hole'; readonly length: number }
  | {
      readonly kind: 'random'
      readonly length: number
      readonly seed: number
      /** The extent's position in the endless sequence of bytes that the seed generates. */
      readonly offset: number
    }

export interface RegularFile extends FileMetadata {
  readonly type: 'file'
  content: Bytes
  /** The rest of a large file, after `content`. Undefined if `content` is the whole file. */
  extents?: readonly Extent[] | undefined
  /** The number of hard links. Undefined means one. */
  links?: number
  /** Receives each write as a whole value, as in `/proc/sys`. Undefined for other files. */
  readonly store?: (bytes: Bytes) => FileResult
  /** The major and minor numbers of a block device, whose size is fixed. Undefined for a file. */
  blockNumbers?: readonly [number, number]
}

export interface Directory extends FileMetadata {
  readonly type: 'folder'
  readonly entries: Map<string, FileNode>
}

export interface SymbolicLink extends FileMetadata {
  readonly type: 'link'
  readonly target: string
  /**
   * The node that the link resolves to instead of `target`, for magic links such as `/proc/1/fd/0`,
   * whose target has no path.
   */
  readonly openFile?: FileNode
  /**
   * Returns the mounts of the other container or machine whose root the link points to, for
   * `/proc/PID/root`.
   */
  readonly rootMounts?: () => Mounts
}

/** A special file that has no content on disk: `/dev/null`, a terminal, a socket. */
export interface DeviceFile extends FileMetadata {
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
  /** The endless content of `/dev/zero` or `/dev/urandom`. Undefined for other devices. */
  readonly generates?: 'zeros' | 'random'
  /** Whether every write fails with ENOSPC, as on `/dev/full`. */
  readonly isFull?: boolean
  /**
   * Returns the error with which `open` currently fails, or undefined if the device can be opened.
   */
  openError?(): Errno | undefined
  /** Whether the file is a Unix socket. */
  readonly isSocket?: boolean
  /** The major and minor device numbers, which `ls -l` prints. */
  readonly numbers?: readonly [number, number]
}

export type FileNode = RegularFile | Directory | SymbolicLink | DeviceFile

export const isBlockDevice = (node: FileNode): boolean =>
  node.type === 'file' && node.blockNumbers !== undefined

export const isSocket = (node: FileNode): boolean =>
  node.type === 'device' && node.device.isSocket === true

export function deviceNumbersOf(node: FileNode): readonly [number, number] | undefined {
  if (node.type === 'device') return node.device.numbers
  return node.type === 'file' ? node.blockNumbers : undefined
}

export const directoryMode = 0o755
export const fileMode = 0o644

type MetadataOverrides = Partial<FileMetadata>

export function newDirectory(
  metadata: MetadataOverrides = {},
  entries: Iterable<readonly [string, FileNode]> = [],
) {
  const directory: Directory = {
    type: 'folder',
    entries: new Map(entries),
    ...withDefaults(metadata, directoryMode),
  }
  return directory
}

export function newFile(content: Bytes, metadata: MetadataOverrides = {}): RegularFile {
  return { type: 'file', content, ...withDefaults(metadata, fileMode) }
}

/**
 * Creates a simulated binary. Its content names the program to run, so every copy of the file runs
 * that program too.
 */
export function newProgram(program: string, metadata: MetadataOverrides = {}): RegularFile {
  return { type: 'file', content: `${elfHeader}${program}\0`, ...withDefaults(metadata, 0o755) }
}

/**
 * Returns the name of the program in a simulated binary. Undefined if the content is not such a
 * binary.
 */
export function programIn(content: Bytes): string | undefined {
  if (!content.startsWith(elfHeader)) return undefined
  return content.slice(elfHeader.length, content.indexOf('\0', elfHeader.length))
}

const elfHeader: Bytes = '\x7fELF\x02\x01\x01\0\0\0\0\0\0\0\0\0'

export function newLink(target: string, metadata: MetadataOverrides = {}): SymbolicLink {
  return { type: 'link', target, ...withDefaults(metadata, 0o777) }
}

/** Creates a file whose content is generated on every read. Writes have no effect. */
export function newLiveFile(read: () => Bytes, metadata: MetadataOverrides = {}): RegularFile {
  return {
    type: 'file',
    isLive: true,
    get content() {
      return read()
    },
    set content(_) {},
    ...withDefaults(metadata, 0o444),
  }
}

/** Creates a directory whose entries are generated once, on first access. */
export function newLazyDirectory(
  list: () => Iterable<readonly [string, FileNode]>,
  metadata: MetadataOverrides = {},
): Directory {
  let cached: Map<string, FileNode> | undefined
  return {
    type: 'folder',
    get entries() {
      cached ??= new Map(list())
      return cached
    },
    ...withDefaults(metadata, directoryMode),
  }
}

/** Creates a directory whose entries are generated on every access. */
export function newLiveDirectory(
  list: () => ReadonlyMap<string, FileNode>,
  metadata: MetadataOverrides = {},
): Directory {
  return {
    type: 'folder',
    isLive: true,
    get entries() {
      return list() as Map<string, FileNode>
    },
    ...withDefaults(metadata, 0o555),
  }
}

export function newDevice(device: Device, metadata: MetadataOverrides = {}): DeviceFile {
  return { type: 'device', device, ...withDefaults(metadata, 0o666) }
}

function withDefaults(
  { uid = 0, gid = 0, mode, modified = 0 }: MetadataOverrides,
  defaultMode: number,
): FileMetadata {
  return { uid, gid, mode: mode ?? defaultMode, modified }
}
