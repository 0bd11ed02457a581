/** A URL split into its components. */
export interface ParsedUrl {
  readonly scheme: string
  /** The URL's user information, as `name:password`. Undefined if the URL has none. */
  readonly user: string | undefined
  readonly host: string
  readonly port: number
  /** The path with its query string, without the fragment. */
  readonly path: string
  /** The URL as it was written. */
  readonly text: string
}

const defaultPorts: { readonly [scheme: string]: number } = { http: 80, https: 443, ftp: 21 }

/**
 * Parses a URL. The scheme defaults to `http`. Undefined if the host is missing or the port is out
 * of range.
 */
export function parseUrl(text: string): ParsedUrl | undefined {
  const [, scheme = 'http', user, host = '', port, rest = ''] =
    /^(?:([A-Za-z][\w+.-]*):\/\/\/?)?(?:([^/@?#]*)@)?(\[[^\]]*\]|[^/:?#]*)(?::(\d*))?([\s\S]*)$/.exec(
      text,
    ) ?? []
  if (host === '') return undefined
  const portNumber = port ? Number(port) : (defaultPorts[scheme.toLowerCase()] ?? 80)
  if (portNumber > 65_535) return undefined
  const path = (rest.split('#')[0] ?? '').replace(/ /g, '%20')
  return {
    scheme: scheme.toLowerCase(),
    user,
    host: host.replace(/^\[|\]$/g, ''),
    port: portNumber,
    path: path.startsWith('/') ? path : `/${path}`,
    text,
  }
}

/** Returns the `Host` header for a URL, which omits the scheme's default port. */
export function hostHeader({ scheme, host, port }: ParsedUrl): string {
  const name = host.includes(':') ? `[${host}]` : host
  return port === defaultPorts[scheme] ? name : `${name}:${port}`
}

/** Resolves a redirect's `Location` header against the URL that was requested. */
export function resolveRedirect(from: ParsedUrl, location: string): string {
  const origin = `${from.scheme}://${hostHeader(from)}`
  if (/^[A-Za-z][\w+.-]*:/.test(location)) return location
  if (location.startsWith('//')) return `${from.scheme}:${location}`
  if (location.startsWith('/')) return origin + location
  const [path = '/'] = from.path.split('?')
  const directory = path.slice(0, path.lastIndexOf('/') + 1)
  return `${origin}${directory}${location}`
}
