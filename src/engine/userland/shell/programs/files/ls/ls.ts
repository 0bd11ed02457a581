// `ls`, in the variants of busybox and GNU coreutils.
import { type Task, wait } from '../../../../../sim/task'
import { compareText } from '../../../../../std/go-text'
import type { FileNode } from '../../../../files/node'
import type { Options } from '../../../getopt'
import { type OptionRules, parseOptions } from '../../../options'
import type { Process } from '../../../process'
import { keyboardOf } from '../../text/terminal-streams'
import { diskKb, sizeOf } from '../file-attributes'
import { joinPath } from '../paths'
import { reportPathError } from '../report-errors'
import { formatColumns } from './ls-columns'
import { type ListingEntry, LongFormat } from './ls-long'
import { appendIndicator, colorName } from './ls-names'

const rules: OptionRules = {
  short: '1AaCxdLHRFplinshrSXvctufgkw:T:',
  long: {
    color: '::',
    'full-time': '',
    'group-directories-first': '',
  },
  ignored: 'v c u B b D q Q Z I si format hide',
  redundant: 'k T N show-control-chars',
  usage: '[-1AaCxdLHRFplinshrSXvctu] [-w WIDTH] [FILE]...',
  gnu: {
    short: 'BbDGmNoqQUZI:',
    long: {
      all: 'a',
      'almost-all': 'A',
      directory: 'd',
      recursive: 'R',
      'human-readable': 'h',
      size: 's',
      reverse: 'r',
      inode: 'i',
      'numeric-uid-gid': 'n',
      dereference: 'L',
      width: 'w',
      classify: '::',
      'no-group': 'G',
      'time-style': ':',
      sort: ':',
      si: '',
      'show-control-chars': '',
      'file-type': '',
      format: ':',
      ignore: 'I',
      hide: ':',
    },
  },
  usageExitCodes: { gnu: 2 },
}

export function* ls(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const listing = new Listing(process, options)
  const operands = options.operands.length > 0 ? [...options.operands].sort() : ['.']
  const entries: ListingEntry[] = []
  for (const name of operands) {
    const node = yield* listing.statOperand(name, !options.has('l') && !options.has('F'))
    if (node) entries.push({ name, path: name, node })
  }
  const isDirectory = ({ node }: ListingEntry) => node.type === 'folder' && !options.has('d')
  const directories = listing.sorted(entries.filter(isDirectory))
  const others = entries.filter((entry) => !isDirectory(entry))
  if (others.length > 0) yield* listing.print(listing.sorted(others))
  listing.printsHeaders = options.operands.length > 1 || options.has('R')
  for (const directory of directories) yield* listing.printDirectory(directory.path)
  return listing.code
}

class Listing {
  readonly #process: Process
  readonly #options: Options
  readonly #isGnu: boolean
  #hasPrinted = false
  /** Whether each directory's listing starts with a `PATH:` header line. */
  printsHeaders = false
  code = 0

  constructor(process: Process, options: Options) {
    this.#process = process
    this.#options = options
    this.#isGnu = process.style === 'gnu'
  }

