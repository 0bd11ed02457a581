import type { Service, ServicePort, ServiceSpec } from '../../generated/core-v1'
import type { FieldError } from '../../machinery/field'
import { semanticEqual } from '../../machinery/semantic-equal'
import { nameIsDNSLabel } from '../checks'
import { put } from '../copy-on-write'
import { type KindStrategy, strategyOf } from '../strategy'
import { isExternallyAccessible, needsHealthCheck, serviceDefaults } from './defaults'
import { validateLoadBalancerStatus, validateService, validateServiceUpdate } from './validate'

/** The Service strategy (`pkg/registry/core/service`). */
export const serviceStrategy: KindStrategy<Service> = strategyOf<Service>({
  hasStatus: true,
  allowCreateOnUpdate: true,
  revalidateMetadata: true,
  nameRule: nameIsDNSLabel,
  defaults: serviceDefaults,
  prepareForCreate: (service) => ({ ...service, status: { loadBalancer: {} } }),
  prepareForUpdate(next, old) {
    const service = put(next, 'spec', keepAllocatedValues(next.spec, old.spec))
    const isStale = next.spec.type !== 'LoadBalancer' && next.status?.loadBalancer?.ingress
    return isStale ? { ...service, status: { ...next.status, loadBalancer: {} } } : service
  },
  validate: validateService,
  validateUpdate: validateServiceUpdate,
  validateStatusUpdate(next: Service, _old: Service, errors: FieldError[]) {
    const isLoadBalancer = next.spec.type === 'LoadBalancer'
    validateLoadBalancerStatus(next.status?.loadBalancer, isLoadBalancer, errors)
  },
})

/** Whether a Service's type uses a cluster IP, which is true of all types except ExternalName. */
export function needsClusterIP(spec: ServiceSpec): boolean {
  return spec.type === 'ClusterIP' || spec.type === 'NodePort' || spec.type === 'LoadBalancer'
}

/** Whether node ports are allocated for a Service. */
export function needsNodePorts(spec: ServiceSpec): boolean {
  if (spec.type === 'NodePort') return true
  return spec.type === 'LoadBalancer' && spec.allocateLoadBalancerNodePorts !== false
}

/**
 * Keeps `clusterIP` and `clusterIPs[0]` in sync, because a client may set either (upstream's
 * `normalizeClusterIPs`).
 */
export function syncClusterIPs(spec: ServiceSpec, old?: ServiceSpec): ServiceSpec {
  if (!old) {
    return spec.clusterIP && !spec.clusterIPs?.length
      ? put(spec, 'clusterIPs', [spec.clusterIP])
      : spec
  }
  if (semanticEqual(spec.clusterIPs, old.clusterIPs) && spec.clusterIP !== old.clusterIP) {
    if (!spec.clusterIP) return put(spec, 'clusterIPs', undefined)
    return put(spec, 'clusterIPs', [spec.clusterIP])
  }
  if (spec.clusterIP === old.clusterIP && !semanticEqual(spec.clusterIPs, old.clusterIPs)) {
    if (!spec.clusterIPs?.length)
      return put(put(spec, 'clusterIP', undefined), 'clusterIPs', undefined)
  }
  return spec
}

/**
 * Carries a Service's allocated IPs, families and ports over into an update that omits them
 * (upstream's `patchAllocatedValues`).
 */
function keepAllocatedValues(input: ServiceSpec, old: ServiceSpec): ServiceSpec {
  let spec = input
  if (needsClusterIP(old) && needsClusterIP(spec)) {
    if (!spec.clusterIP && !spec.clusterIPs?.length) spec = put(spec, 'clusterIP', old.clusterIP)
    if (!spec.clusterIPs?.length && spec.clusterIP === old.clusterIP) {
      spec = put(spec, 'clusterIPs', old.clusterIPs)
    }
    spec = syncClusterIPs(spec, old)
    if (spec.ipFamilies === undefined) spec = put(spec, 'ipFamilies', old.ipFamilies)
    if (spec.ipFamilyPolicy === undefined) spec = put(spec, 'ipFamilyPolicy', old.ipFamilyPolicy)
  }
  if (needsNodePorts(old) && needsNodePorts(spec)) {
    spec = put(spec, 'ports', keepNodePorts(spec.ports ?? [], old.ports ?? []))
  }
  if (needsHealthCheck(old) && needsHealthCheck(spec) && !spec.healthCheckNodePort) {
    spec = put(spec, 'healthCheckNodePort', old.healthCheckNodePort)
  }
  return dropTypeDependentFields(spec, old)
}

function keepNodePorts(
  next: readonly ServicePort[],
  old: readonly ServicePort[],
): readonly ServicePort[] {
  if (next.every((port) => port.nodePort)) return next
  const used = new Set(next.map((port) => port.nodePort))
  return next.map((port) => {
    if (port.nodePort) return port
    const before = old.find((item) => (item.name ?? '') === (port.name ?? ''))?.nodePort
    return before === undefined || used.has(before) ? port : { ...port, nodePort: before }
  })
}

/**
 * Clears the fields that only the old Service type needed, unless the update changes them
 * (upstream's `dropTypeDependentFields`).
 */
function dropTypeDependentFields(input: ServiceSpec, old: ServiceSpec): ServiceSpec {
  let spec = input
  if (needsClusterIP(old) && !needsClusterIP(spec) && spec.clusterIP === old.clusterIP) {
    for (const field of ['clusterIP', 'clusterIPs', 'ipFamilies', 'ipFamilyPolicy'] as const) {
      spec = put(spec, field, undefined)
    }
  }
  if (!needsClusterIP(spec)) spec = put(spec, 'internalTrafficPolicy', undefined)
  if (needsNodePorts(old) && !needsNodePorts(spec)) {
    const same = spec.ports?.every((port, i) => port.nodePort === old.ports?.[i]?.nodePort)
    if (same)
      spec = put(
        spec,
        'ports',
        spec.ports?.map((port) => put(port, 'nodePort', undefined)),
      )
  }
  if (needsHealthCheck(old) && !needsHealthCheck(spec)) {
    if (spec.healthCheckNodePort === old.healthCheckNodePort) {
      spec = put(spec, 'healthCheckNodePort', undefined)
    }
  }
  if (old.type === 'LoadBalancer' && spec.type !== 'LoadBalancer') {
    for (const field of ['allocateLoadBalancerNodePorts', 'loadBalancerClass'] as const) {
      if (spec[field] === old[field]) spec = put(spec, field, undefined)
    }
  }
  if (isExternallyAccessible(old) && !isExternallyAccessible(spec)) {
    if (spec.externalTrafficPolicy === old.externalTrafficPolicy) {
      spec = put(spec, 'externalTrafficPolicy', undefined)
    }
  }
  return spec
}
