// The filters of an HTTPRoute: header modifiers, redirects, URL rewrites and CORS.
import type {
  HTTPCORSFilter,
  HTTPHeaderFilter,
  HTTPPathModifier,
  HTTPRequestRedirectFilter,
  HTTPRouteFilter,
} from '../../../api/generated/gateway-v1'
import type { HttpRequest, HttpResponse } from '../../../userland/net/network'
import { hostOf } from '../host-names'
import type { RouteCandidate } from './match'

export type HeaderMap = { readonly [name: string]: string }

/**
 * Applies a header modifier: `set`, then `add`, then `remove`. New request header names are
 * lowercased; response header names keep their case.
 */
function applyHeaderFilter(headers: HeaderMap, filter: HTTPHeaderFilter, isRequest: boolean) {
  const changed = new Map(Object.entries(headers))
  const existingName = (name: string) =>
    [...changed.keys()].find((key) => key.toLowerCase() === name.toLowerCase())
  const nameOf = (name: string) => existingName(name) ?? (isRequest ? name.toLowerCase() : name)
  for (const { name, value } of filter.set ?? []) changed.set(nameOf(name), value)
  for (const { name, value } of filter.add ?? []) {
    const before = changed.get(nameOf(name))
    changed.set(nameOf(name), before === undefined ? value : `${before},${value}`)
  }
  for (const name of filter.remove ?? []) changed.delete(nameOf(name))
  return Object.fromEntries(changed)
}

/** Applies a path modifier to a request path, and preserves the query string. */
function applyPathModifier(
  path: string,
  change: HTTPPathModifier | undefined,
  prefix: string,
): string {
  if (!change) return path
  const [pathname = '/', ...query] = path.split('?')
  const queryString = query.length > 0 ? `?${query.join('?')}` : ''
  if (change.type === 'ReplaceFullPath') return (change.replaceFullPath ?? '/') + queryString
  const remainder = pathname.slice(prefix.replace(/\/$/, '').length)
  const joined = `${(change.replacePrefixMatch ?? '').replace(/\/$/, '')}${remainder}`
  return (joined.startsWith('/') ? joined : `/${joined}`) + queryString
}

const prefixOf = ({ match }: RouteCandidate) => match.path?.value ?? '/'
const defaultPorts: { readonly [scheme: string]: number } = { http: 80, https: 443 }

export function redirectResponse(
  filter: HTTPRequestRedirectFilter,
  request: HttpRequest,
  candidate: RouteCandidate,
  listener: { readonly port: number; readonly isSecure: boolean },
): HttpResponse {
  const currentScheme = listener.isSecure ? 'https' : 'http'
  const scheme = filter.scheme ?? currentScheme
  const host = filter.hostname ?? hostOf(request.headers.host)
  const port = filter.port ?? (filter.scheme ? defaultPorts[scheme] : listener.port)
  const authority = port === defaultPorts[scheme] ? host : `${host}:${port}`
  const path = applyPathModifier(request.path, filter.path, prefixOf(candidate))
  const headers = { Location: `${scheme}://${authority}${path}` }
  return { status: Number(filter.statusCode ?? 302), headers, body: '' }
}

/**
 * Applies the `RequestHeaderModifier` and `URLRewrite` filters to a request that is about to be
 * forwarded.
 */
export function applyRequestFilters(
  request: HttpRequest,
  filters: readonly HTTPRouteFilter[],
  candidate: RouteCandidate,
): HttpRequest {
  let { headers, path } = request
  for (const { requestHeaderModifier, urlRewrite } of filters) {
    if (requestHeaderModifier) headers = applyHeaderFilter(headers, requestHeaderModifier, true)
    if (!urlRewrite) continue
    path = applyPathModifier(path, urlRewrite.path, prefixOf(candidate))
    if (urlRewrite.hostname) headers = { ...headers, host: urlRewrite.hostname }
  }
  return { ...request, headers, path }
}

/** Applies the `ResponseHeaderModifier` filters to the headers of a response. */
export function applyResponseFilters(
  headers: HeaderMap,
  filters: readonly HTTPRouteFilter[],
): HeaderMap {
  return filters
    .flatMap(({ responseHeaderModifier }) => responseHeaderModifier ?? [])
    .reduce((current, filter) => applyHeaderFilter(current, filter, false), headers)
}

export function corsHeaders(cors: HTTPCORSFilter, { headers, method }: HttpRequest): HeaderMap {
  const { origin = '' } = headers
  const { allowOrigins = [], allowMethods = [], allowHeaders = [], exposeHeaders = [] } = cors
  const isAllowedOrigin = allowOrigins.some((item) => {
    if (item === '*' || item === origin) return true
    const [before = '', after] = item.split('*')
    return after !== undefined && origin.startsWith(before) && origin.endsWith(after)
  })
  if (origin === '' || !isAllowedOrigin) return {}
  const list = (name: string, values: readonly string[]) =>
    values.length > 0 ? { [name]: values.join(', ') } : {}
  return {
    'Access-Control-Allow-Origin': allowOrigins.includes('*') ? '*' : origin,
    ...(cors.allowCredentials ? { 'Access-Control-Allow-Credentials': 'true' } : {}),
    ...list('Access-Control-Expose-Headers', exposeHeaders),
    ...(method === 'OPTIONS'
      ? {
          ...list('Access-Control-Allow-Methods', allowMethods),
          ...list('Access-Control-Allow-Headers', allowHeaders),
          'Access-Control-Max-Age': String(cors.maxAge ?? 5),
        }
      : {}),
  }
}
