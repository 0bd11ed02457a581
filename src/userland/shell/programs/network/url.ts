/** An address of the web, taken apart. */
export interface WebAddress {
  readonly scheme: string
  /** `name:password`, if it was written there. */
  readonly user: string | undefined
  readonly host: string
  readonly port: number
  /** With its query, without what follows `#`. */
  readonly path: string
  readonly text: string
}

const usualPorts: { readonly [scheme: string]: number } = { http: 80, https: 443, ftp: 21 }

/** Undefined when there is no host in it. Without a scheme it is http. */
export function parseUrl(text: string): WebAddress | undefined {
  const [, scheme = 'http', user, host = '', port, rest = ''] =
    /^(?:([A-Za-z][\w+.-]*):\/\/\/?)?(?:([^/@?#]*)@)?(\[[^\]]*\]|[^/:?#]*)(?::(\d*))?([\s\S]*)$/.exec(
      text,
    ) ?? []
  if (host === '') return undefined
  const number = port ? Number(port) : (usualPorts[scheme.toLowerCase()] ?? 80)
  if (number > 65_535) return undefined
  const path = (rest.split('#')[0] ?? '').replace(/ /g, '%20')
  return {
    scheme: scheme.toLowerCase(),
    user,
    host: host.replace(/^\[|\]$/g, ''),
    port: number,
    path: path.startsWith('/') ? path : `/${path}`,
    text,
  }
}

/** As the `Host` header says it: without the port that is usual. */
export function hostHeader({ scheme, host, port }: WebAddress): string {
  const name = host.includes(':') ? `[${host}]` : host
  return port === usualPorts[scheme] ? name : `${name}:${port}`
}

/** Where a `Location` header leads from here. */
export function follow(from: WebAddress, location: string): string {
  const origin = `${from.scheme}://${hostHeader(from)}`
  if (/^[A-Za-z][\w+.-]*:/.test(location)) return location
  if (location.startsWith('//')) return `${from.scheme}:${location}`
  if (location.startsWith('/')) return origin + location
  const folder = (from.path.split('?')[0] ?? '/').replace(/[^/]*$/, '')
  return `${origin}${folder}${location}`
}
