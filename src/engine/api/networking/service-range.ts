import { assert } from '../../std/assert'
import { type AddressRange, addressAt, type Family, isInRange, parseRange } from './address-range'

/** One CIDR of a ServiceCIDR, or of `--service-cluster-ip-range`. */
export class ServiceRange {
  readonly family: Family
  /** The range in canonical CIDR notation, such as `10.96.0.0/16`. */
  readonly cidr: string
  /**
   * The number of addresses that Services can use, which excludes the network address and the IPv4
   * broadcast address.
   */
  readonly usable: number
  readonly #range: AddressRange

  /** Throws if the CIDR is malformed. */
  constructor(cidr: string) {
    const isIPv6 = cidr.includes(':')
    const range = parseRange(cidr)
    const bits = Number(cidr.slice(cidr.indexOf('/') + 1))
    assert(range, `bad service CIDR ${cidr}`)
    this.#range = range
    this.family = isIPv6 ? 'IPv6' : 'IPv4'
    this.usable = Number(range.size) - (isIPv6 ? 1 : 2)
    this.cidr = `${addressAt(range, 0)}/${bits}`
  }

  /** Returns the usable address at an offset. Offset 0 is the address after the network address. */
  at(offset: number): string {
    return addressAt(this.#range, offset + 1)
  }

  /** Whether an address is in the range and usable as a cluster IP. */
  has(address: string): boolean {
    const isUsable = this.family === 'IPv6' || address !== this.at(this.usable)
    return isInRange(this.#range, address) && address !== this.at(-1) && isUsable
  }
}
