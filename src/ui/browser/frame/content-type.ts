// A response's type and encoding, after the WHATWG standards MIME Sniffing and Encoding.
import type { WebResource } from '#engine/lab/traffic/web-page'
import { toByteArray } from '#engine/std/bytes'

const sniffedBytesMax = 1024

const signatures = Object.entries({
  'text/html':
    /^\s*<(!--|(!doctype html|html|head|script|iframe|h1|div|font|table|a|style|title|b|body|br|p)[ >])/i,
  'image/png': /^\x89PNG/,
  'image/jpeg': /^\xff\xd8\xff/,
  'image/gif': /^GIF8[79]a/,
  'image/webp': /^RIFF.{4}WEBP/s,
  'application/pdf': /^%PDF-/,
})

const byteOrderMarks = Object.entries({
  'utf-8': '\xef\xbb\xbf',
  'utf-16le': '\xff\xfe',
  'utf-16be': '\xfe\xff',
})

/** The type without its parameters. It is safe to put in an attribute or a CSS string. */
export function mediaTypeOf({ contentType, body }: WebResource): string {
  const declared = /^[\w.+-]{1,127}\/[\w.+-]{1,127}/.exec(contentType.trim().toLowerCase())?.[0]
  const head = body.slice(0, sniffedBytesMax)
  return declared ?? signatures.find(([, pattern]) => pattern.test(head))?.[0] ?? 'text/plain'
}

export const dataUrlOf = (resource: WebResource): string =>
  `data:${mediaTypeOf(resource)};base64,${btoa(resource.body)}`

/** Decodes by the byte order mark, the header or a `<meta>`, and otherwise as UTF-8. */
export function decodeBody(resource: WebResource): string {
  const { contentType, body } = resource
  const head = mediaTypeOf(resource) === 'text/html' ? body.slice(0, sniffedBytesMax) : ''
  const encoding =
    byteOrderMarks.find(([, mark]) => body.startsWith(mark))?.[0] ??
    /charset="?([\w-]+)/i.exec(contentType)?.[1] ??
    /<meta[^>]+charset\s*=\s*["']?(?!utf-16)([\w-]+)/i.exec(head)?.[1]
  try {
    return new TextDecoder(encoding).decode(toByteArray(body))
  } catch {
    // Browsers ignore the name of an unknown encoding.
    return new TextDecoder().decode(toByteArray(body))
  }
}
