import { withPort } from '../../../api/networking/address-range'
import type { ProcessEnv } from '../../../sim/process'
import type { Future, Task } from '../../../sim/task'
import { type Micros, seconds } from '../../../sim/time'
import { MatchLimitError } from '../../../userland/images/nginx/pcre'
import { accessTime, httpTime, slashTime } from '../../../userland/images/servers/times'
import type {
  HttpRequest,
  HttpResponse,
  NetworkError,
  SocketNetwork,
} from '../../../userland/net/network'
import type { ProxyEndpoint } from '../endpoints'
import { type ForwardResult, forward, forwardableHeaders } from '../forward'
import { hostOf, lookupByHost } from '../host-names'
import { type BalancerChoice, RoundRobin } from './balance'
import {
  defaultServerName,
  defaultUpstreamName,
  type Location,
  type NginxConfig,
  type VirtualHost,
} from './config'
import {
  forwardedHeaders,
  type IncomingRequest,
  isInRanges,
  type NginxRequest,
  withClient,
} from './forwarded'
import { corsHeaders, credentialsOf, guard, plainHttpPage, statusPage } from './guards'
import { NginxHopRecorder, type NginxRecorderOptions } from './hop-recorder'
import { type LimitKey, RateLimiter } from './rate-limit'
import { rewritePath, routeOf } from './route'
import type { Affinity, BasicAuth, IngressSettings } from './settings'

export interface NginxDeps {
  readonly env: ProcessEnv
  readonly network: SocketNetwork
  print(line: string): void
  users(auth: BasicAuth): readonly string[] | undefined
  /** The options for recording nginx's routing decisions in request traces. */
  readonly recorderOptions: NginxRecorderOptions
}

/** The upstream attempts made for one request, for the access log. */
interface UpstreamAttempts {
  readonly endpoints: string[]
  readonly statuses: string[]
  alternative: string
  bytes: number
}

/** The bound on `proxy-next-upstream-tries`, which keeps a request's work finite. */
const triesLimit = 100
const hsts = 'max-age=31536000; includeSubDomains'
const nonIdempotentMethods = /^(POST|LOCK|PATCH)$/
const handshakeMessage =
  'SSL_do_handshake() failed (SSL: error:0A00010B:SSL routines::wrong version number) while SSL handshaking to upstream'
const readTimeoutMessage =
  'upstream timed out (110: Operation timed out) while reading response header from upstream'

