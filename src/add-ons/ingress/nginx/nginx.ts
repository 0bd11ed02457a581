import { withPort } from '../../../api/machinery/address-range'
import type { ProcessEnv } from '../../../sim/process'
import type { Future, Task } from '../../../sim/task'
import { minutes, seconds } from '../../../sim/time'
import { MatchLimitError } from '../../../userland/images/nginx/pcre'
import { accessTime, httpTime, slashTime } from '../../../userland/images/servers/times'
import type {
  HttpRequest,
  HttpResponse,
  Network,
  NetworkError,
  NetworkResult,
} from '../../../userland/net/network'
import type { Endpoint } from '../endpoints'
import { forward, handedOn } from '../forward'
import { byHost, hostOf } from '../host-names'
import { Balancer, type Choice } from './balance'
import { corsHeaders, guard, page, type Visit } from './guards'
import { rewritten, routeOf } from './route'
import type { BasicAuth, Settings } from './settings'
import { everybody, fakeCertificate, type Location, type Server, type Site } from './site'
import { NginxTeller, type NginxTellerPlace } from './teller'

export interface NginxPlace {
  readonly env: ProcessEnv
  readonly network: Network
  print(line: string): void
  users(auth: BasicAuth): readonly string[] | undefined
  /** The options for recording hops of traced requests. */
  readonly told: NginxTellerPlace
}

/** The upstream attempts made for one request, for the access log. */
interface Tried {
  readonly endpoints: string[]
  readonly statuses: string[]
  alternative: string
  bytes: number
}

const triesMax = 3
const clientsMax = 4_096
const hsts = 'max-age=31536000; includeSubDomains'
const mayRetry = /^(GET|HEAD|PUT|DELETE|OPTIONS|TRACE)$/

/** nginx's error log message and HTTP status for each kind of upstream connection failure. */
const faults: { readonly [fault in NetworkError]: readonly [string, number] } = {
  refused: ['connect() failed (111: Connection refused) while connecting to upstream', 502],
  reset: [
    'upstream prematurely closed connection while reading response header from upstream',
    502,
  ],
  unreachable: ['connect() failed (113: Host is unreachable) while connecting to upstream', 502],
  timeout: ['upstream timed out (110: Operation timed out) while connecting to upstream', 504],
  name: ['no host found in upstream', 502],
  again: ['no host found in upstream', 502],
}

/**
 * The data plane of ingress-nginx: proxies requests according to the latest configuration from the
 * controller.
 */
export class Nginx {
  site: Site
  readonly #place: NginxPlace
  readonly #balancer: Balancer
  /**
   * Request counts for rate limiting in the current minute, by client address, host and location.
   */
  readonly #asked = new Map<string, { minute: number; count: number }>()
  #served = 0

  constructor(place: NginxPlace, site: Site) {
    this.#place = place
    this.site = site
    this.#balancer = new Balancer(place.env.random)
  }

  answer(visit: Visit): Future<HttpResponse> {
    return this.#place.env.spawn(this.#answer(visit))
  }

  *#answer(visit: Visit): Task<HttpResponse> {
    const { request, isSecure } = visit
    if (isSecure !== (request.tls !== undefined)) {
      // The HTTP port can't handle TLS, and plain HTTP on the HTTPS port gets nginx's 400 page.
      return isSecure ? page(400) : { status: 400, body: '' }
    }
    const { clock, random } = this.#place.env
    const began = clock.monotonic()
    const number = ++this.#served
    const id = Array.from({ length: 4 }, () => random.next32().toString(16).padStart(8, '0'))
    const tried: Tried = { endpoints: [], statuses: [], alternative: '', bytes: 0 }
    const { server, location, error } = routeOf(this.site, request)
    const { way } = request
    const teller = way && new NginxTeller(this.#place.told, request, way)
    if (isSecure) teller?.shown(server)
    const about = {
      visit,
      server,
      location,
      number,
      id: id.join(''),
      tried,
      host: server.host,
      ...(teller ? { teller } : {}),
    }
    let given: HttpResponse
    try {
      if (error) throw error
      given = yield* this.#given(about, server.certificate !== undefined)
    } catch (thrown) {
      if (!(thrown instanceof MatchLimitError)) throw thrown
      given = this.#internalError(about, thrown.message)
    }
    const body = request.method === 'HEAD' ? '' : given.body
    if (!(server.host === everybody && location.isDefault)) {
      this.#log(about, { ...given, body }, clock.monotonic() - began)
    }
    return this.#dressed(visit, location.settings, { ...given, body })
  }

