// ASN.1 DER (ITU-T X.690) on binary strings, as far as X.509 certificates and RSA keys need it.
import type { Bytes } from './bytes'

/** One DER value: its tag and its content. Go's `asn1.RawValue`. */
export interface Der {
  readonly tag: number
  readonly content: Bytes
  /** The complete encoding of the value, including its tag and length. */
  readonly fullBytes: Bytes
}

const constructed = 0x20

/** Parses a series of consecutive DER values. Undefined if the bytes are not valid DER. */
export function parseDer(bytes: Bytes): readonly Der[] | undefined {
  const values: Der[] = []
  for (let index = 0; index < bytes.length;) {
    const tag = bytes.charCodeAt(index)
    let length = bytes.charCodeAt(index + 1)
    let from = index + 2
    if (length > 0x84 || length === 0x80 || Number.isNaN(length)) return undefined
    if (length > 0x80) {
      const digits = length & 0x7f
      length = 0
      for (let i = 0; i < digits; i++) length = length * 256 + bytes.charCodeAt(from++)
    }
    const to = from + length
    if (!(to <= bytes.length)) return undefined
    values.push({ tag, content: bytes.slice(from, to), fullBytes: bytes.slice(index, to) })
    index = to
  }
  return values
}

/** The children of a constructed value, such as a SEQUENCE. Empty for any other value. */
export function partsOf(value: Der | undefined): readonly Der[] {
  return value && (value.tag & constructed) !== 0 ? (parseDer(value.content) ?? []) : []
}

/** Encodes one DER value from its tag and the concatenated contents. */
export function der(tag: number, ...contents: readonly Bytes[]): Bytes {
  const content = contents.join('')
  return String.fromCharCode(tag) + encodeLength(content.length) + content
}

function encodeLength(length: number): Bytes {
  if (length < 0x80) return String.fromCharCode(length)
  const digits: number[] = []
  for (let rest = length; rest > 0; rest = Math.floor(rest / 256)) digits.unshift(rest & 255)
  return String.fromCharCode(0x80 | digits.length, ...digits)
}

/** Decodes the content of an OBJECT IDENTIFIER into dotted notation: `2.5.4.3`. */
export function oidOf(content: Bytes): string {
  const numbers: number[] = []
  let number = 0
  for (const char of content) {
    const byte = char.charCodeAt(0)
    number = number * 128 + (byte & 127)
    if (byte & 128) continue
    numbers.push(number)
    number = 0
  }
  const [first = 0, ...rest] = numbers
  const root = Math.min(2, Math.floor(first / 40))
  return [root, first - root * 40, ...rest].join('.')
}

export function derOid(text: string): Bytes {
  const [a = 0, b = 0, ...rest] = text.split('.').map(Number)
  const bytes = [a * 40 + b, ...rest].flatMap((number) => {
    const digits = [number & 127]
    for (let left = number >> 7; left > 0; left >>= 7) digits.unshift((left & 127) | 128)
    return digits
  })
  return der(0x06, String.fromCharCode(...bytes))
}
