// Stands in for a program's open connections and DNS cache, through which it misses a lost DNS query.
import { type Micros, seconds } from '../../../sim/time'
import type { Computer } from '../../shell/process'

/** The TTL of CoreDNS's records. */
const refreshAge = seconds(30)
/** From this age on, an address is dropped if its lookup fails. */
const ageMax = seconds(50)
const lookupTimeout = seconds(10)

interface Entry {
  readonly address: string
  readonly resolvedAt: Micros
}

/** The addresses of a stand-in's hosts, of which there are at most as many as it has calls. */
export class AddressCache {
  readonly #computer: Computer
  readonly #entries = new Map<string, Entry>()
  readonly #pending = new Set<string>()

  constructor(computer: Computer) {
    this.#computer = computer
  }

  /** Returns a host's latest address, and refreshes it if it is old. Undefined if there is none. */
  get(host: string): string | undefined {
    const entry = this.#entries.get(host)
    if (!entry || this.#computer.now() - entry.resolvedAt >= refreshAge) this.refresh(host)
    return entry?.address
  }

  /** Looks a host up in the background. */
  refresh(host: string): void {
    if (this.#pending.has(host)) return
    this.#pending.add(host)
    this.#computer.network.resolve(host, lookupTimeout, { isCheck: true }).onDone((found) => {
      this.#pending.delete(host)
      const now = this.#computer.now()
      const age = now - (this.#entries.get(host)?.resolvedAt ?? 0)
      if (found.ok) this.#entries.set(host, { address: found.value[0]!, resolvedAt: now })
      else if (found.fault === 'name' || age >= ageMax) this.#entries.delete(host)
    })
  }
}
