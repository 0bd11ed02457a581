import type { Gateway, GRPCRoute, HTTPRoute } from '../../api/generated/gateway-v1'
import type { Ingress, IngressBackend } from '../../api/generated/networking-v1'
import { hasCondition } from '../../api/machinery/conditions'
import { type KubeObject, keyOf, resourcePath } from '../../api/object'
import { GATEWAYS, INGRESSES } from '../../api/resources'
import { compareText } from '../../std/go-text'
import { gatewayAddresses, ingressAddresses, ingressServices, routeServices } from './addresses'

/** An Ingress or a Gateway: an entry point that routes requests to Services by host and path. */
export interface EntryPoint {
  /** The API path of the Ingress or Gateway. */
  readonly path: string
  readonly kind: 'Ingress' | 'Gateway'
  readonly namespace: string
  readonly name: string
  /** The external address of the Ingress or Gateway. Empty until a controller assigns one. */
  readonly address: string
  readonly backends: readonly EntryBackend[]
  /** The objects that hold its rules, such as `Ingress default/shop` or `HTTPRoute default/shop`. */
  readonly ruleOwners: readonly string[]
  /**
   * Distinct example URLs that match the rules, without a scheme, such as `shop.example.com/api`.
   */
  readonly urls: readonly string[]
  /** The backend Service of each of `urls`, as `namespace/name`. */
  readonly serviceByUrl: { readonly [url: string]: string | undefined }
  /** The hosts on which plain HTTP gets only a redirect, or no response. */
  readonly secureHosts?: readonly string[]
}

export interface EntryBackend {
  /** The backend Service, as `namespace/name`. */
  readonly service: string
  /**
   * Whether requests are forwarded to this backend, according to the status that the controller
   * wrote.
   */
  readonly open: boolean
}

export interface EntryObjects {
  readonly ingresses: readonly Ingress[]
  readonly gateways: readonly Gateway[]
  readonly routes: readonly (HTTPRoute | GRPCRoute)[]
}

/** Returns the API path of an Ingress or a Gateway. */
export function entryPointPath(kind: EntryPoint['kind'], { metadata }: KubeObject): string {
  return resourcePath(kind === 'Ingress' ? INGRESSES : GATEWAYS, metadata)
}

/** Returns the Ingresses and Gateways with their backend Services, sorted by name. */
export function entryPointsOf({
  ingresses,
  gateways,
  routes,
}: EntryObjects): readonly EntryPoint[] {
  const secureHosts = ingresses.flatMap(secureHostsOf)
  const entryPoints = [
    ...ingresses.map((ingress) => ({ ...ingressEntryPoint(ingress), secureHosts })),
    ...gateways.map((gateway) => gatewayEntryPoint(gateway, routes)),
  ]
  return entryPoints.sort((a, b) => compareText(a.name, b.name) || compareText(a.path, b.path))
}

/**
 * Builds an example URL for a rule. A wildcard host becomes `www`, and a rule without a host uses
 * the address. Empty if there is neither. A pattern such as `/api/?(.*)` is cut to its literal start.
 */