  *#given(about: About, hasTls: boolean): Task<HttpResponse> {
    const { visit, location, server, teller } = about
    const { request } = visit
    const host = hostOf(request.headers.host)
    const moved = this.site.moved.get(host)
    if (moved) {
      const scheme = visit.isSecure ? 'https' : 'http'
      const answer = page(308, { Location: `${scheme}://${moved}${request.path}` })
      const target = this.site.servers.get(moved) ?? server
      const own = target.locations.find(({ ingress }) => ingress !== undefined)
      teller?.located(target, own ?? location, undefined, answer)
      return answer
    }
    if (about.host === everybody && /^\/healthz(\?|$)/.test(request.path)) return page(200)
    const upstream = this.site.upstreams.get(location.upstream ?? '')
    const isEmpty = upstream?.endpoints.length === 0 && !upstream.alternative
    const stopped = guard(visit, {
      settings: location.settings,
      hasTls: hasTls && about.host !== everybody,
      isEmpty,
      users: (auth) => this.#place.users(auth),
      mayAsk: (most) => this.#mayAsk(`${visit.from} ${about.host}${location.path}`, most),
    })
    const isLost = isEmpty && stopped?.status === 503
    teller?.located(server, location, upstream, isLost ? undefined : stopped)
    if (isLost && !upstream.missing) teller?.try(upstream)
    if (stopped) return stopped
    if (!upstream) return page(404)
    const wall = Math.floor(this.#place.env.clock.wall() / 1_000) / 1_000
    const choice = this.#balancer.choose(this.site.upstreams, upstream, request, wall)
    if (choice.upstream !== upstream) about.tried.alternative = choice.upstream.name
    if (choice.endpoints.length === 0) {
      teller?.try(choice.upstream)
      return page(503)
    }
    const answer = yield* this.#pass(about, choice)
    const { affinity } = choice.upstream
    if (!affinity || choice.cookie === undefined) return answer
    const isOnlyTls = affinity.secure ?? visit.isSecure
    const cookie = [
      `${affinity.cookie}=${choice.cookie}`,
      `Path=${affinity.path ?? location.rulePath}`,
      ...affinity.attributes,
      ...(isOnlyTls ? ['Secure'] : []),
      'HttpOnly',
    ]
    return { ...answer, headers: { 'Set-Cookie': cookie.join('; '), ...answer.headers } }
  }

