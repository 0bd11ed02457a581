import { decodeBase64 } from '../../../api/machinery/base64'
import { type Cidr, parseIpv4 } from '../../../api/machinery/ipv4'
import { verifyPassword } from '../../../userland/codecs/apr1'
import { textOf } from '../../../userland/files/bytes'
import { nginxPage } from '../../../userland/images/nginx/pages'
import type { HttpRequest, HttpResponse } from '../../../userland/net/network'
import { hostOf } from '../host-names'
import type { BasicAuth, Cors, Settings } from './settings'

export const statusPage = (
  status: number,
  headers?: { readonly [name: string]: string },
): HttpResponse => nginxPage(status, 'nginx', headers)

const redirectPage = (status: number, location: string) =>
  statusPage(status, { Location: location })
const httpRedirectCode = 308

export interface NginxRequest {
  readonly request: HttpRequest
  readonly from: string
  readonly isSecure: boolean
}

export interface GuardContext {
  readonly settings: Settings
  /** Whether the host has TLS configured, even if only with the fake certificate. */
  readonly hasTls: boolean
  /** Whether the location's upstream has no endpoints. */
  readonly hasNoEndpoints: boolean
  /**
   * Returns the `htpasswd` lines in the basic authentication Secret. Undefined if the Secret is
   * missing.
   */
  users(auth: BasicAuth): readonly string[] | undefined
  /** Counts a request against the client's rate limit. Returns false if the limit is exceeded. */
  checkRateLimit(perMinute: number): boolean
}

/**
 * Runs the checks that nginx makes before proxying, in nginx's order: body size, redirects, rate
 * limit, source ranges and authentication. Returns nginx's own response, or undefined if the
 * request should be proxied.
 */
export function guard(incoming: NginxRequest, context: GuardContext): HttpResponse | undefined {
  const { request, from, isSecure } = incoming
  const { settings } = context
  const { redirect, appRoot, bodyBytesMax, cors } = settings
  const scheme = isSecure ? 'https' : 'http'
  const authority = request.headers.host ?? ''
  if (bodyBytesMax > 0 && request.body.length > bodyBytesMax) return statusPage(413)
  if (appRoot !== '' && request.path.split('?')[0] === '/') {
    return redirectPage(302, `${scheme}://${authority}${appRoot}`)
  }
  if (settings.hasInvalidSourceRange) return statusPage(503)
  if (redirect) {
    const url = redirect.url.replace(
      /\$(request_uri|host|scheme|http_host)/g,
      (_, name: string) => {
        if (name === 'request_uri') return request.path
        return name === 'scheme' ? scheme : name === 'host' ? hostOf(authority) : authority
      },
    )
    return redirectPage(redirect.code, url)
  }
  if (cors && request.method === 'OPTIONS') {
    return { status: 204, headers: corsHeaders(cors, request), body: '' }
  }
  if (!isSecure && (settings.forceSslRedirect || (settings.sslRedirect && context.hasTls))) {
    const keepsSlash = settings.preserveTrailingSlash
    const path = keepsSlash ? request.path : request.path.replace(/\/$/, '')
    return redirectPage(httpRedirectCode, `https://${authority.split(':')[0]}${path}`)
  }
  if (context.hasNoEndpoints) return statusPage(503)
  const { requestsPerMinute } = settings
  if (requestsPerMinute > 0 && !context.checkRateLimit(requestsPerMinute)) return statusPage(503)
  if (!isAllowed(settings, from)) return statusPage(403)
  return settings.auth && !isAuthenticated(settings.auth, request, context)
    ? statusPage(401, { 'WWW-Authenticate': `Basic realm="${settings.auth.realm}"` })
    : undefined
}

function isAllowed({ allowed, denied }: Settings, from: string): boolean {
  const address = parseIpv4(from) ?? 0
  const isIn = ({ first, size }: Cidr) => address >= first && address < first + size
  return !denied.some(isIn) && (allowed.length === 0 || allowed.some(isIn))
}

function isAuthenticated(
  auth: BasicAuth,
  { headers }: HttpRequest,
  context: GuardContext,
): boolean {
  const [, credentials = ''] = /^Basic\s+(\S+)/i.exec(headers.authorization ?? '') ?? []
  const [user = '', ...rest] = textOf(decodeBase64(credentials)).split(':')
  const line = context.users(auth)?.find((candidate) => candidate.startsWith(`${user}:`))
  return (
    user !== '' && line !== undefined && verifyPassword(rest.join(':'), line.slice(user.length + 1))
  )
}

export function corsHeaders(cors: Cors, { headers }: HttpRequest): { [name: string]: string } {
  const { origins, methods, hasCredentials, maxAge } = cors
  const { origin } = headers
  const allowedOrigin = origins.includes('*')
    ? '*'
    : origins.find((candidate) => candidate === origin)
  if (allowedOrigin === undefined) return {}
  return {
    'Access-Control-Allow-Origin': allowedOrigin,
    ...(hasCredentials ? { 'Access-Control-Allow-Credentials': 'true' } : {}),
    'Access-Control-Allow-Methods': methods,
    'Access-Control-Allow-Headers': cors.headers,
    'Access-Control-Max-Age': maxAge,
  }
}
