// Attaches routes to Gateway listeners by the rules of the Gateway API, and computes the routes'
// conditions.
import type { Gateway, HTTPBackendRef, ParentReference } from '../../../api/generated/gateway-v1'
import { selectorMatches } from '../../../api/machinery/selectors'
import { keyOf } from '../../../api/object'
import { type Judged, judgeListeners } from './listeners'
import {
  isGatewayReference,
  isGranted,
  parentKey,
  type Route,
  type Verdict,
  verdict,
  type World,
} from './world'

/** A route attached to a listener, for the hostnames that both of them match. */
export interface Attachment {
  readonly route: Route
  readonly listener: Judged
  /** The intersection of the listener's and the route's hostnames. Empty matches any host. */
  readonly hostnames: readonly string[]
}

export interface ServedGateway {
  readonly gateway: Gateway
  readonly listeners: readonly Judged[]
  readonly attachments: readonly Attachment[]
}

/** A route's status conditions for one of its `parentRefs`. */
export interface ParentVerdict {
  readonly parentRef: ParentReference
  readonly verdicts: readonly Verdict[]
}

export interface Plan {
  /** The Gateways that this controller serves, by `namespace/name`. */
  readonly gateways: ReadonlyMap<string, ServedGateway>
  readonly parents: ReadonlyMap<Route, readonly ParentVerdict[]>
}

/** Attaches each route to the listeners that its `parentRefs` select and that allow it. */
export function planOf(world: World): Plan {
  const attachments = new Map<string, Attachment[]>()
  const listeners = new Map<string, readonly Judged[]>()
  for (const gateway of world.gateways) {
    attachments.set(keyOf(gateway), [])
    listeners.set(keyOf(gateway), judgeListeners(gateway, world))
  }
  const parents = new Map<Route, readonly ParentVerdict[]>()
  for (const route of world.routes) {
    const resolved = resolvedRefs(route, world)
    const verdicts = (route.object.spec.parentRefs ?? []).flatMap((parentRef): ParentVerdict[] => {
      const key = parentKey(parentRef, route.object.metadata.namespace ?? '')
      const all = isGatewayReference(parentRef) ? listeners.get(key) : undefined
      if (!all) return []
      const found = attach(route, parentRef, key, all, world)
      if ('reason' in found) return [{ parentRef, verdicts: [found, resolved] }]
      attachments.get(key)?.push(...found)
      const accepted = verdict('Accepted', true, 'Accepted', 'Route is accepted')
      return [{ parentRef, verdicts: [accepted, resolved] }]
    })
    if (verdicts.length > 0) parents.set(route, verdicts)
  }
  const gateways = world.gateways.map((gateway): [string, ServedGateway] => {
    const key = keyOf(gateway)
    const own = { listeners: listeners.get(key) ?? [], attachments: attachments.get(key) ?? [] }
    return [key, { gateway, ...own }]
  })
  return { gateways: new Map(gateways), parents }
}

function attach(
  route: Route,
  { sectionName, port }: ParentReference,
  gateway: string,
  all: readonly Judged[],
  world: World,
): readonly Attachment[] | Verdict {
  const refuse = (reason: string, message: string) => verdict('Accepted', false, reason, message)
  const named = all.filter(
    ({ listener }) =>
      (sectionName === undefined || listener.name === sectionName) &&
      (port === undefined || listener.port === port),
  )
  if (named.length === 0) return refuse('NoMatchingParent', 'No listener matches this parent ref')
  const open = named.filter((one) => allows(one, route, gateway, world))
  if (open.length === 0) {
    return refuse('NotAllowedByListeners', 'Route is not allowed by any listener')
  }
  const found = open.flatMap((listener): Attachment[] => {
    const hostnames = common(listener.listener.hostname, route.object.spec.hostnames ?? [])
    return hostnames ? [{ route, listener, hostnames }] : []
  })
  if (found.length > 0) return found
  const why = 'Listener hostname does not match the Route hostnames'
  return refuse('NoMatchingListenerHostname', why)
}

function allows(
  { listener, kinds }: Judged,
  { kind, object }: Route,
  gateway: string,
  { labelsOf }: World,
): boolean {
  if (!kinds.some((one) => one.kind === kind)) return false
  const { from = 'Same', selector } = listener.allowedRoutes?.namespaces ?? {}
  const namespace = object.metadata.namespace ?? ''
  if (from === 'Same') return gateway.startsWith(`${namespace}/`)
  return from === 'All' || (from === 'Selector' && selectorMatches(selector, labelsOf(namespace)))
}

/**
 * Intersects a listener's hostname with a route's hostnames. Empty means any host; undefined means
 * no overlap.
 */
function common(listener: string | undefined, route: readonly string[]) {
  if (!listener) return route
  if (route.length === 0) return [listener]
  const both = route.flatMap((host) => {
    if (covers(listener, host)) return [host]
    return covers(host, listener) ? [listener] : []
  })
  return both.length > 0 ? both : undefined
}

/**
 * Whether a Gateway API hostname matches a host. `*.example.com` matches subdomains of
 * `example.com` at any depth.
 */
export function covers(pattern: string, host: string): boolean {
  if (pattern === host) return true
  return pattern.startsWith('*.') && host.replace(/^\*/, '').endsWith(pattern.slice(1))
}

/**
 * Computes a route's `ResolvedRefs` condition: whether every backend Service exists and the route
 * may refer to it.
 */
function resolvedRefs(route: Route, world: World): Verdict {
  const refs = route.rules.flatMap(({ backendRefs = [], filters = [] }) => [
    ...backendRefs,
    ...filters.flatMap(({ requestMirror }) => requestMirror?.backendRef ?? []),
  ])
  for (const ref of refs) {
    const fault = backendFault(route, ref, world)
    if (fault) return fault
  }
  return verdict('ResolvedRefs', true, 'ResolvedRefs', 'All references are resolved')
}

/**
 * Returns a false `ResolvedRefs` condition for an invalid backend reference, or undefined if the
 * reference is valid.
 */
export function backendFault(
  { kind: from, object }: Route,
  { group = '', kind = 'Service', name, namespace, port }: HTTPBackendRef,
  world: World,
): Verdict | undefined {
  const own = object.metadata.namespace ?? ''
  const key = `${namespace ?? own}/${name}`
  const refuse = (reason: string, message: string) =>
    verdict('ResolvedRefs', false, reason, message)
  if (group !== '' || kind !== 'Service') {
    return refuse('InvalidKind', `${kind} ${key} can't take requests`)
  }
  const to = { group, kind, name, ...(namespace === undefined ? {} : { namespace }) }
  if (!isGranted(world, { kind: from, namespace: own }, to)) {
    return refuse('RefNotPermitted', `Service ${key} is not permitted by any ReferenceGrant`)
  }
  const service = world.service(key)
  if (!service) return refuse('BackendNotFound', `Service ${key} does not exist`)
  const hasPort = service.spec?.ports?.some((one) => one.port === port)
  return hasPort ? undefined : refuse('BackendNotFound', `Service ${key} has no port ${port}`)
}