/** nginx's error log message and HTTP status for each kind of upstream connection failure. */
const upstreamErrors: { readonly [fault in NetworkError]: readonly [string, number] } = {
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
  config: NginxConfig
  readonly #deps: NginxDeps
  readonly #balancer: RoundRobin
  readonly #limiter = new RateLimiter()
  #served = 0

  constructor(deps: NginxDeps, config: NginxConfig) {
    this.#deps = deps
    this.config = config
    this.#balancer = new RoundRobin(deps.env.random)
  }

  handle(connection: IncomingRequest): Future<HttpResponse> {
    return this.#deps.env.spawn(this.#handle(withClient(connection, this.config.options)))
  }

  *#handle(incoming: NginxRequest): Task<HttpResponse> {
    const { request, isSecure } = incoming
    if (isSecure !== (request.tls !== undefined)) {
      // The HTTP port can't handle TLS, and plain HTTP on the HTTPS port gets nginx's 400 page.
      return isSecure ? plainHttpPage() : { status: 400, body: '' }
    }
    const { clock, random } = this.#deps.env
    const startedAt = clock.monotonic()
    const number = ++this.#served
    const id = Array.from({ length: 4 }, () => random.next32().toString(16).padStart(8, '0'))
    const attempts: UpstreamAttempts = { endpoints: [], statuses: [], alternative: '', bytes: 0 }
    const { server, location, error, lacksSlash } = routeOf(this.config, request)
    const { trace } = request
    const recorder = trace && new NginxHopRecorder(this.#deps.recorderOptions, request, trace)
    if (isSecure) recorder?.recordCertificate(server)
    const context: RequestContext = {
      incoming,
      server,
      location,
      number,
      id: id.join(''),
      attempts,
      host: server.host,
      ...(recorder ? { recorder } : {}),
    }
    let response: HttpResponse
    try {
      if (error) throw error
      response = lacksSlash
        ? redirectToSlash(context)
        : yield* this.#respond(context, server.certificate !== undefined)
    } catch (thrown) {
      if (!(thrown instanceof MatchLimitError)) throw thrown
      response = this.#internalError(context, thrown.message)
    }
    if (context.admitted) this.#limiter.release(context.admitted)
    const body = request.method === 'HEAD' ? '' : response.body
    if (!(server.host === defaultServerName && location.isDefault)) {
      this.#logAccess(context, { ...response, body }, clock.monotonic() - startedAt)
    }
    return this.#finishResponse(incoming, location.settings, { ...response, body })
  }

  *#respond(context: RequestContext, hasTls: boolean): Task<HttpResponse> {
    const { incoming, location, server, recorder } = context
    const { request } = incoming
    const host = hostOf(request.headers.host)
    const redirectHost = this.config.wwwRedirects.get(host)
    if (redirectHost) {
      const scheme = incoming.isSecure ? 'https' : 'http'
      const response = statusPage(308, { Location: `${scheme}://${redirectHost}${request.path}` })
      const target = this.config.servers.get(redirectHost) ?? server
      const ingressLocation = target.locations.find(({ ingress }) => ingress !== undefined)
      recorder?.recordLocation(target, ingressLocation ?? location, undefined, response)
      return response
    }
    if (context.host === defaultServerName && /^\/healthz(\?|$)/.test(request.path))
      return statusPage(200)
    const upstream = this.config.upstreams.get(location.upstream ?? defaultUpstreamName)
    const hasNoEndpoints = upstream?.endpoints.length === 0 && !upstream.alternative
    const guardResponse = guard(incoming, {
      settings: location.settings,
      hasTls: hasTls && context.host !== defaultServerName,
      hasNoEndpoints,
      users: (auth) => this.#deps.users(auth),
      checkLimits: () => this.#checkLimits(context),
    })
    const isUnavailable = hasNoEndpoints && guardResponse?.status === 503
    recorder?.recordLocation(server, location, upstream, isUnavailable ? undefined : guardResponse)
    if (isUnavailable && !upstream.missing) recorder?.recordAttempt(upstream)
    if (guardResponse) return guardResponse
    if (!upstream) return statusPage(404)
    const unixSeconds = Math.floor(this.#deps.env.clock.wall() / 1_000) / 1_000
    const choice = this.#balancer.choose(this.config.upstreams, upstream, incoming, unixSeconds)
    if (choice.upstream !== upstream) context.attempts.alternative = choice.upstream.name
    if (choice.endpoints.length === 0) {
      recorder?.recordAttempt(choice.upstream)
      return statusPage(503)
    }
    const response = yield* this.#proxy(context, choice)
    const { affinity } = choice.upstream
    if (!affinity || choice.cookie === undefined) return response
    const cookie = affinityCookie(affinity, context, {
      value: choice.cookie,
      now: this.#deps.env.clock.wall(),
    })
    return { ...response, headers: { 'Set-Cookie': cookie, ...response.headers } }
  }

  /**
   * Proxies a request, and retries on the next endpoint after a connection failure, like nginx's
   * `proxy_next_upstream`.
   */
  *#proxy(context: RequestContext, { upstream, endpoints }: BalancerChoice): Task<HttpResponse> {
    const { incoming, location, attempts, recorder } = context
    const { settings } = location
    const request = upstreamRequest(context)
    const timeouts = {
      connect: seconds(settings.connectTimeoutSeconds),
      read: seconds(settings.readTimeoutSeconds),
    }
    const { network, env } = this.#deps
    const triesMax = Math.min(settings.triesMax || endpoints.length, triesLimit)
    for (let count = 0; ; count++) {
      const endpoint = endpoints[count % endpoints.length] as ProxyEndpoint
      attempts.endpoints.push(withPort(endpoint.host, endpoint.port))
      const traced = recorder
        ? { ...request, trace: recorder.recordAttempt(upstream, endpoint) }
        : request
      const sent = yield* forward({ network, clock: env.clock }, endpoint, traced, timeouts)
      const outcome = checkTlsHandshake(sent, request)
      if (outcome.ok) {
        const { status, headers, body } = outcome.value
        attempts.statuses.push(String(status))
        attempts.bytes = body.length
        const isHidden = (name: string) => /^(server|x-pad|x-accel-.*)$/i.test(name)
        return { status, headers: forwardableHeaders(headers, isHidden), body }
      }
      const [text, status] = upstreamErrors[outcome.fault]
      attempts.statuses.push(String(status))
      const isSlow = outcome.wasSent && outcome.fault === 'timeout'
      const message = sent.ok ? handshakeMessage : isSlow ? readTimeoutMessage : text
      this.#logError(context, message, endpoint)
      const isSafe = !outcome.wasSent || !nonIdempotentMethods.test(incoming.request.method)
      if (!isSafe || count + 1 === triesMax) {
        recorder?.recordGiveUp(count + 1, status)
        return statusPage(status)
      }
    }
  }

  /** Applies the `limit-*` annotations. Returns nginx's response if the request exceeds a limit. */
  #checkLimits(context: RequestContext): HttpResponse | undefined {
    const { incoming, location } = context
    const { limits } = location.settings
    const isLimited = limits.perSecond > 0 || limits.perMinute > 0 || limits.connections > 0
    if (!isLimited || isInRanges(limits.exempt, incoming.client)) return undefined
    const key = { zone: location.ingress?.replace('/', '_') ?? '', client: incoming.client }
    const error = this.#limiter.admit(key, limits, this.#deps.env.clock.monotonic())
    if (!error) {
      context.admitted = key
      return undefined
    }
    this.#logError(context, error.message, undefined)
    const name = error.module === 'req' ? 'limit-req-status-code' : 'limit-conn-status-code'
    const status = Number(this.config.options[name])
    return statusPage(status >= 400 && status < 600 ? status : 503)
  }

  #finishResponse(
    { request, isSecure }: NginxRequest,
    { cors }: IngressSettings,
    response: HttpResponse,
  ): HttpResponse {
    const { status, headers = {}, body } = response
    const hasLength = status !== 204 && status !== 304
    const responseHeaders: { [name: string]: string } = {
      Date: httpTime(this.#deps.env.clock.wall()),
      ...headers,
      ...(hasLength ? { 'Content-Length': `${body.length}` } : {}),
      Connection: 'keep-alive',
      ...(cors ? corsHeaders(cors, request) : {}),
      ...(isSecure ? { 'Strict-Transport-Security': hsts } : {}),
    }
    if (!isSecure) return { status, headers: responseHeaders, body }
    const server = lookupByHost(this.config.servers, hostOf(request.tls))
    return {
      status,
      headers: responseHeaders,
      body,
      certificate: server?.certificate ?? this.config.defaultCertificate,
    }
  }

  #logAccess(
    { incoming, location, id, attempts }: RequestContext,
    response: HttpResponse,
    duration: number,
  ): void {
    const { request, client } = incoming
    const { method, path, headers, body } = request
    const time = accessTime(this.#deps.env.clock.wall())
    const secondsTaken = (duration / 1_000_000).toFixed(3)
    const lines = [`${method} ${path} HTTP/1.1`, ...Object.entries(headers).map(([a, b]) => a + b)]
    const length = lines.reduce((sum, line) => sum + line.length + 4, body.length)
    const wasProxied = attempts.endpoints.length > 0
    const parts = [
      `${client} - ${credentialsOf(request).user || '-'} [${time}] "${method} ${path} HTTP/1.1"`,
      `${response.status} ${response.body.length}`,
      `"${headers.referer ?? '-'}" "${headers['user-agent'] ?? '-'}" ${length} ${secondsTaken}`,
      `[${location.upstream ?? defaultUpstreamName}] [${attempts.alternative}]`,
      wasProxied ? `${attempts.endpoints.join(', ')} ${attempts.bytes} ${secondsTaken}` : '- - -',
      `${wasProxied ? attempts.statuses.join(', ') : '-'} ${id}`,
    ]
    this.#deps.print(parts.join(' '))
  }

  #internalError(context: RequestContext, message: string): HttpResponse {
    this.#logError(context, message, undefined, 'alert')
    return statusPage(500)
  }

  /** Writes a line to nginx's error log. `to` is undefined if no endpoint was chosen. */
  #logError(
    context: RequestContext,
    text: string,
    to: ProxyEndpoint | undefined,
    level = 'error',
  ): void {
    const { incoming, number, host, location } = context
    const { request, client } = incoming
    const scheme = location.settings.protocol === 'HTTPS' ? 'https' : 'http'
    const details = [
      `client: ${client}`,
      `server: ${host}`,
      `request: "${request.method} ${request.path} HTTP/1.1"`,
      ...(to ? [`upstream: "${scheme}://${withPort(to.host, to.port)}${request.path}"`] : []),
      `host: "${request.headers.host ?? ''}"`,
    ]
    const time = slashTime(this.#deps.env.clock.wall())
    this.#deps.print(`${time} [${level}] 28#28: *${number} ${text}, ${details.join(', ')}`)
  }
}