  /**
   * Proxies a request, and retries on the next endpoint after a connection failure, like nginx's
   * `proxy_next_upstream`.
   */
  *#pass(about: About, { upstream, endpoints }: Choice): Task<HttpResponse> {
    const { visit, location, tried, teller } = about
    const { settings } = location
    const request = passed(about)
    const patience = {
      connect: seconds(settings.connectTimeoutSeconds),
      read: seconds(settings.readTimeoutSeconds),
    }
    const { network, env } = this.#place
    for (let count = 0; ; count++) {
      const endpoint = endpoints[count % endpoints.length] as Endpoint
      tried.endpoints.push(withPort(endpoint.host, endpoint.port))
      const told = teller ? { ...request, way: teller.try(upstream, endpoint) } : request
      const sent = yield* forward({ network, clock: env.clock }, endpoint, told, patience)
      const outcome = withoutTls(sent, request)
      if (outcome.ok) {
        const { status, headers, body } = outcome.value
        tried.statuses.push(String(status))
        tried.bytes = body.length
        const isHidden = (name: string) => /^(server|x-pad|x-accel-.*)$/i.test(name)
        return { status, headers: handedOn(headers, isHidden), body }
      }
      const [text, status] = faults[outcome.fault]
      tried.statuses.push(String(status))
      this.#complain(about, text, endpoint)
      const isSafe = outcome.fault !== 'reset' || mayRetry.test(visit.request.method)
      if (!isSafe || count + 1 === triesMax) {
        teller?.gaveUp(count + 1, status)
        return page(status)
      }
    }
  }

  #mayAsk(client: string, most: number): boolean {
    const minute = Math.floor(this.#place.env.clock.monotonic() / minutes(1))
    const seen = this.#asked.get(client)
    if (seen?.minute === minute) return ++seen.count <= most * 5
    if (this.#asked.size >= clientsMax) this.#asked.clear()
    this.#asked.set(client, { minute, count: 1 })
    return true
  }

  #dressed({ request, isSecure }: Visit, { cors }: Settings, answer: HttpResponse): HttpResponse {
    const { status, headers = {}, body } = answer
    const hasLength = status !== 204 && status !== 304
    const own: { [name: string]: string } = {
      Date: httpTime(this.#place.env.clock.wall()),
      ...headers,
      ...(hasLength ? { 'Content-Length': `${body.length}` } : {}),
      Connection: 'keep-alive',
      ...(cors ? corsHeaders(cors, request) : {}),
      ...(isSecure ? { 'Strict-Transport-Security': hsts } : {}),
    }
    if (!isSecure) return { status, headers: own, body }
    const server = byHost(this.site.servers, hostOf(request.tls))
    return { status, headers: own, body, certificate: server?.certificate ?? fakeCertificate }
  }

  #log({ visit, location, id, tried }: About, given: HttpResponse, took: number): void {
    const { request, from } = visit
    const { method, path, headers, body } = request
    const time = accessTime(this.#place.env.clock.wall())
    const secondsTaken = (took / 1_000_000).toFixed(3)
    const lines = [`${method} ${path} HTTP/1.1`, ...Object.entries(headers).map(([a, b]) => a + b)]
    const length = lines.reduce((sum, line) => sum + line.length + 4, body.length)
    const wasAsked = tried.endpoints.length > 0
    const user = /^Basic\s+/i.test(headers.authorization ?? '') ? 'user' : '-'
    const parts = [
      `${from} - ${location.settings.auth ? user : '-'} [${time}] "${method} ${path} HTTP/1.1"`,
      `${given.status} ${given.body.length}`,
      `"${headers.referer ?? '-'}" "${headers['user-agent'] ?? '-'}" ${length} ${secondsTaken}`,
      `[${location.upstream ?? 'upstream-default-backend'}] [${tried.alternative}]`,
      wasAsked ? `${tried.endpoints.join(', ')} ${tried.bytes} ${secondsTaken}` : '- - -',
      `${wasAsked ? tried.statuses.join(', ') : '-'} ${id}`,
    ]
    this.#place.print(parts.join(' '))
  }

  #internalError(about: About, message: string): HttpResponse {
    this.#complain(about, message, undefined, 'alert')
    return page(500)
  }

  /** Writes a line to nginx's error log. `to` is undefined if no endpoint was chosen. */
  #complain(about: About, text: string, to: Endpoint | undefined, level = 'error'): void {
    const { visit, number, host, location } = about
    const { request, from } = visit
    const scheme = location.settings.protocol === 'HTTPS' ? 'https' : 'http'
    const context = [
      `client: ${from}`,
      `server: ${host}`,
      `request: "${request.method} ${request.path} HTTP/1.1"`,
      ...(to ? [`upstream: "${scheme}://${withPort(to.host, to.port)}${request.path}"`] : []),
      `host: "${request.headers.host ?? ''}"`,
    ]
    const time = slashTime(this.#place.env.clock.wall())
    this.#place.print(`${time} [${level}] 28#28: *${number} ${text}, ${context.join(', ')}`)
  }
}

interface About {
  readonly visit: Visit
  readonly server: Server
  readonly teller?: NginxTeller
  readonly location: Location
  /** The `server_name` of the server that handles the request. */
  readonly host: string
  readonly number: number
  readonly id: string
  readonly tried: Tried
}

/**
 * Builds the request that is sent to the endpoint, with the rewritten path and the `X-Forwarded-*`
 * headers.
 */
function passed({ visit, location, id }: About): HttpRequest {
  const { request, from, isSecure } = visit
  const { settings } = location
  const { connection: _, ...headers } = request.headers
  const scheme = isSecure ? 'https' : 'http'
  const host = headers.host ?? ''
  const plain = {
    method: request.method,
    path: rewritten(location, request),
    headers: {
      ...headers,
      host: settings.upstreamHost || host,
      'x-request-id': headers['x-request-id'] ?? id,
      'x-real-ip': from,
      'x-forwarded-for': from,
      'x-forwarded-host': host,
      'x-forwarded-port': isSecure ? '443' : '80',
      'x-forwarded-proto': scheme,
      'x-forwarded-scheme': scheme,
      'x-scheme': scheme,
      ...(settings.forwardedPrefix ? { 'x-forwarded-prefix': settings.forwardedPrefix } : {}),
    },
    body: request.body,
    chain: request.chain,
  }
  const isTls = /^(HTTPS|GRPCS)$/.test(settings.protocol)
  return isTls || (settings.protocol === 'AUTO_HTTP' && isSecure)
    ? { ...plain, tls: hostOf(host) }
    : plain
}

/**
 * Treats a response without a certificate to a TLS request as a failed handshake, that is, a
 * connection reset.
 */
function withoutTls(
  outcome: NetworkResult<HttpResponse>,
  { tls }: HttpRequest,
): NetworkResult<HttpResponse> {
  const isBroken = outcome.ok && tls !== undefined && !outcome.value.certificate
  return isBroken ? { ok: false, fault: 'reset' } : outcome
}
