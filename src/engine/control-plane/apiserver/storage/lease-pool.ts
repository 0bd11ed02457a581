import type { ProcessEnv } from '../../../sim/process'
import type { Task } from '../../../sim/task'
import { type Micros, seconds } from '../../../sim/time'
import type { EtcdClient, EtcdResult } from '../../etcd/client'

/** As upstream, new keys reuse an etcd lease for this long, and for up to `keysMax` keys. */
const reuseDuration: Micros = seconds(60)
const keysMax = 1000

/**
 * The etcd leases for objects with a TTL, like upstream's `leaseManager`. Many keys share a lease,
 * so each lease is granted for the TTL plus `reuseDuration`.
 */
export class LeasePool {
  readonly #env: ProcessEnv
  readonly #etcd: EtcdClient
  readonly #ttlSeconds: number
  #lease: { readonly id: number; readonly until: Micros; keys: number } | undefined

  constructor(env: ProcessEnv, etcd: EtcdClient, ttlSeconds: number) {
    this.#env = env
    this.#etcd = etcd
    this.#ttlSeconds = ttlSeconds
  }

  /**
   * Returns the ID of the current lease and counts one more key on it. Undefined if a new lease
   * must be granted first.
   */
  tryReuse(): number | undefined {
    const lease = this.#lease
    if (!lease || this.#env.clock.monotonic() >= lease.until || lease.keys >= keysMax) {
      return undefined
    }
    lease.keys++
    return lease.id
  }

  /**
   * Returns the ID of a lease that lasts at least the pool's TTL, and grants a new lease if needed.
   */
  *acquire(): Task<EtcdResult<number>> {
    const id = this.tryReuse()
    if (id !== undefined) return { ok: true, value: id }
    const now = this.#env.clock.monotonic()
    const granted = yield* this.#etcd.leaseGrant(this.#ttlSeconds + reuseDuration / seconds(1))
    if (!granted.ok) return granted
    this.#lease = { id: granted.value.id, until: now + reuseDuration, keys: 1 }
    return { ok: true, value: granted.value.id }
  }
}
