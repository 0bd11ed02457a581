import type { Service, ServicePort } from '../../../api/generated/core-v1'
import type { Ingress, IngressBackend } from '../../../api/generated/networking-v1'
import { type Backends, type Endpoint, readyEndpoints } from '../endpoints'
import type { Affinity, Canary, Settings } from './settings'

/** One port of a Service, as nginx sends to it. */
export interface Upstream {
  /** `default-tea-80`. */
  readonly name: string
  /** `default/tea`, and its port as the rule has it. */
  readonly service: string
  readonly port: string
  readonly endpoints: readonly Endpoint[]
  /** Why nothing can be asked: the Service is not there, or has no such port. */
  readonly missing?: string
  /** It takes a part of another one's requests, and has none of its own. */
  readonly canary: Canary | undefined
  /** Who takes a part of its requests. */
  alternative?: string
  affinity?: Affinity
}

export type Upstreams = Map<string, Upstream>

/** An Ingress with what its annotations say. */
export interface Rules {
  readonly ingress: Ingress
  readonly settings: Settings
}

type ServiceBackend = NonNullable<IngressBackend['service']>

export function upstreamName(namespace: string, { name, port }: ServiceBackend): string {
  return `${namespace}-${name}-${port?.name || port?.number || ''}`
}

/** Every Service that some rule names, whether it exists or not. */
export function upstreamsOf(all: readonly Rules[], backends: Backends): Upstreams {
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
        endpoints.length > 0 ? undefined : missingPart(key, backends.service(key), port)
      upstreams.set(name, {
        name,
        service: key,
        port,
        endpoints,
        canary: settings.canary,
        ...(missing === undefined ? {} : { missing }),
      })
    }
  }
  return upstreams
}

/** What an Ingress leads to. */
function servicesIn({ spec }: Ingress): ServiceBackend[] {
  const paths = (spec?.rules ?? []).flatMap(({ http }) => http?.paths ?? [])
  const backends = [spec?.defaultBackend, ...paths.map(({ backend }) => backend)]
  return backends.flatMap((backend) => backend?.service ?? [])
}

function missingPart(key: string, service: Service | undefined, port: string): string | undefined {
  if (!service) return `Service ${key} doesn't exist`
  const hasPort = service.spec?.ports?.some((one) => isMeant(one, port))
  return hasPort ? undefined : `Service ${key} has no port ${port}`
}

function endpointsOf(
  backends: Backends,
  namespace: string,
  { name, port }: ServiceBackend,
  usesServiceAddress: boolean,
): readonly Endpoint[] {
  const key = `${namespace}/${name}`
  const service = backends.service(key)
  const wanted = String(port?.name || port?.number || '')
  const found = service?.spec?.ports?.find((one) => isMeant(one, wanted))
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

/** nginx takes the number of the pods' port, too. */
function isMeant({ name, port, targetPort }: ServicePort, wanted: string): boolean {
  return String(port) === wanted || String(targetPort) === wanted || name === wanted
}
