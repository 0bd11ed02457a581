/** The HTML attributes that hold URLs, space-separated, by element name. */
const linked: { readonly [element: string]: string } = {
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

const element = /<([a-z]+)(\s[^>]*)>/gi
const attribute = /(\s)([a-z]+)(\s*=\s*)("[^"]*"|'[^']*'|[^\s"'>]+)/gi

/**
 * Rewrites the absolute paths in a proxied HTML page so that they go through the proxy at `prefix`,
 * like `rewriteHTML` in apimachinery's proxy transport.
 */
export function withProxiedLinks(page: string, prefix: string): string {
  return page.replace(element, (whole, name: string, attributes: string) => {
    const names = linked[name.toLowerCase()]?.split(' ')
    if (!names) return whole
    const changed = attributes.replace(
      attribute,
      (given, space: string, key: string, sign: string, value: string) => {
        if (!names.includes(key.toLowerCase())) return given
        const quote = /^["']/.test(value) ? value.charAt(0) : ''
        const link = quote === '' ? value : value.slice(1, -1)
        return `${space}${key}${sign}${quote}${proxiedLink(link, prefix)}${quote}`
      },
    )
    return `<${name}${changed}>`
  })
}

/**
 * Prepends the proxy's prefix to an absolute path. Relative URLs and URLs of other hosts are
 * unchanged.
 */
export function proxiedLink(link: string, prefix: string): string {
  const isOwn = link.startsWith('/') && !link.startsWith('//')
  return isOwn && !link.startsWith(prefix) ? prefix + link : link
}
