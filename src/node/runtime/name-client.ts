import { canonicalAddress, parseAddress } from '../../api/machinery/address-range'
import { parseIpv4 } from '../../api/machinery/ipv4'
import { Future } from '../../sim/task'
import type { Micros } from '../../sim/time'
import {
  parseResolvConf,
  type ResolverSettings,
  resolveHostName,
} from '../../userland/dns/resolver'
import type { NetworkResult } from '../../userland/net/network'
import type { PodNetworkPlugin } from './pod-network'

export interface NamePlace {
  readonly address: string
  readonly plugin: Pick<PodNetworkPlugin, 'ask'>
  /** Whether the client has both an IPv4 and an IPv6 address. */
  readonly isDual?: boolean
  /** Returns the monotonic virtual time. */
  readonly now: () => Micros
  /** Returns the contents of the client's `/etc/hosts`. */
  readonly hosts: () => string
  /** Returns the contents of the client's `/etc/resolv.conf`. */
  readonly resolver: () => string
}

const nameServerPort = 53

/**
 * The C library's stub resolver (`getaddrinfo`) for one container or client: checks `/etc/hosts`,
 * then queries DNS.
 */
export class NameClient {
  readonly #place: NamePlace
  #text = ''
  #settings: ResolverSettings | undefined
  #questions = 0

  constructor(place: NamePlace) {
    this.#place = place
  }

  resolve(name: string, timeout: Micros): Future<NetworkResult<readonly string[]>> {
    const result = new Future<NetworkResult<readonly string[]>>()
    const known = parseAddress(name) === undefined ? this.#known(name) : [canonicalAddress(name)]
    if (known.length > 0) {
      result.resolve({ ok: true, value: known })
      return result
    }
    const { address, plugin, now } = this.#place
    const until = now() + timeout
    const ask = (server: string, protocol: 'udp' | 'tcp', packet: string, patience: Micros) => {
      const answer = new Future<string | undefined>()
      const left = Math.min(patience, until - now())
      if (left <= 0) {
        answer.resolve(undefined)
        return answer
      }
      const talk = { protocol: protocol === 'udp' ? 'udp' : 'dns', session: '', text: packet }
      const to = { host: server, port: nameServerPort }
      plugin.ask(address, to, { talk }, left).onDone(({ error, body }) => {
        answer.resolve(error === undefined ? body : undefined)
      })
      return answer
    }
    const settings = this.#place.isDual ? { ...this.#read(), isDual: true } : this.#read()
    resolveHostName(name, settings, ask, () => this.#newId()).onDone((found) => {
      if (found.ok) result.resolve(found)
      else result.resolve({ ok: false, fault: now() < until ? found.error : 'timeout' })
    })
    return result
  }

  /** Returns the parsed `/etc/resolv.conf`, and parses it again only if it has changed. */
  #read(): ResolverSettings {
    const text = this.#place.resolver()
    if (!this.#settings || text !== this.#text) this.#settings = parseResolvConf(text)
    this.#text = text
    return this.#settings
  }

  /** Returns an even DNS query ID that differs for each query, without drawing a random number. */
  #newId(): number {
    this.#questions += 2
    const place = parseIpv4(this.#place.address) ?? 0
    return (place * 62 + this.#questions * 40_503) % 65_536
  }

  /**
   * Returns a name's addresses in `/etc/hosts`, IPv4 first. IPv6 addresses are included only for a
   * dual-stack client.
   */
  #known(name: string): string[] {
    const found: string[] = []
    const six: string[] = []
    const text = this.#place.hosts()
    const bare = name.replace(/\.$/, '')
    if (!text.includes(bare)) return found
    for (const line of text.split('\n')) {
      const [address = '', ...names] = (line.split('#')[0] ?? '').trim().split(/\s+/)
      if (names.includes(bare)) (address.includes(':') ? six : found).push(address)
    }
    return this.#place.isDual ? [...found, ...six] : found
  }
}
