// nginx's `ngx_http_proxy_module`, with weighted round-robin across the servers of an upstream.
import { Future } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import type { HttpRequest, HttpResponse } from '../../net/network'
import type { Exchange } from './exchange'
import { statusPage } from './pages'

interface Target {
  readonly host: string
  readonly port: number
}

/** nginx's log message and response status for each network error. */
const faults = {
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
export function passOn(exchange: Exchange, url: string): Future<HttpResponse> {
  const [, scheme = 'http', authority = '', path] =
    /^(https?):\/\/([^/]+)(\/.*)?$/.exec(exchange.expand(url)) ?? []
  const targets = targetsOf(exchange, authority, scheme === 'https' ? 443 : 80)
  const request = passedRequest(exchange, authority, path, scheme === 'https')
  const answer = new Future<HttpResponse>()
  const patience = timeOf(exchange.setting('proxy_connect_timeout')?.[0] ?? '60s')
  const ask = (position: number): void => {
    const target = targets[position]
    if (!target) {
      answer.resolve(statusPage(exchange, 502))
      return
    }
    const { host, port } = target
    const { way } = exchange.request
    const told = way ? { ...request, way: way.next() } : request
    exchange.worker.network.http(host, port, told, patience).onDone((outcome) => {
      if (outcome.ok) {
        answer.resolve(passedAnswer(exchange, outcome.value))
        return
      }
      const [text, status] = faults[outcome.fault]
      const where = `upstream: "${scheme}://${host}:${port}${request.path}"`
      exchange.logError(/name|again/.test(outcome.fault) ? `${host} ${text}` : `${text}, ${where}`)
      if (position + 1 < targets.length) ask(position + 1)
      else answer.resolve(statusPage(exchange, status))
    })
  }
  ask(0)
  return answer
}

/**
 * Returns the servers to try for a host or upstream name: first in round-robin order, then the
 * backup servers.
 */
function targetsOf(exchange: Exchange, authority: string, usualPort: number): readonly Target[] {
  const upstream = exchange.site.http.find(
    ({ name, args }) => name === 'upstream' && args[0] === authority,
  )
  if (!upstream) return [targetOf(authority, usualPort)]
  const servers = (upstream.block ?? []).filter(
    ({ name, args }) => name === 'server' && !args.includes('down'),
  )
  const usual = servers.filter(({ args }) => !args.includes('backup'))
  const weighted = usual.flatMap(({ args }) => {
    const weight = Number(
      /^weight=(\d+)$/.exec(args.find((arg) => arg.startsWith('weight=')) ?? '')?.[1] ?? 1,
    )
    return Array<Target>(Math.min(weight, 100)).fill(targetOf(args[0] as string, usualPort))
  })
  const { roundRobinCounters } = exchange.worker
  const turn = (roundRobinCounters.get(authority) ?? -1) + 1
  roundRobinCounters.set(authority, turn)
  const first = turn % Math.max(1, weighted.length)
  const backups = servers.filter(({ args }) => args.includes('backup'))
  const inTurn = [...weighted.slice(first), ...weighted.slice(0, first)]
  const all = [...inTurn, ...backups.map(({ args }) => targetOf(args[0] as string, usualPort))]
  return all.filter((target, i) => all.findIndex((other) => isSame(other, target)) === i)
}

function isSame(a: Target, b: Target): boolean {
  return a.host === b.host && a.port === b.port
}

function targetOf(authority: string, usualPort: number): Target {
  const [host = '', port] = authority.split(':')
  return { host, port: port ? Number(port) : usualPort }
}

/**
 * Builds the request to the upstream server. A path in `proxy_pass` replaces the location's prefix.
 */
function passedRequest(
  exchange: Exchange,
  authority: string,
  path: string | undefined,
  isSecure: boolean,
): HttpRequest {
  const { request, uri, args, location } = exchange
  const query = args === '' ? '' : `?${args}`
  const passed = path === undefined ? uri : path + uri.slice(location.length)
  const headers: { [name: string]: string } = { ...request.headers, host: authority }
  headers.connection = 'close'
  for (const { args: pair } of exchange.settings('proxy_set_header')) {
    const value = exchange.expand(pair[1] ?? '')
    const name = (pair[0] ?? '').toLowerCase()
    if (value === '') delete headers[name]
    else headers[name] = value.replace('$proxy_host', authority)
  }
  const plain = { method: request.method, path: passed + query, headers, body: request.body }
  return isSecure ? { ...plain, tls: authority } : plain
}

function passedAnswer(exchange: Exchange, answer: HttpResponse): HttpResponse {
  if (answer.status >= 400 && exchange.setting('proxy_intercept_errors')?.[0] === 'on') {
    return statusPage(exchange, answer.status)
  }
  const hidden = /^(server|date|connection|content-length|transfer-encoding)$/i
  const kept = Object.entries(answer.headers ?? {}).filter(([name]) => !hidden.test(name))
  return { status: answer.status, headers: Object.fromEntries(kept), body: answer.body }
}

function timeOf(text: string): number {
  const [, number = '60', unit = 's'] = /^(\d+)(ms|s|m|h)?$/.exec(text) ?? []
  const factor = { ms: 0.001, s: 1, m: 60, h: 3_600 }[unit] ?? 1
  return seconds(Number(number) * factor)
}
