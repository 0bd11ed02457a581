import type { Node, Service, ServiceSpec } from '../../../api/generated/core-v1'
import { semanticEqual } from '../../../api/machinery/semantic-equal'
import type { Family } from '../../../api/networking/address-range'
import { keyOf } from '../../../api/object'
import type { LoadBalancerSpec } from '../provider/api'
import type { AnnotationSupport } from '../unsimulated-annotations'

export const cleanupFinalizer = 'service.kubernetes.io/load-balancer-cleanup'
const excludeLabel = 'node.kubernetes.io/exclude-from-external-load-balancers'
/** The port of kube-proxy's /healthz, which load balancers use as a node's health check. */
const proxyHealthPort = 10_256
const nameMax = 32
const sourceRangesAnnotation = 'service.beta.kubernetes.io/load-balancer-source-ranges'
/** The values that Go's `strconv.ParseBool` reads as false. */
const falseValues = ['0', 'f', 'F', 'false', 'False', 'FALSE']

/** The annotations with which a Service configures the load balancer of a cloud provider. */
export const balancerAnnotations: AnnotationSupport = {
  prefixes: ['service.beta.kubernetes.io/', 'cloud.google.com/', 'networking.gke.io/'],
  simulated: 'service.beta.kubernetes.io/load-balancer-source-ranges',
}

/**
 * Whether the Service needs a default load balancer. A Service with a `loadBalancerClass` belongs
 * to another controller.
 */
export const wantsBalancer = ({ spec }: Service): boolean =>
  spec?.type === 'LoadBalancer' && spec.loadBalancerClass === undefined

/** The IP families for which the Service's load balancer needs an address. */
export const familiesOf = ({ spec }: Service): readonly Family[] =>
  spec?.ipFamilies?.map((family) => (family === 'IPv6' ? 'IPv6' : 'IPv4')) ?? ['IPv4']

export const addressesOf = ({ status }: Service): readonly string[] =>
  status?.loadBalancer?.ingress?.flatMap(({ ip }) => ip ?? []) ?? []

/**
 * Whether the Service still has the cleanup finalizer, but is being deleted or is no longer of type
 * LoadBalancer.
 */
export function needsCleanup({ metadata, spec }: Service): boolean {
  if (!metadata.finalizers?.includes(cleanupFinalizer)) return false
  return metadata.deletionTimestamp !== undefined || spec?.type !== 'LoadBalancer'
}

/**
 * The load balancer's name, derived from the Service's UID as in upstream's
 * `DefaultLoadBalancerName`.
 */
export function loadBalancerNameOf({ metadata }: Service): string {
  return `a${(metadata.uid ?? '').replaceAll('-', '')}`.slice(0, nameMax)
}

/**
 * Whether load balancers have the node as a target. Node readiness is left to their health checks.
 */
export function isTarget({ metadata, spec }: Node): boolean {
  const isLiveInstance = metadata.deletionTimestamp === undefined && spec?.providerID !== undefined
  return isLiveInstance && falseValues.includes(metadata.labels?.[excludeLabel] ?? 'false')
}

export function loadBalancerSpecOf(service: Service, targets: readonly string[]): LoadBalancerSpec {
  const { spec = {} } = service
  const isLocal = spec.externalTrafficPolicy === 'Local'
  const healthPort = isLocal ? spec.healthCheckNodePort : undefined
  return {
    name: loadBalancerNameOf(service),
    service: keyOf(service),
    ...(spec.loadBalancerIP ? { ip: spec.loadBalancerIP } : {}),
    families: familiesOf(service),
    ports: (spec.ports ?? []).map(({ protocol = 'TCP', port, nodePort = 0 }) => ({
      protocol,
      port,
      nodePort,
    })),
    sourceRanges: sourceRangesOf(service),
    hasClientAffinity: spec.sessionAffinity === 'ClientIP',
    preservesClientIp: isLocal,
    health: { port: healthPort ?? proxyHealthPort, path: '/healthz' },
    targets,
  }
}

/** Upstream's `GetLoadBalancerSourceRanges`: the Service's field, or else its older annotation. */
function sourceRangesOf({ metadata, spec }: Service): readonly string[] {
  if (spec?.loadBalancerSourceRanges?.length) return spec.loadBalancerSourceRanges
  const annotation = metadata.annotations?.[sourceRangesAnnotation]?.trim()
  return annotation ? annotation.split(',') : []
}

export interface ServiceChange {
  readonly reason: string
  readonly message: string
}

const goList = (list: readonly string[] = []) => `[${list.join(' ')}]`

/**
 * Whether a Service update requires a sync of its load balancer: the service controller's
 * `needsUpdate`. A `ServiceChange` means yes, and is the event to record.
 */
export function balancerChange(old: Service, next: Service): boolean | ServiceChange {
  const wants = wantsBalancer(next)
  if (!wants && !wantsBalancer(old)) return false
  const [before, after]: readonly ServiceSpec[] = [old.spec ?? {}, next.spec ?? {}]
  const changeEvent = (reason: string, from: unknown, to: unknown) => ({
    reason,
    message: `${from} -> ${to}`,
  })
  if (wants !== wantsBalancer(old)) return changeEvent('Type', before?.type, after?.type)
  const ranges = [before?.loadBalancerSourceRanges, after?.loadBalancerSourceRanges] as const
  if (!semanticEqual(ranges[0], ranges[1])) {
    return changeEvent('LoadBalancerSourceRanges', goList(ranges[0]), goList(ranges[1]))
  }
  if (!semanticEqual(before?.ports, after?.ports)) return true
  const families = [before?.ipFamilies?.length ?? 0, after?.ipFamilies?.length ?? 0] as const
  if (families[0] !== families[1]) {
    return { reason: 'IPFamilies', message: `Count: ${families[0]} -> ${families[1]}` }
  }
  if (before?.sessionAffinity !== after?.sessionAffinity) return true
  if (!semanticEqual(before?.sessionAffinityConfig, after?.sessionAffinityConfig)) return true
  for (const [reason, field] of fields) {
    if (before?.[field] !== after?.[field]) {
      return changeEvent(reason, before?.[field] ?? '', after?.[field] ?? '')
    }
  }
  return !semanticEqual(old.metadata.annotations, next.metadata.annotations)
}

const fields = [
  ['LoadbalancerIP', 'loadBalancerIP'],
  ['ExternalTrafficPolicy', 'externalTrafficPolicy'],
  ['HealthCheckNodePort', 'healthCheckNodePort'],
] as const
