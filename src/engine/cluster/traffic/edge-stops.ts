// Finds the user's latest request from outside that stopped at the cluster's edge. It only reads.
import { isInRange, parseRange } from '../../api/networking/address-range'
import { type ClusterSpec, podNetworksOf, serviceNetworksOf } from '../../lab/spec/spec'
import type { EdgeStop } from '../../lab/traffic/requests'
import type { Leg } from '../../node/network/request-trace'
import type { Micros } from '../../sim/time'

const isInAny = (networks: string, address: string) =>
  networks
    .split(',')
    .flatMap((network) => parseRange(network) ?? [])
    .some((range) => isInRange(range, address))

export class EdgeStops {
  /** Undefined if none has stopped, or if a request that the user asked for later has not. */
  latest: EdgeStop | undefined
  readonly #spec: ClusterSpec
  #askedAt: Micros = -1

  constructor(spec: ClusterSpec) {
    this.#spec = spec
  }

  /** The requests of one stream, one loop or one reloading page have the same `askedAt`, and count once. */
  add({ hops }: Leg, askedAt: Micros, at: Micros): void {
    if (askedAt < this.#askedAt || (askedAt === this.#askedAt && this.latest)) return
    this.#askedAt = askedAt
    const hop = hops.find((one) => one.type === 'route')
    const network = hop?.fault === 'inside only' ? this.#networkOf(hop.address) : undefined
    this.latest = hop && network && { address: hop.address, network, at }
  }

  #networkOf(address: string): EdgeStop['network'] | undefined {
    if (isInAny(podNetworksOf(this.#spec), address)) return 'pods'
    return isInAny(serviceNetworksOf(this.#spec), address) ? 'services' : undefined
  }
}
