import type { Service } from '../../../api/generated/core-v1'
import type { Ingress, IngressBackend } from '../../../api/generated/networking-v1'
import { matchesBackendPort } from '../../../api/networking/ingress-port'
import { type ProxyEndpoint, readyEndpoints, type ServiceLookup } from '../endpoints'
import type { Affinity, Canary, IngressSettings } from './settings'

/** An nginx upstream: one port of a Service, with its endpoints. */
export interface Upstream {
  /** The upstream's name, `namespace-service-port`, such as `default-tea-80`. */
  readonly name: string
  /** The Service, as `namespace/name`. */
  readonly service: string
  /** The port's name or number, as written in the Ingress rule. */
  readonly port: string
  readonly endpoints: readonly ProxyEndpoint[]
  /**
   * Why the backend is invalid: the Service doesn't exist, or has no such port. Undefined if it is
   * valid.
   */
  readonly missing?: string
  /**
   * Set if this is a canary upstream, which has no location and only takes a share of another
   * upstream's requests.
   */
  readonly canary: Canary | undefined
  /** The name of the canary upstream that takes a share of this upstream's requests. */
  alternative?: string
  affinity?: Affinity
  /** The `upstream-hash-by` annotation. Empty or undefined for round-robin. */
  readonly hashBy?: string
}

export type Upstreams = Map<string, Upstream>

/** An Ingress with its parsed annotations. */
export interface ParsedIngress {
  readonly ingress: Ingress
  readonly settings: IngressSettings
}

type ServiceBackend = NonNullable<IngressBackend['service']>

export function upstreamName(namespace: string, { name, port }: ServiceBackend): string {
  return `${namespace}-${name}-${port?.name || port?.number || ''}`
}

/**
 * Creates an upstream for each Service port that an Ingress refers to, whether or not it exists.
 * ingress-nginx's `createUpstreams`.
 */
export function upstreamsOf(all: readonly ParsedIngress[], backends: ServiceLookup): Upstreams {
  const upstreams: Upstreams = new Map()
  for (const { ingress, settings } of all) {
    for (const service of servicesIn(ingress)) {
      const namespace = ingress.metadata.namespace ?? ''
      const name = upstreamName(namespace, service)
      if (upstreams.has(name)) continue
      const endpoints = endpointsOf(backends, namespace, service, settings.usesServiceAddress)
      const key = `${namespace}/${service.name}`
      const port = String(service.port?.name || service.port?.number || '')
      const missing =
        endpoints.length > 0 ? undefined : describeMissingBackend(key, backends.service(key), port)
      upstreams.set(name, {
        name,
        service: key,
        port,
        endpoints,
        canary: settings.canary,
        hashBy: settings.hashBy,
        ...(missing === undefined ? {} : { missing }),
      })
    }
  }
  return upstreams
}

/** Returns the Service backends of an Ingress, including its default backend. */
function servicesIn({ spec }: Ingress): ServiceBackend[] {
  const paths = (spec?.rules ?? []).flatMap(({ http }) => http?.paths ?? [])
  const backends = [spec?.defaultBackend, ...paths.map(({ backend }) => backend)]
  return backends.flatMap((backend) => backend?.service ?? [])
}

function describeMissingBackend(
  key: string,
  service: Service | undefined,
  port: string,
): string | undefined {
  if (!service) return `Service ${key} doesn't exist`
  const hasPort = service.spec?.ports?.some((servicePort) => matchesBackendPort(servicePort, port))
  return hasPort ? undefined : `Service ${key} has no port ${port}`
}

function endpointsOf(
  backends: ServiceLookup,
  namespace: string,
  { name, port }: ServiceBackend,
  usesServiceAddress: boolean,
): readonly ProxyEndpoint[] {
  const key = `${namespace}/${name}`
  const service = backends.service(key)
  const backendPort = String(port?.name || port?.number || '')
  const found = service?.spec?.ports?.find((port) => matchesBackendPort(port, backendPort))
  const { clusterIP, externalName, type } = service?.spec ?? {}
  if (type === 'ExternalName' && externalName) {
    const target = found?.targetPort ?? found?.port ?? port?.number
    return [{ host: externalName.replace(/\.$/, ''), port: Number(target) || 80 }]
  }
  if (!found) return []
  if (usesServiceAddress && clusterIP && clusterIP !== 'None') {
    return [{ host: clusterIP, port: found.port }]
  }
  return readyEndpoints(found, backends.slices(key))
}
