// Selects the listener and the route rule for a request, by the Gateway API's precedence rules.
import type { HTTPRouteMatch, HTTPRouteRule } from '../../../api/generated/gateway-v1'
import { Expression } from '../../../std/regex/expression'
import { pathOf, queryOf } from '../../../userland/images/servers/http'
import type { HttpRequest } from '../../../userland/net/network'
import { hostOf } from '../host-names'
import { hostnameCovers, type RouteAttachment, type ServedGateway } from './attach'
import type { ValidatedListener } from './listeners'
import type { GatewayRoute } from './snapshot'

/** One entry of a route rule's `matches`, for one hostname. */
export interface RouteCandidate {
  readonly route: GatewayRoute
  readonly rule: HTTPRouteRule
  readonly match: HTTPRouteMatch
  /** The hostname that the request must match. Empty matches any host. */
  readonly hostname: string
}

/** A listener with the matches of all its attached routes, in order of precedence. */
export interface ListenerRoutes {
  readonly listener: ValidatedListener
  readonly candidates: readonly RouteCandidate[]
}

const matchAll: HTTPRouteMatch = { path: { type: 'PathPrefix', value: '/' } }

export function listenerRoutesOf({
  listeners,
  attachments,
}: ServedGateway): readonly ListenerRoutes[] {
  return listeners
    .filter(({ isProgrammed }) => isProgrammed)
    .map((listener) => {
      const attached = attachments.filter((attachment) => attachment.listener === listener)
      return { listener, candidates: attached.flatMap(candidatesOf).sort(byPrecedence) }
    })
}

function candidatesOf({ route, hostnames }: RouteAttachment): RouteCandidate[] {
  const hosts = hostnames.length > 0 ? hostnames : ['']
  return hosts.flatMap((hostname) =>
    route.rules.flatMap((rule) =>
      (rule.matches?.length ? rule.matches : [matchAll]).map((match) => ({
        route,
        rule,
        match,
        hostname,
      })),
    ),
  )
}

const pathRanks = ['Exact', 'RegularExpression', 'PathPrefix']

/**
 * Orders matches by hostname, path, method, number of headers and number of query parameters. Ties
 * go to the older route, and then by route name.
 */
function byPrecedence(a: RouteCandidate, b: RouteCandidate): number {
  const keys = [a, b].map(({ hostname, match, route }) => {
    const { path, method, headers = [], queryParams = [] } = match
    const { creationTimestamp = '', namespace, name } = route.object.metadata
    return [
      hostname === '' ? 2 : hostname.startsWith('*') ? 1 : 0,
      -hostname.length,
      pathRanks.indexOf(path?.type ?? 'PathPrefix'),
      -(path?.value ?? '/').length,
      method === undefined ? 1 : 0,
      -headers.length,
      -queryParams.length,
      creationTimestamp ?? '',
      `${namespace}/${name}`,
    ] as const
  })
  const [first = [], second = []] = keys
  for (let i = 0; i < first.length; i++) {
    const [x, y] = [first[i] as string | number, second[i] as string | number]
    if (x !== y) return x < y ? -1 : 1
  }
  return 0
}

/**
 * Selects the listener on a port whose hostname matches the host most specifically. Undefined if
 * none matches.
 */
export function selectListener(
  listeners: readonly ListenerRoutes[],
  port: number,
  host: string,
): ListenerRoutes | undefined {
  const rank = ({ listener }: ListenerRoutes) => {
    const { hostname = '' } = listener.listener
    return hostname === '' ? 0 : hostname.startsWith('*') ? hostname.length : 1_000
  }
  return listeners
    .filter(({ listener: { listener } }) => {
      return (
        listener.port === port && (!listener.hostname || hostnameCovers(listener.hostname, host))
      )
    })
    .sort((a, b) => rank(b) - rank(a))[0]
}

/**
 * Whether a request's Host belongs to another listener than the one that its TLS server name
 * selected. The Gateway responds with 421, so that the client opens a new connection.
 */
export function isMisdirected(
  listeners: readonly ListenerRoutes[],
  selected: ListenerRoutes,
  { headers }: HttpRequest,
): boolean {
  const byHost = selectListener(listeners, selected.listener.listener.port, hostOf(headers.host))
  return byHost !== undefined && byHost !== selected
}

export function findMatch(
  { candidates }: ListenerRoutes,
  request: HttpRequest,
): RouteCandidate | undefined {
  const host = hostOf(request.headers.host)
  const path = pathOf(request)
  const query = queryOf({ ...request, headers: {}, body: '' })
  return candidates.find(
    ({ hostname, match }) =>
      (hostname === '' || hostnameCovers(hostname, host)) &&
      matchesPath(match, path) &&
      (match.method === undefined || match.method === request.method) &&
      (match.headers ?? []).every((header) =>
        matchesValue(header, request.headers[header.name.toLowerCase()]),
      ) &&
      (match.queryParams ?? []).every((param) => matchesValue(param, query.get(param.name))),
  )
}

function matchesPath({ path }: HTTPRouteMatch, requestPath: string): boolean {
  const { type = 'PathPrefix', value = '/' } = path ?? {}
  if (type === 'Exact') return requestPath === value
  if (type === 'RegularExpression') return matches(value, requestPath)
  const prefix = value.replace(/\/$/, '')
  return requestPath === prefix || requestPath.startsWith(`${prefix}/`)
}

function matchesValue(
  { type, value }: { readonly type?: string; readonly value: string },
  actual: string | undefined,
): boolean {
  if (actual === undefined) return false
  return type === 'RegularExpression' ? matches(value, actual) : actual === value
}

/** Whether a regular expression matches the entire string. An invalid pattern matches nothing. */
function matches(pattern: string, text: string): boolean {
  const regex = Expression.compile(pattern, { kind: 're2', whole: 'line' })
  return regex instanceof Expression && regex.exec(text) !== undefined
}
