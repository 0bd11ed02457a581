import { hash32, type Random } from '../../../sim/random'
import { Expression } from '../../../std/regex/expression'
import type { HttpRequest } from '../../../userland/net/network'
import type { ProxyEndpoint } from '../endpoints'
import type { NginxRequest } from './forwarded'
import type { Upstream, Upstreams } from './upstreams'
import { cookiesOf, expandVariables } from './variables'

/** The upstream and endpoints chosen for a request, and the session affinity cookie to set. */
export interface BalancerChoice {
  readonly upstream: Upstream
  /** The endpoints in the order to try them: the chosen endpoint first, then the fallbacks. */
  readonly endpoints: readonly ProxyEndpoint[]
  /** The value of a new affinity cookie. Undefined if no cookie has to be set. */
  readonly cookie?: string
}

/**
 * ingress-nginx's `balancer.lua`: round-robin over endpoints, canary routing, consistent hashing,
 * and cookie-based session affinity.
 */
export class RoundRobin {
  readonly #random: Random
  /** The round-robin counter of each upstream. */
  readonly #roundRobin = new Map<string, number>()

  constructor(random: Random) {
    this.#random = random
  }

  /**
   * Chooses the upstream and endpoints for a request. `unixSeconds` is the current time, which goes
   * into a new affinity cookie.
   */
  choose(
    upstreams: Upstreams,
    primary: Upstream,
    incoming: NginxRequest,
    unixSeconds: number,
  ): BalancerChoice {
    const { request } = incoming
    const cookies = cookiesOf(request)
    const alternative = upstreams.get(primary.alternative ?? '')
    const isCanary = alternative && this.#isForCanary(primary, alternative, request, cookies)
    const upstream = isCanary ? alternative : primary
    if (!upstream.affinity) {
      const endpoints = upstream.hashBy
        ? orderBySessionKey(upstream.endpoints, expandVariables(upstream.hashBy, incoming))
        : this.#rotateEndpoints(upstream)
      return { upstream, endpoints }
    }
    const [key = ''] = (cookies.get(upstream.affinity.cookie) ?? '').split('|')
    const hasSession = key !== ''
    const sessionKey = hasSession
      ? key
      : `${unixSeconds}.${this.#random.below(64) + 32}.${this.#random.below(999_999)}`
    const endpoints = orderBySessionKey(upstream.endpoints, sessionKey)
    return {
      upstream,
      endpoints,
      ...(hasSession ? {} : { cookie: `${sessionKey}|${upstreamHash(upstream)}` }),
    }
  }

  #rotateEndpoints({ name, endpoints }: Upstream): readonly ProxyEndpoint[] {
    const turn = (this.#roundRobin.get(name) ?? this.#random.below(endpoints.length || 1)) + 1
    this.#roundRobin.set(name, turn)
    const first = turn % (endpoints.length || 1)
    return [...endpoints.slice(first), ...endpoints.slice(0, first)]
  }

  /**
   * Whether a request goes to the canary. In order of precedence: the affinity cookie, the canary
   * header, the canary cookie, the weight.
   */
  #isForCanary(
    primary: Upstream,
    { canary, affinity, ...alternative }: Upstream,
    { headers }: HttpRequest,
    cookies: ReadonlyMap<string, string>,
  ): boolean {
    if (!canary) return false
    const [, hash] = (cookies.get((affinity ?? primary.affinity)?.cookie ?? '') ?? '').split('|')
    if (hash !== undefined && hash === upstreamHash(primary)) return false
    if (hash !== undefined && hash === upstreamHash(alternative)) return true
    const header = headers[canary.header]
    if (header !== undefined) {
      if (canary.headerValue !== '') {
        if (header === canary.headerValue) return true
      } else if (canary.headerPattern !== '') {
        const regex = Expression.compile(canary.headerPattern, { kind: 'perl' })
        if (regex instanceof Expression && regex.exec(header)) return true
      } else if (header === 'always' || header === 'never') return header === 'always'
    }
    const cookie = cookies.get(canary.cookie)
    if (cookie === 'always' || cookie === 'never') return cookie === 'always'
    return this.#random.below(canary.weightTotal) < canary.weight
  }
}

/** Returns the hash that identifies an upstream in an affinity cookie. */
function upstreamHash({ name }: Pick<Upstream, 'name'>): string {
  let hash = ''
  for (let part = 1; part <= 4; part++) hash += hash32(name, part).toString(16).padStart(8, '0')
  return hash
}

/**
 * Orders endpoints by rendezvous hashing, so that a session key keeps its endpoint when other
 * endpoints are added or removed.
 */
function orderBySessionKey(
  endpoints: readonly ProxyEndpoint[],
  key: string,
): readonly ProxyEndpoint[] {
  const weightOf = ({ host, port }: ProxyEndpoint) => hash32(`${key}/${host}:${port}`)
  return [...endpoints].sort((a, b) => weightOf(b) - weightOf(a))
}
