import { type AddressRange, parseAddress, parseRange } from '../../api/machinery/address-range'

interface Route {
  readonly machineIp: string
  readonly cidrs: readonly AddressRange[]
}

/**
 * Where the machines and their pods are: names, addresses, and pod range → machine. One table for all
 * nodes, as the routers of their site have it. Each node tells its own part, so that a machine that
 * comes costs the others nothing.
 */
export class RouteTable {
  readonly #byNode = new Map<string, Route>()
  /** Numbers for ranges of IPv4, large ones for IPv6. */
  readonly #bySize = new Map<number | bigint, Map<number | bigint, string>>()
  /** Nodes by their machine's address. */
  readonly #machines = new Map<string, string>()

  /** A machine that is there, with pods or without. */
  join(node: string, machineIp: string): void {
    if (!this.#byNode.has(node)) this.set(node, machineIp, [])
  }

  /** The ranges replace those that the node had. */
  set(node: string, machineIp: string, podCidrs: readonly string[]): void {
    this.leave(node)
    const cidrs = podCidrs.map(parseRange).filter((cidr) => cidr !== undefined)
    this.#byNode.set(node, { cidrs, machineIp })
    this.#machines.set(machineIp, node)
    for (const { size, first } of cidrs) {
      let bases = this.#bySize.get(size)
      if (!bases) {
        bases = new Map()
        this.#bySize.set(size, bases)
      }
      bases.set(first, machineIp)
    }
  }

  /** The machine is gone, and nothing leads to its pods. A range that another node has by now stays. */
  leave(node: string): void {
    const route = this.#byNode.get(node)
    if (!route) return
    for (const { size, first } of route.cidrs) {
      const bases = this.#bySize.get(size)
      if (bases?.get(first) === route.machineIp) bases.delete(first)
    }
    this.#machines.delete(route.machineIp)
    this.#byNode.delete(node)
  }

  get size(): number {
    return this.#byNode.size
  }

  /** The machine's address of a node. */
  nodeIp(node: string): string | undefined {
    return this.#byNode.get(node)?.machineIp
  }

  /** The node with this machine's address. */
  nodeAt(ip: string): string | undefined {
    return this.#machines.get(ip)
  }

  hasMachine(ip: string): boolean {
    return this.#machines.has(ip)
  }

  /** The machine behind which a pod address lies. */
  machineOf(ip: string): string | undefined {
    const value = parseAddress(ip)
    if (value === undefined) return undefined
    for (const [size, bases] of this.#bySize) {
      const machine = bases.get(baseOf(value, size))
      if (machine !== undefined) return machine
    }
    return undefined
  }
}

/** The first address of a range of that size; -1, which begins none, for a size of the other family. */
function baseOf(value: number | bigint, size: number | bigint): number | bigint {
  if (typeof value === 'number') {
    return typeof size === 'number' ? Math.floor(value / size) * size : -1
  }
  return typeof size === 'bigint' ? (value / size) * size : -1
}
