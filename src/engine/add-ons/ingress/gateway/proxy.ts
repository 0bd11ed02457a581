import type {
  HTTPBackendRef,
  HTTPRouteFilter,
  HTTPRouteTimeouts,
} from '../../../api/generated/gateway-v1'
import { withPort } from '../../../api/networking/address-range'
import type { Certificate } from '../../../api/pki/certificate'
import type { ProcessEnv } from '../../../sim/process'
import type { Future, Task } from '../../../sim/task'
import { type Micros, minutes, seconds } from '../../../sim/time'
import { parseGoDuration } from '../../../std/go-duration'
import { accessTime, httpTime } from '../../../userland/images/servers/times'
import type { HttpRequest, HttpResponse, SocketNetwork } from '../../../userland/net/network'
import { type ProxyEndpoint, readyEndpoints } from '../endpoints'
import { forward, forwardableHeaders } from '../forward'
import type { HopBackend } from '../hop-recorder'
import { hostOf, matchesHostname } from '../host-names'
import { validateBackendRef } from './attach'
import { handshakeError, policiesFor } from './backend-tls'
import { applyRequestFilters, applyResponseFilters, corsHeaders, redirectResponse } from './filters'
import { GatewayHopRecorder } from './hop-recorder'
import {
  findMatch,
  isMisdirected,
  type ListenerRoutes,
  type RouteCandidate,
  selectListener,
} from './match'
import type { BackendTls, GatewaySnapshot } from './snapshot'

export interface GatewayProxyDeps {
  readonly env: ProcessEnv
  readonly network: SocketNetwork
  /** The proxy's own pod, as `namespace/name`. */
  readonly pod: string
  print(line: string): void
}

/** A request that arrived at a port of a Gateway. */
export interface GatewayRequest {
  /** The Gateway, as `namespace/name`. */
  readonly gateway: string
  readonly port: number
  readonly request: HttpRequest
  readonly from: string
}

/** The state of one request: the listener that it arrived on, and the attempts so far. */
interface RequestContext {
  readonly port: number
  readonly isSecure: boolean
  /** The endpoints tried so far, for the access log. */
  readonly triedEndpoints: string[]
  readonly recorder?: GatewayHopRecorder
}

const triesMax = 3
const connectTimeout: Micros = seconds(5)
const defaultRequestTimeout: Micros = seconds(15)
/** The timeout that stands for none. */
const unlimited: Micros = minutes(60 * 24 * 365)

const plainTextResponse = (status: number, text: string): HttpResponse => ({
  status,
  headers: { 'Content-Type': 'text/plain' },
  body: `${text}\n`,
})

/**
 * The data plane of the Gateway controller: proxies requests according to the routes attached to
 * each Gateway.
 */
export class GatewayProxy {
  /** The listeners and their route matches, by the Gateway's `namespace/name`. */
  listenerRoutes: ReadonlyMap<string, readonly ListenerRoutes[]> = new Map()
  snapshot: GatewaySnapshot | undefined
  readonly #deps: GatewayProxyDeps
  /** The round-robin counter of each Service. */
  readonly #roundRobin = new Map<string, number>()

  constructor(deps: GatewayProxyDeps) {
    this.#deps = deps
  }

  handle(incoming: GatewayRequest): Future<HttpResponse> {
    return this.#deps.env.spawn(this.#handle(incoming))
  }

