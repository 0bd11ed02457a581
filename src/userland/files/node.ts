import type { Task } from '../../sim/task'
import type { Micros } from '../../sim/time'
import type { Bytes } from './bytes'
import type { Errno } from './errno'
import type { Mounts } from './walk'

/** Who it belongs to, and who may do what. */
export interface Ownership {
  uid: number
  gid: number
  /** The twelve lower bits: `0o644`, `0o1777`. */
  mode: number
  /** By the wall clock. */
  modified: Micros
  /**
   * It is made anew whenever somebody looks, as in `/proc`: nobody copies it, and nothing can be put
   * into such a folder or taken out of it.
   */
  readonly isAlive?: boolean
}

export interface RegularFile extends Ownership {
  readonly type: 'file'
  content: Bytes
  /** How many names it has; missing: one. */
  links?: number
}

export interface Folder extends Ownership {
  readonly type: 'folder'
  readonly entries: Map<string, FileNode>
}

export interface SymbolicLink extends Ownership {
  readonly type: 'link'
  readonly target: string
  /** What is there instead of the target: `/proc/1/fd/0` leads to what no path leads to. */
  readonly opens?: FileNode
  /** Where the files of another container, or of the machine, begin: `/proc/1/root`. */
  readonly leadsTo?: () => Mounts
}

/** What is no file on a disk: `/dev/null`, a terminal, a socket. */
export interface DeviceFile extends Ownership {
  readonly type: 'device'
  readonly device: Device
}

export interface Device {
  /** `''`: the end. */
  read(max: number): Bytes
  write(bytes: Bytes): void
  /** The same for who can wait; missing: it never has to. */
  readonly waiting?: {
    read(max: number): Task<Bytes>
    write(bytes: Bytes): Task<boolean>
  }
  /** Nothing can be written to it: there is no room left. */
  readonly isFull?: boolean
  /** Why it cannot be opened now. */
  refusal?(): Errno | undefined
  /** Major and minor, as `ls` shows them. */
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

/** A file that runs the program of that name, and so does every copy of it. */
export function newProgram(program: string, own: Some = {}): RegularFile {
  return { type: 'file', content: `${binaryHead}${program}\0`, ...owned(own, 0o755) }
}

/** What a binary runs; undefined for what is none. */
export function programIn(content: Bytes): string | undefined {
  if (!content.startsWith(binaryHead)) return undefined
  return content.slice(binaryHead.length, content.indexOf('\0', binaryHead.length))
}

const binaryHead: Bytes = '\x7fELF\x02\x01\x01\0\0\0\0\0\0\0\0\0'

export function newLink(target: string, own: Some = {}): SymbolicLink {
  return { type: 'link', target, ...owned(own, 0o777) }
}

/** A file whose content is made when it is read. */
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

/** A folder that is filled when somebody first looks into it. */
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

/** A folder whose entries are made whenever somebody looks. */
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
