// The memory that Redis's data takes, and `maxmemory`: Redis's `evict.c` and `activeExpireCycle`.
import { type Micros, seconds } from '../../../sim/time'
import type { Persistence, PersistenceOptions } from './persistence'

/** The `used_memory` of a server without data. It is part of the memory charged at startup. */
export const emptyBytes = 914_648

export class Memory {
  readonly #options: PersistenceOptions
  #chargedBytes = 0
  /** The keys to evict next, last first, so that an eviction rarely has to sort all keys. */
  #pool: ReturnType<PersistenceOptions['store']['sweep']> = []
  /** When the earliest pending timer deletes the expired keys. Undefined if there is none. */
  #sweepAt: Micros | undefined

  constructor(options: PersistenceOptions) {
    this.#options = options
  }

  /** Evicts keys by the policy, and returns whether the memory in use is then within the limit. */
  evict(persistence: Persistence): boolean {
    const { store, settings } = this.#options
    const limit = Number(settings.get('maxmemory')) || Infinity
    const [scope, order] = settings.get('maxmemory-policy')!.split('-')
    const field = order === 'ttl' ? 'until' : 'usedAt'
    const mayEvict = (until?: Micros) => scope === 'allkeys' || (scope === 'volatile' && until)
    while (emptyBytes + store.dataBytes > limit) {
      if (this.#pool.length === 0 && mayEvict(this.#sweepAt)) {
        this.#pool = store.sweep().filter(({ until }) => mayEvict(until))
        this.#pool.sort((a, b) => (b[field] ?? 0) - (a[field] ?? 0))
      }
      const next = this.#pool.pop()
      if (!next) return emptyBytes + store.dataBytes <= limit
      store.database = next.database
      const entry = store.find(next.key)
      if (!entry || entry.usedAt !== next.usedAt || !mayEvict(entry.until)) continue
      store.run('del', [next.key])
      persistence.recordWrite(['DEL', next.key])
    }
    return true
  }

  /** Charges the data to the container, which may kill it. `until` is a key's new expiry. */
  charge(until?: Micros): void {
    const { server, store } = this.#options
    const { computer, pid } = server.process
    const at = until && Math.max(until, store.now() + seconds(1))
    if (at && at < (this.#sweepAt ?? Infinity)) {
      this.#sweepAt = at
      const due = computer.sleep(at - store.now())
      due.onDone(() => this.#sweepAt === at && server.isListening && this.sweep())
    }
    computer.chargeMemory(store.dataBytes - this.#chargedBytes, pid, true)
    this.#chargedBytes = store.dataBytes
  }

  /** Deletes the expired keys, charges the others, and sets a timer for the next expiry. */
  sweep(): void {
    this.#sweepAt = undefined
    const entries = this.#options.store.sweep()
    this.charge(entries.reduce((first, { until = first }) => Math.min(first, until), Infinity))
  }
}
