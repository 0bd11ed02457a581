// What database servers do with their data directory: atomic writes, locks and ownership.
import { bytesOf, textOf } from '../../../std/bytes'
import type { Errno, FileResult } from '../../files/errno'
import type { UserFiles } from '../../files/file-system'
import type { FileNode } from '../../files/node'
import { type User, writeAccess } from '../../files/user'
import type { Process } from '../../shell/process'

/** The locked files, each with a check of whether its lock is still held. */
const locks = new WeakMap<FileNode, () => boolean>()

/** Replaces a file through a temporary one, so that a failed write keeps the old content. */
export function replaceFile(files: UserFiles, path: string, text: string): FileResult {
  const temporary = `${path}.tmp`
  const written = files.write(temporary, bytesOf(text), 0o600)
  const result = written.ok ? files.rename(temporary, path) : written
  if (!result.ok) files.remove(temporary)
  return result
}

/** Returns a file's text. Undefined if the file can't be read. */
export function readText(files: UserFiles, path: string): string | undefined {
  const read = files.read(path)
  return read.ok ? textOf(read.value) : undefined
}

/** Decodes a data file. Undefined if `decode` throws, because a user has damaged the file. */
export function tryDecode<T>(text: string, decode: (text: string) => T): T | undefined {
  try {
    return decode(text)
  } catch {
    return undefined
  }
}

/** Returns a function that checks whether a process still runs. No code runs at a power cut. */
export function livenessOf({ computer, pid }: Process): () => boolean {
  const powerLostAt = computer.watchPower?.()
  const running = computer.processes.find(pid)
  return () => powerLostAt?.() === undefined && running?.exited.done === false
}

/**
 * Locks a file until the process ends, like `flock`, and creates the file if it is missing. Returns
 * false if another process holds the lock, even one in another container.
 */
export function tryLock(process: Process, path: string): FileResult<boolean> {
  const opened = process.files.open(path, 'append', 0o600)
  if (!opened.ok) return opened
  const { node } = opened.value
  if (locks.get(node)?.()) return { ok: true, value: false }
  const found = process.files.find(path)
  const device = found.ok ? found.value.mount.device : undefined
  const isAlive = livenessOf(process)
  locks.set(node, () => isAlive() && !device?.hasFailed)
  return { ok: true, value: true }
}

/**
 * Gives a directory and everything in it to a user, as the images' entrypoints do. Returns the
 * first failure. Undefined on success.
 */
export function changeOwnerRecursively(
  files: UserFiles,
  path: string,
  { uid }: User,
): { readonly path: string; readonly error: Errno } | undefined {
  const pending = [path]
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const found = files.stat(next, next === path)
    if (!found.ok) continue
    const changed =
      found.value.uid === uid || files.changeOwner(next, uid, undefined, next === path)
    if (changed !== true && !changed.ok) return { path: next, error: changed.error }
    if (found.value.type !== 'folder') continue
    for (const name of found.value.entries.keys()) pending.push(`${next}/${name}`)
  }
  return undefined
}

/** Returns why the user can't create files in a directory. Undefined if the user can. */
export function writeErrorOf(files: UserFiles, directory: string): 'EROFS' | 'EACCES' | undefined {
  if (files.canAccess(directory, writeAccess)) return undefined
  const found = files.find(directory)
  return found.ok && found.value.mount.readOnly ? 'EROFS' : 'EACCES'
}

/** Creates a directory and its parents, like `mkdir -p`. Returns the first failure. */
export function makeDirectories(files: UserFiles, path: string): FileResult {
  let result: FileResult = { ok: true, value: undefined }
  const names = path.split('/')
  for (let count = 1; count <= names.length && result.ok; count++) {
    const directory = names.slice(0, count).join('/') || '/'
    if (!files.exists(directory)) result = files.makeDirectory(directory)
  }
  return result
}
