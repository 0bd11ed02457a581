import type { Service } from '../../../api/generated/core-v1'
import type { ServiceCIDR } from '../../../api/generated/networking-v1'
import type { Allocation, ServiceAllocator } from '../../../api/kinds/admission/service-allocation'
import { canonicalAddress, type Family } from '../../../api/networking/address-range'
import { ServiceRange } from '../../../api/networking/service-range'
import type { KubeObject } from '../../../api/object'
import type { ProcessEnv } from '../../../sim/process'
import type { Random } from '../../../sim/random'
import type { Compare, KeyValue, RequestOp } from '../../etcd/client'
import type { CacheView } from '../cache/cache-view'
import { nodePortPrefix } from '../storage/keys'
import type { CompanionOps } from '../storage/object-store'

/** The etcd key prefix of IPAddress objects. One exists for each allocated cluster IP. */
export const ipAddressPrefix = '/registry/ipaddresses/'
const serviceCidrPrefix = '/registry/servicecidrs/'

export interface PortRange {
  readonly first: number
  readonly last: number
}

/** The number of random picks before the allocator scans the range in order. */
const randomPicks = 16
/** Addresses are picked among this many at the start of a range. An IPv6 range may have 2^64. */
const pickedAddressesMax = 2 ** 24

type SeenKeys = ReadonlyMap<string, KeyValue | undefined>

/** The state of one attempt to allocate a Service's cluster IPs and node ports. */
interface AllocationAttempt {
  readonly seen: SeenKeys
  /**
   * The etcd keys of the cluster IPs and node ports already picked during this attempt to write the
   * Service.
   */
  readonly picked: Set<string>
  readonly random: Random
}

/**
 * Allocates cluster IPs and node ports uniquely across all API servers, like upstream's
 * `ipallocator` and `portallocator`. Each allocation is an etcd key that is created and deleted in
 * its Service's transaction: an IPAddress object for a cluster IP, as upstream, and an internal key
 * for a node port. The pools hold no state. If another server takes a value first, the transaction
 * fails and the write picks again.
 */
export class ServicePools {
  readonly #env: ProcessEnv
  readonly #cache: CacheView
  readonly #ranges: readonly ServiceRange[]
  readonly #families: readonly Family[]
  readonly #ports: PortRange

  constructor(
    env: ProcessEnv,
    cache: CacheView,
    options: { readonly serviceCidr: string; readonly nodePortRange: PortRange },
  ) {
    this.#env = env
    this.#cache = cache
    this.#ranges = options.serviceCidr.split(',').map((cidr) => new ServiceRange(cidr))
    this.#families = this.#ranges.map(({ family }) => family)
    this.#ports = options.nodePortRange
  }

  /** The CIDRs of `--service-cluster-ip-range`. */
  get cidrs(): readonly string[] {
    return this.#ranges.map(({ cidr }) => cidr)
  }

  /**
   * The first address of the primary range, which is the cluster IP of the `kubernetes` Service.
   */
  get firstAddress(): string {
    return (this.#ranges[0] as ServiceRange).at(0)
  }

  /**
   * Returns a cluster IP and node port allocator for one attempt to write a Service. `seen` holds
   * the etcd values that the previous attempt found at the keys it tried to allocate.
   */
  allocator(seen: SeenKeys, namespace: string, isDryRun = false): ServiceAllocator {
    const picked = new Set<string>()
    const attempt = (pool: string) => {
      return { seen, picked, random: this.#env.sharedRandom(`${pool}/${namespace}`) }
    }
    return {
      families: this.#families,
      clusterIP: (family, requested) => {
        const ranges = this.#readyRanges(family)
        const current = attempt(`address/${family}`)
        if (requested === undefined) {
          for (const range of ranges) {
            const value = this.#pickAddress(range, current)
            if (value) return { ok: true, value }
          }
          return { ok: false, detail: 'range is full' }
        }
        if (!ranges.some((range) => range.has(requested))) {
          return { ok: false, detail: outOfRange(requested, isDryRun ? ranges[0] : undefined) }
        }
        const key = ipAddressPrefix + canonicalAddress(requested)
        return this.#allocateRequested(key, requested, current, 'IP')
      },
      nodePort: (requested) => this.#allocateNodePort(requested, attempt('node-port')),
    }
  }

  /** The ranges of the ServiceCIDRs that aren't being deleted: upstream's `MetaAllocator`. */
  #readyRanges(family: Family): readonly ServiceRange[] {
    const all = this.#cache
      .resource(serviceCidrPrefix)
      .objects.list(undefined) as readonly ServiceCIDR[]
    return all
      .flatMap(({ metadata, spec }) => (metadata.deletionTimestamp ? [] : (spec?.cidrs ?? [])))
      .map((cidr) => new ServiceRange(cidr))
      .filter((range) => range.family === family && range.usable > 0)
  }

  /** Undefined if the range is full. */
  #pickAddress(range: ServiceRange, attempt: AllocationAttempt): string | undefined {
    const usable = Math.min(range.usable, pickedAddressesMax)
    // As upstream, the lower band of the range is used last, to leave it for Services that request
    // a specific IP.
    const band = Math.min(Math.max(16, Math.floor((usable + 2) / 16)), 256, usable >> 1)
    const isFree = (offset: number) => {
      return this.#isFree(ipAddressPrefix + range.at(offset), attempt.seen, attempt.picked)
    }
    const offset = pickOffset({ size: usable, band }, isFree, attempt.random)
    if (offset === undefined) return undefined
    const address = range.at(offset)
    attempt.picked.add(ipAddressPrefix + address)
    return address
  }

