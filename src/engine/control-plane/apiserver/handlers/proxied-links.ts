/** The HTML attributes that hold URLs, space-separated, by element name. */
const urlAttributes: { readonly [elementPattern: string]: string } = {
  a: 'href',
  area: 'href',
  audio: 'src',
  base: 'href',
  blockquote: 'cite',
  body: 'background',
  button: 'formaction',
  embed: 'src',
  form: 'action',
  frame: 'longdesc src',
  iframe: 'longdesc src',
  img: 'longdesc src usemap',
  input: 'formaction src usemap',
  ins: 'cite',
  link: 'href',
  object: 'codebase data usemap',
  q: 'cite',
  script: 'src',
  source: 'src',
  track: 'src',
  video: 'poster src',
}

export interface ProxiedSite {
  /** The request path up to and including `proxy`. */
  readonly prefix: string
  /** The Host header that the pod received. */
  readonly host: string
}

const elementPattern = /<([a-z]+)(\s[^>]*)>/gi
const attributePattern = /(\s)([a-z]+)(\s*=\s*)("[^"]*"|'[^']*'|[^\s"'>]+)/gi

/**
 * Rewrites the absolute paths in a proxied HTML page so that they go through the proxy,
 * like `rewriteHTML` in apimachinery's proxy transport.
 */
export function rewriteHtmlLinks(html: string, site: ProxiedSite): string {
  return html.replace(elementPattern, (tag, name: string, attributes: string) => {
    const names = urlAttributes[name.toLowerCase()]?.split(' ')
    if (!names) return tag
    const changed = attributes.replace(
      attributePattern,
      (original, space: string, key: string, equals: string, value: string) => {
        if (!names.includes(key.toLowerCase())) return original
        const quote = /^["']/.test(value) ? value.charAt(0) : ''
        const link = quote === '' ? value : value.slice(1, -1)
        return `${space}${key}${equals}${quote}${rewriteLink(link, site)}${quote}`
      },
    )
    return `<${name}${changed}>`
  })
}

/**
 * Prepends the proxy's prefix to an absolute path, or to the path of a URL of the pod itself.
 * Relative URLs and URLs of other hosts are unchanged.
 */
export function rewriteLink(url: string, { prefix, host }: ProxiedSite): string {
  const [, authority, path = ''] = /^(?:https?:)?\/\/([^/]+)(\/.*)$/.exec(url) ?? []
  const link = authority === host || authority === host.replace(/:(80|443)$/, '') ? path : url
  const isAbsolutePath = link.startsWith('/') && !link.startsWith('//')
  return isAbsolutePath && !link.startsWith(prefix) ? prefix + link : link
}
