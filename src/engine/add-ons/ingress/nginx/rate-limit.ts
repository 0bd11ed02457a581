// nginx's `limit_req` and `limit_conn` modules, as ingress-nginx configures them.
import { type Micros, minutes, seconds } from '../../../sim/time'
import type { Limits } from './settings'

/** A request that exceeds a limit: the module that refused it, and the line for the error log. */
export interface RateLimitError {
  readonly module: 'req' | 'conn'
  readonly message: string
}

export interface LimitKey {
  readonly zone: string
  /** The client's address. */
  readonly client: string
}

/** A leaky bucket: how many requests a client was ahead of its rate at a time. */
interface Bucket {
  readonly excess: number
  readonly at: Micros
}

/** The bound on the buckets. The least recently used one is dropped, as in a full nginx zone. */
const bucketsMax = 4_096

/** Limits each client's requests to a zone, which is shared by all paths of an Ingress. */
export class RateLimiter {
  readonly #buckets = new Map<string, Bucket>()
  /** The number of requests in progress, by zone and client. */
  readonly #connections = new Map<string, number>()

  /**
   * Admits a request, or returns the limit that it exceeds. The caller passes each admitted request
   * to `release` when it ends.
   */
  admit({ zone, client }: LimitKey, limits: Limits, now: Micros): RateLimitError | undefined {
    const rates = [
      { name: `${zone}_rps`, count: limits.perSecond, period: seconds(1) },
      { name: `${zone}_rpm`, count: limits.perMinute, period: minutes(1) },
    ]
    const updates: [key: string, bucket: Bucket][] = []
    for (const { name, count, period } of rates) {
      if (count === 0) continue
      const key = `${name} ${client}`
      const last = this.#buckets.get(key)
      const excess = last ? Math.max(0, last.excess + 1 - (count * (now - last.at)) / period) : 0
      if (excess > count * limits.burstMultiplier) {
        const message = `limiting requests, excess: ${excess.toFixed(3)} by zone "${name}"`
        return { module: 'req', message }
      }
      updates.push([key, { excess, at: now }])
    }
    for (const [key, bucket] of updates) this.#store(key, bucket)
    const open = this.#connections.get(`${zone} ${client}`) ?? 0
    if (limits.connections > 0 && open >= limits.connections) {
      return { module: 'conn', message: `limiting connections by zone "${zone}_conn"` }
    }
    this.#connections.set(`${zone} ${client}`, open + 1)
    return undefined
  }

  release({ zone, client }: LimitKey): void {
    const key = `${zone} ${client}`
    const open = (this.#connections.get(key) ?? 1) - 1
    if (open > 0) this.#connections.set(key, open)
    else this.#connections.delete(key)
  }

  #store(key: string, bucket: Bucket): void {
    this.#buckets.delete(key)
    if (this.#buckets.size >= bucketsMax)
      this.#buckets.delete(this.#buckets.keys().next().value ?? '')
    this.#buckets.set(key, bucket)
  }
}
