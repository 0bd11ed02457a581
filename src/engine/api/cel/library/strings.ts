// String functions: cel-go's `stdlib` and `ext.Strings`, with Kubernetes' costs. Indexes count code
// points.
import type { CostMeter } from '../meter'
import { fail, type Value } from '../values'
import { formatString } from './format-string'
import {
  type CelOperand,
  type Costs,
  define,
  type Overload,
  READS_STRING,
  traversal,
} from './overload'

const KEEPS_SIZE: Costs = { ...READS_STRING, resultSize: (text) => text.size }
const READS_AFFIX: Costs = { cost: (_, affix) => traversal(affix) }
/** The worst case of searching a string for a long part, which Kubernetes' costs leave out. */
const longSearch = (size: number, part: number): number => Math.floor((size * part) / 4096)

const SEARCHES: Costs = {
  cost: (size, part) => Math.floor(size * 0.1) + longSearch(size, part),
  estimate: (a) => traversal(a.size),
}

const REPLACES: Costs = {
  cost: (size, part) => traversal(2 * size) + longSearch(size, part),
  estimate: (text) => traversal(2 * text.size),
  resultSize(text, old, replacement) {
    const oldMin = old.literal === undefined ? 0 : old.size
    if (oldMin === 0) return (text.size + 1) * replacement!.size + text.size
    if (replacement!.size <= oldMin) return text.size
    return Math.ceil(text.size / oldMin) * replacement!.size
  },
}

const SPLITS: Costs = {
  cost: (size, part) => traversal(2 * size) + longSearch(size, part),
  estimate: (text) => traversal(2 * text.size),
  resultSize: (text, _, limit) =>
    typeof limit?.literal === 'bigint' ? Number(BigInt.asUintN(64, limit.literal)) : text.size,
}

const joinedSize = (list: CelOperand, separator?: CelOperand): number =>
  list.size * list.itemSize + Math.max(0, list.size - 1) * (separator?.size ?? 0)

const JOINS: Costs = {
  cost: () => 0,
  estimate: (list, separator) => traversal(joinedSize(list, separator)),
  resultSize: joinedSize,
}

export const strings = (): readonly Overload[] => [
  define('(string) contains(string) bool', ([text, part]) => text.includes(part), {
    cost: (text, part) => traversal(text) * traversal(part),
  }),
  define('(string) startsWith(string) bool', ([text, part]) => text.startsWith(part), READS_AFFIX),
  define('(string) endsWith(string) bool', ([text, part]) => text.endsWith(part), READS_AFFIX),
  define('(string) charAt(int) string', ([text, index], meter) => {
    meter.chargeSteps(text.length)
    return text.slice(offsetOf(text, index)).match(/^./su)?.[0] ?? ''
  }),
  define('(string) indexOf(string) int', ([a, b]) => indexOf(a, b, 0n), SEARCHES),
  define('(string) indexOf(string, int) int', ([a, b, from]) => indexOf(a, b, from), SEARCHES),
  define('(string) lastIndexOf(string) int', ([a, b]) => indexAt(a, a.lastIndexOf(b)), SEARCHES),
  define(
    '(string) lastIndexOf(string, int) int',
    ([text, part, from]) =>
      from > text.length ? -1n : indexAt(text, text.lastIndexOf(part, offsetOf(text, from))),
    SEARCHES,
  ),
  define('(string) lowerAscii() string', ([text]) => text.replace(/[A-Z]+/g, lower), KEEPS_SIZE),
  define('(string) upperAscii() string', ([text]) => text.replace(/[a-z]+/g, upper), KEEPS_SIZE),
  define('(string) trim() string', ([text]) => text.trim(), KEEPS_SIZE),
  define('(string) substring(int) string', ([a, from]) => a.slice(offsetOf(a, from)), KEEPS_SIZE),
  define('(string) substring(int, int) string', (args) => substring(...args), KEEPS_SIZE),
  define(
    '(string) replace(string, string) string',
    (args, meter) => replace(args, meter),
    REPLACES,
  ),
  define('(string) replace(string, string, int) string', replace, REPLACES),
  define('(string) split(string) list<string>', ([a, b]) => split(a, b, -1), SPLITS),
  define('(string) split(string, int) list<string>', ([a, b, n]) => split(a, b, Number(n)), SPLITS),
  define('(list<string>) join() string', ([list], meter) => join(list, '', meter), JOINS),
  define('(list<string>) join(string) string', (args, meter) => join(...args, meter), JOINS),
  define(
    '(string) format(list<dyn>) string',
    (args, meter) => formatString(...args, meter),
    READS_STRING,
  ),
  define('strings.quote(string) string', ([text]) => quote(text), {
    ...READS_STRING,
    resultSize: (text) => text.size * 2 + 2,
  }),
  define(
    'jsonpatch.escapeKey(string) string',
    ([key]) => key.replaceAll('~', '~0').replaceAll('/', '~1'),
    KEEPS_SIZE,
  ),
]

const lower = (text: string): string => text.toLowerCase()
const upper = (text: string): string => text.toUpperCase()
const hasSurrogates = (text: string): boolean => /[\ud800-\udbff]/.test(text)

/** The UTF-16 offset of a code point index. Fails if the index is beyond the end. */
function offsetOf(text: string, index: bigint): number {
  const characters = hasSurrogates(text) ? [...text] : text
  if (index < 0n || index > characters.length) return fail(`index out of range: ${index}`)
  if (typeof characters === 'string') return Number(index)
  return characters.slice(0, Number(index)).join('').length
}

/** The code point index of a UTF-16 offset, or -1 for -1. */
function indexAt(text: string, offset: number): bigint {
  return BigInt(offset > 0 && hasSurrogates(text) ? [...text.slice(0, offset)].length : offset)
}

function indexOf(text: string, part: string, from: bigint): bigint {
  if (from > text.length) return part === '' ? indexAt(text, text.length) : -1n
  return indexAt(text, text.indexOf(part, offsetOf(text, from)))
}

function substring(text: string, start: bigint, end: bigint): string {
  if (start > end) return fail(`invalid substring range. start: ${start}, end: ${end}`)
  return text.slice(offsetOf(text, start), offsetOf(text, end))
}

/** Go's `strings.SplitN`. */
function split(text: string, separator: string, limit: number): string[] {
  const parts = separator === '' ? [...text] : text.split(separator)
  if (limit < 0 || limit >= parts.length) return parts
  return limit === 0 ? [] : [...parts.slice(0, limit - 1), parts.slice(limit - 1).join(separator)]
}

function replace(args: readonly [string, string, string, bigint?], meter: CostMeter): string {
  const [text, old, replacement, count = -1n] = args
  const all = old === '' ? ['', ...text, ''] : text.split(old)
  const replaced = count < 0n ? all.length - 1 : Math.min(Number(count), all.length - 1)
  meter.chargeSteps(replaced * (1 + replacement.length))
  const rest = all.slice(replaced).join(old)
  return [...all.slice(0, replaced), rest].join(replacement)
}

function join(list: readonly Value[], separator: string, meter: CostMeter): string {
  let size = Math.max(0, list.length - 1) * separator.length
  for (const item of list) {
    size += typeof item === 'string' ? item.length : fail(`join: invalid input: ${item}`)
  }
  meter.chargeSteps(list.length)
  meter.charge(traversal(2 * size))
  return list.join(separator)
}

const ESCAPES = new Map([...'\x07\b\f\n\r\t\v\\"'].map((raw, i) => [raw, `\\${'abfnrtv\\"'[i]}`]))

const quote = (text: string): string =>
  `"${[...text].map((character) => ESCAPES.get(character) ?? character).join('')}"`
