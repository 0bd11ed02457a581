// Warnings for Services (upstream's `GetWarningsForService`), Endpoints, EndpointSlices, Ingresses
// and NetworkPolicies.
import type { Endpoints, Service } from '../../generated/core-v1'
import type { EndpointSlice } from '../../generated/discovery-v1'
import type { Ingress, NetworkPolicy, NetworkPolicyPeer } from '../../generated/networking-v1'
import { Path } from '../../machinery/field'
import { warnOfCIDR, warnOfIP } from './addresses'
import { defineWarnings, type KindWarnings, warnOnEveryWrite } from './kind-warnings'

const SPEC = Path.of('spec')
const TOPOLOGY_HINTS_ANNOTATION = 'service.kubernetes.io/topology-aware-hints'

function warnOfService({ metadata, spec }: Service, warnings: string[]): void {
  if (!spec) return
  if (metadata.annotations?.[TOPOLOGY_HINTS_ANNOTATION] !== undefined) {
    const advice = 'please use service.kubernetes.io/topology-mode instead'
    warnings.push(`annotation ${TOPOLOGY_HINTS_ANNOTATION} is deprecated, ${advice}`)
  }
  const isExternalName = spec.type === 'ExternalName'
  const isHeadless = spec.type === 'ClusterIP' && spec.clusterIP === 'None'
  const externalIPs = spec.externalIPs ?? []
  if (spec.clusterIP && spec.clusterIP !== 'None') {
    warnOfIPs(spec.clusterIPs, SPEC.child('clusterIPs'), warnings)
  }
  if (isHeadless) warnOfHeadless(spec, warnings)
  warnOfIPs(externalIPs, SPEC.child('externalIPs'), warnings)
  if (externalIPs.length > 0 && !isHeadless && !isExternalName) {
    const notice = 'is deprecated and may no longer be implemented in some clusters'
    warnings.push(`spec.externalIPs ${notice}`)
  }
  if (spec.loadBalancerIP) {
    warnOfIP(spec.loadBalancerIP, SPEC.child('loadBalancerIP'), warnings)
  }
  spec.loadBalancerSourceRanges?.forEach((range, i) => {
    warnOfCIDR(range, SPEC.child('loadBalancerSourceRanges').index(i), warnings)
  })
  if (isExternalName && externalIPs.length > 0) {
    warnings.push('spec.externalIPs is ignored when spec.type is "ExternalName"')
  }
  if (!isExternalName && spec.externalName) {
    warnings.push('spec.externalName is ignored when spec.type is not "ExternalName"')
  }
  if (spec.trafficDistribution === 'PreferClose') {
    warnings.push('spec.trafficDistribution: "PreferClose" is deprecated; use "PreferSameZone"')
  }
}

function warnOfHeadless(spec: NonNullable<Service['spec']>, warnings: string[]): void {
  const ignored = 'is ignored for headless services'
  if (spec.loadBalancerIP) warnings.push(`spec.loadBalancerIP ${ignored}`)
  if (spec.externalIPs?.length) warnings.push(`spec.externalIPs ${ignored}`)
  if (spec.sessionAffinity !== 'None') warnings.push(`spec.SessionAffinity ${ignored}`)
}

function warnOfIPs(ips: readonly string[] | undefined, path: Path, warnings: string[]): void {
  ips?.forEach((ip, i) => {
    warnOfIP(ip, path.index(i), warnings)
  })
}

/** Warns about non-canonical IPs in the load balancer status of a Service or Ingress. */
function warnOfLoadBalancerStatus({ status }: Service | Ingress, warnings: string[]): void {
  status?.loadBalancer?.ingress?.forEach(({ ip }, i) => {
    const at = Path.of('status', 'loadBalancer', 'ingress').index(i)
    if (ip) warnOfIP(ip, at, warnings)
  })
}

const services = defineWarnings<Service>({
  create: warnOfService,
  update: (next, _, warnings) => warnOfService(next, warnings),
  status: warnOfLoadBalancerStatus,
})

const INGRESS_CLASS = 'kubernetes.io/ingress.class'

const ingresses = defineWarnings<Ingress>({
  create({ metadata, spec }, warnings) {
    const hasLegacyAnnotation = metadata.annotations?.[INGRESS_CLASS] !== undefined
    if (!hasLegacyAnnotation || spec?.ingressClassName !== undefined) return
    const advice = "please use 'spec.ingressClassName' instead"
    warnings.push(`annotation "${INGRESS_CLASS}" is deprecated, ${advice}`)
  },
  status: warnOfLoadBalancerStatus,
})

const networkPolicies = warnOnEveryWrite<NetworkPolicy>(({ spec }, warnings) => {
  spec?.ingress?.forEach(({ from }, i) => {
    warnOfPeers(from, SPEC.child('ingress').index(i).child('from'), warnings)
  })
  spec?.egress?.forEach(({ to }, i) => {
    warnOfPeers(to, SPEC.child('egress').index(i).child('to'), warnings)
  })
})

function warnOfPeers(
  peers: readonly NetworkPolicyPeer[] | undefined,
  path: Path,
  warnings: string[],
): void {
  peers?.forEach(({ ipBlock }, i) => {
    if (!ipBlock) return
    const at = path.index(i).child('ipBlock')
    warnOfCIDR(ipBlock.cidr, at.child('cidr'), warnings)
    ipBlock.except?.forEach((range, j) => {
      warnOfCIDR(range, at.child('except').index(j), warnings)
    })
  })
}

const endpoints = warnOnEveryWrite<Endpoints>(({ metadata, subsets }, warnings) => {
  if (metadata.labels?.['endpoints.kubernetes.io/managed-by'] === 'endpoint-controller') return
  subsets?.forEach((subset, i) => {
    for (const list of ['addresses', 'notReadyAddresses'] as const) {
      subset[list]?.forEach(({ ip }, j) => {
        const at = Path.of('subsets').index(i).child(list).index(j).child('ip')
        warnOfIP(ip, at, warnings)
      })
    }
  })
})

/** The controllers whose EndpointSlices need no warnings, because they write canonical IPs. */
const sliceControllers: ReadonlySet<string | undefined> = new Set([
  'endpointslice-controller.k8s.io',
  'endpointslicemirroring-controller.k8s.io',
])

function warnOfSlice({ metadata, endpoints: list }: EndpointSlice, warnings: string[]): void {
  if (sliceControllers.has(metadata.labels?.['endpointslice.kubernetes.io/managed-by'])) return
  list?.forEach(({ addresses }, i) => {
    warnOfIPs(addresses, Path.of('endpoints').index(i).child('addresses'), warnings)
  })
}

const endpointSlices = defineWarnings<EndpointSlice>({
  create(slice, warnings) {
    if (slice.addressType === 'FQDN') {
      warnings.push('spec.addressType: FQDN endpoints are deprecated')
    }
    warnOfSlice(slice, warnings)
  },
  update: (next, _, warnings) => warnOfSlice(next, warnings),
})

export const NETWORK_WARNINGS: { readonly [resource: string]: KindWarnings } = {
  '/endpoints': endpoints,
  '/services': services,
  'discovery.k8s.io/endpointslices': endpointSlices,
  'networking.k8s.io/ingresses': ingresses,
  'networking.k8s.io/networkpolicies': networkPolicies,
}
