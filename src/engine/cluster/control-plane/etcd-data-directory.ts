// Shows an etcd member's data as files in its `--data-dir`. The member writes records to the disk,
// so that a power cut can lose unsynced writes. The files are generated from those records when
// they are read, so moving them moves the member's data, and a copy holds the data of that moment.
import {
  databasePath,
  decodeDatabase,
  decodeWal,
  encodeDatabase,
  encodeWal,
  walPath,
} from '../../control-plane/etcd/data-files'
import { type MemberData, readMemberData } from '../../control-plane/etcd/member-data'
import type { DataDirectoryContent, EtcdDirectory } from '../../control-plane/etcd/server'
import type { Disk } from '../../sim/disk'
import type { ProcessEnv } from '../../sim/process'
import type { Bytes } from '../../std/bytes'
import type { UserFiles } from '../../userland/files/file-system'
import { machineFiles } from '../../userland/files/machine-files'
import { makePath } from '../../userland/files/make-path'
import { type FileNode, newFile } from '../../userland/files/node'
import { root } from '../../userland/files/user'

/** The directory on the disk whose records each generated file shows, until it is overwritten. */
const sources = new WeakMap<FileNode, string>()

/**
 * Opens the data directory at a path of the machine. If `path` is undefined, the directory is in
 * the container's own files, and is empty at every start.
 */
export function openDataDirectory(env: ProcessEnv, path: string | undefined): EtcdDirectory {
  if (path === undefined) return { read: () => ({ type: 'empty' }), link() {} }
  const files = machineFiles(env).for(root)
  files.umask = 0o077
  return {
    read: () => readContent(files, path),
    link(directory) {
      for (const [file, encode] of encoders) {
        const target = `${path}/${file}`
        makePath(files, target.slice(0, target.lastIndexOf('/')))
        const found = files.find(target, false)
        if (!found.ok) continue
        const { mount, segments } = found.value
        const node = newGeneratedFile(env, directory, encode)
        mount.tree.put(segments.slice(0, -1), segments.at(-1) as string, node)
      }
    },
  }
}

const encoders: readonly (readonly [path: string, encode: (data: MemberData) => Bytes])[] = [
  [databasePath, ({ database }) => encodeDatabase(database)],
  [walPath, encodeWal],
]

function readContent(files: UserFiles, path: string): DataDirectoryContent {
  const damaged = (error: string) => ({ type: 'damaged', error }) as const
  const directory = files.stat(path)
  if (directory.ok && directory.value.type !== 'folder') {
    return damaged(`cannot access data directory: mkdir ${path}: not a directory`)
  }
  const [db, wal] = [databasePath, walPath].map((file) => {
    const found = files.stat(`${path}/${file}`)
    return found.ok && found.value.type === 'file' ? found.value : undefined
  })
  if (!wal) return { type: 'empty' }
  if (!db) return damaged('failed to recover v3 backend from snapshot: file does not exist')
  const source = sources.get(wal)
  if (source !== undefined && source === sources.get(db))
    return { type: 'linked', directory: source }
  const database = decodeDatabase(db.content)
  const tail = decodeWal(wal.content)
  if (!database) return damaged(`failed to open database ${path}/${databasePath}: invalid database`)
  if (!tail) return damaged('walpb: crc mismatch')
  // The two files can be from different moments. The log counts only where it continues the database.
  const continues = tail.hardState.commit === database.index
  const hardState = continues
    ? tail.hardState
    : { term: Math.max(tail.hardState.term, database.term), vote: 0, commit: database.index }
  const entries = continues ? tail.entries : []
  return { type: 'copied', data: { identity: tail.identity, database, hardState, entries } }
}

function newGeneratedFile(
  { disk, clock }: ProcessEnv,
  directory: string,
  encode: (data: MemberData) => Bytes,
): FileNode {
  /** The content, until the member writes again. `cat` and `tar` read a file in many pieces. */
  let contentCache: { readonly key: string; readonly bytes: Bytes } | undefined
  let written: Bytes | undefined
  const read = () => {
    if (written !== undefined) return written
    const key = stateOf(disk, directory)
    if (contentCache?.key !== key)
      contentCache = { key, bytes: encode(readMemberData(disk, directory)) }
    return contentCache.bytes
  }
  const file = newFile('', { mode: 0o600, modified: clock.wall() })
  const write = (bytes: Bytes) => {
    written = bytes
    sources.delete(file)
  }
  Object.defineProperty(file, 'content', { get: read, set: write })
  sources.set(file, directory)
  return file
}

/** Returns a string that changes with every write to a directory on the disk. */
function stateOf(disk: Disk, directory: string): string {
  const describe = (file: string) => {
    const records = disk.read(file) ?? []
    return file.endsWith('/size') ? JSON.stringify(records) : `${file} ${records.length}`
  }
  return disk.list(`${directory}/`).map(describe).join()
}
