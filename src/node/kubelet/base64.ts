import { type Bytes, textOf } from '../../userland/files/bytes'

const digits = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/'

/** What base64 stands for, byte by byte. */
export function base64Bytes(text: string): Bytes {
  let bytes = ''
  let buffer = 0
  let bits = 0
  for (const char of text) {
    const value = digits.indexOf(char)
    if (value < 0) continue
    buffer = ((buffer << 6) | value) & 0xffff
    bits += 6
    if (bits < 8) continue
    bits -= 8
    bytes += String.fromCharCode((buffer >> bits) & 255)
  }
  return bytes
}

export const base64Text = (text: string): string => textOf(base64Bytes(text))
