// Encodes a run in a URL fragment, for share links.

/** The maximum length of a link, in characters. Chat and mail programs truncate longer URLs. */
export const LINK_MAX = 30_000
/** The version of the link format. Every later version of Kubarium must be able to open it. */
const VERSION = '1.'
const PREFIX = '#run='

/**
 * Encodes a string as a URL fragment, which browsers never send to a server: DEFLATE, then
 * base64url.
 */
export async function encodeRunHash(text: string): Promise<string> {
  const compressed = new Blob([text]).stream().pipeThrough(new CompressionStream('deflate-raw'))
  const bytes = new Uint8Array(await new Response(compressed).arrayBuffer())
  let binary = ''
  for (const byte of bytes) binary += String.fromCharCode(byte)
  const base64Url = btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')
  return `${PREFIX}${VERSION}${base64Url}`
}

export function isRunLink(hash: string): boolean {
  return hash.startsWith(PREFIX)
}

/**
 * Decodes a fragment written by `encodeRunHash`. Undefined if it is damaged, truncated, too long or
 * in a later format.
 */
export async function decodeRunHash(hash: string): Promise<string | undefined> {
  const base64Url = hash.slice(PREFIX.length + VERSION.length)
  if (!hash.startsWith(PREFIX + VERSION) || base64Url.length > LINK_MAX) return undefined
  try {
    const binary = atob(base64Url.replaceAll('-', '+').replaceAll('_', '/'))
    const bytes = Uint8Array.from(binary, (char) => char.charCodeAt(0))
    // DEFLATE shrinks data at most 1,032-fold, so a link unpacks to 23 MB or less.
    const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate-raw'))
    return await new Response(stream).text()
  } catch {
    return undefined
  }
}
