// nginx's `ngx_http_proxy_module`, with weighted round-robin across the servers of an upstream.
import { withPort } from '../../../api/machinery/address-range'
import { Future } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import type { HttpRequest, HttpResponse } from '../../net/network'
import type { Exchange } from './exchange'
import { statusPage } from './pages'

interface Target {
  /** The host as the configuration has it. */
  readonly name: string
  /** The address, or the name if each request resolves it. */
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
  name: ['could not be resolved (3: Host not found)', 502],
  again: ['could not be resolved (110: Operation timed out)', 502],
} as const

/** Implements `proxy_pass`: tries the upstream's servers in order until one responds. */
export function proxyPass(exchange: Exchange, url: string): Future<HttpResponse> {
  const [, scheme = 'http', authority = '', path] =
    /^(https?):\/\/([^/]+)(\/.*)?$/.exec(exchange.expand(url)) ?? []
  const targets = targetsOf(exchange, authority, {
    defaultPort: scheme === 'https' ? 443 : 80,
    hasVariables: url.includes('$'),
  })
  const request = buildUpstreamRequest(exchange, authority, path, scheme === 'https')
  const response = new Future<HttpResponse>()
  const connectTimeout = parseNginxDuration(exchange.setting('proxy_connect_timeout')?.[0] ?? '60s')
  const tryTarget = (position: number): void => {
    const target = targets[position]
    if (!target) {
      response.resolve(statusPage(exchange, 502))
      return
    }
    const { name, host, port } = target
    const trace = exchange.request.trace?.open(name, 'forward')
    const tracedRequest = trace ? { ...request, trace } : request
    exchange.worker.network.http(host, port, tracedRequest, connectTimeout).onDone((outcome) => {
      if (outcome.ok) {
        response.resolve(filterUpstreamResponse(exchange, outcome.value))
        return
      }
      const [text, status] = upstreamErrors[outcome.fault]
      const upstreamDetail = `upstream: "${scheme}://${withPort(host, port)}${request.path}"`
      exchange.logError(
        /name|again/.test(outcome.fault) ? `${host} ${text}` : `${text}, ${upstreamDetail}`,
      )
      if (position + 1 < targets.length) tryTarget(position + 1)
      else response.resolve(statusPage(exchange, status))
    })
  }
  tryTarget(0)
  return response
}

/**
 * Returns the servers to try for a host or upstream name: first in round-robin order, then the
 * backup servers. Each address of a name is a server. Only a `proxy_pass` with variables resolves
 * its host again.
 */
function targetsOf(
  exchange: Exchange,
  authority: string,
  { defaultPort, hasVariables }: { readonly defaultPort: number; readonly hasVariables: boolean },
): readonly Target[] {
  const upstream = exchange.site.http.find(
    ({ name, args }) => name === 'upstream' && args[0] === authority,
  )
  if (!upstream && hasVariables) return [targetOf(authority, defaultPort)]
  const resolved = ([server = '']: readonly string[]): Target[] => {
    const target = targetOf(server, defaultPort)
    return (
      exchange.site.addresses?.get(target.name)?.map((host) => ({ ...target, host })) ?? [target]
    )
  }
  const servers: readonly { readonly args: readonly string[] }[] = upstream?.block?.filter(
    ({ name, args }) => name === 'server' && !args.includes('down'),
  ) ?? [{ args: [authority] }]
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

/**
 * Builds the request to the upstream server. A path in `proxy_pass` replaces the location's prefix.
 */
function buildUpstreamRequest(
  exchange: Exchange,
  authority: string,
  path: string | undefined,
  isSecure: boolean,
): HttpRequest {
  const { request, uri, args, location } = exchange
  const query = args === '' ? '' : `?${args}`
  const upstreamPath = path === undefined ? uri : path + uri.slice(location.length)
  const headers: { [name: string]: string } = { ...request.headers, host: authority }
  headers.connection = 'close'
  for (const { args: pair } of exchange.settings('proxy_set_header')) {
    const value = exchange.expand(pair[1] ?? '')
    const name = (pair[0] ?? '').toLowerCase()
    if (value === '') delete headers[name]
    else headers[name] = value.replace('$proxy_host', authority)
  }
  const plain = { method: request.method, path: upstreamPath + query, headers, body: request.body }
  return isSecure ? { ...plain, tls: authority } : plain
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

function parseNginxDuration(text: string): number {
  const [, number = '60', unit = 's'] = /^(\d+)(ms|s|m|h)?$/.exec(text) ?? []
  const factor = { ms: 0.001, s: 1, m: 60, h: 3_600 }[unit] ?? 1
  return seconds(Number(number) * factor)
}
