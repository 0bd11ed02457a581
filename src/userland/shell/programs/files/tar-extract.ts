import { type Task, wait } from '../../../../sim/task'
import type { Micros } from '../../../../sim/time'
import { parseTarArchive, type TarMember } from '../../../codecs/tar-format'
import { type Errno, errorText, type FileResult } from '../../../files/errno'
import { Accounts } from '../../accounts'
import type { Options } from '../../getopt'
import { gunzipBytes, isGzipped } from '../../gzip'
import type { Process } from '../../process'
import { fileStream, readAll } from '../../streams'
import { folderName, joined } from './paths'
import { isExcluded, memberLine } from './tar-members'

/** Implements `tar x`, or `tar t` if `isList` is set. Returns the exit code. */
export function* extractArchive(process: Process, options: Options, isList: boolean): Task<number> {
  const isGnu = process.style === 'gnu'
  const archive = yield* readArchive(process, options.value('f') ?? '-')
  if (archive === undefined) return isGnu ? 2 : 1
  const folder = options.value('C')
  if (folder !== undefined && !isList) {
    const place = process.files.stat(folder)
    if (!place.ok || place.value.type !== 'folder') {
      const why = place.ok ? 'Not a directory' : errorText(place.error)
      yield* process.reportError(
        isGnu ? `${folder}: Cannot open: ${why}` : `can't change directory to '${folder}': ${why}`,
      )
      if (isGnu) yield* process.reportError('Error is not recoverable: exiting now')
      return isGnu ? 2 : 1
    }
  }
  const { members, error } = parseTarArchive(archive)
  const wanted = options.operands.map((path) => path.replace(/\/+$/, ''))
  const missing = new Set(wanted)
  const extraction = new Extraction(process, options, folder ?? '.')
  const isLong = isList
    ? options.has('v')
    : options.entries.filter(({ name }) => name === 'v').length > 1
  for (const member of members) {
    const rest = process.busy(1 + (member.content.length >> 6))
    if (rest) yield* wait(rest)
    const path = member.path.replace(/\/+$/, '')
    const asked = wanted.find((one) => path === one || path.startsWith(`${one}/`))
    if (wanted.length > 0 && asked === undefined) continue
    if (asked !== undefined) missing.delete(asked)
    if (isExcluded(path, options.values('exclude'))) continue
    if (isList || options.has('v')) {
      const line = memberLine(member, isLong, isGnu)
      if (options.has('O')) yield* process.errors.write(line)
      else yield* process.print(line)
    }
    if (isList) continue
    if (options.has('O')) yield* process.write(member.content)
    else yield* extraction.extract(member)
  }
  extraction.finish()
  let hasFailed = extraction.hasFailed || missing.size > 0
  if (error) {
    hasFailed = true
    const gnu =
      error === 'no archive' ? 'This does not look like a tar archive' : 'Unexpected EOF in archive'
    const isShort = error === 'cut off' || archive.length < 512
    yield* process.reportError(isGnu ? gnu : isShort ? 'short read' : 'invalid tar magic')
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
      const why = errorText(opened.error)
      yield* process.reportError(
        isGnu ? `${from}: Cannot open: ${why}` : `can't open '${from}': ${why}`,
      )
      if (isGnu) yield* process.reportError('Error is not recoverable: exiting now')
      return undefined
    }
    input = fileStream(opened.value, (bytes) => process.busy(bytes >> 12))
  }
  const archive = yield* readAll(input)
  if (!isGzipped(archive)) return archive
  const plain = gunzipBytes(archive)
  if (plain === undefined) yield* process.reportError('corrupted data')
  return plain
}

class Extraction {
  readonly #process: Process
  readonly #options: Options
  readonly #folder: string
  readonly #accounts: Accounts
  /**
   * The modification times to set on directories at the end, because extracting a file into a
   * directory changes its time.
   */
  readonly #folders: [path: string, modified: Micros][] = []
  hasFailed = false

  constructor(process: Process, options: Options, folder: string) {
    this.#process = process
    this.#options = options
    this.#folder = folder
    this.#accounts = new Accounts(process.files)
  }

  *extract(member: TarMember): Task<void> {
    const strip = Number(this.#options.value('strip-components') ?? 0)
    const parts = member.path.split('/').filter((part) => part !== '' && part !== '..')
    const isInPlace = parts.every((part) => part === '.')
    if (parts.length <= strip && !isInPlace) return
    const name = parts.slice(strip).join('/')
    const to =
      member.path.startsWith('/') && this.#options.has('P')
        ? member.path
        : joined(this.#folder, name)
    const { files, style } = this.#process
    this.#makeFolders(folderName(to))
    const made = this.#make(member, to)
    if (!made.ok) {
      this.hasFailed = true
      const why = errorText(made.error)
      const text = style === 'gnu' ? `${name}: Cannot open: ${why}` : `can't open '${name}': ${why}`
      yield* this.#process.reportError(text)
      return
    }
    const isLink = member.type === 'link'
    const { user } = files
    if (user.uid === 0 && !this.#options.has('o')) {
      const uid = this.#accounts.userNamed(member.user)?.uid ?? member.uid
      const gid = this.#accounts.groupNamed(member.group)?.gid ?? member.gid
      files.changeOwner(to, uid, gid, !isLink)
    }
    if (isLink || member.type === 'hard link') {
      if (isLink && style === 'gnu' && !this.#options.has('m'))
        files.touch(to, member.modified, false)
      return
    }
    const isExact = user.uid === 0 || this.#options.has('p')
    files.changeMode(to, isExact ? member.mode : member.mode & 0o777 & ~files.umask)
    if (this.#options.has('m')) return
    if (member.type === 'folder' && style === 'gnu') this.#folders.push([to, member.modified])
    else files.touch(to, member.modified)
  }

  finish(): void {
    for (const [path, modified] of this.#folders.reverse())
      this.#process.files.touch(path, modified)
  }

  #make(member: TarMember, to: string): FileResult {
    const { files } = this.#process
    const before = files.stat(to, false)
    if (member.type === 'folder') {
      return before.ok && before.value.type === 'folder' ? before2 : files.makeDirectory(to)
    }
    if (before.ok && this.#options.has('k')) return { ok: false, error: 'EEXIST' }
    if (before.ok && before.value.type !== 'device') {
      const removed = files.remove(to)
      if (!removed.ok) return { ok: false, error: removed.error as Errno }
    }
    if (member.type === 'link') return files.makeSymlink(member.target, to)
    if (member.type === 'hard link')
      return files.makeHardLink(joined(this.#folder, member.target), to)
    return files.write(to, member.content, 0o600)
  }

  #makeFolders(path: string): void {
    const { files } = this.#process
    if (path === '.' || path === '/' || files.exists(path)) return
    this.#makeFolders(folderName(path))
    files.makeDirectory(path)
  }
}

const before2: FileResult = { ok: true, value: undefined }
