import type { Service, ServicePort } from '../../api/generated/core-v1'
import type { EndpointSlice } from '../../api/generated/discovery-v1'
import { type AddressRange, parseRange, withPort } from '../../api/machinery/address-range'
import { PortEndpoints } from './endpoints'

/** How somebody came to a service. */
export type Reach = 'clusterIP' | 'externalIP' | 'balancer' | 'nodePort'

/** Where connections to one address of a service go. */
export interface Destination {
  /** `namespace/name`. */
  readonly service: string
  readonly port: ServicePort
  readonly reach: Reach
  readonly endpoints: PortEndpoints
  /** Only to endpoints on the node that is asked. */
  readonly isLocal: boolean
  /** Whether the service has addresses or ports for the outside. */
  readonly isExposed: boolean
  /** Seconds that a client keeps its backend; 0: no affinity. */
  readonly affinitySeconds: number
  /** Who may use a load balancer's address; missing: everybody. */
  readonly allowed?: readonly AddressRange[]
}

/** The rules of one service: the same data on every node. */
export interface ServiceRules {
  /** By the key that `RuleTable` finds them under. */
  readonly destinations: readonly (readonly [key: string, destination: Destination])[]
  readonly name: ServiceName
  readonly slices: readonly EndpointSlice[]
  /** Where a load balancer asks a node whether it has an endpoint. */
  readonly healthPort?: number
}

/** What the service's DNS name stands for. */
export interface ServiceName {
  /** Cluster IP, or the addresses of a headless service. */
  readonly addresses: readonly string[]
  readonly externalName?: string
}

/** Under which a packet finds its rule. Without an address: a port of the node; `::`: of its IPv6. */
export const ruleKey = (address: string, port: number, protocol: string): string =>
  `${withPort(address, port)}/${protocol}`

/** The family of a rule's address. */
export const isForIpv6 = (key: string): boolean => key.startsWith('[')

export function addressOf(key: string): string {
  const end = key.lastIndexOf(':')
  if (!isForIpv6(key)) return key.slice(0, end)
  const address = key.slice(1, end - 1)
  return address === '::' ? '' : address
}

/**
 * Caches the latest rules of each Service, keyed weakly by the Service, so that the kube-proxies of
 * all nodes share them. Without this cache, an endpoint change costs nodes times endpoints, and
 * takes 57 % more CPU time in `bench services` with 10 Services.
 */
const serviceRulesCache = new WeakMap<Service, ServiceRules>()

/** The rules of one service. What a node makes of them depends on its kube-proxy's mode. */
export function serviceRules(service: Service, slices: readonly EndpointSlice[]): ServiceRules {
  const last = serviceRulesCache.get(service)
  if (last?.slices.length === slices.length && last.slices.every((slice, i) => slice === slices[i]))
    return last
  const rules = makeRules(service, slices)
  serviceRulesCache.set(service, rules)
  return rules
}

function makeRules(service: Service, slices: readonly EndpointSlice[]): ServiceRules {
  const { spec = {} } = service
  const { clusterIP = '', clusterIPs = [clusterIP], type, externalName } = spec
  const isAlias = type === 'ExternalName' && externalName !== undefined
  if (isAlias) return { destinations: [], name: { addresses: [], externalName }, slices }
  if (clusterIP === 'None' || clusterIP === '') {
    return { destinations: [], name: { addresses: headlessAddresses(slices) }, slices }
  }
  const { healthCheckNodePort: healthPort } = spec
  return {
    destinations: clusterIPs.flatMap((ip) =>
      (spec.ports ?? []).flatMap((port) => destinationsOf(service, ip, port, slices)),
    ),
    name: { addresses: [clusterIP] },
    slices,
    ...(healthPort ? { healthPort } : {}),
  }
}

/** Those of one family: each has endpoints and outer addresses of its own. */
function destinationsOf(
  { metadata, spec, status }: Service,
  clusterIp: string,
  port: ServicePort,
  slices: readonly EndpointSlice[],
): [string, Destination][] {
  const { protocol = 'TCP' } = port
  const isSix = clusterIp.includes(':')
  const isSame = (ip: string) => ip.includes(':') === isSix
  const externalIPs = (spec.externalIPs ?? []).filter(isSame)
  const balancers = (status?.loadBalancer?.ingress ?? []).flatMap(({ ip, ipMode }) =>
    // A balancer that wants to see all of its traffic is asked itself.
    ip && ipMode !== 'Proxy' && isSame(ip) ? [ip] : [],
  )
  const common = {
    service: `${metadata.namespace}/${metadata.name}`,
    port,
    endpoints: new PortEndpoints(port, slices, isSix ? 'IPv6' : 'IPv4'),
    affinitySeconds:
      spec.sessionAffinity === 'ClientIP'
        ? (spec.sessionAffinityConfig?.clientIP?.timeoutSeconds ?? 10_800)
        : 0,
    isExposed: Boolean(port.nodePort) || externalIPs.length > 0 || balancers.length > 0,
  }
  const inside: Destination = {
    ...common,
    reach: 'clusterIP',
    isLocal: spec.internalTrafficPolicy === 'Local',
  }
  const outside = { ...common, isLocal: spec.externalTrafficPolicy === 'Local' }
  const found: [string, Destination][] = [[ruleKey(clusterIp, port.port, protocol), inside]]
  for (const ip of externalIPs) {
    found.push([ruleKey(ip, port.port, protocol), { ...outside, reach: 'externalIP' }])
  }
  const ranges = (spec.loadBalancerSourceRanges ?? []).map((range) => parseRange(range.trim()))
  const allowed =
    ranges.length > 0 ? { allowed: ranges.filter((range) => range !== undefined) } : {}
  for (const ip of balancers) {
    found.push([ruleKey(ip, port.port, protocol), { ...outside, ...allowed, reach: 'balancer' }])
  }
  if (port.nodePort) {
    const any = isSix ? '::' : ''
    found.push([ruleKey(any, port.nodePort, protocol), { ...outside, reach: 'nodePort' }])
  }
  return found
}

/** Those of IPv4, where there are some. */
function headlessAddresses(slices: readonly EndpointSlice[]): string[] {
  const addresses = new Set<string>()
  const usual = slices.filter(({ addressType }) => addressType !== 'IPv6')
  for (const slice of usual.length > 0 ? usual : slices) {
    for (const endpoint of slice.endpoints ?? []) {
      if (endpoint.conditions?.ready !== false) addresses.add(endpoint.addresses[0] ?? '')
    }
  }
  return [...addresses].sort()
}
