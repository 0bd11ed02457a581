// The `split` command of GNU coreutils and busybox.
import type { Task } from '../../../../sim/task'
import type { Bytes } from '../../../../std/bytes'
import { errorText } from '../../../files/errno'
import type { OpenFile } from '../../../files/open-file'
import type { Process } from '../../process'
import { readAll } from '../../streams'
import { parseProgramFlags } from './flags'
import { LineReader, openInput } from './inputs'
import { parseSizeOption, reportInvalidNumber } from './numbers'

const rules = {
  short: 'a:b:C:dl:n:x',
  long: {
    'suffix-length': 'a',
    bytes: 'b',
    'line-bytes': 'C',
    'numeric-suffixes': 'd',
    lines: 'l',
    number: 'n',
    'additional-suffix': ':',
    verbose: '',
  },
  operandsMax: 2,
  usage: '[OPTION]... [FILE [PREFIX]]',
}

export function* split(process: Process): Task<number> {
  const options = yield* parseProgramFlags(
    process,
    rules,
    rewriteLegacyLines(process.args.slice(1)),
  )
  if (typeof options === 'number') return options
  const [name = '-', prefix = 'x'] = options.operands
  const unit = options.last('b', 'C', 'l', 'n') ?? 'l'
  const text = options.value(unit) ?? '1000'
  const isByLines = unit === 'n' && text.startsWith('l/')
  const size = parseSizeOption(isByLines ? text.slice(2) : text)
  if (!size) {
    const unitName = { l: 'lines', n: 'chunks' }[unit] ?? 'bytes'
    return yield* reportInvalidNumber(process, text, `number of ${unitName}`)
  }
  const input = yield* openInput(process, name, { gnu: "cannot open '%' for reading" })
  if (!input) return 1
  const outputs = new OutputFiles(process, {
    prefix,
    letters: options.has('d') ? '0123456789' : options.has('x') ? '0123456789abcdef' : alphabet,
    length: Number(options.value('a') ?? 2),
    suffix: options.value('additional-suffix') ?? '',
    isVerbose: options.has('verbose'),
  })
  if (unit === 'n' || unit === 'b') {
    const all = yield* readAll(input)
    const step = unit === 'b' ? size : Math.max(1, Math.floor(all.length / size))
    let index = 0
    for (let part = 1; unit === 'n' ? part <= size : index < all.length; part++) {
      let end = unit === 'n' && part === size ? all.length : Math.min(all.length, part * step)
      if (isByLines && end < all.length) end = Math.max(index, all.indexOf('\n', end - 1) + 1)
      if (!(yield* outputs.openNext())) return 1
      outputs.write(all.slice(index, end))
      index = end
    }
    return 0
  }
  const lines = new LineReader(process, input)
  let filled = size
  for (let line = yield* lines.next(); line !== undefined; line = yield* lines.next()) {
    const fullLine = line + (lines.isTerminated ? '\n' : '')
    const weight = unit === 'l' ? 1 : fullLine.length
    if (filled + weight > size) {
      if (!(yield* outputs.openNext())) return 1
      filled = 0
    }
    outputs.write(fullLine)
    filled += weight
  }
  return 0
}

const alphabet = 'abcdefghijklmnopqrstuvwxyz'

/** Rewrites the legacy form `-100` to `-l100`. */
function rewriteLegacyLines(args: readonly string[]): readonly string[] {
  return args.map((word) => (/^-\d+$/.test(word) ? `-l${word.slice(1)}` : word))
}

interface Naming {
  readonly prefix: string
  readonly letters: string
  readonly length: number
  readonly suffix: string
  readonly isVerbose: boolean
}

/**
 * The output files of `split`, such as `xaa` and `xab`. Writes go to the file that was opened last.
 */
class OutputFiles {
  readonly #process: Process
  readonly #naming: Naming
  #count = 0
  #file: OpenFile | undefined

  constructor(process: Process, naming: Naming) {
    this.#process = process
    this.#naming = naming
  }

  /** Opens the next output file. Returns false after printing an error. */
  *openNext(): Task<boolean> {
    const { prefix, letters, length, suffix, isVerbose } = this.#naming
    let rest = this.#count++
    let counter = ''
    for (let i = 0; i < length; i++) {
      counter = letters[rest % letters.length] + counter
      rest = Math.floor(rest / letters.length)
    }
    if (rest > 0) {
      yield* this.#process.reportError('output file suffixes exhausted')
      return false
    }
    const name = prefix + counter + suffix
    const opened = this.#process.files.open(name, 'write')
    if (!opened.ok) {
      yield* this.#process.reportError(`${name}: ${errorText(opened.error)}`)
      return false
    }
    if (isVerbose) yield* this.#process.print(`creating file '${name}'\n`)
    this.#file = opened.value
    return true
  }

  write(bytes: Bytes): void {
    this.#file?.write(bytes)
  }
}
