import { canonicalAddress, parseAddress } from '../../api/networking/address-range'
import { parseIpv4 } from '../../std/ipv4'
import type { LocalPorts } from '../../userland/net/local-ports'
import type { IpProtocol, NetworkPayload } from '../../userland/net/network'

/** The source address of a client on the internet. */
export const internetIp = '198.51.100.7'
export const internetIp6 = '2001:db8:198:51::7'

/** The machine that receives the traffic for a public address. */
export interface PublicRoute {
  /** The machine's name or IP address. */
  readonly machine: string
  /**
   * The machine's private address, if a cloud provider maps the public address to it by one-to-one
   * NAT.
   */
  readonly inside?: string
}

/**
 * The addresses and DNS names that are reachable from the internet, besides the nodes' own
 * addresses. All processes of a simulation share one instance.
 */
export class PublicAddresses {
  readonly localPorts: LocalPorts = new Map()
  readonly #routes = new Map<string, PublicRoute>()
  readonly #names = new Map<string, string>()

  /** Routes packets for `address` to a machine, replacing any earlier route. */
  publish(address: string, route: PublicRoute): void {
    this.#routes.set(address, route)
  }

  /**
   * Removes the route for an address. If `machine` is given, only a route to that machine is
   * removed.
   */
  withdraw(address: string, machine?: string): void {
    const belongsToOther = machine !== undefined && this.#routes.get(address)?.machine !== machine
    if (!belongsToOther) this.#routes.delete(address)
  }

  routeOf(address: string): PublicRoute | undefined {
    return this.#routes.get(address)
  }

  /** Sets a record in the public DNS, or removes it if `address` is undefined. */
  setDnsRecord(host: string, address: string | undefined): void {
    if (address === undefined) this.#names.delete(host)
    else this.#names.set(host, address)
  }

  /**
   * Resolves a public name, including wildcard DNS names that embed an address, such as
   * `shop.203.0.113.7.nip.io`. Undefined if the name is unknown.
   */
  resolve(host: string): string | undefined {
    if (parseAddress(host) !== undefined) return canonicalAddress(host)
    const [, embedded = ''] =
      /(?:^|[.-])(\d+[.-]\d+[.-]\d+[.-]\d+)\.(?:nip|sslip)\.io$/.exec(host) ?? []
    const address = embedded.replaceAll('-', '.')
    return this.#names.get(host) ?? (parseIpv4(address) === undefined ? undefined : address)
  }
}

/**
 * The name under which a process registers its `Balancer` with its machine. A machine has at most
 * one.
 */
export const balancerServiceName = 'balancer'

/** A connection or UDP datagram that has arrived at a published address. */
export interface IncomingConnection {
  readonly source: string
  readonly address: string
  readonly port: number
  readonly protocol: IpProtocol
  /** The request's payload, for load balancers that route by HTTP. */
  readonly payload: NetworkPayload
}

/** The backend to which a load balancer forwards a connection. */
export interface BalancerTarget {
  /** The address of a node (with a NodePort in `port`) or of a pod. */
  readonly ip: string
  readonly port: number
  /** The address of the machine that the target pod runs on. Undefined if the target is a node. */
  readonly via?: string
  /**
   * Whether the client's source address is preserved. Otherwise the server sees the load balancer's
   * address.
   */
  readonly preservesClientIp?: boolean
}

/**
 * A load balancer, which handles the traffic for the public addresses that are routed to its
 * machine.
 */
export interface Balancer {
  /**
   * Chooses the backend for a connection. Undefined if the address doesn't belong to this load
   * balancer.
   */
  choose(connection: IncomingConnection): BalancerTarget | 'refused' | 'dropped' | undefined
}
