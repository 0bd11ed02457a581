import {
  type ProviderApiState,
  type ProviderState,
  type QuotaName,
  quotaNames,
} from '../../../lab/state'
import type { Machine, MachinePower } from '../../../sim/machine'
import { hash32 } from '../../../sim/random'
import type { Micros } from '../../../sim/time'
import { formatIpv4, parseCidr } from '../../../std/ipv4'
import {
  type CloudRoute,
  type Instance,
  type InstanceGroup,
  type LoadBalancerSpec,
  type ProviderError,
  type ProviderResult,
  providerName,
  type ResizeShortfall,
} from './api'
import type { ProviderFlavor } from './flavors/flavor'
import {
  coresOf,
  type InstanceSize,
  type InstanceType,
  instanceType,
  millsForDisks,
  millsPerBalancer,
  millsPerControlPlane,
} from './prices'

/** The simulated machines that the provider offers as instances. */
export interface Datacenter {
  /** The cluster's machines that are instances of this provider. */
  machines(): readonly Machine[]
  machine(name: string): Machine | undefined
  /**
   * Creates and powers on a worker for the group. Undefined if the cluster can't take another
   * machine. Without a `zone`, it uses the first of `zones()`.
   */
  add(group: GroupSize, zone: string | undefined): Machine | undefined
  /** The region's zones, starting with the one that is next in turn for a worker. */
  zones(): readonly string[]
}

/** The simulated internet's routes to public addresses. */
export interface PublicRoutes {
  publish(address: string, route: { readonly machine: string }): void
  /**
   * Removes the route to an address. If `machine` is given, does so only if the route still leads
   * to that machine.
   */
  withdraw(address: string, machine?: string): void
  routeOf(address: string): { readonly machine: string } | undefined
  /** Sets a record in the public DNS, or removes it if `address` is undefined. */
  setDnsRecord(host: string, address: string | undefined): void
}

/** A node group's name and the size of each of its instances. */
export interface GroupSize extends InstanceSize {
  readonly name: string
}

export interface GroupOptions extends GroupSize {
  readonly min: number
  readonly max: number
  /** The names of the instances that the group starts with. */
  readonly members: readonly string[]
}

export interface AccountOptions {
  readonly datacenter: Datacenter
  readonly internet: PublicRoutes
  readonly flavor: ProviderFlavor
  readonly region: string
  readonly groups: readonly GroupOptions[]
  /**
   * Whether the provider hosts the control plane, so that the masters aren't instances of the
   * account.
   */
  readonly isHosted: boolean
  readonly podsPerNode: number
  readonly zoneKeys: InstanceGroup['zoneKeys']
  /** Returns the total size of the account's disks. Undefined without the CSI driver. */
  readonly diskGibs?: (() => number) | undefined
  /** Maps a machine's IPv4 address to its IPv6 address. Undefined in a single-stack cluster. */
  readonly ipv6Of?: ((ip: string) => string) | undefined
}

type QuotaError = ProviderError & { readonly code: 'LimitExceeded' }

interface Group extends GroupSize {
  readonly min: number
  readonly max: number
  readonly members: Set<string>
  /** The group's current target size. */
  size: number
}

export interface CloudBalancer {
  readonly spec: LoadBalancerSpec
  /** The IPv4 address reserved for the load balancer, even if it serves only IPv6. */
  readonly ip: string
  /** The load balancer's public addresses, one for each requested IP family. */
  readonly ips: readonly string[]
  /** The DNS name under which a proxy is published. Undefined if it is published by address. */
  readonly hostname: string | undefined
  /** The time at which provisioning ends. Until then the load balancer exists but drops traffic. */
  readonly readyAt: Micros
}

/**
 * The range from which load balancers get their public IPv4 addresses. The network address isn't
 * assigned.
 */
const publicRange = '203.0.113.0/24'
/**
 * The prefix of a load balancer's IPv6 address, which ends in the last byte of its IPv4 address.
 */
const publicPrefix6 = '2001:db8:203:113::'
/**
 * The default instance quota is the sum of the groups' maximum sizes plus `spareInstances`. The
 * default CPU quota allows `coresPerInstance` cores for each of those instances.
 */
const spareInstances = 20
const coresPerInstance = 16
const balancersMax = 50
const diskGibsMax = 51_200

const stateOf: { readonly [power in MachinePower]: Instance['state'] } = {
  off: 'stopped',
  booting: 'pending',
  on: 'running',
  'shutting-down': 'stopping',
}

const noCapacity = {
  ok: false,
  error: { code: 'LimitExceeded', message: 'There is no capacity left in this region.' },
} as const

/**
 * The user's account at the provider: instances, groups, load balancers, routes and quotas. It
 * survives process restarts.
 */
