import { decodeBase64Url, encodeBase64Url } from '../../../std/base64'
import { bytesOf, textOf } from '../../../std/bytes'

/** The contents of a `continue` token: the position at which the next chunk of a list starts. */
export interface ContinuePosition {
  /** The revision of every chunk of the list. Negative means the latest revision. */
  readonly revision: number
  /**
   * The key at which the next chunk starts, relative to the resource's prefix, and to the namespace
   * if the list has one.
   */
  readonly start: string
}

const version = 'meta.k8s.io/v1'

/**
 * Encodes a `continue` token like upstream's `EncodeContinue`: a small JSON object in URL-safe
 * base64.
 */
export function encodeContinue(next: ContinuePosition): string {
  const text = JSON.stringify({ v: version, rv: next.revision, start: `/${next.start}` })
  return encodeBase64Url(bytesOf(text))
}

/** Decodes a `continue` token. Undefined if the token is malformed. */
export function decodeContinue(token: string): ContinuePosition | undefined {
  const text = textOf(decodeBase64Url(token) ?? '')
  const match = /^\{"v":"meta\.k8s\.io\/v1","rv":(-?\d+),"start":("\/(?:[^"\\]|\\.)*")\}$/.exec(
    text,
  )
  if (!match) return undefined
  const start = JSON.parse(match[2] as string) as string
  return { revision: Number(match[1]), start: start.slice(1) }
}
