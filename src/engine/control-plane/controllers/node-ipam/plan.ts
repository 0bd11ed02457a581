import { type AddressRange, addressAt, parseRange } from '../../../api/networking/address-range'

/** Upstream has this limit only for IPv6. */
const subnetsMax = 2 ** 16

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
    const count = Math.floor(Number(this.#clusterRange?.size ?? 0) / this.#subnetSize)
    this.#count = Math.min(count, subnetsMax)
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

  /** Marks every subnet that overlaps a node's CIDR as used. The CIDR may have another size. */
  occupy(cidr: string): void {
    for (const index of this.#indexesOf(cidr)) this.#used.add(index)
  }

  release(cidr: string): void {
    for (const index of this.#indexesOf(cidr)) this.#used.delete(index)
  }

  /** Yields the indexes of the subnets that overlap a CIDR. */
  *#indexesOf(cidr: string): Generator<number> {
    const { first, size } = parseRange(cidr) ?? {}
    const base = this.#clusterRange?.first
    if (first === undefined || typeof first !== typeof base) return
    const offset = typeof first === 'bigint' ? first - BigInt(base ?? 0) : first - Number(base)
    const start = Number(offset) / this.#subnetSize
    const end = Math.floor(start) + Math.ceil(Number(size) / this.#subnetSize)
    for (let i = Math.max(0, Math.floor(start)); i < Math.min(end, this.#count); i++) yield i
  }
}
