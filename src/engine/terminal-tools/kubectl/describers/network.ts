// Describes Services, endpoints, Ingresses and the other networking kinds, like kubectl's
// `describeService` and its siblings.
import type { Endpoints, Service } from '../../../api/generated/core-v1'
import type { EndpointSlice } from '../../../api/generated/discovery-v1'
import type {
  Ingress,
  IngressBackend,
  IngressClass,
  IPAddress,
  ServiceCIDR,
} from '../../../api/generated/networking-v1'
import { serviceNameLabel } from '../../../api/networking/endpoint-slice'
import { ENDPOINTSLICES, SERVICES } from '../../../api/resources'
import type { Task } from '../../../sim/task'
import { compareText } from '../../../std/go-text'
import type { Call } from '../call'
import { ServerFailure, unlessForbidden } from '../failure'
import type { Description } from './description'
import { formatRfc1123, pairsText } from './values'

/** The maximum number of endpoints listed per port. The rest appear as `+ N more...`. */
const endpointsMax = 3
const unset = '<unset>'

const slicesOf = (call: Call, namespace: string | undefined, service: string) =>
  call.client.list(ENDPOINTSLICES, namespace, {
    labelSelector: `${serviceNameLabel}=${service}`,
  })

export function* addService(to: Description, service: Service, call: Call): Task<void> {
  const { metadata, spec = {}, status } = service
  to.head(metadata)
  to.line(0, 'Selector:', pairsText(spec.selector)).line(0, 'Type:', spec.type)
  const optional = (title: string, value: unknown) => {
    if (value) to.line(0, `${title}:`, value)
  }
  const join = (all: readonly string[] | undefined) => all?.join(',')
  optional('IP Family Policy', spec.ipFamilyPolicy)
  to.line(0, 'IP Families:', join(spec.ipFamilies) || '<none>')
  to.line(0, 'IP:', spec.clusterIP ?? '')
  to.line(0, 'IPs:', join(spec.clusterIPs) || '<none>')
  optional('External IPs', join(spec.externalIPs))
  optional('Desired LoadBalancer IP', spec.loadBalancerIP)
  optional('External Name', spec.externalName)
  const ingressAddresses = (status?.loadBalancer?.ingress ?? []).map(({ ip, ipMode, hostname }) =>
    ip ? `${ip}${ipMode ? ` (${ipMode})` : ''}` : hostname,
  )
  optional('LoadBalancer Ingress', ingressAddresses.join(', '))
  const slices = (yield* unlessForbidden(slicesOf(call, metadata.namespace, metadata.name))) ?? []
  for (const { name, port, protocol = 'TCP', targetPort, nodePort } of spec.ports ?? []) {
    to.line(0, 'Port:', name || unset, `${port}/${protocol}`)
    to.line(0, 'TargetPort:', `${targetPort}/${protocol}`)
    if (nodePort) to.line(0, 'NodePort:', name || unset, `${nodePort}/${protocol}`)
    to.line(0, 'Endpoints:', endpointsText(slices, name ?? ''))
  }
  to.line(0, 'Session Affinity:', spec.sessionAffinity)
  optional('External Traffic Policy', spec.externalTrafficPolicy)
  optional('Internal Traffic Policy', spec.internalTrafficPolicy)
  optional('HealthCheck NodePort', spec.healthCheckNodePort)
  optional('LoadBalancer Source Ranges', join(spec.loadBalancerSourceRanges))
  optional('Traffic Distribution', spec.trafficDistribution)
}

/** Formats the ready endpoints of the Service port called `name`. */
function endpointsText(slices: readonly EndpointSlice[], name: string): string {
  if (slices.length === 0) return '<none>'
  const all = slices.flatMap(({ ports, endpoints }) => {
    const ready = (endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false)
    if (!ports?.length) return ready.map(({ addresses }) => addresses[0])
    const matchingPorts = ports.filter((port) => (port.name ?? '') === name)
    return matchingPorts.flatMap(({ port }) =>
      ready.map(({ addresses: [address = ''] }) =>
        address.includes(':') ? `[${address}]:${port}` : `${address}:${port}`,
      ),
    )
  })
  const shown = all.slice(0, endpointsMax).join(',')
  return all.length > endpointsMax ? `${shown} + ${all.length - endpointsMax} more...` : shown
}

export function addEndpoints(to: Description, { metadata, subsets = [] }: Endpoints): void {
  to.head(metadata).line(0, 'Subsets:')
  for (const { addresses = [], notReadyAddresses = [], ports = [] } of subsets) {
    const join = (all: readonly { ip: string }[]) => all.map(({ ip }) => ip).join(',') || '<none>'
    to.line(1, 'Addresses:', join(addresses))
    to.line(1, 'NotReadyAddresses:', join(notReadyAddresses))
    if (ports.length > 0) {
      to.line(1, 'Ports:')
      to.line(2, 'Name', 'Port', 'Protocol').line(2, '----', '----', '--------')
    }
    for (const { name, port, protocol } of ports) to.line(2, name || unset, port, protocol)
    to.line(0, '')
  }
}

