import type { Future } from '../../../sim/task'
import type { Micros } from '../../../sim/time'
import { type Errno, errorNumber, errorText } from '../../files/errno'
import type { UserFiles } from '../../files/file-system'
import type { HttpRequest, HttpResponse, SocketNetwork } from '../../net/network'
import { queryOf } from '../servers/http'
import { accessTime, isoTime } from '../servers/times'
import type { KeepaliveCache } from './keepalive'
import { MatchLimitError, prefixedPattern } from './pcre'
import type { Site, SiteServer } from './site'
import type { Directive } from './syntax'

type LogLevel = 'error' | 'crit' | 'alert'

/** The state of a running nginx that request handling needs. */
export interface NginxWorker {
  readonly version: string
  readonly hostname: string
  readonly pid: number
  /** The files, with the permissions of the `user` directive. A reload replaces them. */
  files: UserFiles
  readonly network: SocketNetwork
  now(): Micros
  logError(text: string, level: LogLevel): void
  /** The round-robin counter of each upstream, keyed by the upstream's name. */
  readonly roundRobinCounters: Map<string, number>
  /** The idle connections of each upstream, keyed by the upstream's name. A reload clears it. */
  readonly keepaliveCaches: Map<string, KeepaliveCache>
  /** The answers of each `resolver`, by name and resolver. A reload clears it. */
  readonly resolverCache: Map<
    string,
    { readonly addresses: readonly string[]; readonly expiresAt: Micros }
  >
  /** The number of requests that nginx has received. */
  requestCount: number
}

export type PendingResponse = HttpResponse | Future<HttpResponse>

/** The state of one request while nginx processes it: nginx's `ngx_http_request_t`. */
export class Exchange {
  readonly worker: NginxWorker
  readonly site: Site
  readonly server: SiteServer
  readonly request: HttpRequest
  readonly from: string
  readonly port: number
  /** The request's sequence number, which the error log shows as the connection number. */
  readonly number: number
  /** The request's current path (`$uri`), which rewrites change. */
  uri: string
  args: string
  /**
   * The directives of the blocks that apply to the request, from the outermost block to the
   * innermost.
   */
  scopes: readonly (readonly Directive[])[]
  /**
   * The prefix of the matched location. Empty if no location has matched, or if the location has a
   * modifier.
   */
  location = ''
  /**
   * The values of the variables that `set` has assigned or a `map` has computed, keyed by name
   * without the `$`.
   */
  readonly set = new Map<string, string>()
  /** The variables whose `map` is being evaluated. */
  readonly #evaluating = new Set<string>()

  constructor(
    worker: NginxWorker,
    site: Site,
    server: SiteServer,
    incoming: { request: HttpRequest; from: string; port: number },
  ) {
    this.worker = worker
    this.site = site
    this.server = server
    this.request = incoming.request
    this.from = incoming.from
    this.port = incoming.port
    this.number = ++worker.requestCount
    const [path = '/', ...query] = incoming.request.path.split('?')
    this.uri = decodePath(path)
    this.args = query.join('?')
    this.scopes = [site.http, server.directives]
  }

  /**
   * Returns a directive's arguments from the innermost block that has the directive. Undefined if
   * no block has it.
   */
  setting(name: string): readonly string[] | undefined {
    for (let i = this.scopes.length - 1; i >= 0; i--) {
      const scope = this.scopes[i] as readonly Directive[]
      for (let j = scope.length - 1; j >= 0; j--) {
        const directive = scope[j] as Directive
        if (directive.name === name) return directive.args
      }
    }
    return undefined
  }

  /** Returns every occurrence of a directive in the innermost block that has the directive. */
  settings(name: string): readonly Directive[] {
    for (let i = this.scopes.length - 1; i >= 0; i--) {
      const found = (this.scopes[i] as readonly Directive[]).filter((at) => at.name === name)
      if (found.length > 0) return found
    }
    return []
  }

  /** Expands the nginx variables in a string, written as `$name` or `${name}`. */
  expand(text: string): string {
    if (!text.includes('$')) return text
    return text.replace(/\$(?:\{(\w+)\}|(\w+))/g, (_, a: string, b: string) =>
      this.variable(a ?? b),
    )
  }

