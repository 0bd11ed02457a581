import type { HopSink } from '../../../lab/traffic/hops'
import type { HttpRequest, HttpResponse } from '../../../userland/net/network'
import { directResponseFields, HopRecorder, type ProxyLocation } from '../hop-recorder'
import { defaultServerName, type Location, type VirtualHost } from './config'
import type { IgnoredIngress } from './ignored-ingress'
import type { Upstream } from './upstreams'

export interface NginxRecorderOptions extends ProxyLocation {
  readonly className: string
  findIgnoredIngress(target: {
    readonly host: string
    readonly path: string
  }): IgnoredIngress | undefined
}

/**
 * Records nginx's routing decisions in a request trace, in terms of the Ingresses that its
 * configuration was built from.
 */
export class NginxHopRecorder extends HopRecorder {
  readonly #options: NginxRecorderOptions

  constructor(options: NginxRecorderOptions, request: HttpRequest, trace: HopSink) {
    super(options, request, trace, `class ${options.className}`)
    this.#options = options
  }

  recordCertificate({ host, isFake, secret }: VirtualHost): void {
    if (isFake) this.recordMissingCertificate(host, secret)
  }

  /**
   * Records the location that matched. `response` is set if nginx responded itself without
   * proxying.
   */
  recordLocation(
    server: VirtualHost,
    location: Location,
    upstream?: Upstream,
    response?: HttpResponse,
  ): void {
    const { ingress, rulePath, isDefault } = location
    if (ingress === undefined && upstream && !response) {
      this.recordRule({ object: 'the controller', service: upstream.service })
      return
    }
    if (ingress === undefined || (!upstream && !response)) {
      this.#recordNotFound(server)
      return
    }
    const host = server.host === defaultServerName ? '' : server.host
    this.recordRule({
      object: `Ingress ${ingress}`,
      ...(isDefault ? {} : { rule: `${host}${rulePath}` }),
      ...(upstream ? { service: upstream.service } : {}),
      ...(response ? directResponseFields(response) : {}),
      ...(upstream?.missing && !response
        ? { status: 503, fault: 'no backend' as const, reason: upstream.missing }
        : {}),
    })
  }

  #recordNotFound(server: VirtualHost): void {
    const ignored = this.#options.findIgnoredIngress(this.target)
    if (!ignored) {
      this.recordRule({
        status: 404,
        fault: server.host === defaultServerName ? 'no host' : 'no path',
      })
      return
    }
    const { ingress, className } = ignored
    const reason = className === undefined ? 'it has no class' : `its class is ${className}`
    this.recordRule({ status: 404, fault: 'ignored', object: `Ingress ${ingress}`, reason })
  }
}
