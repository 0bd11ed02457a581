import { decodeBase64 } from '../../../api/machinery/base64'
import { type Cidr, parseIpv4 } from '../../../api/machinery/ipv4'
import { verifyPassword } from '../../../userland/codecs/apr1'
import { textOf } from '../../../userland/files/bytes'
import { nginxPage } from '../../../userland/images/nginx/pages'
import type { HttpRequest, HttpResponse } from '../../../userland/net/network'
import { hostOf } from '../host-names'
import type { BasicAuth, Cors, Settings } from './settings'

export const page = (status: number, headers?: { readonly [name: string]: string }): HttpResponse =>
  nginxPage(status, 'nginx', headers)

const redirected = (status: number, location: string) => page(status, { Location: location })
const httpRedirectCode = 308

export interface Visit {
  readonly request: HttpRequest
  readonly from: string
  readonly isSecure: boolean
}

export interface Guarded {
  readonly settings: Settings
  /** Whether the host has TLS configured, even if only with the fake certificate. */
  readonly hasTls: boolean
  /** Whether the location's upstream has no endpoints. */
  readonly isEmpty: boolean
  /**
   * Returns the `htpasswd` lines in the basic authentication Secret. Undefined if the Secret is
   * missing.
   */
  users(auth: BasicAuth): readonly string[] | undefined
  /** Counts a request against the client's rate limit. Returns false if the limit is exceeded. */
  mayAsk(perMinute: number): boolean
}

/**
 * Runs the checks that nginx makes before proxying, in nginx's order: body size, redirects, rate
 * limit, source ranges and authentication. Returns nginx's own response, or undefined if the
 * request should be proxied.
 */
export function guard(visit: Visit, place: Guarded): HttpResponse | undefined {
  const { request, from, isSecure } = visit
  const { settings } = place
  const { redirect, appRoot, bodyBytesMax, cors } = settings
  const scheme = isSecure ? 'https' : 'http'
  const authority = request.headers.host ?? ''
  if (bodyBytesMax > 0 && request.body.length > bodyBytesMax) return page(413)
  if (appRoot !== '' && request.path.split('?')[0] === '/') {
    return redirected(302, `${scheme}://${authority}${appRoot}`)
  }
  if (settings.isBroken) return page(503)
  if (redirect) {
    const url = redirect.url.replace(
      /\$(request_uri|host|scheme|http_host)/g,
      (_, name: string) => {
        if (name === 'request_uri') return request.path
        return name === 'scheme' ? scheme : name === 'host' ? hostOf(authority) : authority
      },
    )
    return redirected(redirect.code, url)
  }
  if (cors && request.method === 'OPTIONS') {
    return { status: 204, headers: corsHeaders(cors, request), body: '' }
  }
  if (!isSecure && (settings.forceSslRedirect || (settings.sslRedirect && place.hasTls))) {
    const keepsSlash = settings.preserveTrailingSlash
    const path = keepsSlash ? request.path : request.path.replace(/\/$/, '')
    return redirected(httpRedirectCode, `https://${authority.split(':')[0]}${path}`)
  }
  if (place.isEmpty) return page(503)
  const { requestsPerMinute } = settings
  if (requestsPerMinute > 0 && !place.mayAsk(requestsPerMinute)) return page(503)
  if (!isAllowed(settings, from)) return page(403)
  return settings.auth && !isKnown(settings.auth, request, place)
    ? page(401, { 'WWW-Authenticate': `Basic realm="${settings.auth.realm}"` })
    : undefined
}

function isAllowed({ allowed, denied }: Settings, from: string): boolean {
  const address = parseIpv4(from) ?? 0
  const isIn = ({ first, size }: Cidr) => address >= first && address < first + size
  return !denied.some(isIn) && (allowed.length === 0 || allowed.some(isIn))
}

function isKnown(auth: BasicAuth, { headers }: HttpRequest, place: Guarded): boolean {
  const [, given = ''] = /^Basic\s+(\S+)/i.exec(headers.authorization ?? '') ?? []
  const [user = '', ...rest] = textOf(decodeBase64(given)).split(':')
  const line = place.users(auth)?.find((one) => one.startsWith(`${user}:`))
  return (
    user !== '' && line !== undefined && verifyPassword(rest.join(':'), line.slice(user.length + 1))
  )
}

export function corsHeaders(cors: Cors, { headers }: HttpRequest): { [name: string]: string } {
  const { origins, methods, hasCredentials, maxAge } = cors
  const { origin } = headers
  const own = origins.includes('*') ? '*' : origins.find((one) => one === origin)
  if (own === undefined) return {}
  return {
    'Access-Control-Allow-Origin': own,
    ...(hasCredentials ? { 'Access-Control-Allow-Credentials': 'true' } : {}),
    'Access-Control-Allow-Methods': methods,
    'Access-Control-Allow-Headers': cors.headers,
    'Access-Control-Max-Age': maxAge,
  }
}
