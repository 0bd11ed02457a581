import type { Bytes } from './bytes'

const alphabet = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'

/** Go's `base32.StdEncoding` (RFC 4648), without padding. */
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
