import { type Task, wait } from '../../../../../sim/task'
import type { Micros } from '../../../../../sim/time'
import { parseTarArchive, type TarMember } from '../../../../../std/tar-format'
import { type Errno, errorText, type FileResult } from '../../../../files/errno'
import { Accounts } from '../../../accounts'
import type { Options } from '../../../getopt'
import { gunzipBytes, isGzipped } from '../../../gzip'
import type { Process } from '../../../process'
import { fileStream, readAll } from '../../../streams'
import { dirName, joinPath } from '../paths'
import { excludePatterns, formatMemberLine, isExcluded } from './tar-members'

/** Implements `tar x`, or `tar t` if `isList` is set. Returns the exit code. */
export function* extractArchive(process: Process, options: Options, isList: boolean): Task<number> {
  const isGnu = process.style === 'gnu'
  const archive = yield* readArchive(process, options.value('f') ?? '-')
  if (archive === undefined) return isGnu ? 2 : 1
  const directory = options.value('C')
  if (directory !== undefined && !isList) {
    const found = process.files.stat(directory)
    if (!found.ok || found.value.type !== 'folder') {
      const reason = found.ok ? 'Not a directory' : errorText(found.error)
      yield* process.reportError(
        isGnu
          ? `${directory}: Cannot open: ${reason}`
          : `can't change directory to '${directory}': ${reason}`,
      )
      if (isGnu) yield* process.reportError('Error is not recoverable: exiting now')
      return isGnu ? 2 : 1
    }
  }
  const { members, error } = parseTarArchive(archive)
  const requested = options.operands.map((path) => path.replace(/\/+$/, ''))
  const missing = new Set(requested)
  const extractor = new Extractor(process, options, directory ?? '.')
  const isLong = isList
    ? options.has('v')
    : options.entries.filter(({ name }) => name === 'v').length > 1
  for (const member of members) {
    const pause = process.busy(1 + (member.content.length >> 6))
    if (pause) yield* wait(pause)
    const path = member.path.replace(/\/+$/, '')
    const match = requested.find(
      (candidate) => path === candidate || path.startsWith(`${candidate}/`),
    )
    if (requested.length > 0 && match === undefined) continue
    if (match !== undefined) missing.delete(match)
    if (isExcluded(path, excludePatterns(process, options))) continue
    if (isList || options.has('v')) {
      const line = formatMemberLine(member, isLong, isGnu)
      if (options.has('O')) yield* process.errors.write(line)
      else yield* process.print(line)
    }
    if (isList) continue
    if (options.has('O')) yield* process.write(member.content)
    else yield* extractor.extract(member)
  }
  extractor.finish()
  let hasFailed = extractor.hasFailed || missing.size > 0
  if (error) {
    hasFailed = true
    const gnuMessage =
      error === 'no archive' ? 'This does not look like a tar archive' : 'Unexpected EOF in archive'
    const isShort = error === 'cut off' || archive.length < 512
    yield* process.reportError(isGnu ? gnuMessage : isShort ? 'short read' : 'invalid tar magic')
  }
  for (const path of missing) {
    yield* process.reportError(`${path}: ${isGnu ? 'Not' : 'not'} found in archive`)
  }
  if (hasFailed && isGnu) {
    yield* process.reportError('Exiting with failure status due to previous errors')
  }
  return hasFailed ? (isGnu ? 2 : 1) : 0
}

/**
 * Reads a whole archive, and decompresses it if it is gzipped. Returns undefined after printing an
 * error.
 */
function* readArchive(process: Process, from: string): Task<string | undefined> {
  const isGnu = process.style === 'gnu'
  let input = process.input
  if (from !== '-') {
    const opened = process.files.open(from, 'read')
    if (!opened.ok) {
      const reason = errorText(opened.error)
      yield* process.reportError(
        isGnu ? `${from}: Cannot open: ${reason}` : `can't open '${from}': ${reason}`,
      )
      if (isGnu) yield* process.reportError('Error is not recoverable: exiting now')
      return undefined
    }
    input = fileStream(opened.value, (bytes) => process.busy(bytes >> 12))
  }
  const archive = yield* readAll(input)
  if (!isGzipped(archive)) return archive
  const decompressed = gunzipBytes(archive)
  if (decompressed === undefined) yield* process.reportError('corrupted data')
  return decompressed
}

