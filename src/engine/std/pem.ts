import { decodeBase64, encodeBase64 } from './base64'
import type { Bytes } from './bytes'

/**
 * Encodes bytes as a PEM block, such as `-----BEGIN CERTIFICATE-----`, with lines of 64 characters.
 */
export function pem(label: string, bytes: Bytes): string {
  const lines = encodeBase64(bytes).match(/.{1,64}/g) ?? []
  return `-----BEGIN ${label}-----\n${lines.join('\n')}\n-----END ${label}-----\n`
}

/** Decodes all PEM blocks in a string. */
export function pemBlocks(text: string): { readonly label: string; readonly bytes: Bytes }[] {
  const blocks = [...text.matchAll(/-----BEGIN ([A-Z ]*)-----([^-]*)-----END/g)]
  return blocks.map(([, label = '', body = '']) => ({ label, bytes: decodeBase64(body) }))
}

/** Decodes the first PEM block whose label ends with `label`. Undefined if there is none. */
export function fromPem(text: string, label: string): Bytes | undefined {
  return pemBlocks(text).find((block) => block.label.endsWith(label))?.bytes
}