export function addEndpointSlice(to: Description, slice: EndpointSlice): void {
  const { metadata, addressType, ports } = slice
  const endpoints = slice.endpoints ?? []
  to.head(metadata).line(0, 'AddressType:', addressType)
  if (!ports?.length) to.line(0, `Ports: ${unset}`)
  else {
    to.line(0, 'Ports:')
    to.line(1, 'Name', 'Port', 'Protocol').line(1, '----', '----', '--------')
    for (const { name, port, protocol } of ports) to.line(1, name || unset, port ?? unset, protocol)
  }
  to.line(0, endpoints.length === 0 ? 'Endpoints: <none>' : 'Endpoints:')
  for (const { addresses, conditions, hostname, targetRef, nodeName, zone } of endpoints) {
    to.line(1, '- Addresses:', addresses.join(', ') || '<none>')
    to.line(2, 'Conditions:').line(3, 'Ready:', conditions?.ready ?? unset)
    to.line(2, 'Hostname:', hostname ?? unset)
    if (targetRef) to.line(2, 'TargetRef:', `${targetRef.kind}/${targetRef.name}`)
    to.line(2, 'NodeName:', nodeName ?? unset).line(2, 'Zone:', zone ?? unset)
  }
}

export function* addIngress(to: Description, ingress: Ingress, call: Call): Task<void> {
  const { metadata, spec = {}, status } = ingress
  const { namespace } = metadata
  const ingressAddresses = (status?.loadBalancer?.ingress ?? []).flatMap(
    ({ ip, hostname }) => ip || hostname || [],
  )
  to.line(0, 'Name:', metadata.name).labels(metadata.labels).line(0, 'Namespace:', namespace)
  to.line(0, 'Address:', [...new Set(ingressAddresses)].sort(compareText).join(','))
  to.line(0, 'Ingress Class:', spec.ingressClassName ?? '<none>')
  const { defaultBackend, tls = [], rules = [] } = spec
  const defaultBackendText = defaultBackend
    ? yield* backendText(call, namespace, defaultBackend)
    : '<default>'
  to.line(0, 'Default backend:', defaultBackendText)
  if (tls.length > 0) to.line(0, 'TLS:')
  for (const { secretName, hosts = [] } of tls) {
    to.line(1, `${secretName ? `${secretName} terminates` : 'SNI routes'} ${hosts.join(',')}`)
  }
  to.line(0, 'Rules:').line(1, 'Host', 'Path', 'Backends').line(1, '----', '----', '--------')
  const withPaths = rules.filter(({ http }) => http)
  for (const { host, http } of withPaths) {
    to.line(1, host || '*', '')
    for (const { path = '', backend } of http?.paths ?? []) {
      to.line(2, '', `${path} `, yield* backendText(call, namespace, backend))
    }
  }
  if (withPaths.length === 0) to.line(1, '*', '*', defaultBackendText)
  to.annotations(metadata.annotations)
}

function* backendText(
  call: Call,
  namespace: string | undefined,
  { service, resource }: IngressBackend,
): Task<string> {
  if (resource) {
    const { apiGroup, kind, name } = resource
    return `APIGroup: ${apiGroup ?? '<none>'}, Kind: ${kind}, Name: ${name}`
  }
  if (!service) return ''
  const { name, port } = service
  const serviceAndPort = `${name}:${port?.number || (port?.name ?? '')}`
  try {
    const slices = yield* slicesOf(call, namespace, name)
    const { spec } = yield* call.client.get(SERVICES, { name, ...(namespace ? { namespace } : {}) })
    const found = spec?.ports?.find((servicePort) =>
      port?.number ? servicePort.port === port.number : servicePort.name === port?.name,
    )
    return `${serviceAndPort} (${endpointsText(slices, found?.name ?? '')})`
  } catch (error) {
    if (!(error instanceof ServerFailure)) throw error
    return `${serviceAndPort} (<error: ${error.status.message}>)`
  }
}

export function addIngressClass(to: Description, { metadata, spec }: IngressClass): void {
  to.line(0, 'Name:', metadata.name).labels(metadata.labels).annotations(metadata.annotations)
  to.line(0, 'Controller:', spec?.controller)
  const { parameters } = spec ?? {}
  if (!parameters) return
  to.line(0, 'Parameters:')
  if (parameters.apiGroup) to.line(1, 'APIGroup:', parameters.apiGroup)
  to.line(1, 'Kind:', parameters.kind).line(1, 'Name:', parameters.name)
}

export function addIpAddress(to: Description, { metadata, spec }: IPAddress): void {
  to.line(0, 'Name:', metadata.name).labels(metadata.labels).annotations(metadata.annotations)
  const { group = '', resource, namespace = '', name } = spec?.parentRef ?? {}
  to.line(0, 'Parent Reference:').line(1, 'Group:', group).line(1, 'Resource:', resource)
  to.line(1, 'Namespace:', namespace).line(1, 'Name:', name)
}

export function addServiceCidr(to: Description, { metadata, spec, status }: ServiceCIDR): void {
  to.line(0, 'Name:', metadata.name).labels(metadata.labels).annotations(metadata.annotations)
  to.line(0, 'CIDRs:', (spec?.cidrs ?? []).join(', '))
  const { conditions = [] } = status ?? {}
  if (conditions.length === 0) return
  const titles = ['Type', 'Status', 'LastTransitionTime', 'Reason', 'Message']
  to.line(0, 'Status:')
    .line(0, 'Conditions:')
    .line(1, ...titles)
  to.line(1, ...titles.map((title) => '-'.repeat(title.length)))
  for (const { type, status: conditionStatus, lastTransitionTime, reason, message } of conditions) {
    to.line(1, type, conditionStatus, formatRfc1123(lastTransitionTime), reason, message)
  }
}
