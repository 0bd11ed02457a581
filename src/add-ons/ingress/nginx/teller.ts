import type { Witness } from '../../../lab/hops'
import type { HttpRequest, HttpResponse } from '../../../userland/net/network'
import { ownAnswer, type ProxyPlace, Teller } from '../teller'
import type { PassedOver } from './passed-over'
import { everybody, type Location, type Server } from './site'
import type { Upstream } from './upstreams'

export interface NginxTellerPlace extends ProxyPlace {
  readonly className: string
  passedOver(wanted: { readonly host: string; readonly path: string }): PassedOver | undefined
}

/**
 * Records nginx's routing decisions in a request trace, in terms of the Ingresses that its
 * configuration was built from.
 */
export class NginxTeller extends Teller {
  readonly #place: NginxTellerPlace

  constructor(place: NginxTellerPlace, request: HttpRequest, way: Witness) {
    super(place, request, way, `class ${place.className}`)
    this.#place = place
  }

  shown({ host, isFake, secret }: Server): void {
    if (isFake) this.certificate(host, secret)
  }

  /**
   * Records the location that matched. `response` is set if nginx responded itself without
   * proxying.
   */
  located(server: Server, location: Location, upstream?: Upstream, answer?: HttpResponse): void {
    const { ingress, rulePath, isDefault } = location
    if (ingress === undefined || (!upstream && !answer)) {
      this.#lost(server)
      return
    }
    const host = server.host === everybody ? '' : server.host
    this.rule({
      object: `Ingress ${ingress}`,
      ...(isDefault ? {} : { rule: `${host}${rulePath}` }),
      ...(upstream ? { service: upstream.service } : {}),
      ...(answer ? ownAnswer(answer) : {}),
      ...(upstream?.missing && !answer
        ? { status: 503, fault: 'no backend' as const, reason: upstream.missing }
        : {}),
    })
  }

  #lost(server: Server): void {
    const passed = this.#place.passedOver(this.asked)
    if (!passed) {
      this.rule({ status: 404, fault: server.host === everybody ? 'no host' : 'no path' })
      return
    }
    const { ingress, className } = passed
    const reason = className === undefined ? 'it has no class' : `its class is ${className}`
    this.rule({ status: 404, fault: 'ignored', object: `Ingress ${ingress}`, reason })
  }
}
