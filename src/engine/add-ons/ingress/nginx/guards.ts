import { decodeBase64 } from '../../../std/base64'
import { textOf } from '../../../std/bytes'
import { verifyPassword } from '../../../userland/codecs/apr1'
import { nginxPage } from '../../../userland/images/nginx/pages'
import type { HttpRequest, HttpResponse } from '../../../userland/net/network'
import { isInRanges, type NginxRequest } from './forwarded'
import type { BasicAuth, Cors, IngressSettings } from './settings'
import { expandVariables } from './variables'

export const statusPage = (
  status: number,
  headers?: { readonly [name: string]: string },
): HttpResponse => nginxPage(status, 'nginx', headers)

/** nginx's response to plain HTTP on its HTTPS port. */
export function plainHttpPage(): HttpResponse {
  const page = statusPage(400)
  const reason = 'The plain HTTP request was sent to HTTPS port'
  const body = page.body
    .replace('Bad Request', reason)
    .replace('<hr>', `<center>${reason}</center>\r\n<hr>`)
  return { ...page, body }
}

const redirectPage = (status: number, location: string) =>
  statusPage(status, { Location: location })
const httpRedirectCode = 308

export interface GuardContext {
  readonly settings: IngressSettings
  /** Whether the host has TLS configured, even if only with the fake certificate. */
  readonly hasTls: boolean
  /** Whether the location's upstream has no endpoints. */
  readonly hasNoEndpoints: boolean
  /**
   * Returns the `htpasswd` lines in the basic authentication Secret. Undefined if the Secret is
   * missing.
   */
  users(auth: BasicAuth): readonly string[] | undefined
  /** Counts the request against its client's limits. Undefined unless it exceeds one. */
  checkLimits(): HttpResponse | undefined
}

/**
 * Runs the checks that nginx makes before proxying, in nginx's order: body size, redirects, rate
 * limit, source ranges and authentication. Returns nginx's own response, or undefined if the
 * request should be proxied.
 */
export function guard(incoming: NginxRequest, context: GuardContext): HttpResponse | undefined {
  const { request, client, scheme, authority, isSecure } = incoming
  const { settings } = context
  const { redirect, appRoot, bodyBytesMax, cors, allowed, denied, auth } = settings
  if (bodyBytesMax > 0 && request.body.length > bodyBytesMax) return statusPage(413)
  if (appRoot !== '' && request.path.split('?')[0] === '/') {
    return redirectPage(
      302,
      `${isSecure ? 'https' : 'http'}://${request.headers.host ?? ''}${appRoot}`,
    )
  }
  if (settings.denial !== undefined) return statusPage(503)
  if (redirect) return redirectPage(redirect.code, expandVariables(redirect.url, incoming))
  if (cors && request.method === 'OPTIONS' && allowedOrigin(cors, request) !== undefined) {
    return { status: 204, headers: corsHeaders(cors, request), body: '' }
  }
  if (
    scheme === 'http' &&
    (settings.forceSslRedirect || (settings.sslRedirect && context.hasTls))
  ) {
    const keepsSlash = settings.preserveTrailingSlash
    const path = keepsSlash ? request.path : request.path.replace(/\/$/, '')
    return redirectPage(httpRedirectCode, `https://${authority.split(':')[0]}${path}`)
  }
  if (context.hasNoEndpoints) return statusPage(503)
  const limitResponse = context.checkLimits()
  if (limitResponse) return limitResponse
  if (isInRanges(denied, client) || (allowed.length > 0 && !isInRanges(allowed, client))) {
    return statusPage(403)
  }
  return auth && !isAuthenticated(auth, request, context)
    ? statusPage(401, { 'WWW-Authenticate': `Basic realm="${auth.realm}"` })
    : undefined
}

/** Returns a request's credentials for basic authentication. They are empty if it has none. */
export function credentialsOf({ headers }: HttpRequest): { user: string; password: string } {
  const [, encoded = ''] = /^Basic\s+(\S+)/i.exec(headers.authorization ?? '') ?? []
  const [user = '', ...rest] = textOf(decodeBase64(encoded)).split(':')
  return { user, password: rest.join(':') }
}

function isAuthenticated(auth: BasicAuth, request: HttpRequest, context: GuardContext): boolean {
  const { user, password } = credentialsOf(request)
  const line = context.users(auth)?.find((candidate) => candidate.startsWith(`${user}:`))
  return user !== '' && line !== undefined && verifyPassword(password, line.slice(user.length + 1))
}

/** Returns the value of `Access-Control-Allow-Origin`. Undefined if the origin isn't allowed. */
function allowedOrigin({ origins }: Cors, { headers }: HttpRequest): string | undefined {
  if (origins.includes('*')) return '*'
  const { origin = '' } = headers
  const wildcard = origin.replace(/\/\/[\w-]+/, '//*')
  return origins.includes(origin) || origins.includes(wildcard) ? origin : undefined
}

export function corsHeaders(cors: Cors, request: HttpRequest): { [name: string]: string } {
  const { methods, exposedHeaders, hasCredentials, maxAge } = cors
  const origin = allowedOrigin(cors, request)
  if (origin === undefined) return {}
  return {
    'Access-Control-Allow-Origin': origin,
    ...(hasCredentials ? { 'Access-Control-Allow-Credentials': 'true' } : {}),
    'Access-Control-Allow-Methods': methods,
    'Access-Control-Allow-Headers': cors.headers,
    ...(exposedHeaders ? { 'Access-Control-Expose-Headers': exposedHeaders } : {}),
    'Access-Control-Max-Age': maxAge,
  }
}
