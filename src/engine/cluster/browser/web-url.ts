// URLs as a browser reads them. The engine has no `URL` class.
import { encodeUrlPart } from '../../std/url-query'
import { hostHeader, type ParsedUrl, parseUrl, resolveRedirect } from '../../userland/net/url'

/** Twice what nginx accepts. It bounds the work for each reference of a page with a long base. */
const urlLengthMax = 16_384

export const originOf = (url: ParsedUrl): string => `${url.scheme}://${hostHeader(url)}`

/** Returns a URL with its `text` in the normal form, without a login. Undefined unless it is HTTP. */
export function parseWebUrl(text: string): ParsedUrl | undefined {
  if (text.length > urlLengthMax) return undefined
  const parsed = /^[a-z]+:(?!\/\/|\d)/i.test(text) ? undefined : parseUrl(text.trim())
  if (!parsed || !/^https?$/.test(parsed.scheme) || !/^[\w.:-]+$/.test(parsed.host))
    return undefined
  const [path = '', ...query] = parsed.path.replace(/[^!-~]+/g, encodeUrlPart).split('?')
  const host = parsed.host.toLowerCase()
  const url = { ...parsed, host, path: [withoutDotSegments(path), ...query].join('?') }
  return { ...url, text: originOf(url) + url.path }
}

/** Resolves a link or a `Location` header. Undefined unless it leads to an HTTP URL. */
export function resolveWebUrl(base: ParsedUrl, reference: string): ParsedUrl | undefined {
  const isQuery = reference.startsWith('?')
  return parseWebUrl(
    isQuery ? base.text.split('?')[0] + reference : resolveRedirect(base, reference),
  )
}

/** RFC 3986, section 5.2.4. */
function withoutDotSegments(path: string): string {
  const kept: string[] = []
  for (const segment of path
    .replace(/\/\.\.?$/, '$&/')
    .split('/')
    .slice(1)) {
    if (segment === '..') kept.pop()
    else if (segment !== '.') kept.push(segment)
  }
  return `/${kept.join('/')}`
}
