import type { Bytes } from './bytes'

const alphabet = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'

/** Encodes bytes as unpadded base32 (RFC 4648), with the alphabet of Go's `base32.StdEncoding`. */
export function encodeBase32(bytes: Bytes): string {
  let text = ''
  let buffer = 0
  let bits = 0
  for (let i = 0; i < bytes.length; i++) {
    buffer = (buffer << 8) | bytes.charCodeAt(i)
    for (bits += 8; bits >= 5; bits -= 5) text += alphabet[(buffer >> (bits - 5)) & 31]
  }
  return bits > 0 ? text + alphabet[(buffer << (5 - bits)) & 31] : text
}

/** Decodes valid base32, with or without padding. */
export function decodeBase32(text: string): Bytes {
  let bytes = ''
  let buffer = 0
  let bits = 0
  for (const char of text.replaceAll('=', '')) {
    buffer = (buffer << 5) | alphabet.indexOf(char)
    for (bits += 5; bits >= 8; bits -= 8) bytes += String.fromCharCode((buffer >> (bits - 8)) & 255)
  }
  return bytes
}
