// The `od` command of GNU coreutils and busybox.
import type { Task } from '../../../../sim/task'
import type { Bytes } from '../../../files/bytes'
import type { Options } from '../../getopt'
import type { Process } from '../../process'
import { dumpRows, formatCharacter, numberAt, visibleByte } from './dump'
import { parseProgramFlags } from './flags'
import { formatNumber } from './format'
import { notNumber, sizeOf } from './numbers'
import { Sources } from './sources'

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
  usage: '[-abcdfhilovxs] [-t TYPE] [-A RADIX] [-N SIZE] [-j SKIP] [FILE]...',
}

/** An output type of `od -t`, which prints each group of `size` bytes in `width` columns. */
interface Kind {
  readonly letter: string
  readonly size: number
  readonly width: number
  /** Whether the type has the `z` suffix, which appends the row's printable characters. */
  readonly hasText: boolean
}

/** The `-t` type that each traditional single-letter option stands for. */
const old: { readonly [letter: string]: string } = {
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
  const kinds: Kind[] = []
  for (const { name, value } of options.entries) {
    const text = name === 't' ? (value as string) : old[name]
    if (text === undefined) continue
    const read = kindsIn(text)
    if (!read) {
      yield* process.reportError(`invalid type string '${text}'`)
      return 1
    }
    kinds.push(...read)
  }
  if (kinds.length === 0) kinds.push(...(kindsIn('o2') ?? []))
  for (const [name, what] of [
    ['j', 'skip'],
    ['N', 'read'],
    ['w', 'width'],
  ] as const) {
    const text = options.value(name)
    if (text && numberOf(text) === undefined) {
      return yield* notNumber(process, text, `-${name} argument (${what})`)
    }
  }
  const [radix, digits] = radixes[options.value('A') ?? 'o'] ?? [0, 0]
  const address = (at: number) => (radix ? at.toString(radix).padStart(digits, '0') : '')
  const asked = options.has('w') ? (numberOf(options.value('w') ?? '32') ?? 32) : 16
  const unit = Math.max(...kinds.map(({ size }) => size))
  const isWhole = asked > 0 && asked % unit === 0
  if (!isWhole) yield* process.reportError(`warning: invalid width ${asked}; using ${unit} instead`)
  const width = isWhole ? asked : unit
  const sources = new Sources(process, options.operands)
  const end = yield* dumpRows(process, sources, rowsOf(options, width), (row, at) => {
    const rows = kinds.map((kind, i) => {
      const front = i === 0 ? address(at) : ' '.repeat(radix ? digits : 0)
      return `${front}${shown(row, kind, { kinds, width })}\n`
    })
    return rows.join('')
  })
  if (radix) yield* process.print(`${address(end)}\n`)
  return sources.hasFailed ? 1 : 0
}

function rowsOf(options: Options, width: number) {
  return {
    width,
    skip: numberOf(options.value('j') ?? '0') ?? 0,
    length: numberOf(options.value('N') ?? '') ?? Number.POSITIVE_INFINITY,
    showsAll: options.has('v'),
  }
}

function numberOf(text: string): number | undefined {
  return /^0x[\da-f]+$/i.test(text) ? Number(text) : sizeOf(text)
}

/**
 * Parses an `od -t` string: one or more types such as `x1`, `d4` or `c`. Returns undefined if it is
 * invalid.
 */
function kindsIn(text: string): Kind[] | undefined {
  const kinds: Kind[] = []
  let rest = text
  while (rest !== '') {
    const found = /^(?:([ac])|([doux])(\d+|[CSIL])?|(f)(\d+|[FD])?)(z?)/.exec(rest)
    if (!found) return undefined
    const [all, plain, whole, wholeSize, , broken, text] = found
    const letter = plain ?? whole ?? 'f'
    const given = wholeSize ?? broken
    const size = plain ? 1 : given ? (sizes[given] ?? Number(given)) : whole ? 4 : 8
    if (![1, 2, 4, 8].includes(size) || (letter === 'f' && size < 4)) return undefined
    kinds.push({ letter, size, width: widthOf(letter, size), hasText: text === 'z' })
    rest = rest.slice(all.length)
  }
  return kinds
}

function widthOf(letter: string, size: number): number {
  if (letter === 'f') return size === 4 ? 15 : 24
  if (letter === 'a' || letter === 'c') return 3
  const digits = ((1n << BigInt(size * 8)) - 1n).toString(radixOf(letter)).length
  return letter !== 'd' ? digits : size === 8 ? 20 : digits + 1
}

const radixOf = (letter: string) => (letter === 'o' ? 8 : letter === 'x' ? 16 : 10)

function shown(
  row: Bytes,
  kind: Kind,
  { kinds, width }: { kinds: readonly Kind[]; width: number },
): string {
  const widest = Math.max(...kinds.map((one) => (width / one.size) * (one.width + 1)))
  // Pad the values so that the rows of different types line up.
  const step = Math.floor(widest / (width / kind.size))
  let text = ''
  for (let at = 0; at < row.length; at += kind.size) text += valueAt(row, at, kind).padStart(step)
  if (!kind.hasText) return text
  return `${text.padEnd(step * (width / kind.size))}  >${[...row].map(visibleByte).join('')}<`
}

const names =
  'nul soh stx etx eot enq ack bel bs ht nl vt ff cr so si dle dc1 dc2 dc3 dc4 nak syn etb can em sub esc fs gs rs us sp'.split(
    ' ',
  )

function valueAt(row: Bytes, at: number, { letter, size }: Kind): string {
  const byte = row[at] as string
  if (letter === 'c') return formatCharacter(byte)
  if (letter === 'a') {
    const code = byte.charCodeAt(0) & 127
    return code === 127 ? 'del' : (names[code] ?? String.fromCharCode(code))
  }
  const value = numberAt(row, at, size)
  if (letter === 'f') return float(value, size)
  if (letter === 'd') return BigInt.asIntN(size * 8, value).toString()
  const radix = radixOf(letter)
  const text = value.toString(radix)
  return letter === 'u' ? text : text.padStart(widthOf(letter, size), '0')
}

function float(bits: bigint, size: number): string {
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
