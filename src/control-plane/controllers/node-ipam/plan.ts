import { type AddressRange, addressAt, parseRange } from '../../../api/machinery/address-range'

/** A range split into equal parts, handed out in order, wrapping around. */
export class CidrRanges {
  readonly #whole: AddressRange | undefined
  readonly #maskSize: number
  /** Of one part: a power of two, so that products of it are exact. */
  readonly #partSize: number
  readonly #count: number
  readonly #used = new Set<number>()
  #next = 0

  /** `10.244.0.0/16` in parts of, say, /24: 256 of them. */
  constructor(cidr: string, maskSize: number) {
    this.#whole = parseRange(cidr)
    this.#maskSize = maskSize
    this.#partSize = 2 ** ((cidr.includes(':') ? 128 : 32) - maskSize)
    this.#count = Math.floor(Number(this.#whole?.size ?? 0) / this.#partSize)
  }

  /** The next free part; undefined when all are taken. */
  allocate(): string | undefined {
    if (!this.#whole || this.#used.size >= this.#count) return undefined
    while (this.#used.has(this.#next)) this.#next = (this.#next + 1) % this.#count
    const index = this.#next
    this.#used.add(index)
    this.#next = (index + 1) % this.#count
    return `${addressAt(this.#whole, index * this.#partSize)}/${this.#maskSize}`
  }

  /** A node has it already. */
  occupy(cidr: string): void {
    const index = this.#indexOf(cidr)
    if (index !== undefined) this.#used.add(index)
  }

  release(cidr: string): void {
    const index = this.#indexOf(cidr)
    if (index !== undefined) this.#used.delete(index)
  }

  /** Undefined for a range of the other family, or of elsewhere. */
  #indexOf(cidr: string): number | undefined {
    const first = parseRange(cidr)?.first
    const base = this.#whole?.first
    if (first === undefined || typeof first !== typeof base) return undefined
    const offset = typeof first === 'bigint' ? first - BigInt(base ?? 0) : first - Number(base)
    const index = Number(offset) / this.#partSize
    return Number.isInteger(index) && index >= 0 && index < this.#count ? index : undefined
  }
}
