// The health checks of the `forward` plugin: `Proxy.Healthcheck` in CoreDNS's `plugin/pkg/proxy`.
import type { Micros } from '../../../sim/time'
import { newDnsQuery } from '../../../userland/dns/message'
import type { DnsUpstream, PluginDeps } from '../plugin'

export interface HealthSettings {
  /** How many checks in a row may fail before an upstream is down. 0 disables the checks. */
  readonly failsMax: number
  readonly checkInterval: Micros
}

interface State {
  fails: number
  /** When the next check may start. It is infinite while one is running. */
  dueAt: Micros
}

/**
 * Tracks which upstreams are down. CoreDNS repeats a failed check on a timer. Here the next query
 * repeats it, so that a dead upstream costs nothing while the server is idle.
 */
export class UpstreamHealth {
  readonly #settings: HealthSettings
  readonly #deps: PluginDeps
  /** The upstreams that have failed since their last successful check. */
  readonly #failing = new Map<DnsUpstream, State>()

  constructor(settings: HealthSettings, deps: PluginDeps) {
    this.#settings = settings
    this.#deps = deps
  }

  /** Whether queries should skip an upstream. Starts its next check if one is due. */
  isDown(upstream: DnsUpstream): boolean {
    if (this.#failing.has(upstream)) this.check(upstream)
    return (this.#failing.get(upstream)?.fails ?? 0) > this.#settings.failsMax
  }

  /** Queries an upstream for the root's name servers. Any response counts as healthy. */
  check(upstream: DnsUpstream): void {
    const { monotonic, exchange, random } = this.#deps
    const state = this.#failing.get(upstream) ?? { fails: 0, dueAt: 0 }
    if (this.#settings.failsMax === 0 || monotonic() < state.dueAt) return
    state.dueAt = Number.POSITIVE_INFINITY
    this.#failing.set(upstream, state)
    exchange(upstream, newDnsQuery('.', 'NS', random(65_536))).onDone((answer) => {
      if (typeof answer !== 'string') this.#failing.delete(upstream)
      state.fails++
      state.dueAt = monotonic() + this.#settings.checkInterval
    })
  }
}
