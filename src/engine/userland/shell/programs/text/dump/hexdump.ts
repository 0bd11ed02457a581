// The `hexdump` command of util-linux and busybox.
import type { Task } from '../../../../../sim/task'
import type { Bytes } from '../../../../../std/bytes'
import type { Process } from '../../../process'
import { parseProgramFlags } from '../flags'
import { ConcatenatedInput } from '../inputs'
import { parseSizeOption, reportInvalidNumber } from '../numbers'
import { dumpRows, formatCharacter, numberAt, visibleByte } from './dump'
import { compileRowFormat, InvalidFormatError } from './hexdump-format'

const rules = {
  short: 'bcdoxCve:n:s:',
  long: { canonical: 'C', 'no-squeezing': 'v', format: 'e', length: 'n', skip: 's' },
  usage: '[-bcdoxCv] [-e FMT] [-n LEN] [-s OFS] [FILE]...',
}

type RowFormatter = (row: Bytes, at: number) => string

/**
 * The radix, digit count and column width of hexdump's two-byte formats (`-x`, `-d` and `-o`), by
 * option letter. `''` is the default format.
 */
const twoByteFormats: { readonly [letter: string]: readonly [number, number, number] } = {
  '': [16, 4, 5],
  x: [16, 4, 8],
  d: [10, 5, 8],
  o: [8, 6, 8],
}

export function* hexdump(process: Process): Task<number> {
  const options = yield* parseProgramFlags(process, rules)
  if (typeof options === 'number') return options
  const numbers: number[] = []
  for (const name of ['s', 'n']) {
    const text = options.value(name)
    const number =
      text === undefined ? undefined : /^0x/.test(text) ? Number(text) : parseSizeOption(text)
    if (text !== undefined && number === undefined)
      return yield* reportInvalidNumber(process, text, 'length')
    numbers.push(number ?? (name === 's' ? 0 : Number.POSITIVE_INFINITY))
  }
  const [skip = 0, length = 0] = numbers
  const formats = options.values('e')
  let formatRow: RowFormatter
  let width = 16
  try {
    const custom = formats.length > 0 ? compileRowFormat(formats) : undefined
    width = custom?.width ?? 16
    formatRow = custom?.print ?? builtInFormat(options.last('b', 'c', 'd', 'o', 'x', 'C') ?? '')
  } catch (error) {
    if (!(error instanceof InvalidFormatError)) throw error
    yield* process.reportError(`bad format {${error.message}}`)
    return 1
  }
  const sources = new ConcatenatedInput(process, options.operands)
  const rows = { width, skip, length, showsAll: options.has('v') }
  const end = yield* dumpRows(process, sources, rows, formatRow)
  if (formats.length === 0 && end > skip) {
    yield* process.print(`${end.toString(16).padStart(options.has('C') ? 8 : 7, '0')}\n`)
  }
  return sources.hasFailed ? 1 : 0
}

function builtInFormat(letter: string): RowFormatter {
  if (letter === 'C') return formatCanonicalRow
  const address = (at: number) => at.toString(16).padStart(7, '0')
  if (letter === 'b' || letter === 'c') {
    const cell = (byte: string) =>
      letter === 'c' ? formatCharacter(byte) : byte.charCodeAt(0).toString(8).padStart(3, '0')
    return (row, at) => {
      const cells = [...row].map((byte) => ` ${cell(byte).padStart(3)}`).join('')
      return `${address(at)}${cells.padEnd(64)}\n`
    }
  }
  const [radix, digits, columnWidth] = twoByteFormats[letter] ?? [16, 4, 5]
  return (row, at) => {
    let text = ''
    for (let i = 0; i < row.length; i += 2) {
      text += numberAt(row, i, 2).toString(radix).padStart(digits, '0').padStart(columnWidth)
    }
    return `${address(at)}${text.padEnd(columnWidth * 8)}\n`
  }
}

function formatCanonicalRow(row: Bytes, at: number): string {
  const cells = [...row].map((byte, i) => {
    return (i === 8 ? '  ' : ' ') + byte.charCodeAt(0).toString(16).padStart(2, '0')
  })
  const text = [...row].map(visibleByte).join('')
  return `${at.toString(16).padStart(8, '0')} ${cells.join('').padEnd(51)}|${text}|\n`
}
