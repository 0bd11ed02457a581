import { withPort } from '../../api/networking/address-range'
import type { HopSink, RuleHop, ServiceHop } from '../../lab/traffic/hops'
import { pathOf } from '../../userland/images/servers/http'
import type { HttpRequest, HttpResponse } from '../../userland/net/network'
import { endpointName, type ProxyEndpoint } from './endpoints'
import { hostOf } from './host-names'

/** The machine and pod in which a proxy runs. */
export interface ProxyLocation {
  readonly machine: string
  /** The proxy's pod, as `namespace/name`. */
  readonly pod: string
}

/** One port of a Service, with the endpoints that a proxy sends requests to. */
export interface HopBackend {
  /** The Service, as `namespace/name`. */
  readonly service: string
  readonly port: string
  readonly endpoints: readonly ProxyEndpoint[]
}

/**
 * Records an Ingress or Gateway proxy's handling of a traced request as hops in the request trace.
 */
export class HopRecorder {
  readonly #proxy: ProxyLocation
  readonly #request: HttpRequest
  readonly #trace: HopSink
  readonly #among: string

  /**
   * `among` is the request trace's label for the proxy's set of routing rules, such as `class
   * nginx`.
   */
  constructor(proxy: ProxyLocation, request: HttpRequest, trace: HopSink, among: string) {
    this.#proxy = proxy
    this.#request = request
    this.#trace = trace
    this.#among = among
  }

  get target(): { readonly host: string; readonly path: string } {
    return { host: hostOf(this.#request.headers.host), path: pathOf(this.#request) }
  }

  /** Records which rule matched the request, or why none did. */
  recordRule(fields: Omit<RuleHop, 'type' | 'machine' | 'pod' | 'host' | 'path' | 'among'>): void {
    const { machine, pod } = this.#proxy
    const hop = { type: 'rule', machine, pod, ...this.target, among: this.#among } as const
    this.#trace.add({ ...hop, ...fields })
  }

  recordMissingCertificate(host: string, secret: string | undefined): void {
    const { machine, pod } = this.#proxy
    const named = secret === undefined ? {} : { secret }
    this.#trace.add({ type: 'certificate', machine, pod, host, ...named, fault: 'missing' })
  }

  /**
   * Records an attempt to send the request to an endpoint, or, without `endpoint`, that the Service
   * has none. Returns the child trace for this attempt.
   */
  recordAttempt({ service, port, endpoints }: HopBackend, endpoint?: ProxyEndpoint): HopSink {
    const { machine, pod } = this.#proxy
    const hop: ServiceHop = {
      type: 'service',
      machine,
      reach: 'proxy',
      by: pod,
      service,
      address: port,
      endpoints: endpoints.map(endpointName),
      ...(endpoint
        ? { chosen: endpointName(endpoint), to: withPort(endpoint.host, endpoint.port) }
        : { fault: 'no endpoints' }),
    }
    const trace = this.#trace.next()
    trace.add(hop)
    return trace
  }

  recordGiveUp(tries: number, status: number, tlsError?: string): void {
    const { machine, pod } = this.#proxy
    this.#trace.add({ type: 'relay', machine, pod, tries, status, tlsError, fault: 'no answer' })
  }
}

/**
 * Returns the hop fields for a response that the proxy generated itself, without contacting a
 * backend.
 */
export function directResponseFields({ status, headers = {} }: HttpResponse): Partial<RuleHop> {
  const { Location: location } = headers
  if (location !== undefined) return { status, location }
  return status < 400 ? { status } : { status, fault: 'refused' }
}
