import type { EndpointSlice } from '../../api/generated/discovery-v1'
import { type Family, withPort } from '../../api/networking/address-range'
import {
  addressOf,
  type Destination,
  isForIpv6,
  ruleKey,
  type ServiceRecord,
  type ServiceRules,
} from './rules'

/** One address of a Service with its endpoints, as reported to the lab. */
interface RuleSummary {
  readonly service: string
  readonly address: string
  readonly endpoints: readonly string[]
}

/**
 * A node's Service rules: what kube-proxy programs into iptables, IPVS or nftables. They are stored
 * per Service, so that a change rewrites only that Service's rules.
 */
export class RuleTable {
  readonly #services = new Map<string, ServiceRules>()
  readonly #destinations = new Map<string, Destination>()
  /** Service keys by `healthCheckNodePort`. */
  readonly #healthPorts = new Map<number, string>()
  /**
   * The number of rules for each IP address. Built lazily on the first call to `has`, and
   * maintained from then on.
   */
  #addresses: Map<string, number> | undefined
  /**
   * The session affinity table: maps a Service port and a client address to the client's backend
   * and an expiry time.
   */
  readonly affinity = new Map<string, { readonly backend: string; readonly until: number }>()

  get(service: string): ServiceRules | undefined {
    return this.#services.get(service)
  }

  set(service: string, rules: ServiceRules): void {
    if (this.#services.get(service) === rules) return
    this.delete(service)
    this.#services.set(service, rules)
    for (const [key, destination] of rules.destinations) this.#destinations.set(key, destination)
    if (this.#addresses) this.#count(this.#addresses, rules, 1)
    if (rules.healthPort) this.#healthPorts.set(rules.healthPort, service)
  }

  delete(service: string): void {
    const old = this.#services.get(service)
    if (!old) return
    this.#services.delete(service)
    if (this.#addresses) this.#count(this.#addresses, old, -1)
    for (const [key] of old.destinations) {
      if (this.#destinations.get(key)?.service === service) this.#destinations.delete(key)
    }
    const { healthPort = 0 } = old
    if (this.#healthPorts.get(healthPort) === service) this.#healthPorts.delete(healthPort)
  }

  clear(): void {
    for (const service of this.services()) this.delete(service)
    this.affinity.clear()
  }

  /** Returns a copy that later changes to this table don't affect. */
  copy(): RuleTable {
    const copy = new RuleTable()
    for (const [service, rules] of this.#services) copy.set(service, rules)
    return copy
  }

  get isEmpty(): boolean {
    return this.#services.size === 0
  }

  services(): string[] {
    return [...this.#services.keys()]
  }

  /** Looks up the rule for a Service's cluster IP, external IP or load balancer IP. */
  byAddress(ip: string, port: number, protocol: string): Destination | undefined {
    return this.#destinations.get(ruleKey(ip, port, protocol))
  }

  /** Returns the rules for all ports of a Service's address. */
  allAt(ip: string): readonly Destination[] {
    return [...this.#destinations].flatMap(([key, rule]) => (addressOf(key) === ip ? rule : []))
  }

  /**
   * Looks up the rule for a NodePort. `ip` is the node address that the packet was sent to, and
   * selects the IP family.
   */
  byNodePort(port: number, protocol: string, ip = ''): Destination | undefined {
    return this.#destinations.get(ruleKey(ip.includes(':') ? '::' : '', port, protocol))
  }

  /**
   * Whether any Service has this IP address, on any port. `reach` restricts the check to one kind
   * of address.
   */
  has(ip: string, reach?: Destination['reach']): boolean {
    if (!this.#addresses) {
      this.#addresses = new Map()
      for (const rules of this.#services.values()) this.#count(this.#addresses, rules, 1)
    }
    return this.#addresses.has(reach ? `${reach} ${ip}` : ip)
  }

  /**
   * Returns the Service whose `healthCheckNodePort` is this port, or undefined if there is none.
   */
  byHealthPort(port: number): string | undefined {
    return this.#healthPorts.get(port)
  }

  /** Returns the IP addresses of all Services, except for the machine's own address. */
  addresses(machineIp: string): readonly string[] {
    const all = [...this.#destinations].map(([key]) => addressOf(key))
    return [...new Set(all)].filter((ip) => ip !== '' && ip !== machineIp)
  }

  /** Returns every `healthCheckNodePort` with its Service. */
  healthPorts(): Iterable<readonly [port: number, service: string]> {
    return this.#healthPorts
  }

  /** Returns the endpoints of a Service's first port. Undefined if the Service has no rules. */
  endpoints(service: string): Destination['endpoints'] | undefined {
    return this.#services.get(service)?.destinations[0]?.[1].endpoints
  }

  /** Returns what the DNS name of a Service, given as `namespace/name`, resolves to. */
  name(service: string): ServiceRecord | undefined {
    return this.#services.get(service)?.name
  }

  slices(service: string): readonly EndpointSlice[] {
    return this.#services.get(service)?.slices ?? []
  }

  /**
   * Yields all rules of an IP family, each with its address. The address is empty for a NodePort.
   */
  *destinations(family: Family = 'IPv4'): Generator<Destination & { readonly address: string }> {
    for (const [key, destination] of this.#destinations) {
      if (isForIpv6(key) === (family === 'IPv6')) yield { ...destination, address: addressOf(key) }
    }
  }

  #count(addresses: Map<string, number>, { destinations }: ServiceRules, by: 1 | -1): void {
    for (const [key, { reach }] of destinations) {
      if (reach === 'nodePort') continue
      const ip = addressOf(key)
      for (const name of [ip, `${reach} ${ip}`]) {
        const count = (addresses.get(name) ?? 0) + by
        if (count > 0) addresses.set(name, count)
        else addresses.delete(name)
      }
    }
  }

  /** Returns the rules as plain data, for `inspect`. */
  list(): readonly RuleSummary[] {
    return [...this.#destinations].map(([address, { service, endpoints }]) => ({
      service,
      address,
      endpoints: endpoints.clusterEndpoints({ node: '' }).map(({ ip, port }) => withPort(ip, port)),
    }))
  }
}
