import type { Witness } from '../../../lab/hops'
import type { HttpRequest, HttpResponse } from '../../../userland/net/network'
import { ownAnswer, type ProxyPlace, Teller } from '../teller'
import { covers, planOf } from './attach'
import type { Candidate } from './match'
import { parentKey, type Verdict, type World } from './world'

/**
 * Records a Gateway's routing decisions in a request trace. It explains failures from the
 * conditions of listeners and routes.
 */
export class GatewayTeller extends Teller {
  readonly #gateway: string
  readonly #world: World

  constructor(
    place: ProxyPlace,
    request: HttpRequest,
    way: Witness,
    { gateway, world }: { readonly gateway: string; readonly world: World },
  ) {
    super(place, request, way, `Gateway ${gateway}`)
    this.#gateway = gateway
    this.#world = world
  }

  /**
   * Records the rule that matched. `response` is set if the proxy responded itself, and `reason` if
   * the backend is invalid.
   */
  matched(
    { route, match, hostname }: Candidate,
    service: string | undefined,
    { answer, reason }: { readonly answer?: HttpResponse; readonly reason?: string } = {},
  ): void {
    this.rule({
      object: `${route.kind} ${route.object.metadata.namespace}/${route.object.metadata.name}`,
      rule: `${hostname}${match.path?.value ?? '/'}`,
      ...(service === undefined ? {} : { service }),
      ...(answer ? ownAnswer(answer) : {}),
      ...(reason === undefined ? {} : { fault: 'no backend' as const, reason }),
    })
  }

  /**
   * Records that no listener on the port matches the request. If an invalid listener has that port,
   * the hop gives its error.
   */
  unheard(port: number, status: number): void {
    const served = planOf(this.#world).gateways.get(this.#gateway)
    const wrong = served?.listeners.find((one) => one.listener.port === port && !one.isProgrammed)
    const reason = wrong && faultOf(wrong.verdicts)
    if (reason === undefined) this.rule({ status, fault: 'no host' })
    else this.rule({ status, fault: 'ignored', object: `Gateway ${this.#gateway}`, reason })
  }

  /**
   * Records that no route matches the request. If a route for this host has a false condition, the
   * hop names that route.
   */
  unmatched(status: number): void {
    const { host } = this.asked
    for (const [{ kind, object }, verdicts] of planOf(this.#world).parents) {
      const { namespace = '', name } = object.metadata
      const hosts = object.spec.hostnames ?? []
      if (hosts.length > 0 && !hosts.some((one) => covers(one, host))) continue
      const own = verdicts.find((one) => parentKey(one.parentRef, namespace) === this.#gateway)
      const reason = own && faultOf(own.verdicts)
      if (reason === undefined) continue
      this.rule({ status, fault: 'ignored', object: `${kind} ${namespace}/${name}`, reason })
      return
    }
    this.rule({ status, fault: 'no path' })
  }
}

/**
 * Returns the message of the first false `Accepted` or `ResolvedRefs` condition, or undefined if
 * there is none.
 */
function faultOf(verdicts: readonly Verdict[]): string | undefined {
  const wanted = verdicts.filter(({ type }) => /^(Accepted|ResolvedRefs)$/.test(type))
  return wanted.find(({ status }) => status === 'False')?.message
}
