import type { Bytes } from '../../../../../std/bytes'

/** A key of `sort -k`, such as `2,3nr`: a part of the line and the flags for comparing it. */
export interface SortKey {
  readonly from: KeyPosition
  readonly to: KeyPosition | undefined
  readonly flags: string
}

interface KeyPosition {
  readonly field: number
  /**
   * The character's position in the field, counted from 1. In an end position, 0 means the end of
   * the field.
   */
  readonly character: number
  readonly skipsBlanks: boolean
}

/** Parses the value of `sort -k`. Returns undefined if it is invalid. */
export function parseSortKey(text: string): SortKey | undefined {
  const found = /^(\d+)(?:\.(\d+))?([bdfgiMhnRrV]*)(?:,(\d+)(?:\.(\d+))?([bdfgiMhnRrV]*))?$/.exec(
    text,
  )
  if (!found || Number(found[1]) === 0 || found[4] === '0') return undefined
  const [, field, character = '1', flags = '', toField, toCharacter = '0', toFlags = ''] = found
  const toPosition = (at: string, of: string, positionFlags: string) => ({
    field: Number(at),
    character: Number(of),
    skipsBlanks: positionFlags.includes('b'),
  })
  return {
    from: toPosition(field as string, character, flags),
    to: toField === undefined ? undefined : toPosition(toField, toCharacter, toFlags),
    flags: flags + toFlags,
  }
}

/**
 * Returns the part of a line that a sort key selects. Without a separator, a field includes its
 * leading blanks.
 */
export function extractKey(
  line: Bytes,
  { from, to }: SortKey,
  separator: string | undefined,
): Bytes {
  const start = offsetOf(line, from, separator)
  const end = !to
    ? line.length
    : to.character === 0
      ? fieldEnd(line, to.field, separator)
      : offsetOf(line, { ...to, character: to.character + 1 }, separator)
  return line.slice(start, Math.max(start, end))
}

function offsetOf(line: Bytes, position: KeyPosition, separator: string | undefined): number {
  let index = position.field === 1 ? 0 : fieldEnd(line, position.field - 1, separator)
  if (separator !== undefined && position.field > 1) index++
  if (position.skipsBlanks) while (line[index] === ' ' || line[index] === '\t') index++
  return Math.min(line.length, index + position.character - 1)
}

function fieldEnd(line: Bytes, field: number, separator: string | undefined): number {
  let index = 0
  for (let i = 1; ; i++) {
    if (separator !== undefined) {
      const end = line.indexOf(separator, index)
      if (end < 0) return line.length
      if (i === field) return end
      index = end + 1
      continue
    }
    while (line[index] === ' ' || line[index] === '\t') index++
    while (index < line.length && line[index] !== ' ' && line[index] !== '\t') index++
    if (i === field || index >= line.length) return index
  }
}

export type LineComparator = (a: Bytes, b: Bytes) => number

const byBytes: LineComparator = (a, b) => (a < b ? -1 : a > b ? 1 : 0)

/** Returns the comparator for a sort key's flags, such as `n` or `r`. */
export function comparatorFor(flags: string): LineComparator {
  const compare = ascendingComparator(flags)
  return flags.includes('r') ? (a, b) => compare(b, a) : compare
}

function ascendingComparator(flags: string): LineComparator {
  const numeric = (valueIn: (text: Bytes) => number): LineComparator => {
    return (a, b) => {
      const [one, other] = [valueIn(a), valueIn(b)]
      return one < other ? -1 : one > other ? 1 : 0
    }
  }
  if (flags.includes('n')) return numeric(numberOf)
  if (flags.includes('g')) return numeric((text) => generalNumberOf(text))
  if (flags.includes('h')) return numeric(humanSizeOf)
  if (flags.includes('M'))
    return numeric((text) => months.indexOf(text.trim().slice(0, 3).toUpperCase()))
  if (flags.includes('V')) return byVersion
  if (!/[fdi]/.test(flags)) return byBytes
  const normalize = (text: Bytes) => {
    const folded = flags.includes('f') ? text.toUpperCase() : text
    const filtered = flags.includes('d') ? folded.replace(/[^A-Za-z0-9 \t]/g, '') : folded
    return flags.includes('i') ? filtered.replace(/[^\x20-\x7e]/g, '') : filtered
  }
  return (a, b) => byBytes(normalize(a), normalize(b))
}

const months = 'JAN FEB MAR APR MAY JUN JUL AUG SEP OCT NOV DEC'.split(' ')

function numberOf(text: Bytes): number {
  return Number(/^[ \t]*(-?\d*\.?\d*)/.exec(text)?.[1]) || 0
}

function generalNumberOf(text: Bytes): number {
  const value = Number.parseFloat(text)
  return Number.isNaN(value) ? Number.NEGATIVE_INFINITY : value
}

const units = ' KMGTPEZY'

/**
 * Returns the sort value for `sort -h`. The unit outweighs the number, so `1M` sorts after `2000K`.
 */
function humanSizeOf(text: Bytes): number {
  const [, number = '', unit = ' '] = /^[ \t]*(-?\d*\.?\d*)([KkMGTPEZY]?)/.exec(text) ?? []
  const value = Number(number) || 0
  if (value === 0) return 0
  const rank = Math.max(0, units.indexOf(unit.toUpperCase() || ' '))
  return value * 1e6 ** rank
}

/**
 * Compares strings for `sort -V`, as Debian compares versions: digits numerically, `~` before
 * everything, and letters before other characters.
 */
const byVersion: LineComparator = (a, b) => {
  let [i, j] = [0, 0]
  const weight = (byte: string | undefined) => {
    if (byte === undefined || /\d/.test(byte)) return 0
    if (byte === '~') return -1
    return byte.charCodeAt(0) + (/[A-Za-z]/.test(byte) ? 0 : 256)
  }
  while (i < a.length || j < b.length) {
    while ((i < a.length && !isDigit(a[i])) || (j < b.length && !isDigit(b[j]))) {
      const difference = weight(a[i]) - weight(b[j])
      if (difference !== 0) return difference
      i++
      j++
    }
    const [one = ''] = /^\d*/.exec(a.slice(i)) ?? []
    const [other = ''] = /^\d*/.exec(b.slice(j)) ?? []
    const difference = Number(one) - Number(other)
    if (difference !== 0) return difference
    i += one.length
    j += other.length
  }
  return 0
}

const isDigit = (byte: string | undefined) => byte !== undefined && byte >= '0' && byte <= '9'
