// The Service, EndpointSlice and address through which clients reach a Gateway.
import { gatewayGroup } from '../../../api/gateway-group'
import type { Pod, Service } from '../../../api/generated/core-v1'
import type { EndpointSlice } from '../../../api/generated/discovery-v1'
import type { Gateway } from '../../../api/generated/gateway-v1'
import { serviceNameLabel } from '../../../api/networking/endpoint-slice'
import { type Cidr, formatIpv4, parseIpv4 } from '../../../std/ipv4'
import { verdict } from './snapshot'
import type { AddressStatus } from './status'

export const gatewayLabel = `${gatewayGroup}/gateway-name`
const classLabel = `${gatewayGroup}/gateway-class-name`
const managedBy = 'endpointslice.kubernetes.io/managed-by'

/**
 * Returns the `namespace/name` of a Gateway's Service. The name includes the GatewayClass, so that
 * the Services of different controllers don't collide.
 */
export function gatewayServiceKey({ metadata, spec }: Gateway): string {
  return `${metadata.namespace}/${metadata.name}-${spec.gatewayClassName}`
}

function metadataOf(gateway: Gateway) {
  const { name, namespace, uid = '' } = gateway.metadata
  const { gatewayClassName, infrastructure } = gateway.spec
  const owner = { apiVersion: `${gatewayGroup}/v1`, kind: 'Gateway', name, uid, controller: true }
  return {
    name: `${name}-${gatewayClassName}`,
    namespace,
    labels: {
      ...infrastructure?.labels,
      [gatewayLabel]: name,
      [classLabel]: gatewayClassName,
    },
    ...(infrastructure?.annotations ? { annotations: infrastructure.annotations } : {}),
    ownerReferences: [owner],
  }
}

const firstTargetPort = 10_001

/** Maps each listener port of a Gateway to the port on which the controller's pods serve it. */
export type TargetPorts = ReadonlyMap<number, number>

/** Returns the target ports that a Gateway's Service records, for the listeners that still exist. */
export function assignedPorts({ spec }: Gateway, service: Service | undefined): TargetPorts {
  const assigned = new Map<number, number>()
  for (const { port, targetPort } of service?.spec?.ports ?? []) {
    const isTarget = typeof targetPort === 'number' && targetPort >= firstTargetPort
    if (isTarget && spec.listeners.some((listener) => listener.port === port)) {
      assigned.set(port, targetPort)
    }
  }
  return assigned
}

/** Gives each listener port that lacks one a target port that isn't in `taken`, and adds it there. */
export function completePorts(
  gateway: Gateway,
  assigned: TargetPorts,
  taken: Set<number>,
): TargetPorts {
  const targets = new Map<number, number>()
  let free = firstTargetPort
  for (const { port } of gateway.spec.listeners) {
    while (taken.has(free)) free++
    const target = targets.get(port) ?? assigned.get(port) ?? free
    targets.set(port, target)
    taken.add(target)
  }
  return targets
}

/** The settings of a Service whose address comes from the controller's own pool. */
const poolSpec = {
  loadBalancerClass: 'kubarium/address-pool',
  allocateLoadBalancerNodePorts: false,
  externalTrafficPolicy: 'Local',
}

/** Returns the IP addresses of a Service's load balancer. */
export const balancerIps = (service: Service | undefined): string[] =>
  (service?.status?.loadBalancer?.ingress ?? []).flatMap(({ ip }) => ip ?? [])

/** Builds a Gateway's Service. With `hasPool`, the controller assigns its address itself. */
export function gatewayService(gateway: Gateway, hasPool: boolean, targets: TargetPorts): Service {
  const ports = [...targets].map(([port, targetPort]) => ({
    name: `port-${port}`,
    port,
    targetPort,
  }))
  const spec = { type: 'LoadBalancer', ...(hasPool ? poolSpec : {}), ports }
  return { metadata: metadataOf(gateway), spec } as unknown as Service
}

/**
 * Builds the EndpointSlice of a Gateway's Service, which points to the controller's own pods. A
 * selector can't do that, because they are in another namespace.
 */
export function gatewayEndpointSlice(
  gateway: Gateway,
  pods: readonly Pod[],
  targets: TargetPorts,
): EndpointSlice {
  const { labels, ...rest } = metadataOf(gateway)
  return {
    metadata: {
      ...rest,
      labels: {
        ...labels,
        [serviceNameLabel]: rest.name,
        [managedBy]: 'gateway-controller',
      },
    },
    addressType: 'IPv4',
    endpoints: pods.map(({ metadata: { name, namespace, uid }, spec, status }) => ({
      addresses: [status.podIP],
      conditions: { ready: true },
      nodeName: spec.nodeName,
      targetRef: { kind: 'Pod', name, namespace, uid },
    })),
    ports: [...targets].map(([port, target]) => ({
      name: `port-${port}`,
      port: target,
      protocol: 'TCP',
    })),
  } as EndpointSlice
}

/**
 * Chooses a Gateway's address: the requested address, else its current one, else the first free one
 * in the pool. Undefined if that address is taken or outside the pool, or if the pool is exhausted.
 */
export function addressFor(
  { spec }: Gateway,
  service: Service | undefined,
  pool: Cidr,
  taken: ReadonlySet<string>,
): string | undefined {
  const [requested] = spec.addresses ?? []
  const [current] = balancerIps(service)
  const desired = requested?.value ?? current
  if (desired !== undefined) {
    const at = (parseIpv4(desired) ?? -1) - pool.first
    const isFree = desired === current || !taken.has(desired)
    return at > 0 && at < pool.size && isFree ? desired : undefined
  }
  for (let at = 1; at < pool.size - 1; at++) {
    const address = formatIpv4(pool.first + at)
    if (!taken.has(address)) return address
  }
  return undefined
}

/**
 * Returns the addresses for a Gateway's status, or a false `Programmed` condition if it has no
 * usable address.
 */
export function addressStatusOf({ spec }: Gateway, service: Service | undefined): AddressStatus {
  const fail = (reason: string, message: string) => ({
    addresses: [],
    error: verdict('Programmed', false, reason, message),
  })
  const other = spec.addresses?.find(({ type = 'IPAddress' }) => type !== 'IPAddress')
  if (other) {
    const message = `Addresses of type ${other.type} are not supported`
    const rejection = verdict('Accepted', false, 'UnsupportedAddress', message)
    return { ...fail('Invalid', message), rejection }
  }
  const ingress = service?.status?.loadBalancer?.ingress ?? []
  const addresses = ingress.map(({ ip, hostname = '' }) => {
    return ip ? { type: 'IPAddress', value: ip } : { type: 'Hostname', value: hostname }
  })
  const requested = spec.addresses?.[0]?.value
  if (requested !== undefined && !addresses.some(({ value }) => value === requested)) {
    return fail('AddressNotUsable', `Address ${requested} can't be used`)
  }
  return addresses.length > 0
    ? { addresses }
    : fail('AddressNotAssigned', 'No address has been assigned to the Gateway')
}
