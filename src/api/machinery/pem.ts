import { decodeBase64, encodeBase64 } from './base64'
import type { Bytes } from './bytes'

/**
 * Encodes bytes as a PEM block, such as `-----BEGIN CERTIFICATE-----`, with lines of 64 characters.
 */
export function pem(label: string, bytes: Bytes): string {
  const lines = encodeBase64(bytes).match(/.{1,64}/g) ?? []
  return `-----BEGIN ${label}-----\n${lines.join('\n')}\n-----END ${label}-----\n`
}

/** Decodes the first PEM block whose label ends with `label`. Undefined if there is none. */
export function fromPem(text: string, label: string): Bytes | undefined {
  for (const [, name = '', body = ''] of text.matchAll(
    /-----BEGIN ([A-Z ]*)-----([^-]*)-----END/g,
  )) {
    if (name.endsWith(label)) return decodeBase64(body)
  }
  return undefined
}
