// `du`, in the variants of busybox and GNU coreutils.
import { type Task, wait } from '../../../../sim/task'
import type { FileNode } from '../../../files/node'
import type { Options } from '../../getopt'
import { type OptionRules, parseOptions } from '../../options'
import type { Process } from '../../process'
import { diskKb, sizeOf } from './file-attributes'
import { formatBusyboxSize, formatGnuSize } from './human-size'
import { joinPath } from './paths'
import { reportPathError } from './report-errors'

const rules: OptionRules = {
  short: 'aHLd:clsxhmkb',
  long: { 'max-depth': 'd' },
  gnu: {
    short: 'SD0t:',
    long: {
      all: 'a',
      total: 'c',
      summarize: 's',
      'human-readable': 'h',
      bytes: 'b',
      'apparent-size': '',
      exclude: ':',
      'one-file-system': 'x',
      si: '',
    },
  },
  ignored: 'l S D 0 t exclude si',
  usage: '[-aHLdclsxhmk] [FILE]...',
}

export function* du(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const usage = new DiskUsage(process, options)
  const operands = options.operands.length > 0 ? options.operands : ['.']
  let total = 0
  for (const path of operands) {
    const found = process.files.stat(path, options.has('L') || options.has('H'))
    if (!found.ok) usage.code = yield* reportPathError(process, 'cannot access', path, found.error)
    else total += yield* usage.measure(path, found.value, 0)
  }
  if (options.has('c')) yield* usage.print(total, 'total')
  return usage.code
}

class DiskUsage {
  readonly #process: Process
  readonly #options: Options
  readonly #depthMax: number
  /** The hard-linked files that have been counted, so that each is counted only once. */
  readonly #seen = new Set<FileNode>()
  code = 0

  constructor(process: Process, options: Options) {
    this.#process = process
    this.#options = options
    this.#depthMax = options.has('s') ? 0 : Number(options.value('d') ?? Number.POSITIVE_INFINITY)
  }

  /**
   * Returns the size in bytes of a file or a directory tree, and prints the sizes that the options
   * select.
   */
  *measure(path: string, node: FileNode, depth: number): Task<number> {
    const pause = this.#process.busy()
    if (pause) yield* wait(pause)
    const { files } = this.#process
    if (node.type === 'file' && (node.links ?? 1) > 1) {
      if (this.#seen.has(node)) return 0
      this.#seen.add(node)
    }
    const isApparentSize = this.#options.has('b') || this.#options.has('apparent-size')
    let size = isApparentSize ? sizeOf(node) : diskKb(node) * 1_024
    if (node.type === 'folder') {
      const mountOf = (name: string) => {
        const resolved = files.find(name, false)
        return resolved.ok ? resolved.value.mount : undefined
      }
      const names = files.list(path)
      if (!names.ok) {
        const what = 'cannot read directory'
        this.code = yield* reportPathError(this.#process, what, path, names.error)
      }
      for (const name of names.ok ? names.value : []) {
        const child = joinPath(path, name)
        const found = files.stat(child, this.#options.has('L'))
        const isSkipped = this.#options.has('x') && mountOf(child) !== mountOf(path)
        if (found.ok && !isSkipped) size += yield* this.measure(child, found.value, depth + 1)
      }
    }
    const isPrinted = node.type === 'folder' || this.#options.has('a') || depth === 0
    if (isPrinted && depth <= this.#depthMax) yield* this.print(size, path)
    return size
  }

  *print(size: number, name: string): Task<void> {
    yield* this.#process.print(`${this.#formatSize(size)}\t${name}\n`)
  }

  #formatSize(size: number): string {
    const unit = this.#options.last('h', 'm', 'k', 'b')
    if (unit === 'h')
      return this.#process.style === 'gnu' ? formatGnuSize(size) : formatBusyboxSize(size)
    if (unit === 'b') return String(size)
    return String(Math.ceil(size / (unit === 'm' ? 1 << 20 : 1 << 10)))
  }
}
