import { type AddressRange, parseAddress, parseRange } from '../../api/networking/address-range'

interface Route {
  readonly machineIp: string
  readonly cidrs: readonly AddressRange[]
  /** The same ranges, as the Node has them. */
  readonly podCidrs: readonly string[]
}

/** The routes of a cloud's network, which its route controller maintains. */
export interface CloudRoutes {
  /** Whether a node needs a route for one of its pod CIDRs, and has none. */
  lacksRoute(node: string, cidr: string): boolean
}

/**
 * The routing table of the site's routers: each node's name, machine address and pod CIDRs. All
 * nodes share one table and register only their own entry, so adding a node costs the other nodes
 * nothing.
 */
export class RouteTable {
  readonly #byNode = new Map<string, Route>()
  /**
   * Machine addresses by the size and then the first address of a pod CIDR. The keys are numbers
   * for IPv4 and bigints for IPv6.
   */
  readonly #bySize = new Map<number | bigint, Map<number | bigint, string>>()
  /** Node names by machine address. */
  readonly #machines = new Map<string, string>()
  /** Undefined unless packets for another node's pods need a route at a cloud provider. */
  cloud: CloudRoutes | undefined

  /** Registers a node without pod CIDRs, unless it is already registered. */
  join(node: string, machineIp: string): void {
    if (!this.#byNode.has(node)) this.set(node, machineIp, [])
  }

  /** Sets a node's machine address and pod CIDRs, replacing its earlier routes. */
  set(node: string, machineIp: string, podCidrs: readonly string[]): void {
    this.leave(node)
    const cidrs = podCidrs.map(parseRange).filter((cidr) => cidr !== undefined)
    this.#byNode.set(node, { cidrs, machineIp, podCidrs })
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

  /**
   * Removes a node and the routes to its pods. A CIDR that has since been assigned to another node
   * keeps its route.
   */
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

  /** Returns the machine address of a node, or undefined if the node is unknown. */
  nodeIp(node: string): string | undefined {
    return this.#byNode.get(node)?.machineIp
  }

  /** Returns the name of the node with this machine address, or undefined if there is none. */
  nodeAt(ip: string): string | undefined {
    return this.#machines.get(ip)
  }

  hasMachine(ip: string): boolean {
    return this.#machines.has(ip)
  }

  /**
   * Returns the address of the machine whose pod CIDR contains `ip`, or undefined if there is none.
   */
  machineOf(ip: string): string | undefined {
    const value = parseAddress(ip)
    if (value === undefined) return undefined
    for (const [size, bases] of this.#bySize) {
      const machine = bases.get(baseOf(value, size))
      if (machine !== undefined) return machine
    }
    return undefined
  }

  /** Returns the node of a pod's address if the cloud has no route to it, and otherwise undefined. */
  unroutedNodeOf(ip: string): string | undefined {
    const node = this.cloud && this.nodeAt(this.machineOf(ip) ?? '')
    if (node === undefined) return undefined
    const cidr = this.#byNode
      .get(node)
      ?.podCidrs.find((one) => one.includes(':') === ip.includes(':'))
    return cidr && this.cloud?.lacksRoute(node, cidr) ? node : undefined
  }

  /** Whether the cloud lacks a route to any of a node's pod CIDRs. */
  isUnrouted(node: string): boolean {
    const podCidrs = this.cloud && this.#byNode.get(node)?.podCidrs
    return podCidrs?.some((cidr) => this.cloud?.lacksRoute(node, cidr)) ?? false
  }
}

/**
 * Returns the first address of the range of `size` addresses that contains `value`. Returns -1,
 * which matches no range, if their IP families differ.
 */
function baseOf(value: number | bigint, size: number | bigint): number | bigint {
  if (typeof value === 'number') {
    return typeof size === 'number' ? Math.floor(value / size) * size : -1
  }
  return typeof size === 'bigint' ? (value / size) * size : -1
}
