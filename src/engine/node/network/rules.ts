import type { Service, ServicePort } from '../../api/generated/core-v1'
import type { EndpointSlice } from '../../api/generated/discovery-v1'
import { type AddressRange, parseRange, withPort } from '../../api/networking/address-range'
import { PortEndpoints } from './endpoints'

/** The kind of address through which a client reaches a Service. */
export type ServiceAddressKind = 'clusterIP' | 'externalIP' | 'balancer' | 'nodePort'

/** The rule for one address and port of a Service: where its connections are sent. */
export interface Destination {
  /** The Service, as `namespace/name`. */
  readonly service: string
  readonly port: ServicePort
  readonly reach: ServiceAddressKind
  readonly endpoints: PortEndpoints
  /**
   * Whether the traffic policy is `Local`, which restricts connections to endpoints on the
   * receiving node.
   */
  readonly isLocal: boolean
  /**
   * Whether the Service port is externally accessible: through a NodePort, an external IP or a load
   * balancer IP.
   */
  readonly isExposed: boolean
  /** The `ClientIP` session affinity timeout, in seconds. 0 means no affinity. */
  readonly affinitySeconds: number
  /**
   * The `loadBalancerSourceRanges` that may connect to a load balancer IP. Undefined allows all
   * sources.
   */
  readonly allowed?: readonly AddressRange[]
}

/** The rules of one Service, which are the same on every node. */
export interface ServiceRules {
  /** The rule for each address and port, paired with its `ruleKey`. */
  readonly destinations: readonly (readonly [key: string, destination: Destination])[]
  readonly name: ServiceRecord
  readonly slices: readonly EndpointSlice[]
  /**
   * The `healthCheckNodePort`, on which load balancers check whether a node has a local endpoint.
   */
  readonly healthPort?: number
}

/** What a Service's DNS name resolves to. */
export interface ServiceRecord {
  /** The cluster IP, or the ready endpoint addresses of a headless Service. */
  readonly addresses: readonly string[]
  readonly externalName?: string
}

/** Returns the lookup key of a rule. For a NodePort, the address is empty (IPv4) or `::` (IPv6). */
export const ruleKey = (address: string, port: number, protocol: string): string =>
  `${withPort(address, port)}/${protocol}`

/** Whether a rule key is for an IPv6 address. */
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

/**
 * Computes the rules of one Service, like the per-Service loop in kube-proxy's `syncProxyRules`.
 * How a node applies them depends on its proxy mode.
 */
export function serviceRules(service: Service, slices: readonly EndpointSlice[]): ServiceRules {
  const last = serviceRulesCache.get(service)
  if (last?.slices.length === slices.length && last.slices.every((slice, i) => slice === slices[i]))
    return last
  const rules = buildRules(service, slices)
  serviceRulesCache.set(service, rules)
  return rules
}

/** `serviceRules` without its cache, which an observer must not change. */
export function buildRules(service: Service, slices: readonly EndpointSlice[]): ServiceRules {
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

/**
 * Builds the rules of one Service port for the IP family of `clusterIp`. Each family has its own
 * endpoints and external addresses.
 */
function destinationsOf(
  { metadata, spec, status }: Service,
  clusterIp: string,
  port: ServicePort,
  slices: readonly EndpointSlice[],
): [string, Destination][] {
  const { protocol = 'TCP' } = port
  const isIpv6 = clusterIp.includes(':')
  const isSameFamily = (ip: string) => ip.includes(':') === isIpv6
  const externalIPs = (spec.externalIPs ?? []).filter(isSameFamily)
  const balancers = (status?.loadBalancer?.ingress ?? []).flatMap(({ ip, ipMode }) =>
    // An IP with `ipMode: Proxy` gets no rule, so that its traffic goes through the load balancer.
    ip && ipMode !== 'Proxy' && isSameFamily(ip) ? [ip] : [],
  )
  const common = {
    service: `${metadata.namespace}/${metadata.name}`,
    port,
    endpoints: new PortEndpoints(port, slices, isIpv6 ? 'IPv6' : 'IPv4'),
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
    const any = isIpv6 ? '::' : ''
    found.push([ruleKey(any, port.nodePort, protocol), { ...outside, reach: 'nodePort' }])
  }
  return found
}

/**
 * Returns a headless Service's ready addresses: from its IPv4 slices, or from its IPv6 slices if it
 * has no others.
 */
function headlessAddresses(slices: readonly EndpointSlice[]): string[] {
  const addresses = new Set<string>()
  const ipv4Slices = slices.filter(({ addressType }) => addressType !== 'IPv6')
  for (const slice of ipv4Slices.length > 0 ? ipv4Slices : slices) {
    for (const endpoint of slice.endpoints ?? []) {
      if (endpoint.conditions?.ready !== false) addresses.add(endpoint.addresses[0] ?? '')
    }
  }
  return [...addresses].sort()
}
