import { decodeBase64Url, encodeBase64Url } from '../../../api/machinery/base64'
import { bytesOf, textOf } from '../../../api/machinery/bytes'

/** Where the next chunk of a list begins. */
export interface Continuation {
  /** The revision of the whole list; below 0: whatever is the present one. */
  readonly revision: number
  /** The first key not sent yet, after the resource's prefix (and namespace, if the list has one). */
  readonly start: string
}

const version = 'meta.k8s.io/v1'

/** The opaque token of the real server: URL-safe base64 of a small JSON object. */
export function encodeContinue(next: Continuation): string {
  const text = JSON.stringify({ v: version, rv: next.revision, start: `/${next.start}` })
  return encodeBase64Url(bytesOf(text))
}

/** Undefined when the token is not one of ours. */
export function decodeContinue(token: string): Continuation | undefined {
  const text = textOf(decodeBase64Url(token) ?? '')
  const match = /^\{"v":"meta\.k8s\.io\/v1","rv":(-?\d+),"start":("\/(?:[^"\\]|\\.)*")\}$/.exec(
    text,
  )
  if (!match) return undefined
  const start = JSON.parse(match[2] as string) as string
  return { revision: Number(match[1]), start: start.slice(1) }
}
