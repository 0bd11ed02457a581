// Base64 (RFC 4648) on binary strings: Go's `encoding/base64`.
import { type Bytes, fromByteArray, toByteArray } from './bytes'

const alphabet = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/'
const standardDigits = toByteArray(alphabet)
const urlDigits = toByteArray(alphabet.replace('+/', '-_'))
/** The value of each base64 digit, by character code; -1 for other characters. */
const digitValues = Int8Array.from({ length: 128 }, (_, code) => standardDigits.indexOf(code))
const paddingCode = '='.charCodeAt(0)

/** Encodes bytes as padded base64, like Go's `base64.StdEncoding`. */
export function encodeBase64(bytes: Bytes): string {
  return encode(bytes, standardDigits).padEnd(Math.ceil(bytes.length / 3) * 4, '=')
}

/**
 * Encodes bytes as URL-safe base64, like Go's `RawURLEncoding`: `-` and `_` instead of `+` and `/`,
 * and no padding.
 */
export function encodeBase64Url(bytes: Bytes): string {
  return encode(bytes, urlDigits)
}

function encode(bytes: Bytes, digits: Uint8Array): string {
  const codes = new Array<number>(Math.ceil((bytes.length * 4) / 3))
  let length = 0
  let buffer = 0
  let bits = 0
  for (let i = 0; i < bytes.length; i++) {
    buffer = (buffer << 8) | (bytes.charCodeAt(i) & 255)
    for (bits += 8; bits >= 6; bits -= 6) codes[length++] = digits[(buffer >> (bits - 6)) & 63]!
  }
  if (bits > 0) codes[length] = digits[(buffer << (6 - bits)) & 63]!
  return fromByteArray(codes)
}

/**
 * Decodes base64 leniently: characters outside the alphabet are skipped, and decoding continues
 * after padding. To reject invalid input, call `invalidBase64Offset` first.
 */
export function decodeBase64(text: string): Bytes {
  const bytes: number[] = []
  let buffer = 0
  let bits = 0
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i)
    if (code === paddingCode) bits = 0
    const value = digitValues[code] ?? -1
    if (value < 0) continue
    buffer = (buffer << 6) | value
    bits += 6
    if (bits < 8) continue
    bits -= 8
    bytes.push((buffer >> bits) & 255)
  }
  return fromByteArray(bytes)
}

/**
 * Decodes URL-safe base64, with or without padding. Undefined if `text` has a character outside
 * that alphabet.
 */
export function decodeBase64Url(text: string): Bytes | undefined {
  if (!/^[\w-]*=*$/.test(text)) return undefined
  return decodeBase64(text.replaceAll('-', '+').replaceAll('_', '/'))
}

/** The number of bytes that valid base64 without line breaks decodes to. */
export function decodedLength(text: string): number {
  const padding = text.endsWith('==') ? 2 : text.endsWith('=') ? 1 : 0
  return Math.floor((text.length * 3) / 4) - padding
}

/**
 * Returns the offset at which `text` is invalid base64, as in Go's `CorruptInputError`, or -1 if it
 * is valid. Line breaks are skipped.
 */
export function invalidBase64Offset(text: string): number {
  if (text.length % 4 === 0 && /^[A-Za-z0-9+/]*={0,2}$/.test(text)) return -1
  let quantum = 0
  for (let i = 0; i < text.length; i++) {
    const char = text[i]!
    if (char === '\n' || char === '\r') continue
    if (alphabet.includes(char)) {
      quantum = (quantum + 1) % 4
      continue
    }
    if (char !== '=' || quantum < 2) return i
    return invalidPaddingOffset(text, i, quantum)
  }
  if (quantum === 0) return -1
  const breaks = text.length - text.replace(/[\r\n]/g, '').length
  return breaks > 0 ? text.length : text.length - quantum
}

function invalidPaddingOffset(text: string, at: number, quantum: number): number {
  let i = at + 1
  const skip = (): void => {
    while (text[i] === '\n' || text[i] === '\r') i += 1
  }
  if (quantum === 2) {
    skip()
    if (i >= text.length) return text.length
    if (text[i] !== '=') return i
    i += 1
  }
  skip()
  return i < text.length ? i : -1
}
