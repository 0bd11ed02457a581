import { type Task, wait } from '../../../../sim/task'
import { blockBytes, encodeTarMember, type TarMember } from '../../../codecs/tar-format'
import { errorText } from '../../../files/errno'
import type { FileNode } from '../../../files/node'
import { Accounts } from '../../accounts'
import type { Options } from '../../getopt'
import { gzipBytes } from '../../gzip'
import type { Process } from '../../process'
import { fileStream, type Output } from '../../streams'
import { joined } from './paths'
import { isExcluded, memberLine } from './tar-members'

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
      const why = errorText(opened.error)
      yield* process.reportError(
        isGnu ? `${to}: Cannot open: ${why}` : `can't open '${to}': ${why}`,
      )
      if (isGnu) yield* process.reportError('Error is not recoverable: exiting now')
      return isGnu ? 2 : 1
    }
    output = fileStream(opened.value, (bytes) => process.busy(bytes >> 6))
  }
  const archive = new NewArchive(process, options, output, to)
  const folder = options.value('C')
  const lists = options.values('T').flatMap((path) => linesOf(process, path))
  for (const path of [...options.operands, ...lists]) yield* archive.add(path, folder)
  return yield* archive.end()
}

function linesOf({ files }: Process, path: string): readonly string[] {
  const content = files.read(path)
  return content.ok ? content.value.split('\n').filter((line) => line !== '') : []
}

class NewArchive {
  readonly #process: Process
  readonly #options: Options
  readonly #output: Output
  readonly #accounts: Accounts
  /**
   * The output file, which must not be added to the archive. Undefined if the output is not a
   * regular file.
   */
  readonly #own: FileNode | undefined
  readonly #isGnu: boolean
  /**
   * The path under which each hard-linked file was first archived. Its later paths are stored as
   * links to that member.
   */
  readonly #names = new Map<FileNode, string>()
  #size = 0
  /** With `-z`, the uncompressed archive, which is compressed and written at the end. */
  #held = ''
  #hasTold = false
  #hasFailed = false

  constructor(process: Process, options: Options, output: Output, to: string) {
    this.#process = process
    this.#options = options
    this.#output = output
    this.#accounts = new Accounts(process.files)
    this.#isGnu = process.style === 'gnu'
    const own = to === '-' ? undefined : process.files.stat(to)
    this.#own = own?.ok && own.value.type === 'file' ? own.value : undefined
  }

  *add(path: string, folder: string | undefined): Task<void> {
    const rest = this.#process.busy()
    if (rest) yield* wait(rest)
    const { files } = this.#process
    const options = this.#options
    if (isExcluded(path, options.values('exclude'))) return
    const full = folder === undefined || path.startsWith('/') ? path : joined(folder, path)
    const found = files.stat(full, options.has('h'))
    const content = found.ok && found.value.type === 'file' ? files.read(full) : undefined
    if (!found.ok || (content && !content.ok)) {
      const why = errorText(!found.ok ? found.error : 'EACCES')
      const what = found.ok ? 'Cannot open: ' : 'Cannot stat: '
      yield* this.#process.reportError(`${path}: ${this.#isGnu ? what : ''}${why}`)
      this.#hasFailed = true
      return
    }
    const node = found.value
    if (node === this.#own) {
      if (this.#isGnu) yield* this.#process.reportError(`${path}: file is the archive; not dumped`)
      return
    }
    const name = yield* this.#nameOf(path)
    const isFolder = node.type === 'folder'
    if (name !== '' || isFolder) {
      const member = this.#memberOf(
        isFolder ? `${name || '.'}/`.replace(/\/+$/, '/') : name,
        node,
        content?.ok ? content.value : '',
      )
      yield* this.#write(encodeTarMember(member, this.#isGnu))
      if (options.has('v')) yield* this.#tell(member)
    }
    if (!isFolder || options.has('no-recursion')) return
    const names = files.list(full)
    if (!names.ok) {
      const text = this.#isGnu ? 'Cannot open: Permission denied' : 'Permission denied'
      yield* this.#process.reportError(`${path}: ${text}`)
      this.#hasFailed = true
      return
    }
    for (const child of names.value) yield* this.add(joined(path, child), folder)
  }

  *end(): Task<number> {
    const size = this.#size + 2 * blockBytes
    const whole = this.#isGnu ? Math.ceil(size / recordBytes) * recordBytes : size
    yield* this.#write('\0'.repeat(whole - this.#size))
    if (this.#options.has('z')) yield* this.#output.write(gzipBytes(this.#held))
    if (!this.#hasFailed) return 0
    const gnu = 'Exiting with failure status due to previous errors'
    yield* this.#process.reportError(this.#isGnu ? gnu : 'error exit delayed from previous errors')
    return this.#isGnu ? 2 : 1
  }

  *#write(bytes: string): Task<void> {
    this.#size += bytes.length
    if (this.#options.has('z')) this.#held += bytes
    else if (!(yield* this.#output.write(bytes))) this.#hasFailed = true
  }

  /**
   * Returns the member name for a path. Without `-P`, a leading `/` and everything up to the last
   * `..` are stripped, with a warning the first time.
   */
  *#nameOf(path: string): Task<string> {
    if (this.#options.has('P')) return path
    const name = path.replace(/^(?:.*\/)?\.\.(?=\/|$)/, '').replace(/^\/+/, '')
    if (name !== path && !this.#hasTold) {
      this.#hasTold = true
      const cut = path.slice(0, path.length - name.length) || '/'
      const gnu = `Removing leading \`${cut}' from member names`
      yield* this.#process.reportError(
        this.#isGnu ? gnu : `removing leading '${cut}' from member names`,
      )
    }
    return name
  }

  #memberOf(path: string, node: FileNode, content: string): TarMember {
    const { mode, uid, gid, modified } = node
    const first = this.#names.get(node)
    if (node.type === 'file' && (node.links ?? 1) > 1) this.#names.set(node, first ?? path)
    return {
      path,
      mode,
      uid,
      gid,
      modified,
      content: first === undefined ? content : '',
      type: first !== undefined ? 'hard link' : node.type === 'device' ? 'other' : node.type,
      user: this.#accounts.user(uid)?.name ?? '',
      group: this.#accounts.group(gid)?.name ?? '',
      target: first ?? (node.type === 'link' ? node.target : ''),
    }
  }

  *#tell(member: TarMember): Task<void> {
    const line = memberLine(
      member,
      this.#options.entries.filter(({ name }) => name === 'v').length > 1,
      this.#isGnu,
    )
    // When the archive goes to standard output, the member names go to standard error.
    if ((this.#options.value('f') ?? '-') === '-') yield* this.#process.errors.write(line)
    else yield* this.#process.print(line)
  }
}
