import { canonicalAddress, parseAddress } from '../../api/machinery/address-range'
import type { Random } from '../../sim/random'
import type { KernelNetwork } from './kernel'
import { addressesOf } from './service-names'

/**
 * Names in the lab's own requests, from a machine or from outside: found in the node's rules and
 * routes, whether the cluster has a name server or not. Pods ask theirs.
 */
export class MachineNames {
  readonly #kernel: KernelNetwork

  constructor(kernel: KernelNetwork) {
    this.#kernel = kernel
  }

  /** One of its addresses. */
  one(host: string, namespace: string, random: Random): string | undefined {
    if (parseAddress(host) !== undefined) return canonicalAddress(host)
    const { rules, routes } = this.#kernel
    const addresses = addressesOf(rules, host, namespace)
    if (addresses.length > 0) return addresses[random.below(addresses.length)]
    return routes.nodeIp(host)
  }
}
