import { decodeBase64, encodeBase64 } from './base64'
import type { Bytes } from './bytes'

/** `-----BEGIN CERTIFICATE-----` and so on, with lines of 64 characters. */
export function pem(label: string, bytes: Bytes): string {
  const lines = encodeBase64(bytes).match(/.{1,64}/g) ?? []
  return `-----BEGIN ${label}-----\n${lines.join('\n')}\n-----END ${label}-----\n`
}

/** The first block whose label ends so, decoded. */
export function fromPem(text: string, label: string): Bytes | undefined {
  for (const [, name = '', body = ''] of text.matchAll(
    /-----BEGIN ([A-Z ]*)-----([^-]*)-----END/g,
  )) {
    if (name.endsWith(label)) return decodeBase64(body)
  }
  return undefined
}
