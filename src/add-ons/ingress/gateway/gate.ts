import type { HTTPBackendRef, HTTPRouteFilter } from '../../../api/generated/gateway-v1'
import { withPort } from '../../../api/machinery/address-range'
import { parseGoDuration } from '../../../api/machinery/go-duration'
import type { ProcessEnv } from '../../../sim/process'
import type { Future, Task } from '../../../sim/task'
import { type Micros, seconds } from '../../../sim/time'
import { accessTime, httpTime } from '../../../userland/images/servers/times'
import type { Certificate, HttpRequest, HttpResponse, Network } from '../../../userland/net/network'
import { type Endpoint, readyEndpoints } from '../endpoints'
import { forward, handedOn } from '../forward'
import { hostOf, isNameFor } from '../host-names'
import type { Backend } from '../teller'
import { backendFault } from './attach'
import { changedHeaders, corsHeaders, filtered, redirected } from './filters'
import { type Candidate, type Door, doorFor, findMatch } from './match'
import { GatewayTeller } from './teller'
import type { World } from './world'

export interface GatePlace {
  readonly env: ProcessEnv
  readonly network: Network
  /** The proxy's own pod, as `namespace/name`. */
  readonly pod: string
  print(line: string): void
}

/** A request that arrived at a port of a Gateway. */
export interface Visit {
  /** The Gateway, as `namespace/name`. */
  readonly gateway: string
  readonly port: number
  readonly request: HttpRequest
  readonly from: string
}

/** The state of one request: the listener that it arrived on, and the attempts so far. */
interface About {
  readonly port: number
  readonly isSecure: boolean
  /** The endpoints tried so far, for the access log. */
  readonly sent: string[]
  readonly teller?: GatewayTeller
}

const triesMax = 3
const connectPatience: Micros = seconds(5)
const usualPatience: Micros = seconds(15)

const plain = (status: number, text: string): HttpResponse => ({
  status,
  headers: { 'Content-Type': 'text/plain' },
  body: `${text}\n`,
})

/**
 * The data plane of the Gateway controller: proxies requests according to the routes attached to
 * each Gateway.
 */
export class Gate {
  /** The listeners and their route matches, by the Gateway's `namespace/name`. */
  doors: ReadonlyMap<string, readonly Door[]> = new Map()
  world: World | undefined
  readonly #place: GatePlace
  /** The round-robin counter of each Service. */
  readonly #turns = new Map<string, number>()

  constructor(place: GatePlace) {
    this.#place = place
  }

  answer(visit: Visit): Future<HttpResponse> {
    return this.#place.env.spawn(this.#answer(visit))
  }