export class CloudAccount {
  readonly #balancers = new Map<string, CloudBalancer>()
  readonly #internet: PublicRoutes
  readonly routes = new Map<string, CloudRoute>()
  readonly #datacenter: Datacenter
  readonly #isHosted: boolean
  readonly #podsPerNode: number
  readonly #zoneKeys: InstanceGroup['zoneKeys']
  readonly #flavor: ProviderFlavor
  readonly #region: string
  readonly #groups: readonly Group[]
  readonly #types = new WeakMap<Machine, InstanceType>()
  readonly #quotas: { [quota in QuotaName]: number }
  readonly #diskGibs: AccountOptions['diskGibs']
  #lastAddress = 0
  #api: ProviderApiState = 'ok'
  readonly #ipv6Of: AccountOptions['ipv6Of']
  /**
   * Incremented on each change to the account that the machines' states don't reflect, to
   * invalidate cached state.
   */
  version = 0

  constructor(options: AccountOptions) {
    const { datacenter, internet, isHosted, flavor, region, groups } = options
    this.#datacenter = datacenter
    this.#internet = internet
    this.#isHosted = isHosted
    this.#podsPerNode = options.podsPerNode
    this.#ipv6Of = options.ipv6Of
    this.#diskGibs = options.diskGibs
    this.#zoneKeys = options.zoneKeys
    this.#flavor = flavor
    this.#region = region
    this.#groups = groups.map((group) => ({
      ...group,
      members: new Set(group.members),
      size: group.members.length,
    }))
    const instances = groups.reduce((sum, { max }) => sum + max, spareInstances)
    const cpus = instances * coresPerInstance
    this.#quotas = { instances, cpus, loadBalancers: balancersMax, diskGib: diskGibsMax }
  }

  get api(): ProviderApiState {
    return this.#api
  }

  set api(state: ProviderApiState) {
    this.#api = state
    this.version++
  }

  machine(name: string): Machine | undefined {
    return this.#datacenter.machine(name)
  }

  instances(): Instance[] {
    return this.#datacenter.machines().map((machine) => this.#instance(machine))
  }

  instance(name: string): Instance | undefined {
    const machine = this.machine(name)
    return machine && this.#instance(machine)
  }

  /** The current usage of a quota. */
  #used(quota: QuotaName): number {
    if (quota === 'loadBalancers') return this.#balancers.size
    if (quota === 'diskGib') return this.#diskGibs?.() ?? 0
    const machines = this.#datacenter.machines()
    if (quota === 'instances') return machines.length
    return machines.reduce((sum, machine) => sum + this.#type(machine).cores, 0)
  }

  setQuota(quota: QuotaName, max: number): void {
    this.#quotas[quota] = max
    this.version++
  }

  /**
   * Returns the error for a request that would exceed the quota. Undefined if the request is within
   * it.
   */
  #checkQuota(quota: QuotaName, requested: number): QuotaError | undefined {
    const max = this.#quotas[quota]
    const used = this.#used(quota)
    if (used + requested <= max) return undefined
    const text = this.#flavor.formatQuotaError({
      quota,
      max,
      used,
      requested,
      region: this.#region,
    })
    return { code: 'LimitExceeded', message: text, text }
  }

  /**
   * Returns the quota error for `count` more instances with `cpu` cores each. Undefined if the
   * quotas allow them.
   */
  checkInstanceQuota(cpu: string, count = 1): ProviderError | undefined {
    return this.#checkQuota('instances', count) ?? this.#checkQuota('cpus', coresOf(cpu) * count)
  }

  /** Returns the quota error for `gibs` more GiB of disks. Undefined if the quota allows them. */
  checkDiskQuota(gibs: number): QuotaError | undefined {
    return this.#checkQuota('diskGib', gibs)
  }

  delete(machine: Machine): void {
    const group = this.#groupOf(machine.id)
    if (group?.members.delete(machine.id)) group.size = Math.max(0, group.size - 1)
    machine.sim.removeMachine(machine)
    this.version++
  }

  #groupOf(machine: string): Group | undefined {
    return this.#groups.find(({ members }) => members.has(machine))
  }

  groups(): InstanceGroup[] {
    return this.#groups.map((group) => this.#describeGroup(group))
  }

  #describeGroup(group: Group): InstanceGroup {
    const { name, cpu, memory, min, max, size, members } = group
    const { name: type, millsPerHour } = instanceType(this.#flavor, group)
    const identity = { number: 1, ip: '', group: name, region: this.#region }
    const labels = {
      ...this.#flavor.nodeLabels(identity),
      'node.kubernetes.io/instance-type': type,
      'topology.kubernetes.io/region': this.#region,
    }
    const pods = this.#podsPerNode
    const summary = { name, type, cpu, memory, pods, min, max, size, members: [...members] }
    const memberZones = summary.members.map((member) => this.machine(member)?.spec.zone ?? '')
    const placement = { memberZones, zones: this.#datacenter.zones(), zoneKeys: this.#zoneKeys }
    return { ...summary, ...placement, millsPerHour, labels }
  }

  /**
   * Scales a group up. To scale down, the caller deletes a specific instance. If a quota allows
   * only some of the new instances, most providers create those and report the shortfall.
   */
  resize(
    name: string,
    size: number,
    zones: readonly string[] = [],
  ): ProviderResult<{ readonly unmet?: ResizeShortfall }> {
    const group = this.#groups.find((candidate) => candidate.name === name)
    if (!group) return { ok: false, error: { code: 'NotFound', message: `no group "${name}"` } }
    const { members, max, cpu } = group
    if (size > max || size < members.size) {
      const message = `size must be from ${members.size} to ${max}`
      return { ok: false, error: { code: 'InvalidParameter', message } }
    }
    const requested = size - members.size
    const error = requested > 0 ? this.checkInstanceQuota(cpu, requested) : undefined
    const granted = error ? this.#instancesLeft(cpu) : requested
    const { outOfQuota } = this.#flavor
    if (error && (granted === 0 || !outOfQuota)) return { ok: false, error }
    this.version++
    for (let index = 0; index < granted; index++) {
      const machine = this.#datacenter.add(group, zones[index])
      if (!machine) return noCapacity
      members.add(machine.id)
      group.size = members.size
    }
    if (!error || !outOfQuota) return { ok: true, value: {} }
    const { code, message = error.message } = outOfQuota
    return { ok: true, value: { unmet: { count: requested - granted, code, message } } }
  }

  /** The number of additional instances with `cpu` cores each that the quotas allow. */
  #instancesLeft(cpu: string): number {
    const left = (quota: QuotaName) => Math.max(0, this.#quotas[quota] - this.#used(quota))
    return Math.min(left('instances'), Math.floor(left('cpus') / coresOf(cpu)))
  }

  get balancers(): ReadonlyMap<string, CloudBalancer> {
    return this.#balancers
  }

  balancerAt(address: string): CloudBalancer | undefined {
    for (const balancer of this.#balancers.values()) {
      if (balancer.ips.includes(address)) return balancer
    }
    return undefined
  }

  /**
   * The instance address to which a load balancer forwards traffic, in the same IP family as its
   * public `address`.
   */
  targetIp(name: string, address: string): string | undefined {
    const ip = this.machine(name)?.ip
    return ip !== undefined && address.includes(':') ? this.#ipv6Of?.(ip) : ip
  }

  /**
   * Creates a load balancer, or updates the existing one with that name, which keeps its address
   * unless the spec requests another.
   */
  putBalancer(spec: LoadBalancerSpec, readyAt: Micros): ProviderResult<CloudBalancer> {
    const old = this.balancers.get(spec.name)
    const hostname = this.#flavor.proxyHostname?.(spec.name, this.#region)
    if (hostname !== undefined && spec.ip !== undefined) {
      const text = 'LoadBalancerIP cannot be specified for AWS ELB'
      return { ok: false, error: { code: 'InvalidParameter', message: text, text } }
    }
    const ip = old && (spec.ip ?? old.ip) === old.ip ? old.ip : this.#allocateAddress(spec.ip)
    const portless = spec.ports.find(({ nodePort }) => nodePort === 0)
    if (portless) {
      const message = `port ${portless.port} has no node port to send traffic to`
      return { ok: false, error: { code: 'InvalidParameter', message } }
    }
    const error = old ? undefined : this.#checkQuota('loadBalancers', 1)
    if (error) return { ok: false, error }
    if (ip === undefined) {
      const message = `the address ${spec.ip} is not free, or not one of ${publicRange}`
      return { ok: false, error: { code: 'InvalidParameter', message } }
    }
    const ips = spec.families.map((family) => (family === 'IPv6' ? ipv6For(ip) : ip))
    const balancer = { spec, ip, ips, hostname, readyAt: old?.readyAt ?? readyAt }
    this.#balancers.set(spec.name, balancer)
    for (const oldIp of old?.ips ?? []) if (!ips.includes(oldIp)) this.#internet.withdraw(oldIp)
    for (const newIp of ips) this.#internet.publish(newIp, { machine: providerName })
    if (hostname !== undefined) this.#internet.setDnsRecord(hostname, ips[0])
    this.version++
    return { ok: true, value: balancer }
  }

  /** Deletes a load balancer and withdraws its addresses. Returns false if it doesn't exist. */
  deleteBalancer(name: string): boolean {
    const balancer = this.#balancers.get(name)
    if (!balancer) return false
    this.#balancers.delete(name)
    for (const ip of balancer.ips) this.#internet.withdraw(ip)
    if (balancer.hostname !== undefined) this.#internet.setDnsRecord(balancer.hostname, undefined)
    this.version++
    return true
  }

  /** A snapshot of the account, for the provider's console on the page. */
  snapshot(isHealthy: (balancer: CloudBalancer, target: string) => boolean): ProviderState {
    const instances = this.#datacenter.machines().map((machine) => {
      const { id, name, type, zone, state } = this.#instance(machine)
      const memberOf = this.#groupOf(name)
      const group = memberOf ? { group: memberOf.name } : {}
      const millsPerHour = state === 'stopped' ? 0 : this.#type(machine).millsPerHour
      return { id, machine: name, type, zone, state, ...group, millsPerHour }
    })
    const balancers = [...this.balancers.values()].map((balancer) => ({
      name: balancer.spec.name,
      ip: balancer.hostname ?? balancer.ips.join(', '),
      service: balancer.spec.service,
      targets: balancer.spec.targets.map((machine) => ({
        machine,
        isHealthy: isHealthy(balancer, machine),
      })),
    }))
    const instanceCost = instances.reduce((sum, { millsPerHour }) => sum + millsPerHour, 0)
    const masters = this.#isHosted ? millsPerControlPlane : 0
    const disks = millsForDisks(this.#used('diskGib'))
    const quotas = quotaNames
      .filter((name) => name !== 'diskGib' || this.#diskGibs)
      .map((name) => ({
        name,
        used: this.#used(name),
        max: this.#quotas[name],
      }))
    return {
      region: this.#region,
      api: this.#api,
      quotas,
      instances,
      balancers,
      routes: [...this.routes.values()],
      groups: this.groups().map(({ name, type, min, max, size }) => ({
        name,
        type,
        min,
        max,
        size,
      })),
      millsPerHour: instanceCost + masters + disks + balancers.length * millsPerBalancer,
    }
  }

  /** A machine on premises is no instance, and needs no route. */
  lacksRoute(machine: string, cidr: string): boolean {
    return this.routes.get(cidr)?.target !== machine && this.machine(machine) !== undefined
  }

  /** Deletes the routes to a machine, one for each IP family. Returns false if there is none. */
  deleteRoutesTo(machine: string): boolean {
    const own = [...this.routes.values()].filter(({ target }) => target === machine)
    for (const { cidr } of own) this.routes.delete(cidr)
    this.version++
    return own.length > 0
  }

  #type(machine: Machine): InstanceType {
    let type = this.#types.get(machine)
    if (!type) {
      const { cpu = '2', memory = '4Gi' } = machine.spec.size ?? {}
      type = instanceType(this.#flavor, { cpu, memory })
      this.#types.set(machine, type)
    }
    return type
  }

  #instance(machine: Machine): Instance {
    const { id: name, ip, power, spec } = machine
    return {
      ...instanceIdentity(this.#flavor, { name, zone: spec.zone ?? '', region: this.#region }),
      ip,
      type: this.#type(machine).name,
      state: stateOf[power],
    }
  }

  /**
   * Picks the requested address, or else the next free one in round-robin order. Undefined if the
   * requested address is unavailable or the range is exhausted.
   */
  #allocateAddress(requested: string | undefined): string | undefined {
    const range = parseCidr(publicRange) as { first: number; size: number }
    const taken = new Set([...this.balancers.values()].map(({ ip }) => ip))
    const usable = range.size - 2
    for (let tries = 0; tries < usable; tries++) {
      const offset = requested ? tries : (this.#lastAddress + tries) % usable
      const ip = formatIpv4(range.first + 1 + offset)
      if (taken.has(ip) || (requested && ip !== requested)) continue
      if (!requested) this.#lastAddress = offset + 1
      return ip
    }
    return undefined
  }
}

const ipv6For = (ip: string): string =>
  publicPrefix6 + Number(ip.slice(ip.lastIndexOf('.') + 1)).toString(16)

/** Returns an instance's name and location, with the IDs that follow from them. */
export function instanceIdentity(
  flavor: ProviderFlavor,
  location: Pick<Instance, 'name' | 'zone' | 'region'>,
): Pick<Instance, 'id' | 'name' | 'zone' | 'region' | 'providerId'> {
  const digits = (salt: string) => hash32(`${salt} ${location.name}`).toString(16).padStart(8, '0')
  const named = { id: `i-${digits('a')}${digits('b')}`, ...location }
  return { ...named, providerId: flavor.providerId(named) }
}
