import { type AddressRange, addressAt, parseRange } from '../../../api/machinery/address-range'

/**
 * Splits a cluster CIDR into equal node subnets, and allocates them in order, wrapping around at
 * the end. Upstream's `CidrSet`.
 */
export class CidrSet {
  readonly #clusterRange: AddressRange | undefined
  readonly #maskSize: number
  /**
   * The number of addresses in one subnet. It is a power of two, so its multiples are exact in
   * floating point even for IPv6.
   */
  readonly #subnetSize: number
  readonly #count: number
  readonly #used = new Set<number>()
  #next = 0

  /**
   * Splits `cidr` into subnets with the prefix length `maskSize`. For example, `10.244.0.0/16` and
   * 24 give 256 subnets.
   */
  constructor(cidr: string, maskSize: number) {
    this.#clusterRange = parseRange(cidr)
    this.#maskSize = maskSize
    this.#subnetSize = 2 ** ((cidr.includes(':') ? 128 : 32) - maskSize)
    this.#count = Math.floor(Number(this.#clusterRange?.size ?? 0) / this.#subnetSize)
  }

  /** Allocates the next free subnet. Undefined if all are in use. */
  allocate(): string | undefined {
    if (!this.#clusterRange || this.#used.size >= this.#count) return undefined
    while (this.#used.has(this.#next)) this.#next = (this.#next + 1) % this.#count
    const index = this.#next
    this.#used.add(index)
    this.#next = (index + 1) % this.#count
    return `${addressAt(this.#clusterRange, index * this.#subnetSize)}/${this.#maskSize}`
  }

  /** Marks a subnet that a node already has as used. */
  occupy(cidr: string): void {
    const index = this.#indexOf(cidr)
    if (index !== undefined) this.#used.add(index)
  }

  release(cidr: string): void {
    const index = this.#indexOf(cidr)
    if (index !== undefined) this.#used.delete(index)
  }

  /**
   * Returns a subnet's index within the cluster CIDR. Undefined if it is outside that CIDR or of
   * the other IP family.
   */
  #indexOf(cidr: string): number | undefined {
    const first = parseRange(cidr)?.first
    const base = this.#clusterRange?.first
    if (first === undefined || typeof first !== typeof base) return undefined
    const offset = typeof first === 'bigint' ? first - BigInt(base ?? 0) : first - Number(base)
    const index = Number(offset) / this.#subnetSize
    return Number.isInteger(index) && index >= 0 && index < this.#count ? index : undefined
  }
}
