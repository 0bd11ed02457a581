// The `od` command of GNU coreutils and busybox.
import type { Task } from '../../../../../sim/task'
import type { Bytes } from '../../../../../std/bytes'
import type { Options } from '../../../getopt'
import type { Process } from '../../../process'
import { parseProgramFlags } from '../flags'
import { formatNumber } from '../format'
import { ConcatenatedInput } from '../inputs'
import { parseSizeOption, reportInvalidNumber } from '../numbers'
import { dumpRows, formatCharacter, numberAt, visibleByte } from './dump'

const rules = {
  short: 'A:j:N:S:t:vw::abcdfhilosxDOX',
  long: {
    'address-radix': 'A',
    'skip-bytes': 'j',
    'read-bytes': 'N',
    format: 't',
    'output-duplicates': 'v',
    width: 'w',
  },
  ignored: 'S',
  usage: '[-abcdfhilovxs] [-t TYPE] [-A RADIX] [-N SIZE] [-j SKIP] [FILE]...',
}

/** An output type of `od -t`, which prints each group of `size` bytes in `width` columns. */
interface OutputType {
  readonly letter: string
  readonly size: number
  readonly width: number
  /** Whether the type has the `z` suffix, which appends the row's printable characters. */
  readonly hasText: boolean
}

/** The `-t` type that each traditional single-letter option stands for. */
const traditionalTypes: { readonly [letter: string]: string } = {
  a: 'a',
  b: 'o1',
  c: 'c',
  d: 'u2',
  f: 'fF',
  h: 'x2',
  i: 'dI',
  l: 'dL',
  o: 'o2',
  s: 'd2',
  x: 'x2',
  D: 'u4',
  O: 'o4',
  X: 'x4',
}
const sizes: { readonly [letter: string]: number } = { C: 1, S: 2, I: 4, L: 8, F: 4, D: 8 }
const radixes: { readonly [letter: string]: readonly [number, number] } = {
  o: [8, 7],
  d: [10, 7],
  x: [16, 6],
}

export function* od(process: Process): Task<number> {
  const options = yield* parseProgramFlags(process, rules)
  if (typeof options === 'number') return options
  const types: OutputType[] = []
  for (const { name, value } of options.entries) {
    const text = name === 't' ? (value as string) : traditionalTypes[name]
    if (text === undefined) continue
    const parsed = parseTypes(text)
    if (!parsed) {
      yield* process.reportError(`invalid type string '${text}'`)
      return 1
    }
    types.push(...parsed)
  }
  if (types.length === 0) types.push(...(parseTypes('o2') ?? []))
  for (const [name, description] of [
    ['j', 'skip'],
    ['N', 'read'],
    ['w', 'width'],
  ] as const) {
    const text = options.value(name)
    if (text && numberOf(text) === undefined) {
      return yield* reportInvalidNumber(process, text, `-${name} argument (${description})`)
    }
  }
  const [radix, digits] = radixes[options.value('A') ?? 'o'] ?? [0, 0]
  const address = (at: number) => (radix ? at.toString(radix).padStart(digits, '0') : '')
  const requestedWidth = options.has('w') ? (numberOf(options.value('w') ?? '32') ?? 32) : 16
  const unit = Math.max(...types.map(({ size }) => size))
  const isValidWidth = requestedWidth > 0 && requestedWidth % unit === 0
  if (!isValidWidth)
    yield* process.reportError(`warning: invalid width ${requestedWidth}; using ${unit} instead`)
  const width = isValidWidth ? requestedWidth : unit
  const sources = new ConcatenatedInput(process, options.operands)
  const end = yield* dumpRows(process, sources, dumpOptionsOf(options, width), (row, at) => {
    const rows = types.map((type, i) => {
      const prefix = i === 0 ? address(at) : ' '.repeat(radix ? digits : 0)
      return `${prefix}${formatRow(row, type, { types, width })}\n`
    })
    return rows.join('')
  })
  if (radix) yield* process.print(`${address(end)}\n`)
  return sources.hasFailed ? 1 : 0
}

