import { canonicalAddress, parseAddress } from '../../api/networking/address-range'
import type { Random } from '../../sim/random'
import { resolvePlaceholder } from '../../userland/net/placeholder-sites'
import type { KernelNetwork } from './kernel'
import { resolveClusterName } from './service-names'

/**
 * Resolves names for the lab's requests from a machine or from outside the cluster. It uses the
 * node's Service rules and routes, and therefore works without cluster DNS. Pods query their own
 * name servers instead.
 */
export class MachineResolver {
  readonly #kernel: KernelNetwork

  constructor(kernel: KernelNetwork) {
    this.#kernel = kernel
  }

  /**
   * Resolves a host to one of its addresses, chosen at random. Undefined if the name is unknown.
   */
  resolve(host: string, namespace: string, random: Random): string | undefined {
    if (parseAddress(host) !== undefined) return canonicalAddress(host)
    const { rules, routes } = this.#kernel
    const addresses = resolveClusterName(rules, host, namespace)
    if (addresses.length > 0) return addresses[random.below(addresses.length)]
    return routes.nodeIp(host) ?? resolvePlaceholder(host)
  }
}
