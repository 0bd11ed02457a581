import type { EndpointSlice } from '../../api/generated/discovery-v1'
import { type Family, withPort } from '../../api/machinery/address-range'
import {
  addressOf,
  type Destination,
  isForIpv6,
  ruleKey,
  type ServiceName,
  type ServiceRules,
} from './rules'

/** One address of a service as the lab shows it. */
interface ShownRule {
  readonly service: string
  readonly address: string
  readonly endpoints: readonly string[]
}

/** The node's service rules, kept by service so that one change touches one service. */
export class RuleTable {
  readonly #services = new Map<string, ServiceRules>()
  readonly #destinations = new Map<string, Destination>()
  /** Services by the port at which their balancers ask for the node's health. */
  readonly #healthPorts = new Map<number, string>()
  /** How many rules are for an address; counted from when somebody first asks. */
  #addresses: Map<string, number> | undefined
  /** `service:port|client` → the backend it stays with. */
  readonly affinity = new Map<string, { readonly backend: string; readonly until: number }>()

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

  /** The same rules, which later changes here leave alone. */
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

  /** Rules for a service's own address. */
  byAddress(ip: string, port: number, protocol: string): Destination | undefined {
    return this.#destinations.get(ruleKey(ip, port, protocol))
  }

  /** `ip`: the address of the node that is asked. */
  byNodePort(port: number, protocol: string, ip = ''): Destination | undefined {
    return this.#destinations.get(ruleKey(ip.includes(':') ? '::' : '', port, protocol))
  }

  /** Whether a service has this address, whatever the port; `reach`: as such a one. */
  has(ip: string, reach?: Destination['reach']): boolean {
    if (!this.#addresses) {
      this.#addresses = new Map()
      for (const rules of this.#services.values()) this.#count(this.#addresses, rules, 1)
    }
    return this.#addresses.has(reach ? `${reach} ${ip}` : ip)
  }

  /** The service about whose endpoints this port of the node tells. */
  byHealthPort(port: number): string | undefined {
    return this.#healthPorts.get(port)
  }

  /** Those that services have, but for the machine's own. */
  addresses(machineIp: string): readonly string[] {
    const all = [...this.#destinations].map(([key]) => addressOf(key))
    return [...new Set(all)].filter((ip) => ip !== '' && ip !== machineIp)
  }

  /** All such ports, each with its service. */
  healthPorts(): Iterable<readonly [port: number, service: string]> {
    return this.#healthPorts
  }

  /** What lies behind a service, whichever its port. */
  endpoints(service: string): Destination['endpoints'] | undefined {
    return this.#services.get(service)?.destinations[0]?.[1].endpoints
  }

  /** What `namespace/name` resolves to. */
  name(service: string): ServiceName | undefined {
    return this.#services.get(service)?.name
  }

  slices(service: string): readonly EndpointSlice[] {
    return this.#services.get(service)?.slices ?? []
  }

  /** All rules of a family, each with the address that it is for; none for a port of the node. */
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

  /** The table as data. */
  list(): readonly ShownRule[] {
    return [...this.#destinations].map(([address, { service, endpoints }]) => ({
      service,
      address,
      endpoints: endpoints.near({ node: '' }).map(({ ip, port }) => withPort(ip, port)),
    }))
  }
}
