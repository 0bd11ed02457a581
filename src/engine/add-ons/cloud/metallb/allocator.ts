// Chooses a Service's addresses: MetalLB's `convergeBalancer` and its `Allocator`.
import type { Service } from '../../../api/generated/core-v1'
import { semanticEqual } from '../../../api/machinery/semantic-equal'
import { canonicalAddress, type Family, parseAddress } from '../../../api/networking/address-range'
import { keyOf } from '../../../api/object'
import { goQuote } from '../../../std/go-text'
import { familiesOf } from '../manager/load-balancer-spec'
import type { AnnotationSupport } from '../unsimulated-annotations'
import type { AddressPool } from './pool'

const prefixes = ['metallb.io/', 'metallb.universe.tf/']
const annotationNames = [
  'address-pool',
  'allow-shared-ip',
  'ip-allocated-from-pool',
  'loadBalancerIPs',
] as const

export const metallbAnnotations: AnnotationSupport = {
  prefixes,
  simulated: prefixes.flatMap((prefix) => annotationNames.map((name) => prefix + name)).join(' '),
}

/** Reads an annotation under MetalLB's current prefix, or else its deprecated one. Empty if unset. */
const annotationOf = ({ metadata }: Service, name: (typeof annotationNames)[number]): string =>
  prefixes.flatMap((prefix) => metadata.annotations?.[prefix + name] ?? [])[0] ?? ''

export interface Assignment {
  readonly service: Service
  readonly ips: readonly string[]
}

interface Allocation {
  readonly ips: readonly string[]
  readonly pool: string
}

/** Formats addresses as Go's `%q` does. */
export const formatIps = (ips: readonly string[]): string => `[${ips.map(goQuote).join(' ')}]`

const familyOf = (ip: string): Family => (ip.includes(':') ? 'IPv6' : 'IPv4')

/**
 * Returns a Service's addresses: those that it requests, else those that it has, else free ones.
 * Returns an error message if there are none. `others` are the assignments of all other Services.
 */
export function allocate(
  { service, ips: current }: Assignment,
  pools: readonly AddressPool[],
  others: readonly Assignment[],
): Allocation | string {
  const requested = requestedIps(service)
  if (typeof requested === 'string') return requested
  const poolName = annotationOf(service, 'address-pool')
  const conflictAt = (ip: string) => findConflict(service, ip, others)
  if (requested.length > 0) {
    const pool = pools.find(({ addresses }) => requested.every((ip) => addresses.includes(ip)))
    const what = `requested loadBalancer IP(s) ${formatIps(requested)}`
    if (requested.map(familyOf).sort().join() !== [...familiesOf(service)].sort().join()) {
      return `${what} does not match the ipFamily of the service`
    }
    if (!pool) return `${formatIps(requested)} is not allowed in config`
    if (poolName && pool.name !== poolName) {
      return `${what} is not compatible with requested address pool ${poolName}`
    }
    return requested.map(conflictAt).find(Boolean) ?? { ips: requested, pool: pool.name }
  }
  const named = pools.filter(({ name }) => poolName === '' || name === poolName)
  if (poolName && named.length === 0) return `unknown pool ${goQuote(poolName)}`
  const holding = named.filter(({ addresses }) => current.some((ip) => addresses.includes(ip)))
  const families = familiesOf(service)
  const required = service.spec?.ipFamilyPolicy === 'PreferDualStack' ? 1 : families.length
  for (const pool of [...holding, ...named.filter((one) => one.autoAssigns || poolName)]) {
    const candidates = [...current.filter((ip) => pool.addresses.includes(ip)), ...pool.addresses]
    const ips = families.flatMap(
      (family) => candidates.find((ip) => familyOf(ip) === family && !conflictAt(ip)) ?? [],
    )
    if (ips.length >= required) return { ips, pool: pool.name }
  }
  return poolName ? `no available IPs in pool ${poolName}` : 'no available IPs'
}

/** Returns the addresses that a Service requests, or an error message. */
function requestedIps(service: Service): readonly string[] | string {
  const annotation = annotationOf(service, 'loadBalancerIPs')
  const field = service.spec?.loadBalancerIP ?? ''
  if (annotation && field) {
    return 'service can not have both metallb.io/loadBalancerIPs and svc.Spec.LoadBalancerIP'
  }
  const ips = annotation ? annotation.split(',').map((ip) => ip.trim()) : field ? [field] : []
  if (ips.every((ip) => parseAddress(ip) !== undefined)) return ips.map(canonicalAddress)
  return annotation
    ? `invalid metallb.io/loadBalancerIPs: ${goQuote(annotation)}`
    : `invalid spec.loadBalancerIP ${goQuote(field)}`
}

/** Returns why a Service can't have an address. Undefined if the address is free or can be shared. */
function findConflict(
  service: Service,
  ip: string,
  others: readonly Assignment[],
): string | undefined {
  const users = others.filter(({ ips }) => ips.includes(ip)).map((other) => other.service)
  if (users.some((other) => !canShare(service, other))) {
    const inUse = `address also in use by ${users.map(keyOf).join()}`
    return `can't change sharing key for ${goQuote(keyOf(service))}, ${inUse}`
  }
  const taken = users.flatMap(portsOf)
  const port = portsOf(service).find((one) => taken.includes(one))
  return port && `port ${port} is already in use on ${goQuote(ip)}`
}

/** Whether two Services have the same sharing key, and can be announced from the same node. */
function canShare(a: Service, b: Service): boolean {
  const key = annotationOf(a, 'allow-shared-ip')
  const backendOf = ({ spec }: Service) =>
    spec?.externalTrafficPolicy === 'Local' ? spec.selector : undefined
  return (
    key !== '' &&
    key === annotationOf(b, 'allow-shared-ip') &&
    semanticEqual(backendOf(a), backendOf(b))
  )
}

const portsOf = ({ spec }: Service): readonly string[] =>
  (spec?.ports ?? []).map(({ protocol = 'TCP', port }) => `${protocol}/${port}`)
