import type { HopSink } from '../../../lab/traffic/hops'
import type { HttpRequest, HttpResponse } from '../../../userland/net/network'
import { directResponseFields, HopRecorder, type ProxyLocation } from '../hop-recorder'
import { hostnameCovers, planOf } from './attach'
import type { RouteCandidate } from './match'
import { type GatewayCondition, type GatewaySnapshot, parentKey } from './snapshot'

/**
 * Records a Gateway's routing decisions in a request trace. It explains failures from the
 * conditions of listeners and routes.
 */
export class GatewayHopRecorder extends HopRecorder {
  readonly #gateway: string
  readonly #snapshot: GatewaySnapshot

  constructor(
    proxy: ProxyLocation,
    request: HttpRequest,
    trace: HopSink,
    { gateway, snapshot }: { readonly gateway: string; readonly snapshot: GatewaySnapshot },
  ) {
    super(proxy, request, trace, `Gateway ${gateway}`)
    this.#gateway = gateway
    this.#snapshot = snapshot
  }

  /**
   * Records the rule that matched. `response` is set if the proxy responded itself, and `reason` if
   * the backend is invalid.
   */
  recordMatch(
    { route, match, hostname }: RouteCandidate,
    service: string | undefined,
    { response, reason }: { readonly response?: HttpResponse; readonly reason?: string } = {},
  ): void {
    this.recordRule({
      object: `${route.kind} ${route.object.metadata.namespace}/${route.object.metadata.name}`,
      rule: `${hostname}${match.path?.value ?? '/'}`,
      ...(service === undefined ? {} : { service }),
      ...(response ? directResponseFields(response) : {}),
      ...(reason === undefined ? {} : { fault: 'no backend' as const, reason }),
    })
  }

  /**
   * Records in the request trace that no Gateway listener on the port matches the request. If an
   * invalid listener has that port, the trace includes its error.
   */
  recordNoListener(port: number, status: number): void {
    const served = planOf(this.#snapshot).gateways.get(this.#gateway)
    const invalid = served?.listeners.find(
      (listener) => listener.listener.port === port && !listener.isProgrammed,
    )
    const reason = invalid && failureMessage(invalid.verdicts)
    if (reason === undefined) this.recordRule({ status, fault: 'no host' })
    else this.recordRule({ status, fault: 'ignored', object: `Gateway ${this.#gateway}`, reason })
  }

  /**
   * Records that no route matches the request. If a route for this host has a false condition, the
   * hop names that route.
   */
  recordNoRoute(status: number): void {
    const { host } = this.target
    for (const [{ kind, object }, verdicts] of planOf(this.#snapshot).parents) {
      const { namespace = '', name } = object.metadata
      const hosts = object.spec.hostnames ?? []
      if (hosts.length > 0 && !hosts.some((item) => hostnameCovers(item, host))) continue
      const parent = verdicts.find(
        (verdict) => parentKey(verdict.parentRef, namespace) === this.#gateway,
      )
      const reason = parent && failureMessage(parent.verdicts)
      if (reason === undefined) continue
      this.recordRule({ status, fault: 'ignored', object: `${kind} ${namespace}/${name}`, reason })
      return
    }
    this.recordRule({ status, fault: 'no path' })
  }
}

/**
 * Returns the message of the first false `Accepted` or `ResolvedRefs` condition, or undefined if
 * there is none.
 */
function failureMessage(verdicts: readonly GatewayCondition[]): string | undefined {
  const relevant = verdicts.filter(({ type }) => /^(Accepted|ResolvedRefs)$/.test(type))
  return relevant.find(({ status }) => status === 'False')?.message
}
