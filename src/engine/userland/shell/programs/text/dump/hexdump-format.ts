import type { Bytes } from '../../../../../std/bytes'
import { formatNumber, pad } from '../format'
import { formatCharacter, numberAt, visibleByte } from './dump'

/** Thrown for an invalid `hexdump -e` format. The message is the format string. */
export class InvalidFormatError extends Error {}

/**
 * A hexdump format unit, such as `16/1 "%02x "`: an iteration count, a byte count and a format
 * string.
 */
interface FormatUnit {
  readonly times: number
  readonly bytes: number
  readonly text: string
}

interface RowFormat {
  readonly width: number
  readonly print: (row: Bytes, at: number) => string
}

/** The upper limit for a format unit's iteration count and byte count. */
const timesMax = 256

const directives = /%([-+ #0]*)(\d*)(?:\.(\d+))?(_a[dox]|_[cpu]|[cdiouxX])|%%/g
const escapes: { readonly [letter: string]: string } = {
  n: '\n',
  t: '\t',
  '\\': '\\',
  '"': '"',
  0: '\0',
}

/**
 * Compiles the formats of `hexdump -e` to a row formatter. The row width is the most bytes that any
 * one format consumes.
 */
export function compileRowFormat(formats: readonly string[]): RowFormat {
  const all = formats.map(parseUnits)
  const lengths = all.map((units) =>
    units.reduce((sum, { times, bytes }) => sum + times * bytes, 0),
  )
  const width = Math.max(1, ...lengths)
  return { width, print: (row, at) => all.map((units) => formatRow(units, row, at)).join('') }
}

function parseUnits(format: string): FormatUnit[] {
  const units: FormatUnit[] = []
  let rest = format.trim()
  while (rest !== '') {
    const found = /^(?:(\d+)\/(\d+)?|\/(\d+)|(\d+))?\s*"((?:[^"\\]|\\.)*)"\s*/s.exec(rest)
    if (!found) throw new InvalidFormatError(format)
    const [all, times, bytes, bytesOnly, count, text = ''] = found
    const unescaped = text.replace(/\\(.)/gs, (_, letter: string) => escapes[letter] ?? letter)
    const conversions = [...unescaped.matchAll(directives)].filter(
      ([, , , , kind]) => kind && !/^_a/.test(kind),
    )
    const defaultBytes = conversions.reduce(
      (sum, [, , , , kind]) => sum + (/[cpu]$/.test(kind ?? '') ? 1 : 4),
      0,
    )
    units.push({
      times: Math.min(Number(times ?? count ?? 1), timesMax),
      bytes:
        conversions.length === 0
          ? 0
          : Math.min(Number(bytes ?? bytesOnly ?? defaultBytes), timesMax),
      text: unescaped,
    })
    rest = rest.slice(all.length)
  }
  return units
}

function formatRow(units: readonly FormatUnit[], row: Bytes, start: number): string {
  let text = ''
  let index = 0
  for (const { times, bytes, text: format } of units) {
    for (let i = 0; i < times; i++) {
      const isLast = i === times - 1 && times > 1
      // When a format such as `16/1 "%02x "` repeats, hexdump omits its trailing whitespace in the
      // last iteration.
      const template = isLast ? format.replace(/\s+$/, '') : format
      text += template.replace(directives, (all, flags, width, precision, kind) => {
        if (all === '%%') return '%'
        const directive = {
          flags,
          width: Number(width),
          precision: precision === undefined ? undefined : Number(precision),
          kind: kind.startsWith('_a') ? kind[2] : kind,
        }
        if (kind.startsWith('_a')) return formatNumber(directive, start + index)
        // Past the end of a short last row, print spaces for the missing values.
        if (index >= row.length) return pad('', directive)
        const byte = row[index] ?? ''
        if (/[cpu]/.test(kind)) {
          return pad(kind === '_p' ? visibleByte(byte) : formatCharacter(byte), directive)
        }
        const size = Math.min(bytes, 8)
        const value = numberAt(row, index, size)
        const isSigned = kind === 'd' || kind === 'i'
        return formatNumber(directive, Number(isSigned ? BigInt.asIntN(size * 8, value) : value))
      })
      index += bytes
    }
  }
  return text
}
