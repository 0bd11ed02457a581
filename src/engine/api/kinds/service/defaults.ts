import type { Service, ServicePort, ServiceSpec } from '../../generated/core-v1'
import { fillEmpty, mapField, mapItems, put } from '../copy-on-write'

const PORT_DEFAULTS: Partial<ServicePort> = { protocol: 'TCP' }
const SPEC_DEFAULTS: Partial<ServiceSpec> = { sessionAffinity: 'None', type: 'ClusterIP' }
const clientIPTimeoutSeconds = 10_800

/** Whether a Service is reachable from outside the cluster (upstream's `ExternallyAccessible`). */
export function isExternallyAccessible(spec: ServiceSpec): boolean {
  if (spec.type === 'LoadBalancer' || spec.type === 'NodePort') return true
  return spec.type === 'ClusterIP' && (spec.externalIPs?.length ?? 0) > 0
}

/**
 * Whether a Service needs a health check node port, which its load balancer probes to find the
 * nodes with local endpoints.
 */
export function needsHealthCheck(spec: ServiceSpec): boolean {
  return spec.type === 'LoadBalancer' && spec.externalTrafficPolicy === 'Local'
}

/** Whether a Service is headless: it has no cluster IP, and DNS returns the pods' addresses. */
export function isHeadless(spec: ServiceSpec): boolean {
  return spec.clusterIPs?.length === 1 && spec.clusterIPs[0] === 'None'
}

/**
 * Applies the defaults of a Service (`SetDefaults_Service`). IPs and node ports are allocated
 * later.
 */
export function serviceDefaults(service: Service): Service {
  const input = service.spec ?? ({} as ServiceSpec)
  let spec = fillEmpty(input, SPEC_DEFAULTS)
  spec = sessionDefaults(spec)
  if (spec.ports) spec = mapField(spec, 'ports', (ports) => mapItems(ports, portDefaults))
  if (isExternallyAccessible(spec) && !spec.externalTrafficPolicy) {
    spec = put(spec, 'externalTrafficPolicy', 'Cluster')
  }
  const isProxied =
    spec.type === 'ClusterIP' || spec.type === 'NodePort' || spec.type === 'LoadBalancer'
  if (spec.internalTrafficPolicy === undefined && isProxied) {
    spec = put(spec, 'internalTrafficPolicy', 'Cluster')
  }
  if (spec.type === 'LoadBalancer' && spec.allocateLoadBalancerNodePorts === undefined) {
    spec = put(spec, 'allocateLoadBalancerNodePorts', true)
  }
  const next = spec === service.spec ? service : { ...service, spec }
  return spec.type === 'LoadBalancer' ? loadBalancerStatusDefaults(next) : next
}

function sessionDefaults(spec: ServiceSpec): ServiceSpec {
  if (spec.sessionAffinity === 'None') return put(spec, 'sessionAffinityConfig', undefined)
  if (spec.sessionAffinity !== 'ClientIP') return spec
  if (spec.sessionAffinityConfig?.clientIP?.timeoutSeconds !== undefined) return spec
  return put(spec, 'sessionAffinityConfig', {
    clientIP: { timeoutSeconds: clientIPTimeoutSeconds },
  })
}

function portDefaults(port: ServicePort): ServicePort {
  const next = fillEmpty(port, PORT_DEFAULTS)
  return next.targetPort ? next : put(next, 'targetPort', next.port ?? 0)
}

function loadBalancerStatusDefaults(service: Service): Service {
  const balancer = service.status?.loadBalancer
  if (!balancer?.ingress) return service
  const ingress = mapItems(balancer.ingress, (item) =>
    item.ip && item.ipMode === undefined ? { ...item, ipMode: 'VIP' } : item,
  )
  if (ingress === balancer.ingress) return service
  return { ...service, status: { ...service.status, loadBalancer: { ...balancer, ingress } } }
}