  /**
   * Returns the file that an operand names, or undefined after printing an error. A symlink is
   * followed with `-L` or `-H`, and in the short format without `-d`.
   */
  *statOperand(path: string, isShort: boolean): Task<FileNode | undefined> {
    const { files } = this.#process
    const follows = this.#options.has('L') || this.#options.has('H')
    const followsSymlink = follows || (isShort && !this.#options.has('d'))
    const found = files.stat(path, followsSymlink)
    // A dangling symlink is listed as the link itself.
    const result =
      !found.ok && !follows && found.error === 'ENOENT' ? files.stat(path, false) : found
    if (result.ok) return result.value
    yield* reportPathError(this.#process, 'cannot access', path, result.error)
    this.code = this.#isGnu ? 2 : 1
    return undefined
  }

  *printDirectory(path: string): Task<void> {
    const pause = this.#process.busy(10)
    if (pause) yield* wait(pause)
    const { files } = this.#process
    const names = files.list(path)
    if (!names.ok) {
      const action = this.#isGnu ? 'cannot open directory' : "can't open"
      yield* this.#process.reportError(`${action} '${path}': Permission denied`)
      this.code = this.#isGnu ? 2 : 1
      return
    }
    if (this.printsHeaders) {
      yield* this.#process.print(`${this.#hasPrinted ? '\n' : ''}${path}:\n`)
      this.#hasPrinted = true
    }
    const all = this.#options.has('a') ? ['.', '..', ...names.value] : names.value
    const isHidden = (name: string) => name.startsWith('.')
    const showsHidden = this.#options.has('a') || this.#options.has('A') || this.#options.has('f')
    const entries: ListingEntry[] = []
    for (const name of all.filter((item) => showsHidden || !isHidden(item))) {
      const childPath = joinPath(path, name)
      const found = files.stat(childPath, this.#options.has('L'))
      const node = found.ok ? found : files.stat(childPath, false)
      if (node.ok) entries.push({ name, path: childPath, node: node.value })
    }
    const sorted = this.sorted(entries)
    if (this.#options.has('s') || this.#isLong) {
      const total = entries.reduce((sum, { node }) => sum + diskKb(node), 0)
      yield* this.#process.print(`total ${this.#longFormat.formatTotal(total)}\n`)
    }
    yield* this.print(sorted)
    if (!this.#options.has('R')) return
    for (const { name, path: child, node } of sorted) {
      if (node.type === 'folder' && name !== '.' && name !== '..') yield* this.printDirectory(child)
    }
  }

  *print(entries: readonly ListingEntry[]): Task<void> {
    this.#hasPrinted = true
    const { style } = this.#process
    // When the output is not a terminal, `ls` defaults to one name per line and no color.
    const terminal = keyboardOf(this.#process)?.terminal
    const options = this.#options
    const colorMode = options.has('color') ? options.value('color') : this.#isGnu ? 'never' : 'auto'
    const hasColor = colorMode === 'auto' ? terminal !== undefined : colorMode !== 'never'
    const formatName = (name: string, node: FileNode) => {
      const text = appendIndicator(name, node, options, style)
      const display = hasColor ? colorName(name, node, style) + text.slice(name.length) : text
      return { text, seen: display }
    }
    if (this.#isLong) {
      yield* this.#process.print(
        this.#longFormat.formatLines(entries, (name, node) => formatName(name, node).seen),
      )
      return
    }
    const prefix = this.#longFormat.prefixes(entries)
    const cells = entries.map(({ name, node }, i) => {
      const { text, seen: display } = formatName(name, node)
      return { width: (prefix[i] + text).length, text: prefix[i] + display }
    })
    const layout = options.last('1', 'C', 'x', 'm') ?? (terminal ? 'C' : '1')
    if (layout === '1') {
      yield* this.#process.print(cells.map(({ text }) => `${text}\n`).join(''))
      return
    }
    if (layout === 'm') {
      yield* this.#process.print(`${cells.map(({ text }) => text).join(', ')}\n`)
      return
    }
    const width = Number(options.value('w') ?? terminal?.columns ?? 80) || 80
    yield* this.#process.print(formatColumns(cells, { width, style, isAcross: layout === 'x' }))
  }

  sorted(entries: readonly ListingEntry[]): readonly ListingEntry[] {
    const options = this.#options
    const sortOption = options.last('S', 't', 'X', 'U', 'f', 'sort')
    const sortKey = sortOption === 'sort' ? options.value('sort') : sortOption
    const extension = (name: string) => /\.[^.]*$/.exec(name)?.[0] ?? ''
    const byName = (a: ListingEntry, b: ListingEntry) => compareText(a.name, b.name)
    const orders: { readonly [sortKey: string]: (a: ListingEntry, b: ListingEntry) => number } = {
      S: (a, b) => sizeOf(b.node) - sizeOf(a.node),
      t: (a, b) => b.node.modified - a.node.modified,
      X: (a, b) =>
        (extension(a.name) < extension(b.name) ? -1 : 1) *
        Number(extension(a.name) !== extension(b.name)),
    }
    const order =
      orders[{ size: 'S', time: 't', extension: 'X' }[sortKey ?? ''] ?? sortKey ?? ''] ?? (() => 0)
    const sorted = [...entries].sort((a, b) => order(a, b) || byName(a, b))
    if (options.has('r')) sorted.reverse()
    if (!options.has('group-directories-first')) return sorted
    const { files } = this.#process
    const isFirst = ({ path, node }: ListingEntry) => {
      const found = this.#isGnu ? files.stat(path) : undefined
      return (found?.ok ? found.value : node).type === 'folder'
    }
    return [...sorted.filter(isFirst), ...sorted.filter((entry) => !isFirst(entry))]
  }

  get #isLong(): boolean {
    const { style } = this.#process
    const longOptions =
      style === 'gnu' ? ['l', 'n', 'g', 'o', 'full-time'] : ['l', 'n', 'full-time']
    return longOptions.some((kind) => this.#options.has(kind))
  }

  get #longFormat(): LongFormat {
    return new LongFormat(this.#process, this.#options)
  }
}
