// Allocates cluster IPs and node ports to Services (upstream's `Allocators` in
// `pkg/registry/core/service/storage`).

import type { Service, ServicePort, ServiceSpec } from '../../generated/core-v1'
import { type FieldError, invalid, Path } from '../../machinery/field'
import { internalErrorStatus } from '../../machinery/status'
import type { Family } from '../../networking/address-range'
import { put } from '../copy-on-write'
import { needsHealthCheck } from '../service/defaults'
import { needsClusterIP, needsNodePorts, syncClusterIPs } from '../service/strategy'
import { validateClusterIPFields } from '../service/validate-addresses'
import { type AdmissionRejection, reject } from './context'
import { withIPFamilies } from './service-families'

/** An allocated cluster IP or node port, or the allocator's error message. */
export type Allocation<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly detail: string }

/**
 * The API server's pools of cluster IPs and node ports. If `requested` is undefined, the allocator
 * picks a free value. Its errors include `provided IP is already allocated`, `provided port is
 * already allocated` and `provided port is not in the valid range. The range of valid ports is
 * 30000-32767`.
 */
export interface ServiceAllocator {
  /** The IP families for which the cluster has a Service CIDR. The first is the default. */
  readonly families: readonly Family[]
  clusterIP(family: Family, requested: string | undefined): Allocation<string>
  nodePort(requested: number | undefined): Allocation<number>
}

type AllocatedService =
  | { readonly ok: true; readonly service: Service }
  | { readonly ok: false; readonly errors: readonly FieldError[] }
  | AdmissionRejection

const CLUSTER_IPS = Path.of('spec', 'clusterIPs')
const PORTS = Path.of('spec', 'ports')
const HEALTH_CHECK = Path.of('spec', 'healthCheckNodePort')
const rangeIsFull = invalid(CLUSTER_IPS, null, 'range is full')

/**
 * Assigns the IP families, cluster IPs, node ports and health check node port that a Service needs
 * and that `old` doesn't already hold. Runs before validation, as in kube-apiserver.
 */
export function allocateService(
  service: Service,
  old: Service | undefined,
  allocator: ServiceAllocator,
): AllocatedService {
  let spec = syncClusterIPs(service.spec, old?.spec)
  if (needsClusterIP(spec)) {
    const familyErrors: FieldError[] = []
    validateClusterIPFields(spec, familyErrors)
    if (familyErrors.length === 0)
      spec = withIPFamilies(spec, old?.spec, allocator.families, familyErrors)
    if (familyErrors.length > 0) return { ok: false, errors: familyErrors }
  }
  const errors: FieldError[] = []
  if (needsClusterIP(spec)) spec = allocateClusterIPs(spec, old?.spec, allocator, errors)
  if (errors[0] === rangeIsFull) {
    const failed = `failed to allocate a serviceIP for Service "${service.metadata.name}"`
    return reject(internalErrorStatus(`${failed}: ${rangeIsFull.detail}`))
  }
  if (needsNodePorts(spec)) spec = allocateNodePorts(spec, old?.spec, allocator, errors)
  if (needsHealthCheck(spec)) spec = allocateHealthCheckPort(spec, old?.spec, allocator, errors)
  if (errors.length > 0) return { ok: false, errors }
  return { ok: true, service: put(service, 'spec', spec) }
}

function allocateClusterIPs(
  spec: ServiceSpec,
  old: ServiceSpec | undefined,
  allocator: ServiceAllocator,
  errors: FieldError[],
): ServiceSpec {
  if (spec.clusterIPs?.[0] === 'None') return spec
  const requestedIPs = spec.clusterIPs ?? []
  const assigned = (spec.ipFamilies ?? []).map((family, i) => {
    const requested = requestedIPs[i]
    if (requested !== undefined && old?.clusterIPs?.[i] === requested) return requested
    const allocation = allocator.clusterIP(family as Family, requested)
    if (allocation.ok) return allocation.value
    const detail = `failed to allocate IP ${requested}: ${allocation.detail}`
    errors.push(requested ? invalid(CLUSTER_IPS, spec.clusterIPs, detail) : rangeIsFull)
    return ''
  })
  const isSame =
    assigned.length === requestedIPs.length && assigned.every((ip, i) => ip === requestedIPs[i])
  if (errors.length > 0 || isSame) return spec
  return { ...spec, clusterIP: assigned[0] as string, clusterIPs: assigned }
}

function allocateNodePorts(
  spec: ServiceSpec,
  old: ServiceSpec | undefined,
  allocator: ServiceAllocator,
  errors: FieldError[],
): ServiceSpec {
  const held = new Set((old?.ports ?? []).map((port) => port.nodePort))
  const byPort = new Map<number, number>()
  let changed = false
  const ports = (spec.ports ?? []).map((port, i): ServicePort => {
    const shared = byPort.get(port.port)
    let nodePort = port.nodePort || shared
    if (!nodePort || (nodePort !== shared && !held.has(nodePort))) {
      const allocation = allocator.nodePort(nodePort)
      if (!allocation.ok) {
        const at = PORTS.index(i).child('nodePort')
        errors.push(invalid(at, port.nodePort ?? 0, allocation.detail))
        return port
      }
      nodePort = allocation.value
    }
    byPort.set(port.port, nodePort)
    if (nodePort === port.nodePort) return port
    changed = true
    return { ...port, nodePort }
  })
  return changed ? { ...spec, ports } : spec
}

function allocateHealthCheckPort(
  spec: ServiceSpec,
  old: ServiceSpec | undefined,
  allocator: ServiceAllocator,
  errors: FieldError[],
): ServiceSpec {
  const requested = spec.healthCheckNodePort
  if (requested && old?.healthCheckNodePort === requested) return spec
  const allocation = allocator.nodePort(requested)
  if (allocation.ok) return put(spec, 'healthCheckNodePort', allocation.value)
  const text = requested
    ? `failed to allocate requested HealthCheck NodePort ${requested}`
    : 'failed to allocate a HealthCheck NodePort'
  errors.push(invalid(HEALTH_CHECK, requested ?? 0, `${text}: ${allocation.detail}`))
  return spec
}
