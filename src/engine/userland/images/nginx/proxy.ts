// nginx's `ngx_http_proxy_module`, with weighted round-robin across the servers of an upstream.

import { withPort } from '../../../api/networking/address-range'
import { Future } from '../../../sim/task'
import type { HopSink, HttpRequest, HttpResponse, NetworkResult } from '../../net/network'
import type { Exchange } from './exchange'
import { KeepaliveCache } from './keepalive'
import { statusPage } from './pages'
import { lookUp } from './resolver'
import { isHostName } from './site'
import { type Directive, parseNginxDuration } from './syntax'

interface Target {
  /** The host as the configuration has it. */
  readonly name: string
  /** One of the addresses of `name`. */
  readonly host: string
  readonly port: number
}

/** nginx's log message and response status for each network error. */
const upstreamErrors = {
  refused: ['connect() failed (111: Connection refused) while connecting to upstream', 502],
  reset: [
    'upstream prematurely closed connection while reading response header from upstream',
    502,
  ],
  unreachable: ['connect() failed (113: No route to host) while connecting to upstream', 502],
  timeout: ['upstream timed out (110: Connection timed out) while connecting to upstream', 504],
  silent: [
    'upstream timed out (110: Connection timed out) while reading response header from upstream',
    504,
  ],
} as const

/** The methods that nginx never sends twice. */
const unsafeMethods = ['POST', 'LOCK', 'PATCH']
/** The `keepalive` of an `upstream` block without one, since nginx 1.29.7. */
const defaultKeepalive = 32

function keepsByDefault({ worker }: Exchange): boolean {
  const [major = 0, minor = 0, patch = 0] = worker.version.split('.').map(Number)
  return (major - 1 || minor - 29 || patch - 7) >= 0
}

/** Implements `proxy_pass`: tries the upstream's servers in order until one responds. */
export function proxyPass(exchange: Exchange, url: string): Future<HttpResponse> {
  const [, scheme = 'http', authority = '', path] =
    /^(https?):\/\/([^/]+)(\/.*)?$/.exec(exchange.expand(url)) ?? []
  const hasVariables = url.includes('$')
  const upstream = upstreamOf(exchange, authority, hasVariables)
  const request = buildUpstreamRequest(exchange, {
    scheme,
    authority,
    path: upstreamPath(exchange, path, hasVariables),
  })
  const response = new Future<HttpResponse>()
  const tryTargets = ([target, ...rest]: readonly Target[], lookupTrace?: HopSink): void => {
    if (!target) {
      response.resolve(statusPage(exchange, 502))
      return
    }
    const { name, host, port } = target
    const trace = lookupTrace ?? exchange.request.trace?.open(name, 'forward')
    const tracedRequest = trace ? { ...request, trace } : request
    send(exchange, { authority, target }, tracedRequest, (outcome) => {
      if (outcome.ok) {
        response.resolve(filterUpstreamResponse(exchange, outcome.value))
        return
      }
      const fault = outcome.wasReceived ? 'silent' : outcome.fault
      const [text, status] =
        upstreamErrors[fault as keyof typeof upstreamErrors] ?? upstreamErrors.unreachable
      const upstreamDetail = `upstream: "${scheme}://${withPort(host, port)}${request.path}"`
      exchange.logError(`${text}, ${upstreamDetail}`)
      const wasSent = fault === 'silent' || fault === 'reset'
      if (rest.length > 0 && !(wasSent && unsafeMethods.includes(request.method))) tryTargets(rest)
      else response.resolve(statusPage(exchange, status))
    })
  }
  const servers = upstream.filter(({ name, args }) => name === 'server' && !args.includes('down'))
  const resolver =
    upstream.find(({ name }) => name === 'resolver')?.args ?? exchange.setting('resolver')
  const defaultPort = scheme === 'https' ? 443 : 80
  const addresses = new Map(exchange.site.addresses)
  const resolveAndSend = ([name, ...rest]: readonly string[], lastTrace?: HopSink): void => {
    if (name === undefined) {
      tryTargets(targetsOf(exchange, authority, { servers, addresses, defaultPort }), lastTrace)
      return
    }
    const trace = lastTrace ?? exchange.request.trace?.open(name, 'forward')
    lookUp(exchange, { name, resolver, trace }).onDone((found) => {
      addresses.set(name, found)
      resolveAndSend(rest, trace)
    })
  }
  const dynamic = servers.filter(({ args }) => args.includes('resolve'))
  resolveAndSend(dynamic.map(({ args }) => targetOf(args[0] ?? '', 0).name).filter(isHostName))
  return response
}

/** Sends a request to one server, over a kept connection if the upstream has `keepalive`. */
function send(
  exchange: Exchange,
  to: { readonly authority: string; readonly target: Target },
  request: HttpRequest,
  onEnd: (outcome: NetworkResult<HttpResponse>) => void,
): void {
  const { worker } = exchange
  const { host, port } = to.target
  const timeout = (name: string) => parseNginxDuration(exchange.setting(name)?.[0] ?? '60s')
  const size = keepaliveOf(exchange, to.authority, request)
  const cache =
    size > 0 ? (worker.keepaliveCaches.get(to.authority) ?? new KeepaliveCache()) : undefined
  if (cache) worker.keepaliveCaches.set(to.authority, cache)
  const server = withPort(host, port)
  const cached = cache?.take(server, worker.now())
  const connection = cached ?? (cache && worker.network.openConnection(worker.pid))
  const outgoing = { ...request, connection, connectTimeout: timeout('proxy_connect_timeout') }
  worker.network.http(host, port, outgoing, timeout('proxy_read_timeout')).onDone((outcome) => {
    if (connection?.isOpen) cache?.put({ server, connection, idleSince: worker.now() }, size)
    const isStale = cached && !outcome.ok && outcome.fault === 'reset'
    if (!isStale || unsafeMethods.includes(request.method)) return onEnd(outcome)
    const trace = exchange.request.trace?.open(to.target.name, 'forward')
    send(exchange, to, trace ? { ...request, trace } : request, onEnd)
  })
}

