import type { HttpRequest } from '../../userland/net/network'

export interface HostPortPath {
  readonly host: string
  readonly port: number
  readonly path: string
  /** The host and port as written in the URL, for the Host header. */
  readonly authority: string
  /** Whether the scheme is `https`. */
  readonly isSecure: boolean
}

/** The User-Agent of requests that are built from a URL alone. */
const defaultUserAgent = 'curl/8.17.0'

/** Builds the GET request for a URL. */
export function requestFor({ authority, path, host, isSecure }: HostPortPath): HttpRequest {
  const headers = { host: authority, 'user-agent': defaultUserAgent, accept: '*/*' }
  const request = { method: 'GET', path, headers, body: '' }
  return isSecure ? { ...request, tls: host } : request
}

/**
 * Parses a URL such as `http://web.default:8080/path` or `http://[fd00::1]/`. The scheme defaults
 * to `http`. Undefined if the URL is invalid.
 */
export function parseUrl(text: string): HostPortPath | undefined {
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
  const hostname = host.replace(/^\[|\]$/g, '').toLowerCase()
  return { host: hostname, port: number, path: path + query, authority, isSecure }
}
