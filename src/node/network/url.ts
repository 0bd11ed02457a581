import type { HttpRequest } from '../../userland/net/network'

export interface ParsedUrl {
  readonly host: string
  readonly port: number
  readonly path: string
  /** Host and port as written: the Host header. */
  readonly authority: string
  /** `https`. */
  readonly isSecure: boolean
}

/** Who asks by a URL and does not say who it is. */
const usualAgent = 'curl/8.17.0'

/** What goes to a server for a URL: a GET. */
export function requestFor({ authority, path, host, isSecure }: ParsedUrl): HttpRequest {
  const headers = { host: authority, 'user-agent': usualAgent, accept: '*/*' }
  const request = { method: 'GET', path, headers, body: '' }
  return isSecure ? { ...request, tls: host } : request
}

/** `http://web.default:8080/path`, `http://[fd00::1]/`; the scheme may be left out. */
export function parseUrl(text: string): ParsedUrl | undefined {
  const match =
    /^(?:(https?):\/\/)?([A-Za-z0-9._-]+|\[[\da-fA-F:]+\])(?::(\d{1,5}))?(\/[^\s#?]*)?(\?[^\s#]*)?$/.exec(
      text.trim(),
    )
  if (!match) return undefined
  const [, scheme = 'http', host = '', port, path = '/', query = ''] = match
  const number = port === undefined ? (scheme === 'https' ? 443 : 80) : Number(port)
  if (number < 1 || number > 65_535) return undefined
  const authority = port === undefined ? host : `${host}:${port}`
  const isSecure = scheme === 'https'
  const bare = host.replace(/^\[|\]$/g, '').toLowerCase()
  return { host: bare, port: number, path: path + query, authority, isSecure }
}
