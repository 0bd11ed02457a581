import { type Task, wait } from '../../../../../sim/task'
import { blockBytes, encodeTarMember, type TarMember } from '../../../../../std/tar-format'
import { errorText } from '../../../../files/errno'
import type { FileNode } from '../../../../files/node'
import { Accounts } from '../../../accounts'
import type { Options } from '../../../getopt'
import { gzipBytes } from '../../../gzip'
import type { Process } from '../../../process'
import { fileStream, type Output } from '../../../streams'
import { joinPath } from '../paths'
import { excludePatterns, formatMemberLine, isExcluded, readLines } from './tar-members'

/** GNU tar pads an archive to a multiple of its record size, 20 blocks. */
const recordBytes = 20 * blockBytes

/** Implements `tar c`, and returns the exit code. */
export function* createArchive(process: Process, options: Options): Task<number> {
  const { files, style } = process
  const isGnu = style === 'gnu'
  const to = options.value('f') ?? '-'
  let output: Output = process.output
  if (to !== '-') {
    const opened = files.open(to, 'write')
    if (!opened.ok) {
      const reason = errorText(opened.error)
      yield* process.reportError(
        isGnu ? `${to}: Cannot open: ${reason}` : `can't open '${to}': ${reason}`,
      )
      if (isGnu) yield* process.reportError('Error is not recoverable: exiting now')
      return isGnu ? 2 : 1
    }
    output = fileStream(opened.value, (bytes) => process.busy(bytes >> 6))
  }
  const archive = new ArchiveWriter(process, options, output, to)
  const directory = options.value('C')
  const listedPaths = options.values('T').flatMap((path) => readLines(process, path))
  for (const path of [...options.operands, ...listedPaths]) yield* archive.add(path, directory)
  return yield* archive.end()
}

class ArchiveWriter {
  readonly #process: Process
  readonly #options: Options
  readonly #output: Output
  readonly #accounts: Accounts
  /**
   * The output file, which must not be added to the archive. Undefined if the output is not a
   * regular file.
   */
  readonly #outputFile: FileNode | undefined
  readonly #isGnu: boolean
  /**
   * The path under which each hard-linked file was first archived. Its later paths are stored as
   * links to that member.
   */
  readonly #firstPaths = new Map<FileNode, string>()
  #size = 0
  /** With `-z`, the uncompressed archive, which is compressed and written at the end. */
  #buffer = ''
  #hasWarnedAboutPrefix = false
  #hasFailed = false

  constructor(process: Process, options: Options, output: Output, to: string) {
    this.#process = process
    this.#options = options
    this.#output = output
    this.#accounts = new Accounts(process.files)
    this.#isGnu = process.style === 'gnu'
    const outputFile = to === '-' ? undefined : process.files.stat(to)
    this.#outputFile =
      outputFile?.ok && outputFile.value.type === 'file' ? outputFile.value : undefined
  }

  *add(path: string, directory: string | undefined): Task<void> {
    const pause = this.#process.busy()
    if (pause) yield* wait(pause)
    const { files } = this.#process
    const options = this.#options
    if (isExcluded(path, excludePatterns(this.#process, options))) return
    const fullPath =
      directory === undefined || path.startsWith('/') ? path : joinPath(directory, path)
    const found = files.stat(fullPath, options.has('h'))
    const content = found.ok && found.value.type === 'file' ? files.read(fullPath) : undefined
    if (!found.ok || (content && !content.ok)) {
      const reason = errorText(!found.ok ? found.error : 'EACCES')
      const action = found.ok ? 'Cannot open: ' : 'Cannot stat: '
      yield* this.#process.reportError(`${path}: ${this.#isGnu ? action : ''}${reason}`)
      this.#hasFailed = true
      return
    }
    const node = found.value
    if (node === this.#outputFile) {
      if (this.#isGnu) yield* this.#process.reportError(`${path}: file is the archive; not dumped`)
      return
    }
    const name = yield* this.#memberName(path)
    const isDirectory = node.type === 'folder'
    if (name !== '' || isDirectory) {
      const member = this.#memberOf(
        isDirectory ? `${name || '.'}/`.replace(/\/+$/, '/') : name,
        node,
        content?.ok ? content.value : '',
      )
      yield* this.#write(encodeTarMember(member, this.#isGnu))
      if (options.has('v')) yield* this.#printMember(member)
    }
    if (!isDirectory || options.has('no-recursion')) return
    const names = files.list(fullPath)
    if (!names.ok) {
      const text = this.#isGnu ? 'Cannot open: Permission denied' : 'Permission denied'
      yield* this.#process.reportError(`${path}: ${text}`)
      this.#hasFailed = true
      return
    }
    for (const child of names.value) yield* this.add(joinPath(path, child), directory)
  }

  *end(): Task<number> {
    const size = this.#size + 2 * blockBytes
    const paddedSize = this.#isGnu ? Math.ceil(size / recordBytes) * recordBytes : size
    yield* this.#write('\0'.repeat(paddedSize - this.#size))
    if (this.#options.has('z')) yield* this.#output.write(gzipBytes(this.#buffer))
    if (!this.#hasFailed) return 0
    const gnuMessage = 'Exiting with failure status due to previous errors'
    yield* this.#process.reportError(
      this.#isGnu ? gnuMessage : 'error exit delayed from previous errors',
    )
    return this.#isGnu ? 2 : 1
  }

  *#write(bytes: string): Task<void> {
    this.#size += bytes.length
    if (this.#options.has('z')) this.#buffer += bytes
    else if (!(yield* this.#output.write(bytes))) this.#hasFailed = true
  }

  /**
   * Returns the member name for a path. Without `-P`, a leading `/` and everything up to the last
   * `..` are stripped, with a warning the first time.
   */
  *#memberName(path: string): Task<string> {
    if (this.#options.has('P')) return path
    const name = path.replace(/^(?:.*\/)?\.\.(?=\/|$)/, '').replace(/^\/+/, '')
    if (name !== path && !this.#hasWarnedAboutPrefix) {
      this.#hasWarnedAboutPrefix = true
      const prefix = path.slice(0, path.length - name.length) || '/'
      const gnuMessage = `Removing leading \`${prefix}' from member names`
      yield* this.#process.reportError(
        this.#isGnu ? gnuMessage : `removing leading '${prefix}' from member names`,
      )
    }
    return name
  }

  #memberOf(path: string, node: FileNode, content: string): TarMember {
    const { mode, uid, gid, modified } = node
    const firstPath = this.#firstPaths.get(node)
    if (node.type === 'file' && (node.links ?? 1) > 1) this.#firstPaths.set(node, firstPath ?? path)
    return {
      path,
      mode,
      uid,
      gid,
      modified,
      content: firstPath === undefined ? content : '',
      type: firstPath !== undefined ? 'hard link' : node.type === 'device' ? 'other' : node.type,
      user: this.#accounts.user(uid)?.name ?? '',
      group: this.#accounts.group(gid)?.name ?? '',
      target: firstPath ?? (node.type === 'link' ? node.target : ''),
    }
  }

  *#printMember(member: TarMember): Task<void> {
    const line = formatMemberLine(
      member,
      this.#options.entries.filter(({ name }) => name === 'v').length > 1,
      this.#isGnu,
    )
    // When the archive goes to standard output, the member names go to standard error.
    if ((this.#options.value('f') ?? '-') === '-') yield* this.#process.errors.write(line)
    else yield* this.#process.print(line)
  }
}
