// Row splitting and byte formatting shared by `od`, `hexdump` and `xxd`.
import { type Task, wait } from '../../../../../sim/task'
import type { Bytes } from '../../../../../std/bytes'
import type { Process } from '../../../process'
import type { Input } from '../../../streams'

/** Which bytes to dump: at most `length` bytes from offset `skip`, in rows of `width` bytes. */
export interface DumpOptions {
  readonly width: number
  readonly skip: number
  readonly length: number
  /** Whether to print repeated rows in full (`-v`). Otherwise they collapse into one `*`. */
  readonly showsAll: boolean
}

/** The maximum width of a row, in bytes. */
const widthMax = 1 << 16

/**
 * Splits an input into rows and prints each as `format` returns it. Returns the offset after the
 * last row.
 */
export function* dumpRows(
  process: Process,
  input: Input,
  { width: requestedWidth, skip, length, showsAll }: DumpOptions,
  format: (row: Bytes, at: number) => string,
): Task<number> {
  const width = Math.min(Math.max(1, Math.floor(requestedWidth) || 1), widthMax)
  let at = 0
  let buffer = ''
  let last: Bytes | undefined
  let isRepeated = false
  const end = skip + length
  for (;;) {
    const chunk = at + buffer.length < end ? yield* input.read() : ''
    buffer += chunk
    if (at < skip) {
      const skipped = Math.min(skip - at, buffer.length)
      at += skipped
      buffer = buffer.slice(skipped)
    }
    buffer = buffer.slice(0, Math.max(0, end - at))
    let text = ''
    while (buffer.length >= width || (chunk === '' && buffer !== '')) {
      const row = buffer.slice(0, width)
      if (!showsAll && row === last && row.length === width) {
        if (!isRepeated) text += '*\n'
        isRepeated = true
      } else {
        text += format(row, at)
        isRepeated = false
      }
      last = row
      at += row.length
      buffer = buffer.slice(width)
    }
    if (text !== '') yield* process.print(text)
    const pause = process.busy(1 + (chunk.length >> 4))
    if (pause) yield* wait(pause)
    if (chunk === '') return at
  }
}

/** Reads a little-endian unsigned integer of `size` bytes from one row of a hex dump's input. */
export function numberAt(row: Bytes, index: number, size: number): bigint {
  let value = 0n
  for (let i = size - 1; i >= 0; i--) value = value * 256n + BigInt(row.charCodeAt(index + i) || 0)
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

/** Formats a byte as `od -c` and `hexdump -c` do: as an escape, as itself, or in octal. */
export function formatCharacter(byte: string): string {
  const octal = byte.charCodeAt(0).toString(8).padStart(3, '0')
  return escapes[byte] ?? (/[\x20-\x7e]/.test(byte) ? byte : octal)
}