  variable(name: string): string {
    const userDefined = this.set.get(name) ?? this.#evaluateMap(name)
    if (userDefined !== undefined) return userDefined
    const { request, worker } = this
    if (name.startsWith('http_')) return request.headers[name.slice(5).replaceAll('_', '-')] ?? ''
    if (name.startsWith('arg_'))
      return queryOf({ ...request, path: `?${this.args}` }).get(name.slice(4)) ?? ''
    const host = request.headers.host ?? ''
    switch (name) {
      case 'args':
      case 'query_string':
        return this.args
      case 'is_args':
        return this.args === '' ? '' : '?'
      case 'uri':
      case 'document_uri':
        return this.uri
      case 'request_uri':
        return request.path
      case 'request':
        return `${request.method} ${request.path} HTTP/1.1`
      case 'request_method':
        return request.method
      case 'request_body':
        return request.body
      case 'host':
        return host.replace(/:\d+$/, '').toLowerCase() || (this.server.names[0] ?? '')
      case 'hostname':
        return worker.hostname
      case 'server_name':
        return this.server.names[0] ?? ''
      case 'server_port':
        return String(this.port)
      case 'server_addr':
        return worker.network.address
      case 'server_protocol':
        return 'HTTP/1.1'
      case 'scheme':
        return request.tls === undefined ? 'http' : 'https'
      case 'remote_addr':
        return this.from
      case 'remote_port':
        return String(32_768 + ((this.number * 2) % 28_232))
      case 'remote_user':
        return ''
      case 'proxy_add_x_forwarded_for': {
        const before = request.headers['x-forwarded-for']
        return before ? `${before}, ${this.from}` : this.from
      }
      case 'document_root':
        return this.setting('root')?.[0] ?? ''
      case 'request_filename':
        return `${this.setting('root')?.[0] ?? ''}${this.uri}`
      case 'nginx_version':
        return worker.version
      case 'pid':
        return String(worker.pid)
      case 'time_local':
        return accessTime(worker.now())
      case 'time_iso8601':
        return isoTime(worker.now(), 0).replace('.Z', '+00:00')
      case 'msec':
        return (worker.now() / 1_000_000).toFixed(3)
      case 'request_time':
        return '0.000'
      case 'request_id':
        return this.number.toString(16).padStart(32, '0')
      case 'connection':
        return String(this.number)
      default:
        return ''
    }
  }

  /**
   * Evaluates a variable that a block such as `map $http_host $backend { … }` defines. Undefined if
   * no `map` defines it.
   */
  #evaluateMap(name: string): string | undefined {
    const map = this.site.http.find((at) => at.name === 'map' && at.args[1] === `$${name}`)
    if (!map) return undefined
    if (this.#evaluating.has(name)) {
      this.logError(`cycle while evaluating variable "${name}"`)
      return ''
    }
    this.#evaluating.add(name)
    const value = this.expand(map.args[0] ?? '')
    const rows = map.block ?? []
    const row =
      rows.find((at) => at.name === value) ??
      rows.find((at) => this.#matchesRow(at, value)) ??
      rows.find((at) => at.name === 'default')
    const result = this.expand(row?.args[0] ?? '')
    this.#evaluating.delete(name)
    // nginx evaluates a map once for each request.
    if (!rows.some((at) => at.name === 'volatile')) this.set.set(name, result)
    return result
  }

  /**
   * Whether a value matches the regex of a `map` entry. If PCRE's match limit is exceeded, nginx
   * logs an alert and treats the entry as not matching.
   */
  #matchesRow({ name }: Directive, value: string): boolean {
    try {
      return prefixedPattern(name)?.exec(value) !== undefined
    } catch (error) {
      if (!(error instanceof MatchLimitError)) throw error
      this.logError(error.message, 'alert')
      return false
    }
  }

  logFileError(text: string, error: Errno, level?: LogLevel): void {
    this.logError(`${text} (${errorNumber(error)}: ${errorText(error)})`, level)
  }

  logError(text: string, level: LogLevel = 'error'): void {
    const { request, server } = this
    const details = [
      `client: ${this.from}`,
      `server: ${server.names[0] ?? ''}`,
      `request: "${request.method} ${request.path} HTTP/1.1"`,
    ]
    this.worker.logError(
      `*${this.number} ${text}, ${details.join(', ')}, host: "${request.headers.host ?? ''}"`,
      level,
    )
  }
}

function decodePath(path: string): string {
  if (!path.includes('%')) return path
  return (
    queryOf({
      method: 'GET',
      path: `?path=${path.replaceAll('+', '%2B').replaceAll('&', '%26')}`,
      headers: {},
      body: '',
    }).get('path') ?? path
  )
}