/** Returns how many idle connections an upstream keeps after a request. */
function keepaliveOf(exchange: Exchange, authority: string, { headers }: HttpRequest): number {
  const block = declaredUpstream(exchange, authority)
  if (!block) return 0
  const isNew = keepsByDefault(exchange)
  const version = exchange.setting('proxy_http_version')?.[0] ?? (isNew ? '1.1' : '1.0')
  const wish = headers.connection?.toLowerCase()
  if (version === '1.0' ? wish !== 'keep-alive' : wish === 'close') return 0
  const stated = block.find(({ name }) => name === 'keepalive')?.args[0]
  return Number(stated ?? (isNew ? defaultKeepalive : 0))
}

const declaredUpstream = ({ site }: Exchange, authority: string): Upstream | undefined =>
  site.http.find(({ name, args }) => name === 'upstream' && args[0] === authority)?.block

type Upstream = readonly Pick<Directive, 'name' | 'args'>[]

/**
 * Returns the directives of the upstream that a `proxy_pass` names. A host is an upstream with one
 * server, which is resolved for each request unless some `proxy_pass` names it without variables.
 */
function upstreamOf(exchange: Exchange, authority: string, hasVariables: boolean): Upstream {
  const { site } = exchange
  const isDynamic =
    hasVariables && !site.hosts.some(({ at }) => at.args[0]?.split('/')[2] === authority)
  return (
    declaredUpstream(exchange, authority) ?? [
      { name: 'server', args: isDynamic ? [authority, 'resolve'] : [authority] },
    ]
  )
}

interface ResolvedUpstream {
  readonly servers: Upstream
  readonly addresses: ReadonlyMap<string, readonly string[]>
  readonly defaultPort: number
}

/**
 * Returns the servers to try: first in round-robin order, then the backup servers. Each address of
 * a name is a server.
 */
function targetsOf(
  exchange: Exchange,
  authority: string,
  { servers, addresses, defaultPort }: ResolvedUpstream,
): readonly Target[] {
  const resolved = ([server = '']: readonly string[]): Target[] => {
    const target = targetOf(server, defaultPort)
    return addresses.get(target.name)?.map((host) => ({ ...target, host })) ?? [target]
  }
  const primaries = servers.filter(({ args }) => !args.includes('backup'))
  const weighted = primaries.flatMap(({ args }) => {
    const weight = Number(
      /^weight=(\d+)$/.exec(args.find((arg) => arg.startsWith('weight=')) ?? '')?.[1] ?? 1,
    )
    return resolved(args).flatMap((target) => Array<Target>(Math.min(weight, 100)).fill(target))
  })
  const { roundRobinCounters } = exchange.worker
  const turn = (roundRobinCounters.get(authority) ?? -1) + 1
  roundRobinCounters.set(authority, turn)
  const first = turn % Math.max(1, weighted.length)
  const backups = servers.filter(({ args }) => args.includes('backup'))
  const rotated = [...weighted.slice(first), ...weighted.slice(0, first)]
  const all = [...rotated, ...backups.flatMap(({ args }) => resolved(args))]
  return all.filter((target, i) => all.findIndex((other) => isSameTarget(other, target)) === i)
}

function isSameTarget(a: Target, b: Target): boolean {
  return a.host === b.host && a.port === b.port
}

function targetOf(authority: string, defaultPort: number): Target {
  const [host = '', port] = authority.split(':')
  return { name: host, host, port: port ? Number(port) : defaultPort }
}

/** A path in `proxy_pass` replaces the location's prefix or, with variables, the whole URI. */
function upstreamPath(exchange: Exchange, path: string | undefined, hasVariables: boolean): string {
  const { uri, args, location } = exchange
  const query = args === '' ? '' : `?${args}`
  if (path === undefined) return uri + query
  return hasVariables ? path : path + uri.slice(location.length) + query
}

function buildUpstreamRequest(
  exchange: Exchange,
  { scheme, authority, path }: { readonly [part in 'scheme' | 'authority' | 'path']: string },
): HttpRequest {
  const { request } = exchange
  const headers: { [name: string]: string } = { ...request.headers, host: authority }
  if (keepsByDefault(exchange)) delete headers.connection
  else headers.connection = 'close'
  for (const { args: pair } of exchange.settings('proxy_set_header')) {
    const value = exchange.expand(pair[1] ?? '')
    const name = (pair[0] ?? '').toLowerCase()
    if (value === '') delete headers[name]
    else headers[name] = value.replace('$proxy_host', authority)
  }
  const plain = { method: request.method, path, headers, body: request.body }
  return scheme === 'https' ? { ...plain, tls: authority } : plain
}

function filterUpstreamResponse(exchange: Exchange, response: HttpResponse): HttpResponse {
  if (response.status >= 400 && exchange.setting('proxy_intercept_errors')?.[0] === 'on') {
    return statusPage(exchange, response.status)
  }
  const hidden = /^(server|date|connection|content-length|transfer-encoding)$/i
  const forwardedHeaders = Object.entries(response.headers ?? {}).filter(
    ([name]) => !hidden.test(name),
  )
  return {
    status: response.status,
    headers: Object.fromEntries(forwardedHeaders),
    body: response.body,
  }
}