  *#handle(incoming: GatewayRequest): Task<HttpResponse> {
    const { gateway, port, request, from } = incoming
    const { clock } = this.#deps.env
    const name = request.tls ?? hostOf(request.headers.host)
    const listeners = this.listenerRoutes.get(gateway) ?? []
    const routes = selectListener(listeners, port, name)
    const isSecure = routes?.listener.listener.protocol === 'HTTPS'
    const recorder = this.#recorderFor(incoming)
    if (!routes) recorder?.recordNoListener(port, 404)
    // Reject TLS on a port without an HTTPS listener, and plain HTTP on an HTTPS listener.
    if (isSecure !== (request.tls !== undefined)) {
      return request.tls === undefined && routes
        ? plainTextResponse(400, 'Client sent an HTTP request to an HTTPS server.')
        : plainTextResponse(404, 'no listener matches')
    }
    const startedAt = clock.monotonic()
    const isWrongListener = isSecure && isMisdirected(listeners, routes, request)
    const candidate = routes && !isWrongListener ? findMatch(routes, request) : undefined
    const unrouted = isWrongListener
      ? plainTextResponse(421, 'misdirected request')
      : plainTextResponse(404, 'no route matches')
    const triedEndpoints: string[] = []
    if (routes && !candidate) recorder?.recordNoRoute(unrouted.status)
    const response =
      candidate === undefined
        ? unrouted
        : yield* this.#applyRule(candidate, incoming, {
            port,
            isSecure,
            triedEndpoints,
            ...(recorder && { recorder }),
          })
    const route = candidate?.route.object.metadata
    const durationMs = Math.round((clock.monotonic() - startedAt) / 1_000)
    const { method, path, headers } = request
    const summary = `"${method} ${headers.host ?? ''}${path}" ${response.status} ${response.body.length} ${durationMs}ms`
    const routing = `gateway=${gateway} route=${route ? `${route.namespace}/${route.name}` : '-'}`
    const time = accessTime(clock.wall())
    this.#deps.print(
      `[${time}] ${from} ${summary} ${routing} upstream=${triedEndpoints.join(',') || '-'}`,
    )
    const body = method === 'HEAD' ? '' : response.body
    const responseHeaders: { [name: string]: string } = {
      Date: httpTime(clock.wall()),
      ...response.headers,
    }
    if (response.status !== 204) responseHeaders['Content-Length'] = String(response.body.length)
    const certificate = isSecure ? certificateFor(routes.listener.certificates, name) : undefined
    return {
      status: response.status,
      headers: responseHeaders,
      body,
      ...(certificate ? { certificate } : {}),
    }
  }

  #recorderFor({ gateway, request }: GatewayRequest): GatewayHopRecorder | undefined {
    const { trace } = request
    const { snapshot } = this
    if (!trace || !snapshot) return undefined
    const { env, pod } = this.#deps
    return new GatewayHopRecorder({ machine: env.self.machine, pod }, request, trace, {
      gateway,
      snapshot,
    })
  }

  *#applyRule(
    candidate: RouteCandidate,
    { request, from }: GatewayRequest,
    context: RequestContext,
  ): Task<HttpResponse> {
    const { recorder, triedEndpoints, ...listener } = context
    const respondDirectly = (response: HttpResponse) => {
      recorder?.recordMatch(candidate, undefined, { response })
      return { ...response, headers: applyResponseFilters(response.headers ?? {}, filters) }
    }
    const { backendRefs = [], timeouts } = candidate.rule
    const backend = this.#choose(backendRefs)
    const filters = [...(candidate.rule.filters ?? []), ...(backend?.filters ?? [])]
    const cors = filters.flatMap((filter) => filter.cors ?? [])[0]
    const corsResponseHeaders = cors ? corsHeaders(cors, request) : {}
    if (cors && request.method === 'OPTIONS' && request.headers.origin) {
      return respondDirectly({ status: 204, headers: corsResponseHeaders, body: '' })
    }
    const redirect = filters.find(({ requestRedirect }) => requestRedirect)?.requestRedirect
    if (redirect) return respondDirectly(redirectResponse(redirect, request, candidate, listener))
    if (filters.some(({ extensionRef }) => extensionRef))
      return respondDirectly(plainTextResponse(500, 'unknown filter'))
    if (!backend) return respondDirectly(plainTextResponse(500, 'no backend'))
    const service = `${backend.namespace ?? candidate.route.object.metadata.namespace}/${backend.name}`
    const target = this.#endpointsOf(candidate, backend)
    if (!target) {
      const error = this.snapshot && validateBackendRef(candidate.route, backend, this.snapshot)
      recorder?.recordMatch(candidate, service, {
        reason: error?.message ?? `Service ${service} has no such port`,
      })
      return plainTextResponse(500, 'invalid backend')
    }
    const tls = this.#tlsOf(candidate, backend)
    const invalid = tls?.verdicts.findLast(({ status }) => status === 'False')
    recorder?.recordMatch(candidate, service, invalid && { reason: invalid.message })
    if (invalid) return plainTextResponse(500, 'invalid BackendTLSPolicy')
    const upstream = { service, port: String(backend.port ?? ''), endpoints: target, tls }
    if (target.length === 0) {
      recorder?.recordAttempt(upstream)
      return plainTextResponse(503, 'no ready endpoint')
    }
    const upstreamRequest = applyRequestFilters(
      withForwardedHeaders(request, from, listener.isSecure),
      filters,
      candidate,
    )
    this.#mirror(filters, upstreamRequest, candidate)
    const timeout = timeoutOf(timeouts)
    const response = yield* this.#forwardWithRetries(
      upstream,
      withTls(upstreamRequest, tls),
      timeout,
      context,
    )
    const headers = { ...response.headers, ...corsResponseHeaders }
    return { ...response, headers: applyResponseFilters(headers, filters) }
  }

  *#forwardWithRetries(
    backend: HopBackend & { readonly tls: BackendTls | undefined },
    request: HttpRequest,
    read: Micros,
    { triedEndpoints, recorder }: RequestContext,
  ): Task<HttpResponse> {
    const { endpoints, tls } = backend
    const { network, env } = this.#deps
    const timeouts = { connect: Math.min(connectTimeout, read), read }
    for (let count = 0; ; count++) {
      const endpoint = endpoints[count % endpoints.length] as ProxyEndpoint
      triedEndpoints.push(withPort(endpoint.host, endpoint.port))
      const traced = recorder
        ? { ...request, trace: recorder.recordAttempt(backend, endpoint) }
        : request
      const outcome = yield* forward({ network, clock: env.clock }, endpoint, traced, timeouts)
      const tlsError = outcome.ok && tls && handshakeError(tls, outcome.value, env.clock.wall())
      if (tlsError) {
        recorder?.recordGiveUp(count + 1, 502, tlsError)
        return plainTextResponse(502, `upstream TLS error: ${tlsError}`)
      }
      if (outcome.ok) {
        const { status, headers, body } = outcome.value
        return { status, headers: forwardableHeaders(headers), body }
      }
      const status = outcome.fault === 'timeout' ? 504 : 502
      if (status === 502 && !outcome.wasSent && count + 1 < triesMax) continue
      recorder?.recordGiveUp(count + 1, status)
      return status === 504
        ? plainTextResponse(status, 'upstream request timeout')
        : plainTextResponse(status, `upstream connect error: ${outcome.fault}`)
    }
  }

  #tlsOf({ route }: RouteCandidate, backend: HTTPBackendRef): BackendTls | undefined {
    return this.snapshot && policiesFor(route, backend, this.snapshot)[0]
  }

  /** Picks a backend at random, by weight. Undefined if the total weight is zero. */
  #choose(all: readonly HTTPBackendRef[]): HTTPBackendRef | undefined {
    const total = all.reduce((sum, { weight = 1 }) => sum + weight, 0)
    if (total === 0) return undefined
    let remaining = all.length === 1 ? 0 : this.#deps.env.random.below(total)
    return all.find(({ weight = 1 }) => {
      remaining -= weight
      return remaining < 0
    })
  }

  /**
   * Returns a backend's ready endpoints, rotated for round-robin. Undefined if the reference is
   * invalid.
   */
  #endpointsOf(
    { route }: RouteCandidate,
    backend: HTTPBackendRef,
  ): readonly ProxyEndpoint[] | undefined {
    const { snapshot } = this
    if (!snapshot || validateBackendRef(route, backend, snapshot)) return undefined
    const key = `${backend.namespace ?? route.object.metadata.namespace}/${backend.name}`
    const port = snapshot
      .service(key)
      ?.spec?.ports?.find((servicePort) => servicePort.port === backend.port)
    if (!port) return undefined
    const endpoints = readyEndpoints(port, snapshot.slices(key))
    const turn = (this.#roundRobin.get(key) ?? -1) + 1
    this.#roundRobin.set(key, turn)
    const first = turn % (endpoints.length || 1)
    return [...endpoints.slice(first), ...endpoints.slice(0, first)]
  }

  /**
   * Sends a copy of the request to the backends of `RequestMirror` filters, and ignores their
   * responses.
   */
  #mirror(
    filters: readonly HTTPRouteFilter[],
    request: HttpRequest,
    candidate: RouteCandidate,
  ): void {
    for (const { requestMirror } of filters) {
      if (!requestMirror) continue
      const { backendRef, percent = 100, fraction } = requestMirror
      const [numerator, denominator] = fraction
        ? [fraction.numerator, fraction.denominator ?? 100]
        : [percent, 100]
      const [endpoint] = this.#endpointsOf(candidate, backendRef) ?? []
      if (!endpoint || this.#deps.env.random.below(denominator) >= numerator) continue
      // The copy has its own trace, because its failure isn't the client's.
      const copy = withTls({ ...request, trace: undefined }, this.#tlsOf(candidate, backendRef))
      this.#deps.network.http(endpoint.host, endpoint.port, copy, defaultRequestTimeout)
    }
  }
}

/** Returns how long the proxy waits for a backend's response. A timeout of `0s` means no limit. */
export function timeoutOf({ request, backendRequest }: HTTPRouteTimeouts = {}): Micros {
  const given = [request, backendRequest].flatMap((text) => {
    const parsed = text === undefined ? undefined : parseGoDuration(text)
    return typeof parsed === 'number' ? parsed || unlimited : []
  })
  return given.length > 0 ? Math.min(...given) : defaultRequestTimeout
}

const withTls = (request: HttpRequest, tls: BackendTls | undefined): HttpRequest =>
  tls ? { ...request, tls: tls.policy.spec.validation.hostname } : request

function certificateFor(all: readonly Certificate[], host: string): Certificate | undefined {
  return all.find(({ names }) => names.some((name) => matchesHostname(name, host))) ?? all[0]
}

function withForwardedHeaders(request: HttpRequest, from: string, isSecure: boolean): HttpRequest {
  const { connection: _, ...headers } = request.headers
  const before = headers['x-forwarded-for']
  const { method, path, body, chain } = request
  return {
    method,
    path,
    body,
    chain,
    headers: {
      ...headers,
      'x-forwarded-for': before ? `${before}, ${from}` : from,
      'x-forwarded-proto': isSecure ? 'https' : 'http',
    },
  }
}