class Extractor {
  readonly #process: Process
  readonly #options: Options
  readonly #directory: string
  readonly #accounts: Accounts
  /**
   * The modification times to set on directories at the end, because extracting a file into a
   * directory changes its time.
   */
  readonly #directoryTimes: [path: string, modified: Micros][] = []
  hasFailed = false

  constructor(process: Process, options: Options, directory: string) {
    this.#process = process
    this.#options = options
    this.#directory = directory
    this.#accounts = new Accounts(process.files)
  }

  *extract(member: TarMember): Task<void> {
    const strip = Number(this.#options.value('strip-components') ?? 0)
    const parts = member.path.split('/').filter((part) => part !== '' && part !== '..')
    const isCurrentDirectory = parts.every((part) => part === '.')
    if (parts.length <= strip && !isCurrentDirectory) return
    const name = parts.slice(strip).join('/')
    const to =
      member.path.startsWith('/') && this.#options.has('P')
        ? member.path
        : joinPath(this.#directory, name)
    const { files, style } = this.#process
    this.#makeDirectories(dirName(to))
    const created = this.#create(member, to)
    if (!created.ok) {
      this.hasFailed = true
      const reason = errorText(created.error)
      const text =
        style === 'gnu' ? `${name}: Cannot open: ${reason}` : `can't open '${name}': ${reason}`
      yield* this.#process.reportError(text)
      return
    }
    const isLink = member.type === 'link'
    const { user } = files
    if (user.uid === 0 && !this.#options.has('o')) {
      const accounts = this.#options.has('numeric-owner') ? undefined : this.#accounts
      const uid = accounts?.userNamed(member.user)?.uid ?? member.uid
      const gid = accounts?.groupNamed(member.group)?.gid ?? member.gid
      files.changeOwner(to, uid, gid, !isLink)
    }
    if (isLink || member.type === 'hard link') {
      if (isLink && style === 'gnu' && !this.#options.has('m'))
        files.touch(to, member.modified, false)
      return
    }
    const preservesPermissions =
      (user.uid === 0 && !this.#options.has('no-same-permissions')) || this.#options.has('p')
    files.changeMode(to, preservesPermissions ? member.mode : member.mode & 0o777 & ~files.umask)
    if (this.#options.has('m')) return
    if (member.type === 'folder' && style === 'gnu')
      this.#directoryTimes.push([to, member.modified])
    else files.touch(to, member.modified)
  }

  finish(): void {
    for (const [path, modified] of this.#directoryTimes.reverse())
      this.#process.files.touch(path, modified)
  }

  #create(member: TarMember, to: string): FileResult {
    const { files } = this.#process
    const existing = files.stat(to, false)
    if (member.type === 'folder') {
      return existing.ok && existing.value.type === 'folder' ? success : files.makeDirectory(to)
    }
    if (existing.ok && this.#options.has('k')) return { ok: false, error: 'EEXIST' }
    if (existing.ok && existing.value.type !== 'device') {
      const removed = files.remove(to)
      if (!removed.ok) return { ok: false, error: removed.error as Errno }
    }
    if (member.type === 'link') return files.makeSymlink(member.target, to)
    if (member.type === 'hard link')
      return files.makeHardLink(joinPath(this.#directory, member.target), to)
    return files.write(to, member.content, 0o600)
  }

  #makeDirectories(path: string): void {
    const { files } = this.#process
    if (path === '.' || path === '/' || files.exists(path)) return
    this.#makeDirectories(dirName(path))
    files.makeDirectory(path)
  }
}

const success: FileResult = { ok: true, value: undefined }
