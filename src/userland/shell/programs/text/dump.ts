import { type Task, wait } from '../../../../sim/task'
import type { Bytes } from '../../../files/bytes'
import type { Process } from '../../process'
import type { Input } from '../../streams'

export interface Rows {
  readonly width: number
  readonly skip: number
  readonly length: number
  /** Rows like the one before are shown too, not as `*`. */
  readonly showsAll: boolean
}

/** No row is longer. */
const widthMax = 1 << 16

/** Hands out an input in rows of so many bytes. Gives the place behind the last. */
export function* eachRow(
  process: Process,
  input: Input,
  { width: asked, skip, length, showsAll }: Rows,
  print: (row: Bytes, at: number) => string,
): Task<number> {
  const width = Math.min(Math.max(1, Math.floor(asked) || 1), widthMax)
  let at = 0
  let held = ''
  let last: Bytes | undefined
  let isRepeated = false
  const end = skip + length
  for (;;) {
    const part = at + held.length < end ? yield* input.read() : ''
    held += part
    if (at < skip) {
      const passed = Math.min(skip - at, held.length)
      at += passed
      held = held.slice(passed)
    }
    held = held.slice(0, Math.max(0, end - at))
    let text = ''
    while (held.length >= width || (part === '' && held !== '')) {
      const row = held.slice(0, width)
      if (!showsAll && row === last && row.length === width) {
        if (!isRepeated) text += '*\n'
        isRepeated = true
      } else {
        text += print(row, at)
        isRepeated = false
      }
      last = row
      at += row.length
      held = held.slice(width)
    }
    if (text !== '') yield* process.print(text)
    const rest = process.busy(1 + (part.length >> 4))
    if (rest) yield* wait(rest)
    if (part === '') return at
  }
}

/** A number of some bytes, the lowest first. */
export function numberAt(row: Bytes, at: number, size: number): bigint {
  let value = 0n
  for (let i = size - 1; i >= 0; i--) value = value * 256n + BigInt(row.charCodeAt(at + i) || 0)
  return value
}

export const visibleByte = (byte: string) => (/[\x20-\x7e]/.test(byte) ? byte : '.')

const escapes: { readonly [byte: string]: string } = {
  '\0': '\\0',
  '\x07': '\\a',
  '\b': '\\b',
  '\t': '\\t',
  '\n': '\\n',
  '\v': '\\v',
  '\f': '\\f',
  '\r': '\\r',
}

/** A byte as `od -c` and `hexdump -c` show it. */
export function characterOf(byte: string): string {
  const octal = byte.charCodeAt(0).toString(8).padStart(3, '0')
  return escapes[byte] ?? (/[\x20-\x7e]/.test(byte) ? byte : octal)
}
