import { canonicalAddress, parseAddress } from '../../../api/networking/address-range'
import type { Clock } from '../../../sim/process'
import { Future } from '../../../sim/task'
import type { Micros } from '../../../sim/time'
import { parseIpv4 } from '../../../std/ipv4'
import { glibcLookup, muslLookup } from '../../../userland/dns/lookup'
import { parseResolvConf, type ResolverSettings } from '../../../userland/dns/resolver'
import { lookUpHosts } from '../../../userland/net/hosts-file'
import type { NetworkResult, ResolveOptions } from '../../../userland/net/network'
import type { PodNetworkPlugin } from './pod-network'

export interface StubResolverDeps {
  readonly address: string
  readonly plugin: Pick<PodNetworkPlugin, 'request'>
  /** Whether the client has both an IPv4 and an IPv6 address. */
  readonly isDual?: boolean
  /** Returns the monotonic virtual time. */
  readonly now: () => Micros
  /** Returns the contents of the client's `/etc/hosts`. */
  readonly hosts: () => string
  /** Returns the contents of the client's `/etc/resolv.conf`. */
  readonly resolvConf: () => string
  /** Whether the client's C library is musl, and the clock for its retries. Undefined for glibc. */
  readonly musl?: { isUsed(): boolean; readonly clock: Clock }
}

const nameServerPort = 53
const directAttemptsMax = 12

/** The settings of a program's own DNS client, which repeats its query until `timeout`. */
function directSettings(servers: readonly string[], timeout: Micros): ResolverSettings {
  const defaults = parseResolvConf('')
  const attempts = Math.min(Math.floor(timeout / defaults.timeout) + 1, directAttemptsMax)
  return { ...defaults, servers, attempts }
}

/**
 * The C library's stub resolver (`getaddrinfo`) for one container or client: checks `/etc/hosts`,
 * then queries DNS.
 */
export class StubResolver {
  readonly #deps: StubResolverDeps
  #text = ''
  #settings: ResolverSettings | undefined
  #queryCounter = 0

  constructor(deps: StubResolverDeps) {
    this.#deps = deps
  }

  /** `trace` is that of the request which needs the address. */
  resolve(
    name: string,
    timeout: Micros,
    { trace, nameServers }: ResolveOptions = {},
  ): Future<NetworkResult<readonly string[]>> {
    const result = new Future<NetworkResult<readonly string[]>>()
    const local =
      parseAddress(name) === undefined ? this.#lookUpHosts(name) : [canonicalAddress(name)]
    if (local.length > 0 && !nameServers) {
      result.resolve({ ok: true, value: local })
      return result
    }
    const { address, plugin, now, musl } = this.#deps
    const until = now() + timeout
    const send = (
      server: string,
      protocol: 'udp' | 'tcp',
      packet: string,
      attemptTimeout: Micros,
    ) => {
      const response = new Future<string | undefined>()
      const left = Math.min(attemptTimeout, until - now())
      if (left <= 0) {
        response.resolve(undefined)
        return response
      }
      const protocolMessage = {
        protocol: protocol === 'udp' ? 'udp' : 'dns',
        session: '',
        text: packet,
      }
      const to = { host: server, port: nameServerPort }
      const payload = { protocolMessage, trace: trace?.openLookup() }
      plugin.request(address, to, payload, left).onDone(({ error, body }) => {
        response.resolve(error === undefined ? body : undefined)
      })
      return response
    }
    const base = nameServers ? directSettings(nameServers, timeout) : this.#currentSettings()
    const settings = this.#deps.isDual ? { ...base, isDual: true } : base
    const deps = { settings, send, newId: () => this.#newId() }
    const lookup =
      !nameServers && musl?.isUsed()
        ? muslLookup(name, {
            ...deps,
            sleep: (span) =>
              musl.clock.sleep(Math.max(0, Math.min(span, until - now())), 'dns.retry'),
          })
        : glibcLookup(name, deps)
    lookup.onDone((found) => {
      if (found.ok) result.resolve(found)
      else result.resolve({ ok: false, fault: now() < until ? found.error : 'timeout' })
    })
    return result
  }

  /** Returns the parsed `/etc/resolv.conf`, and parses it again only if it has changed. */
  #currentSettings(): ResolverSettings {
    const text = this.#deps.resolvConf()
    if (!this.#settings || text !== this.#text) this.#settings = parseResolvConf(text)
    this.#text = text
    return this.#settings
  }

  /** Returns an even DNS query ID that differs for each query, without drawing a random number. */
  #newId(): number {
    this.#queryCounter += 2
    const addressBits = parseIpv4(this.#deps.address) ?? 0
    return (addressBits * 62 + this.#queryCounter * 40_503) % 65_536
  }

  /**
   * Returns a name's addresses in `/etc/hosts`, IPv4 first. IPv6 addresses are included only for a
   * dual-stack client.
   */
  #lookUpHosts(name: string): string[] {
    const found = lookUpHosts(this.#deps.hosts(), name)
    const ipv6 = this.#deps.isDual ? found.filter((address) => address.includes(':')) : []
    return [...found.filter((address) => !address.includes(':')), ...ipv6]
  }
}
