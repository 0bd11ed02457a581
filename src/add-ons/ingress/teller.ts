import { withPort } from '../../api/machinery/address-range'
import type { RuleHop, ServiceHop, Witness } from '../../lab/hops'
import { pathOf } from '../../userland/images/servers/http'
import type { HttpRequest, HttpResponse } from '../../userland/net/network'
import { type Endpoint, endpointName } from './endpoints'
import { hostOf } from './host-names'

/** Where a proxy runs. */
export interface ProxyPlace {
  readonly machine: string
  /** `namespace/name`. */
  readonly pod: string
}

/** One port of a Service, as a proxy sends to it. */
export interface Backend {
  /** `namespace/name`. */
  readonly service: string
  readonly port: string
  readonly endpoints: readonly Endpoint[]
}

/** Tells the lab what a proxy does with a request that somebody follows. */
export class Teller {
  readonly #place: ProxyPlace
  readonly #request: HttpRequest
  readonly #way: Witness
  readonly #among: string

  /** `among`: whose rules the proxy looks through. */
  constructor(place: ProxyPlace, request: HttpRequest, way: Witness, among: string) {
    this.#place = place
    this.#request = request
    this.#way = way
    this.#among = among
  }

  get asked(): { readonly host: string; readonly path: string } {
    return { host: hostOf(this.#request.headers.host), path: pathOf(this.#request) }
  }

  /** Which rule takes the request, or why none does. */
  rule(what: Omit<RuleHop, 'type' | 'machine' | 'pod' | 'host' | 'path' | 'among'>): void {
    const { machine, pod } = this.#place
    const hop = { type: 'rule', machine, pod, ...this.asked, among: this.#among } as const
    this.#way.add({ ...hop, ...what })
  }

  certificate(host: string, secret: string | undefined): void {
    const { machine, pod } = this.#place
    const named = secret === undefined ? {} : { secret }
    this.#way.add({ type: 'certificate', machine, pod, host, ...named, fault: 'missing' })
  }

  /** Which endpoint is asked; without one there is none. Answers the way of this try. */
  try({ service, port, endpoints }: Backend, endpoint?: Endpoint): Witness {
    const { machine, pod } = this.#place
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
    const way = this.#way.next()
    way.add(hop)
    return way
  }

  gaveUp(tries: number, status: number): void {
    const { machine, pod } = this.#place
    this.#way.add({ type: 'relay', machine, pod, tries, status, fault: 'no answer' })
  }
}

/** What a proxy answers by a rule, without asking anybody. */
export function ownAnswer({ status, headers = {} }: HttpResponse): Partial<RuleHop> {
  const { Location: location } = headers
  if (location !== undefined) return { status, location }
  return status < 400 ? { status } : { status, fault: 'refused' }
}
