import type { Bytes } from '../files/bytes'

const digits = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/'

export function base64(bytes: Bytes): string {
  let text = ''
  for (let at = 0; at < bytes.length; at += 3) {
    const three = [0, 1, 2].map((i) => bytes.charCodeAt(at + i) || 0)
    const bits = ((three[0] as number) << 16) | ((three[1] as number) << 8) | (three[2] as number)
    const four = [18, 12, 6, 0].map((shift) => digits[(bits >> shift) & 63]).join('')
    const missing = Math.max(0, at + 3 - bytes.length)
    text += missing > 0 ? four.slice(0, 4 - missing) + '='.repeat(missing) : four
  }
  return text
}

/** What is no base64 is passed over. */
export function fromBase64(text: string): Bytes {
  let bytes = ''
  let bits = 0
  let count = 0
  for (const char of text) {
    const digit = digits.indexOf(char)
    if (digit < 0) continue
    bits = ((bits << 6) | digit) & 0xffffff
    count += 6
    if (count < 8) continue
    count -= 8
    bytes += String.fromCharCode((bits >> count) & 255)
  }
  return bytes
}

/** `-----BEGIN CERTIFICATE-----` and so on, with lines of 64 characters. */
export function pem(label: string, bytes: Bytes): string {
  const lines = base64(bytes).match(/.{1,64}/g) ?? []
  return `-----BEGIN ${label}-----\n${lines.join('\n')}\n-----END ${label}-----\n`
}

/** The first block whose label ends so, decoded. */
export function fromPem(text: string, label: string): Bytes | undefined {
  for (const [, name = '', body = ''] of text.matchAll(
    /-----BEGIN ([A-Z ]*)-----([^-]*)-----END/g,
  )) {
    if (name.endsWith(label)) return fromBase64(body)
  }
  return undefined
}
