import {
  type AddressRange,
  addressAt,
  type Family,
  isInRange,
  parseRange,
} from '../../../api/machinery/address-range'
import { assert } from '../../../sim/assert'

/** The addresses that the cluster has for Services of one family. */
export class ServiceRange {
  readonly family: Family
  /** `10.96.0.0/16` */
  readonly text: string
  /** Addresses that a Service can get: not the network's own, nor the broadcast address of IPv4. */
  readonly usable: number
  readonly #range: AddressRange

  /** A bad text is a mistake of whoever configured the server. */
  constructor(cidr: string) {
    const isSix = cidr.includes(':')
    const range = parseRange(cidr)
    const bits = Number(cidr.slice(cidr.indexOf('/') + 1))
    const [least, most] = isSix ? [108, 126] : [8, 30]
    assert(range && bits >= least && bits <= most, `bad service CIDR ${cidr}`)
    this.#range = range
    this.family = isSix ? 'IPv6' : 'IPv4'
    this.usable = Number(range.size) - (isSix ? 1 : 2)
    this.text = `${addressAt(range, 0)}/${bits}`
  }

  /** The first is at 0. */
  at(offset: number): string {
    return addressAt(this.#range, offset + 1)
  }

  /** Whether a Service can have it. */
  has(address: string): boolean {
    const isUsable = this.family === 'IPv6' || address !== this.at(this.usable)
    return isInRange(this.#range, address) && address !== this.at(-1) && isUsable
  }
}
