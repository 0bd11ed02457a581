// Encodes a run in a URL fragment, for share links.

/** The maximum length of a link, in characters. Chat and mail programs truncate longer URLs. */
export const LINK_MAX = 30_000
/** The version of the link format. Every later version of Kubarium must be able to open it. */
const VERSION = '1.'
const NAME = '#run='

/**
 * Encodes a string as a URL fragment, which browsers never send to a server: DEFLATE, then
 * base64url.
 */
export async function hashOf(text: string): Promise<string> {
  const packed = new Blob([text]).stream().pipeThrough(new CompressionStream('deflate-raw'))
  const bytes = new Uint8Array(await new Response(packed).arrayBuffer())
  let binary = ''
  for (const byte of bytes) binary += String.fromCharCode(byte)
  const letters = btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')
  return `${NAME}${VERSION}${letters}`
}

export function isRunLink(hash: string): boolean {
  return hash.startsWith(NAME)
}

/**
 * Decodes a fragment written by `encodeRunHash`. Undefined if it is damaged, truncated, too long or
 * in a later format.
 */
export async function textOfHash(hash: string): Promise<string | undefined> {
  const letters = hash.slice(NAME.length + VERSION.length)
  if (!hash.startsWith(NAME + VERSION) || letters.length > LINK_MAX) return undefined
  try {
    const binary = atob(letters.replaceAll('-', '+').replaceAll('_', '/'))
    const bytes = Uint8Array.from(binary, (sign) => sign.charCodeAt(0))
    // DEFLATE shrinks data at most 1,032-fold, so a link unpacks to 23 MB or less.
    const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate-raw'))
    return await new Response(stream).text()
  } catch {
    return undefined
  }
}
