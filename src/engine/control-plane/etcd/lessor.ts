import { type Micros, seconds } from '../../sim/time'

/** The longest TTL of a lease: etcd's `MaxLeaseTTL`. The shortest is 1.5 election timeouts. */
const ttlSecondsMax = 9_000_000_000
const revokesPerCheckMax = 500
const revokeRetryMicros: Micros = seconds(3)

interface Lease {
  readonly id: number
  readonly ttlSeconds: number
  /** When the lease expires. Meaningful only on the leader; other members never expire a lease. */
  expiry: Micros
}

/** A granted lease, as stored in a snapshot. */
export interface LeaseRecord {
  readonly id: number
  readonly ttlSeconds: number
}

export function isTtlTooLarge(ttlSeconds: number): boolean {
  return ttlSeconds > ttlSecondsMax
}

/**
 * Manages leases, like etcd's `lease.Lessor`, except that the store tracks their keys. Grants and
 * revocations come from the Raft log, so all members agree on them. Only the leader renews leases
 * and detects their expiry.
 */
export class Lessor {
  readonly #leases = new Map<number, Lease>()
  readonly #ttlSecondsMin: number
  /**
   * For each expired lease whose revocation has been proposed, the time at which to propose it
   * again.
   */
  readonly #retryAfter = new Map<number, Micros>()
  #primary = false
  /** A lower bound on the next expiry of any lease. */
  #nextExpiry: Micros = Number.POSITIVE_INFINITY

  constructor(electionMicros: Micros) {
    this.#ttlSecondsMin = Math.ceil((electionMicros * 1.5) / seconds(1))
  }

  get size(): number {
    return this.#leases.size
  }

  has(id: number): boolean {
    return this.#leases.has(id)
  }

  /** Creates a lease and returns its TTL, which is raised to the minimum if necessary. */
  grant(id: number, ttlSeconds: number, now: Micros): number {
    const ttl = Math.max(ttlSeconds, this.#ttlSecondsMin)
    const lease: Lease = { id, ttlSeconds: ttl, expiry: 0 }
    this.#leases.set(id, lease)
    this.#extend(lease, now)
    return ttl
  }

  /** Deletes a lease. Returns false if the lease doesn't exist. */
  revoke(id: number): boolean {
    this.#retryAfter.delete(id)
    return this.#leases.delete(id)
  }

  /**
   * Renews a lease and returns its TTL. Undefined if the lease doesn't exist, or has expired and is
   * about to be revoked.
   */
  renew(id: number, now: Micros): number | undefined {
    const lease = this.#leases.get(id)
    if (!lease || lease.expiry <= now) return undefined
    this.#extend(lease, now)
    return lease.ttlSeconds
  }

  /** Returns a lease's granted and remaining TTL. Undefined if the lease doesn't exist. */
  timeToLive(id: number, now: Micros) {
    const lease = this.#leases.get(id)
    if (!lease) return undefined
    const { ttlSeconds } = lease
    const left = Math.max(0, Math.ceil((lease.expiry - now) / seconds(1)))
    return { ttlSeconds, remainingSeconds: left }
  }

  /**
   * Called when this member becomes the leader. Resets every lease to its full TTL plus `extra`.
   */
  promote(now: Micros, extra: Micros): void {
    this.#primary = true
    this.#nextExpiry = Number.POSITIVE_INFINITY
    for (const lease of this.#leases.values()) this.#extend(lease, now + extra)
  }

  demote(): void {
    this.#primary = false
  }

  /**
   * Returns a time before which no lease expires, including any lease that is granted after `now`.
   */
  nextExpiry(now: Micros): Micros {
    return Math.min(this.#nextExpiry, now + seconds(this.#ttlSecondsMin))
  }

  /**
   * Returns the ids of the expired leases to revoke now. A lease that still exists 3 s later is
   * returned again.
   */
  takeExpired(now: Micros): readonly number[] {
    if (!this.#primary || now < this.#nextExpiry) return []
    const expired: number[] = []
    let next = Number.POSITIVE_INFINITY
    for (const lease of this.#leases.values()) {
      const at = Math.max(lease.expiry, this.#retryAfter.get(lease.id) ?? 0)
      if (at > now || expired.length >= revokesPerCheckMax) next = Math.min(next, at)
      else {
        expired.push(lease.id)
        this.#retryAfter.set(lease.id, now + revokeRetryMicros)
        next = Math.min(next, now + revokeRetryMicros)
      }
    }
    this.#nextExpiry = next
    return expired
  }

  #extend(lease: Lease, from: Micros): void {
    lease.expiry = from + seconds(lease.ttlSeconds)
    this.#retryAfter.delete(lease.id)
    if (this.#primary) this.#nextExpiry = Math.min(this.#nextExpiry, lease.expiry)
  }

  snapshot(): readonly LeaseRecord[] {
    return [...this.#leases.values()]
      .map(({ id, ttlSeconds }) => ({ id, ttlSeconds }))
      .sort((a, b) => a.id - b.id)
  }

  restore(records: readonly LeaseRecord[], now: Micros): void {
    this.#leases.clear()
    this.#nextExpiry = Number.POSITIVE_INFINITY
    for (const { id, ttlSeconds } of records) this.grant(id, ttlSeconds, now)
  }
}