interface RequestContext {
  readonly incoming: NginxRequest
  readonly server: VirtualHost
  readonly recorder?: NginxHopRecorder
  readonly location: Location
  /** The `server_name` of the server that handles the request. */
  readonly host: string
  readonly number: number
  readonly id: string
  readonly attempts: UpstreamAttempts
  /** The client's key in the rate limiter. Undefined unless the request counts against a limit. */
  admitted?: LimitKey
}

/** Responds to `/cup` with a redirect to the location `/cup/`. */
function redirectToSlash({ incoming, server, location, recorder }: RequestContext): HttpResponse {
  const { request, isSecure } = incoming
  const path = request.path.replace(/\?|$/, '/$&')
  const url = `${isSecure ? 'https' : 'http'}://${hostOf(request.headers.host)}${path}`
  const response = statusPage(301, { Location: url })
  recorder?.recordLocation(server, location, undefined, response)
  return response
}

/**
 * Builds the request that is sent to the endpoint, with the rewritten path and the `X-Forwarded-*`
 * headers.
 */
function upstreamRequest({ incoming, location, id }: RequestContext): HttpRequest {
  const { request, authority, isSecure } = incoming
  const { settings } = location
  const { connection: _, proxy: __, authorization, ...headers } = request.headers
  const plain = {
    method: request.method,
    path: rewritePath(location, request),
    headers: {
      ...headers,
      ...(authorization && !settings.auth ? { authorization } : {}),
      host: settings.upstreamHost || authority,
      'x-request-id': headers['x-request-id'] ?? id,
      ...forwardedHeaders(incoming),
      ...(settings.forwardedPrefix ? { 'x-forwarded-prefix': settings.forwardedPrefix } : {}),
    },
    body: request.body,
    chain: request.chain,
  }
  const isTls = /^(HTTPS|GRPCS)$/.test(settings.protocol)
  return isTls || (settings.protocol === 'AUTO_HTTP' && isSecure)
    ? { ...plain, tls: hostOf(authority) }
    : plain
}

/**
 * Treats a response without a certificate to a TLS request as a failed handshake, that is, a
 * connection reset.
 */
function checkTlsHandshake(outcome: ForwardResult, { tls }: HttpRequest): ForwardResult {
  const handshakeFailed = outcome.ok && tls !== undefined && !outcome.value.certificate
  return handshakeFailed ? { ok: false, fault: 'reset', wasSent: false } : outcome
}

/** Returns the `Set-Cookie` header that starts a session. */
function affinityCookie(
  { cookie, path, attributes, expiresSeconds, secure }: Affinity,
  { incoming, location }: RequestContext,
  { value, now }: { readonly value: string; readonly now: Micros },
): string {
  return [
    `${cookie}=${value}`,
    ...(expiresSeconds > 0 ? [`Expires=${httpTime(now + seconds(expiresSeconds))}`] : []),
    `Path=${path ?? location.rulePath}`,
    ...attributes,
    ...((secure ?? incoming.isSecure) ? ['Secure'] : []),
    'HttpOnly',
  ].join('; ')
}