function urlOf(host: string | undefined, address: string, pattern = '/'): readonly string[] {
  const name = host?.replace(/^\*/, 'www') || address
  const path = pattern.replace(/(\.[*+]|[(*+?[\\$|{]).*/, '')
  return name === '' ? [] : [`${name}${path === '/' ? '' : path}`]
}

type Rule = readonly [url: string, service: string | undefined]

function urlsOf(rules: readonly Rule[]): Pick<EntryPoint, 'urls' | 'serviceByUrl'> {
  const urls = [...new Set(rules.map(([url]) => url))]
  return {
    urls,
    serviceByUrl: Object.fromEntries(rules.filter(([, service]) => service).reverse()),
  }
}

/**
 * With any `tls` entry, ingress-nginx gives a certificate to each host of the rules, listed or not.
 * That host then redirects to HTTPS, also for the paths of other Ingresses.
 */
function secureHostsOf(ingress: Ingress): readonly string[] {
  const { metadata, spec } = ingress
  const isForced =
    metadata.annotations?.['nginx.ingress.kubernetes.io/force-ssl-redirect'] === 'true'
  if (!isForced && !spec?.tls?.length) return []
  const [address = ''] = isForced ? ingressAddresses(ingress) : []
  return (spec?.rules ?? []).flatMap(({ host }) => urlOf(host, address))
}

function ingressEntryPoint(object: Ingress): EntryPoint {
  const { namespace = '', name = '' } = object.metadata
  const [address = ''] = ingressAddresses(object)
  const backends = ingressServices(object).map((service) => {
    return { service: `${namespace}/${service}`, open: address !== '' }
  })
  const rule = (backend: IngressBackend | undefined, host?: string, path?: string) =>
    urlOf(host, address, path).map((url): Rule => [url, `${namespace}/${backend?.service?.name}`])
  const rules = (object.spec?.rules ?? []).flatMap(({ host, http }) =>
    (http?.paths ?? []).flatMap(({ path, backend }) => rule(backend, host, path)),
  )
  const { defaultBackend } = object.spec ?? {}
  const urls = urlsOf(
    defaultBackend || rules.length === 0 ? [...rules, ...rule(defaultBackend)] : rules,
  )
  const path = entryPointPath('Ingress', object)
  const ruleOwners = [`Ingress ${keyOf(object)}`]
  return { path, kind: 'Ingress', namespace, name, address, backends, ruleOwners, ...urls }
}

function gatewayEntryPoint(object: Gateway, routes: EntryObjects['routes']): EntryPoint {
  const { namespace = '', name = '' } = object.metadata
  const [address = ''] = gatewayAddresses(object)
  const isProgrammed = hasCondition(object, 'Programmed')
  const backends = new Map<string, boolean>()
  const rules: Rule[] = []
  const ruleOwners: string[] = []
  const secureHosts: string[] = []
  for (const route of routes) {
    const parents = (route.status?.parents ?? []).filter(
      ({ parentRef }) =>
        `${parentRef.namespace ?? route.metadata.namespace}/${parentRef.name}` === keyOf(object),
    )
    const holds = (type: string) =>
      parents.some(({ conditions = [] }) =>
        conditions.some((condition) => condition.type === type && condition.status === 'True'),
      )
    if (!holds('Accepted')) continue
    ruleOwners.push(`${route.kind} ${keyOf(route)}`)
    const listeners = (object.spec?.listeners ?? []).filter(({ name, port }) =>
      parents.some(
        ({ parentRef: to }) => (to.sectionName ?? name) === name && (to.port ?? port) === port,
      ),
    )
    const hosts = route.spec.hostnames ?? [listeners[0]?.hostname ?? '']
    const protocols = listeners.map(({ protocol }) => protocol)
    if (protocols.includes('HTTPS') && !protocols.includes('HTTP'))
      secureHosts.push(...hosts.flatMap((host) => urlOf(host, address)))
    rules.push(...routeRules(route as HTTPRoute, hosts, address))
    for (const service of routeServices(route)) {
      backends.set(service, backends.get(service) || (isProgrammed && holds('ResolvedRefs')))
    }
  }
  return {
    path: entryPointPath('Gateway', object),
    kind: 'Gateway',
    namespace,
    name,
    address,
    backends: [...backends].map(([service, open]) => ({ service, open })),
    ruleOwners,
    secureHosts,
    ...urlsOf(rules),
  }
}

function routeRules(
  { metadata, spec }: HTTPRoute,
  hosts: readonly string[],
  address: string,
): readonly Rule[] {
  return hosts.flatMap((host) =>
    (spec.rules ?? [{}]).flatMap(({ matches = [{}], backendRefs: [backend] = [] }) => {
      const service = backend && `${backend.namespace ?? metadata.namespace}/${backend.name}`
      const urls = matches.flatMap(({ path }) => urlOf(host, address, path?.value))
      return urls.map((url): Rule => [url, service])
    }),
  )
}