function dumpOptionsOf(options: Options, width: number) {
  return {
    width,
    skip: numberOf(options.value('j') ?? '0') ?? 0,
    length: numberOf(options.value('N') ?? '') ?? Number.POSITIVE_INFINITY,
    showsAll: options.has('v'),
  }
}

function numberOf(text: string): number | undefined {
  return /^0x[\da-f]+$/i.test(text) ? Number(text) : parseSizeOption(text)
}

/**
 * Parses an `od -t` string: one or more types such as `x1`, `d4` or `c`. Returns undefined if it is
 * invalid.
 */
function parseTypes(text: string): OutputType[] | undefined {
  const types: OutputType[] = []
  let rest = text
  while (rest !== '') {
    const found = /^(?:([ac])|([doux])(\d+|[CSIL])?|(f)(\d+|[FD])?)(z?)/.exec(rest)
    if (!found) return undefined
    const [all, characterLetter, integerLetter, integerSize, , floatSize, text] = found
    const letter = characterLetter ?? integerLetter ?? 'f'
    const sizeText = integerSize ?? floatSize
    const size = characterLetter
      ? 1
      : sizeText
        ? (sizes[sizeText] ?? Number(sizeText))
        : integerLetter
          ? 4
          : 8
    if (![1, 2, 4, 8].includes(size) || (letter === 'f' && size < 4)) return undefined
    types.push({ letter, size, width: widthOf(letter, size), hasText: text === 'z' })
    rest = rest.slice(all.length)
  }
  return types
}

function widthOf(letter: string, size: number): number {
  if (letter === 'f') return size === 4 ? 15 : 24
  if (letter === 'a' || letter === 'c') return 3
  const digits = ((1n << BigInt(size * 8)) - 1n).toString(radixOf(letter)).length
  return letter !== 'd' ? digits : size === 8 ? 20 : digits + 1
}

const radixOf = (letter: string) => (letter === 'o' ? 8 : letter === 'x' ? 16 : 10)

function formatRow(
  row: Bytes,
  type: OutputType,
  { types, width }: { types: readonly OutputType[]; width: number },
): string {
  const widest = Math.max(...types.map((type) => (width / type.size) * (type.width + 1)))
  // Pad the values so that the rows of different `od -t` types line up.
  const step = Math.floor(widest / (width / type.size))
  let text = ''
  for (let at = 0; at < row.length; at += type.size)
    text += formatValueAt(row, at, type).padStart(step)
  if (!type.hasText) return text
  return `${text.padEnd(step * (width / type.size))}  >${[...row].map(visibleByte).join('')}<`
}

const controlNames =
  'nul soh stx etx eot enq ack bel bs ht nl vt ff cr so si dle dc1 dc2 dc3 dc4 nak syn etb can em sub esc fs gs rs us sp'.split(
    ' ',
  )

function formatValueAt(row: Bytes, index: number, { letter, size }: OutputType): string {
  const byte = row[index] as string
  if (letter === 'c') return formatCharacter(byte)
  if (letter === 'a') {
    const code = byte.charCodeAt(0) & 127
    return code === 127 ? 'del' : (controlNames[code] ?? String.fromCharCode(code))
  }
  const value = numberAt(row, index, size)
  if (letter === 'f') return formatFloat(value, size)
  if (letter === 'd') return BigInt.asIntN(size * 8, value).toString()
  const radix = radixOf(letter)
  const text = value.toString(radix)
  return letter === 'u' ? text : text.padStart(widthOf(letter, size), '0')
}

function formatFloat(bits: bigint, size: number): string {
  const view = new DataView(new ArrayBuffer(8))
  if (size === 4) view.setUint32(0, Number(bits))
  else view.setBigUint64(0, bits)
  const value = size === 4 ? view.getFloat32(0) : view.getFloat64(0)
  const shortest = (precision: number) =>
    formatNumber({ flags: '', width: 0, precision, kind: 'g' }, value)
  const isSame = (text: string) => (size === 4 ? Math.fround(Number(text)) : Number(text)) === value
  for (let precision = size === 4 ? 6 : 15; precision < 17; precision++) {
    if (isSame(shortest(precision))) return shortest(precision)
  }
  return shortest(17)
}