  *#answer(visit: Visit): Task<HttpResponse> {
    const { gateway, port, request, from } = visit
    const { clock } = this.#place.env
    const name = request.tls ?? hostOf(request.headers.host)
    const door = doorFor(this.doors.get(gateway) ?? [], port, name)
    const isSecure = door?.listener.listener.protocol === 'HTTPS'
    const teller = this.#tellerOf(visit)
    if (!door) teller?.unheard(port, 404)
    // Reject TLS on a port without an HTTPS listener, and plain HTTP on an HTTPS listener.
    if (isSecure !== (request.tls !== undefined)) {
      return request.tls === undefined && door
        ? plain(400, 'Client sent an HTTP request to an HTTPS server.')
        : plain(404, 'no listener matches')
    }
    const began = clock.monotonic()
    const candidate = door && findMatch(door, request)
    const sent: string[] = []
    if (door && !candidate) teller?.unmatched(404)
    const given =
      candidate === undefined
        ? plain(404, 'no route matches')
        : yield* this.#byRoute(candidate, visit, {
            port,
            isSecure,
            sent,
            ...(teller && { teller }),
          })
    const route = candidate?.route.object.metadata
    const took = Math.round((clock.monotonic() - began) / 1_000)
    const { method, path, headers } = request
    const what = `"${method} ${headers.host ?? ''}${path}" ${given.status} ${given.body.length} ${took}ms`
    const by = `gateway=${gateway} route=${route ? `${route.namespace}/${route.name}` : '-'}`
    const time = accessTime(clock.wall())
    this.#place.print(`[${time}] ${from} ${what} ${by} upstream=${sent.join(',') || '-'}`)
    const body = method === 'HEAD' ? '' : given.body
    const own: { [name: string]: string } = { Date: httpTime(clock.wall()), ...given.headers }
    if (given.status !== 204) own['Content-Length'] = String(given.body.length)
    const certificate = isSecure ? certificateFor(door.listener.certificates, name) : undefined
    return { status: given.status, headers: own, body, ...(certificate ? { certificate } : {}) }
  }

  #tellerOf({ gateway, request }: Visit): GatewayTeller | undefined {
    const { way } = request
    const { world } = this
    if (!way || !world) return undefined
    const { env, pod } = this.#place
    return new GatewayTeller({ machine: env.self.machine, pod }, request, way, { gateway, world })
  }

  *#byRoute(candidate: Candidate, { request, from }: Visit, about: About): Task<HttpResponse> {
    const { teller, sent, ...listener } = about
    const said = (answer: HttpResponse) => {
      teller?.matched(candidate, undefined, { answer })
      return answer
    }
    const { filters = [], backendRefs = [], timeouts } = candidate.rule
    const cors = filters.flatMap((filter) => filter.cors ?? [])[0]
    const shared = cors ? corsHeaders(cors, request) : {}
    if (cors && request.method === 'OPTIONS' && request.headers.origin) {
      return said({ status: 204, headers: shared, body: '' })
    }
    const redirect = filters.find(({ requestRedirect }) => requestRedirect)?.requestRedirect
    if (redirect) return said(redirected(redirect, request, candidate, listener))
    if (filters.some(({ extensionRef }) => extensionRef)) return said(plain(500, 'unknown filter'))
    const backend = this.#choose(backendRefs)
    if (!backend) return said(plain(500, 'no backend'))
    const service = `${backend.namespace ?? candidate.route.object.metadata.namespace}/${backend.name}`
    const target = this.#endpointsOf(candidate, backend)
    if (!target) {
      const fault = this.world && backendFault(candidate.route, backend, this.world)
      teller?.matched(candidate, service, {
        reason: fault?.message ?? `Service ${service} has no such port`,
      })
      return plain(500, 'invalid backend')
    }
    teller?.matched(candidate, service)
    const asked = { service, port: String(backend.port ?? ''), endpoints: target }
    if (target.length === 0) {
      teller?.try(asked)
      return plain(503, 'no ready endpoint')
    }
    const all = [...filters, ...(backend.filters ?? [])]
    const passed = filtered(forwarded(request, from, listener.isSecure), all, candidate)
    this.#mirror(all, passed, candidate)
    const patience = patienceOf(timeouts?.request ?? timeouts?.backendRequest)
    const answer = yield* this.#ask(asked, passed, patience, about)
    let headers: { readonly [name: string]: string } = { ...answer.headers, ...shared }
    for (const { responseHeaderModifier } of all) {
      if (responseHeaderModifier) headers = changedHeaders(headers, responseHeaderModifier, false)
    }
    return { ...answer, headers }
  }

  *#ask(
    backend: Backend,
    request: HttpRequest,
    read: Micros,
    { sent, teller }: About,
  ): Task<HttpResponse> {
    const { endpoints } = backend
    const { network, env } = this.#place
    const patience = { connect: Math.min(connectPatience, read), read }
    for (let count = 0; ; count++) {
      const endpoint = endpoints[count % endpoints.length] as Endpoint
      sent.push(withPort(endpoint.host, endpoint.port))
      const told = teller ? { ...request, way: teller.try(backend, endpoint) } : request
      const outcome = yield* forward({ network, clock: env.clock }, endpoint, told, patience)
      if (outcome.ok) {
        const { status, headers, body } = outcome.value
        return { status, headers: handedOn(headers), body }
      }
      const status = outcome.fault === 'timeout' ? 504 : 502
      if (status === 502 && count + 1 < triesMax) continue
      teller?.gaveUp(count + 1, status)
      return status === 504
        ? plain(status, 'upstream request timeout')
        : plain(status, `upstream connect error: ${outcome.fault}`)
    }
  }

  /** Picks a backend at random, by weight. Undefined if the total weight is zero. */
  #choose(all: readonly HTTPBackendRef[]): HTTPBackendRef | undefined {
    const total = all.reduce((sum, { weight = 1 }) => sum + weight, 0)
    if (total === 0) return undefined
    let left = all.length === 1 ? 0 : this.#place.env.random.below(total)
    return all.find(({ weight = 1 }) => {
      left -= weight
      return left < 0
    })
  }

  /**
   * Returns a backend's ready endpoints, rotated for round-robin. Undefined if the reference is
   * invalid.
   */
  #endpointsOf({ route }: Candidate, backend: HTTPBackendRef): readonly Endpoint[] | undefined {
    const { world } = this
    if (!world || backendFault(route, backend, world)) return undefined
    const key = `${backend.namespace ?? route.object.metadata.namespace}/${backend.name}`
    const port = world.service(key)?.spec?.ports?.find((one) => one.port === backend.port)
    if (!port) return undefined
    const endpoints = readyEndpoints(port, world.slices(key))
    const turn = (this.#turns.get(key) ?? -1) + 1
    this.#turns.set(key, turn)
    const first = turn % (endpoints.length || 1)
    return [...endpoints.slice(first), ...endpoints.slice(0, first)]
  }

  /**
   * Sends a copy of the request to the backends of `RequestMirror` filters, and ignores their
   * responses.
   */
  #mirror(filters: readonly HTTPRouteFilter[], request: HttpRequest, candidate: Candidate): void {
    for (const { requestMirror } of filters) {
      if (!requestMirror) continue
      const { backendRef, percent = 100, fraction } = requestMirror
      const [part, whole] = fraction
        ? [fraction.numerator, fraction.denominator ?? 100]
        : [percent, 100]
      const [endpoint] = this.#endpointsOf(candidate, backendRef) ?? []
      if (!endpoint || this.#place.env.random.below(whole) >= part) continue
      this.#place.network.http(endpoint.host, endpoint.port, request, usualPatience)
    }
  }
}

function patienceOf(text: string | undefined): Micros {
  const parsed = text === undefined ? 0 : parseGoDuration(text)
  return typeof parsed === 'number' && parsed > 0 ? parsed : usualPatience
}

function certificateFor(all: readonly Certificate[], host: string): Certificate | undefined {
  return all.find(({ names }) => names.some((name) => isNameFor(name, host))) ?? all[0]
}

function forwarded(request: HttpRequest, from: string, isSecure: boolean): HttpRequest {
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
