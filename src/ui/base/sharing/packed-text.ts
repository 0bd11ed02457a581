// Packs text into a URL fragment, which browsers never send to a server: DEFLATE, then base64url.

/** The maximum length of a link, in characters. */
export const LINK_MAX = 30_000

export async function packText(text: string): Promise<string> {
  const compressed = new Blob([text]).stream().pipeThrough(new CompressionStream('deflate-raw'))
  const bytes = new Uint8Array(await new Response(compressed).arrayBuffer())
  let binary = ''
  for (const byte of bytes) binary += String.fromCharCode(byte)
  return btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')
}

/** Reverses `packText`. Undefined if `base64Url` is damaged, truncated or too long. */
export async function unpackText(base64Url: string): Promise<string | undefined> {
  if (base64Url.length > LINK_MAX) return undefined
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
