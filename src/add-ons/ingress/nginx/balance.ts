import { hash32, type Random } from '../../../sim/random'
import type { HttpRequest } from '../../../userland/net/network'
import { Expression } from '../../../userland/regex/expression'
import type { Endpoint } from '../endpoints'
import type { Upstream, Upstreams } from './upstreams'

/** Where a request goes, and the cookie that brings its client there again. */
export interface Choice {
  readonly upstream: Upstream
  /** The one to ask first, then those to ask when it cannot be reached. */
  readonly endpoints: readonly Endpoint[]
  /** Missing: no cookie is to be set. */
  readonly cookie?: string
}

export function cookiesOf({ headers }: HttpRequest): ReadonlyMap<string, string> {
  const pairs = (headers.cookie ?? '').split(';').map((pair) => pair.trim().split('='))
  return new Map(pairs.map(([name = '', ...value]) => [name, value.join('=')]))
}

/** nginx's balancer: endpoints in turn, those of a canary for its share, and cookies that stick. */
export class Balancer {
  readonly #random: Random
  /** By upstream: whose turn it was last. */
  readonly #turns = new Map<string, number>()

  constructor(random: Random) {
    this.#random = random
  }

  /** `wall` in seconds, for the cookie. */
  choose(upstreams: Upstreams, primary: Upstream, request: HttpRequest, wall: number): Choice {
    const cookies = cookiesOf(request)
    const alternative = upstreams.get(primary.alternative ?? '')
    const isCanary = alternative && this.#isForCanary(primary, alternative, request, cookies)
    const upstream = isCanary ? alternative : primary
    if (!upstream.affinity) return { upstream, endpoints: this.#inTurn(upstream) }
    const [key = ''] = (cookies.get(upstream.affinity.cookie) ?? '').split('|')
    const known = key !== ''
    const own = known
      ? key
      : `${wall}.${this.#random.below(64) + 32}.${this.#random.below(999_999)}`
    const endpoints = byKey(upstream.endpoints, own)
    return { upstream, endpoints, ...(known ? {} : { cookie: `${own}|${markOf(upstream)}` }) }
  }

  #inTurn({ name, endpoints }: Upstream): readonly Endpoint[] {
    const turn = (this.#turns.get(name) ?? this.#random.below(endpoints.length || 1)) + 1
    this.#turns.set(name, turn)
    const first = turn % (endpoints.length || 1)
    return [...endpoints.slice(first), ...endpoints.slice(0, first)]
  }

  /** By cookies that stick, then by header, cookie and weight. */
  #isForCanary(
    primary: Upstream,
    { canary, affinity, ...alternative }: Upstream,
    { headers }: HttpRequest,
    cookies: ReadonlyMap<string, string>,
  ): boolean {
    if (!canary) return false
    const [, mark] = (cookies.get((affinity ?? primary.affinity)?.cookie ?? '') ?? '').split('|')
    if (mark !== undefined && mark === markOf(primary)) return false
    if (mark !== undefined && mark === markOf(alternative)) return true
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

/** Tells in a cookie which upstream it is for. */
function markOf({ name }: Pick<Upstream, 'name'>): string {
  let mark = ''
  for (let part = 1; part <= 4; part++) mark += hash32(name, part).toString(16).padStart(8, '0')
  return mark
}

/** The same key leads to the same endpoint, whoever else comes or goes. */
function byKey(endpoints: readonly Endpoint[], key: string): readonly Endpoint[] {
  const weightOf = ({ host, port }: Endpoint) => hash32(`${key}/${host}:${port}`)
  return [...endpoints].sort((a, b) => weightOf(b) - weightOf(a))
}
