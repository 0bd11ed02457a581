import type { Bytes } from '../../../files/bytes'

const digits = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/'

export function encodedBase64(bytes: Bytes): string {
  let text = ''
  for (let i = 0; i < bytes.length; i += 3) {
    const [a = 0, b = 0, c = 0] = [0, 1, 2].map((k) => bytes.charCodeAt(i + k) || 0)
    const bits = (a << 16) | (b << 8) | c
    const quad = [18, 12, 6, 0].map((shift) => digits[(bits >> shift) & 63]).join('')
    const missing = Math.max(0, i + 3 - bytes.length)
    text += quad.slice(0, 4 - missing) + '='.repeat(missing)
  }
  return text
}

/** What is no digit must have gone before. */
export function decodedBase64(text: string): Bytes {
  let bytes = ''
  let bits = 0
  let held = 0
  for (const digit of text) {
    if (digit === '=') {
      bits = 0
      held = 0
      continue
    }
    held = (held << 6) | digits.indexOf(digit)
    bits += 6
    if (bits < 8) continue
    bits -= 8
    bytes += String.fromCharCode((held >> bits) & 255)
    held &= (1 << bits) - 1
  }
  return bytes
}
