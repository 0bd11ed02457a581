import type { Bytes } from '../../../files/bytes'

/** A key of `sort -k`, such as `2,3nr`: a part of the line and the flags for comparing it. */
export interface SortKey {
  readonly from: Place
  readonly to: Place | undefined
  readonly flags: string
}

interface Place {
  readonly field: number
  /**
   * The character's position in the field, counted from 1. In an end position, 0 means the end of
   * the field.
   */
  readonly character: number
  readonly skipsBlanks: boolean
}

/** Parses the value of `sort -k`. Returns undefined if it is invalid. */
export function sortKey(text: string): SortKey | undefined {
  const found = /^(\d+)(?:\.(\d+))?([bdfgiMhnRrV]*)(?:,(\d+)(?:\.(\d+))?([bdfgiMhnRrV]*))?$/.exec(
    text,
  )
  if (!found || Number(found[1]) === 0 || found[4] === '0') return undefined
  const [, field, character = '1', flags = '', toField, toCharacter = '0', toFlags = ''] = found
  const place = (at: string, of: string, own: string) => ({
    field: Number(at),
    character: Number(of),
    skipsBlanks: own.includes('b'),
  })
  return {
    from: place(field as string, character, flags),
    to: toField === undefined ? undefined : place(toField, toCharacter, toFlags),
    flags: flags + toFlags,
  }
}

/**
 * Returns the part of a line that a sort key selects. Without a separator, a field includes its
 * leading blanks.
 */
export function partOf(line: Bytes, { from, to }: SortKey, mark: string | undefined): Bytes {
  const begin = placeIn(line, from, mark)
  const end = !to
    ? line.length
    : to.character === 0
      ? endOf(line, to.field, mark)
      : placeIn(line, { ...to, character: to.character + 1 }, mark)
  return line.slice(begin, Math.max(begin, end))
}

function placeIn(line: Bytes, place: Place, mark: string | undefined): number {
  let at = place.field === 1 ? 0 : endOf(line, place.field - 1, mark)
  if (mark !== undefined && place.field > 1) at++
  if (place.skipsBlanks) while (line[at] === ' ' || line[at] === '\t') at++
  return Math.min(line.length, at + place.character - 1)
}

function endOf(line: Bytes, field: number, mark: string | undefined): number {
  let at = 0
  for (let i = 1; ; i++) {
    if (mark !== undefined) {
      const end = line.indexOf(mark, at)
      if (end < 0) return line.length
      if (i === field) return end
      at = end + 1
      continue
    }
    while (line[at] === ' ' || line[at] === '\t') at++
    while (at < line.length && line[at] !== ' ' && line[at] !== '\t') at++
    if (i === field || at >= line.length) return at
  }
}

export type Compare = (a: Bytes, b: Bytes) => number

const byBytes: Compare = (a, b) => (a < b ? -1 : a > b ? 1 : 0)

/** Returns the comparator for a sort key's flags, such as `n` or `r`. */
export function comparison(flags: string): Compare {
  const compare = ordered(flags)
  return flags.includes('r') ? (a, b) => compare(b, a) : compare
}

function ordered(flags: string): Compare {
  const numeric = (valueIn: (text: Bytes) => number): Compare => {
    return (a, b) => {
      const [one, other] = [valueIn(a), valueIn(b)]
      return one < other ? -1 : one > other ? 1 : 0
    }
  }
  if (flags.includes('n')) return numeric(numberOf)
  if (flags.includes('g')) return numeric((text) => generalOf(text))
  if (flags.includes('h')) return numeric(sizeOf)
  if (flags.includes('M'))
    return numeric((text) => months.indexOf(text.trim().slice(0, 3).toUpperCase()))
  if (flags.includes('V')) return byVersion
  if (!/[fdi]/.test(flags)) return byBytes
  const plain = (text: Bytes) => {
    const folded = flags.includes('f') ? text.toUpperCase() : text
    const worded = flags.includes('d') ? folded.replace(/[^A-Za-z0-9 \t]/g, '') : folded
    return flags.includes('i') ? worded.replace(/[^\x20-\x7e]/g, '') : worded
  }
  return (a, b) => byBytes(plain(a), plain(b))
}

const months = 'JAN FEB MAR APR MAY JUN JUL AUG SEP OCT NOV DEC'.split(' ')

function numberOf(text: Bytes): number {
  return Number(/^[ \t]*(-?\d*\.?\d*)/.exec(text)?.[1]) || 0
}

function generalOf(text: Bytes): number {
  const value = Number.parseFloat(text)
  return Number.isNaN(value) ? Number.NEGATIVE_INFINITY : value
}

const units = ' KMGTPEZY'

/**
 * Returns the sort value for `sort -h`. The unit outweighs the number, so `1M` sorts after `2000K`.
 */
function sizeOf(text: Bytes): number {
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
const byVersion: Compare = (a, b) => {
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
