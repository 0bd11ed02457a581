/** A binary string: each character is one byte. Files and pipes hold these, with text as UTF-8. */
export type Bytes = string

const nonAscii = /[^\0-\x7f]/
const loneSurrogates = /\p{Surrogate}/gu

/** `losslessTextOf` stores the byte 0x80 as U+DC80, and so on. */
const escapedByteBase = 0xdc00

/** Encodes a string as UTF-8, and restores the bytes that `losslessTextOf` has escaped. */
export function bytesOf(text: string): Bytes {
  if (!nonAscii.test(text)) return text
  return text.replace(/([\udc80-\udcff])|[^\0-\x7f\udc80-\udcff]{1,4096}/gu, (part, escaped) =>
    escaped ? String.fromCharCode(part.charCodeAt(0) - escapedByteBase) : encodeUtf8(part),
  )
}

function encodeUtf8(text: string): Bytes {
  // `encodeURIComponent` encodes as UTF-8: each `%XX` escape is one byte, and the rest is ASCII.
  return encodeURIComponent(text.replace(loneSurrogates, '\ufffd')).replace(
    /%([0-9A-F]{2})/g,
    (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)),
  )
}

/** Decodes UTF-8. Invalid sequences become U+FFFD. */
export function textOf(bytes: Bytes): string {
  if (!nonAscii.test(bytes)) return bytes
  return bytes.replace(sequences, (sequence) => {
    const code = codePointOf(sequence)
    return code === undefined ? '\ufffd' : String.fromCodePoint(code)
  })
}

/**
 * Decodes UTF-8 so that `bytesOf` can restore any bytes. Each byte of an invalid sequence
 * becomes a lone surrogate, as with Python's `surrogateescape`.
 */
export function losslessTextOf(bytes: Bytes): string {
  return bytes.replace(sequences, (sequence) => {
    const code = codePointOf(sequence)
    if (code !== undefined) return String.fromCodePoint(code)
    return String.fromCharCode(...[...sequence].map((byte) => escapedByteBase + byte.charCodeAt(0)))
  })
}

/**
 * Matches a complete multi-byte UTF-8 sequence, or a single non-ASCII byte that does not start one.
 */
const sequences =
  /[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\xf0-\xf4][\x80-\xbf]{3}|[\x80-\xff]/g

/**
 * The code point of a UTF-8 sequence. Undefined for stray bytes, overlong encodings, surrogates and
 * values above U+10FFFF.
 */
function codePointOf(sequence: Bytes): number | undefined {
  const { length } = sequence
  if (length === 1) return undefined
  let code = sequence.charCodeAt(0) & (0x7f >> length)
  for (let i = 1; i < length; i++) code = (code << 6) | (sequence.charCodeAt(i) & 63)
  const minimum = length === 2 ? 0x80 : length === 3 ? 0x800 : 0x10000
  const isSurrogate = code >= 0xd800 && code < 0xe000
  return code < minimum || isSurrogate || code > 0x10ffff ? undefined : code
}

export function toByteArray(bytes: Bytes): Uint8Array<ArrayBuffer> {
  const array = new Uint8Array(bytes.length)
  for (let i = 0; i < bytes.length; i++) array[i] = bytes.charCodeAt(i)
  return array
}

/** Bounds the arguments of one `String.fromCharCode` call, which are limited by the stack. */
const chunkLength = 8_192

export function fromByteArray(array: Uint8Array | readonly number[]): Bytes {
  let bytes = ''
  for (let index = 0; index < array.length; index += chunkLength) {
    const chunk = array.length > chunkLength ? array.slice(index, index + chunkLength) : array
    bytes += String.fromCharCode.apply(null, chunk as number[])
  }
  return bytes
}