  #allocateNodePort(requested: number | undefined, attempt: AllocationAttempt): Allocation<number> {
    const { seen, picked, random } = attempt
    const { first, last } = this.#ports
    if (requested !== undefined) {
      if (requested < first || requested > last) {
        const range = `The range of valid ports is ${first}-${last}`
        return { ok: false, detail: `provided port is not in the valid range. ${range}` }
      }
      return this.#allocateRequested(nodePortPrefix + requested, requested, attempt, 'port')
    }
    const size = last - first + 1
    const band = Math.min(Math.max(16, Math.floor(size / 32)), 128, size >> 1)
    const isFree = (offset: number) => this.#isFree(nodePortPrefix + (first + offset), seen, picked)
    const offset = pickOffset({ size, band }, isFree, random)
    if (offset === undefined) return { ok: false, detail: 'range is full' }
    picked.add(nodePortPrefix + (first + offset))
    return { ok: true, value: first + offset }
  }

  #allocateRequested<T>(
    key: string,
    value: T,
    attempt: AllocationAttempt,
    kind: 'IP' | 'port',
  ): Allocation<T> {
    if (!this.#isFree(key, attempt.seen, attempt.picked)) {
      return { ok: false, detail: `provided ${kind} is already allocated` }
    }
    attempt.picked.add(key)
    return { ok: true, value }
  }

  #isFree(key: string, seen: SeenKeys, picked: ReadonlySet<string>): boolean {
    if (picked.has(key)) return false
    if (seen.has(key)) return seen.get(key) === undefined
    if (key.startsWith(nodePortPrefix)) return this.#cache.internalKey(key) === undefined
    const name = key.slice(ipAddressPrefix.length)
    return this.#cache.resource(ipAddressPrefix).objects.get('', name) === undefined
  }
}

/**
 * Picks a free offset in a cluster IP or node port range. Tries random offsets above the band
 * reserved for static allocation, then scans above that band, then takes the lowest free offset in
 * it. Undefined if the range is full.
 */
function pickOffset(
  { size, band }: { readonly size: number; readonly band: number },
  isFree: (offset: number) => boolean,
  random: Random,
): number | undefined {
  const above = size - band
  for (let i = 0; i < randomPicks; i++) {
    const offset = band + random.below(above)
    if (isFree(offset)) return offset
  }
  const start = random.below(above)
  for (let i = 0; i < above; i++) {
    const offset = band + ((start + i) % above)
    if (isFree(offset)) return offset
  }
  for (let offset = 0; offset < band; offset++) if (isFree(offset)) return offset
  return undefined
}

/** As upstream, only a dry run names a range. */
function outOfRange(address: string, range: ServiceRange | undefined): string {
  if (!range) return 'the provided network does not match the current range'
  return `the provided IP (${address}) is not in the valid range. The range of valid IPs is ${range.cidr}`
}

/**
 * Returns the operations that allocate and release cluster IP and node port keys when a Service
 * changes from `before` to `after`. Undefined if no allocation changes.
 */
export function serviceCompanions(
  before: KubeObject | undefined,
  after: KubeObject | undefined,
  systemFields: { readonly uid: string; readonly creationTimestamp: string },
): CompanionOps | undefined {
  const held = allocationKeys(before as Service | undefined)
  const desired = allocationKeys(after as Service | undefined)
  const compare: Compare[] = []
  const ops: RequestOp[] = []
  for (const key of desired) {
    if (held.has(key)) continue
    compare.push({ key, target: 'version', result: '=', value: 0 })
    ops.push({
      type: 'put',
      request: { key, value: allocationValue(key, after as Service, systemFields) },
    })
  }
  for (const key of held) {
    if (!desired.has(key)) ops.push({ type: 'deleteRange', request: { key } })
  }
  return ops.length === 0 ? undefined : { compare, ops }
}

function allocationKeys(service: Service | undefined): ReadonlySet<string> {
  const keys = new Set<string>()
  const spec = service?.spec
  if (!spec) return keys
  for (const ip of spec.clusterIPs ?? (spec.clusterIP ? [spec.clusterIP] : [])) {
    if (ip !== 'None' && ip !== '') keys.add(ipAddressPrefix + canonicalAddress(ip))
  }
  for (const { nodePort } of spec.ports ?? []) if (nodePort) keys.add(nodePortPrefix + nodePort)
  if (spec.healthCheckNodePort) keys.add(nodePortPrefix + spec.healthCheckNodePort)
  return keys
}

/**
 * Returns the value of an allocation key: an IPAddress object for a cluster IP, or a reference to
 * the Service for a node port.
 */
function allocationValue(
  key: string,
  service: Service,
  systemFields: { readonly uid: string; readonly creationTimestamp: string },
): object {
  const { namespace = '', name } = service.metadata
  if (key.startsWith(nodePortPrefix)) return { namespace, name, uid: service.metadata.uid }
  const address = key.slice(ipAddressPrefix.length)
  return {
    kind: 'IPAddress',
    apiVersion: 'networking.k8s.io/v1',
    metadata: {
      name: address,
      ...systemFields,
      labels: {
        'ipaddress.kubernetes.io/ip-family': address.includes(':') ? 'IPv6' : 'IPv4',
        'ipaddress.kubernetes.io/managed-by': 'ipallocator.k8s.io',
      },
    },
    spec: { parentRef: { resource: 'services', namespace, name } },
  }
}
