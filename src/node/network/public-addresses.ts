import { canonicalAddress, parseAddress } from '../../api/machinery/address-range'
import { parseIpv4 } from '../../api/machinery/ipv4'
import type { NetworkPayload, Transport } from '../../userland/net/network'

/** Somebody on the internet. */
export const internetIp = '198.51.100.7'
export const internetIp6 = '2001:db8:198:51::7'

/** Who gets what is sent to a public address. */
export interface PublicRoute {
  /** Name or address of the machine. */
  readonly machine: string
  /** What the machine itself calls the address, where a provider translates one to one. */
  readonly inside?: string
}

/**
 * The addresses and names that the internet knows, besides the nodes' own addresses. One table for
 * the whole simulation: the composition root hands it to every process that needs it.
 */
export class PublicAddresses {
  readonly #routes = new Map<string, PublicRoute>()
  readonly #names = new Map<string, string>()

  /** From now on packets for `address` go to that machine. */
  publish(address: string, route: PublicRoute): void {
    this.#routes.set(address, route)
  }

  /** With a machine: only if packets still go to that one. */
  withdraw(address: string, machine?: string): void {
    const isOthers = machine !== undefined && this.#routes.get(address)?.machine !== machine
    if (!isOthers) this.#routes.delete(address)
  }

  routeOf(address: string): PublicRoute | undefined {
    return this.#routes.get(address)
  }

  /** A record in the public DNS; without an address it is taken out. */
  name(host: string, address: string | undefined): void {
    if (address === undefined) this.#names.delete(host)
    else this.#names.set(host, address)
  }

  /** Also names that hold their address, such as `shop.203.0.113.7.nip.io`. */
  resolve(host: string): string | undefined {
    if (parseAddress(host) !== undefined) return canonicalAddress(host)
    const [, held = ''] =
      /(?:^|[.-])(\d+[.-]\d+[.-]\d+[.-]\d+)\.(?:nip|sslip)\.io$/.exec(host) ?? []
    const address = held.replaceAll('-', '.')
    return this.#names.get(host) ?? (parseIpv4(address) === undefined ? undefined : address)
  }
}

/** Under which a process provides its `Balancer` to its machine's kernel; one for each machine. */
export const balancerServiceName = 'balancer'

/** A connection, or a packet of UDP, that has come to a published address. */
export interface Arrival {
  readonly source: string
  readonly address: string
  readonly port: number
  readonly protocol: Transport
  /** For balancers that read HTTP. */
  readonly question: NetworkPayload
}

/** Where it goes on. */
export interface Onward {
  /** A node, to be asked at a port of its own, or a pod. */
  readonly ip: string
  readonly port: number
  /** Of a pod: the address of the machine it runs on. */
  readonly via?: string
  /** Servers see the client's address; else the balancer's. */
  readonly keepsSource?: boolean
}

/** Takes what comes to the addresses that were published for its machine. */
export interface Balancer {
  /** Undefined: the address is none of its own. */
  choose(arrival: Arrival): Onward | 'refused' | 'dropped' | undefined
}
