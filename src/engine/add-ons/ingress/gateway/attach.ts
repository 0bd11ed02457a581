// Attaches routes to Gateway listeners by the rules of the Gateway API, and computes the routes'
// conditions.

import type { Gateway, HTTPBackendRef, ParentReference } from '../../../api/generated/gateway-v1'
import { selectorMatches } from '../../../api/machinery/selectors'
import { keyOf } from '../../../api/object'
import { type Gap, refusedGap } from '../../../std/gap'
import { type ValidatedListener, validateListeners } from './listeners'
import {
  type GatewayCondition,
  type GatewayRoute,
  type GatewaySnapshot,
  isGatewayReference,
  isGranted,
  parentKey,
  verdict,
} from './snapshot'

/** A route attached to a listener, for the hostnames that both of them match. */
export interface RouteAttachment {
  readonly route: GatewayRoute
  readonly listener: ValidatedListener
  /** The intersection of the listener's and the route's hostnames. Empty matches any host. */
  readonly hostnames: readonly string[]
}

export interface ServedGateway {
  readonly gateway: Gateway
  readonly listeners: readonly ValidatedListener[]
  readonly attachments: readonly RouteAttachment[]
}

/** A route's status conditions for one of its `parentRefs`. */
export interface ParentVerdict {
  readonly parentRef: ParentReference
  readonly verdicts: readonly GatewayCondition[]
}

export interface AttachmentPlan {
  /** The Gateways that this controller serves, by `namespace/name`. */
  readonly gateways: ReadonlyMap<string, ServedGateway>
  readonly parents: ReadonlyMap<GatewayRoute, readonly ParentVerdict[]>
}

/** Attaches each route to the listeners that its `parentRefs` select and that allow it. */
export function planOf(snapshot: GatewaySnapshot): AttachmentPlan {
  const attachments = new Map<string, RouteAttachment[]>()
  const listeners = new Map<string, readonly ValidatedListener[]>()
  for (const gateway of snapshot.gateways) {
    attachments.set(keyOf(gateway), [])
    listeners.set(keyOf(gateway), validateListeners(gateway, snapshot))
  }
  const parents = new Map<GatewayRoute, readonly ParentVerdict[]>()
  for (const route of snapshot.routes) {
    const resolved = resolvedRefs(route, snapshot)
    const verdicts = (route.object.spec.parentRefs ?? []).flatMap((parentRef): ParentVerdict[] => {
      const key = parentKey(parentRef, route.object.metadata.namespace ?? '')
      const all = isGatewayReference(parentRef) ? listeners.get(key) : undefined
      if (!all) return []
      const found = attach(route, parentRef, key, all, snapshot)
      if ('reason' in found) return [{ parentRef, verdicts: [found, resolved] }]
      attachments.get(key)?.push(...found)
      const accepted = verdict('Accepted', true, 'Accepted', 'Route is accepted')
      return [{ parentRef, verdicts: [accepted, resolved] }]
    })
    if (verdicts.length > 0) parents.set(route, verdicts)
  }
  const gateways = snapshot.gateways.map((gateway): [string, ServedGateway] => {
    const key = keyOf(gateway)
    const served = { listeners: listeners.get(key) ?? [], attachments: attachments.get(key) ?? [] }
    return [key, { gateway, ...served }]
  })
  return { gateways: new Map(gateways), parents }
}

function attach(
  route: GatewayRoute,
  { sectionName, port }: ParentReference,
  gateway: string,
  all: readonly ValidatedListener[],
  snapshot: GatewaySnapshot,
): readonly RouteAttachment[] | GatewayCondition {
  const reject = (reason: string, message: string) => verdict('Accepted', false, reason, message)
  const selected = all.filter(
    ({ listener }) =>
      (sectionName === undefined || listener.name === sectionName) &&
      (port === undefined || listener.port === port),
  )
  if (selected.length === 0)
    return reject('NoMatchingParent', 'No listener matches this parent ref')
  const allowing = selected.filter((listener) => allows(listener, route, gateway, snapshot))
  if (allowing.length === 0) {
    return reject('NotAllowedByListeners', 'Route is not allowed by any listener')
  }
  const found = allowing.flatMap((listener): RouteAttachment[] => {
    const hostnames = intersectHostnames(
      listener.listener.hostname,
      route.object.spec.hostnames ?? [],
    )
    return hostnames ? [{ route, listener, hostnames }] : []
  })
  if (found.length > 0) return found
  const message = 'Listener hostname does not match the Route hostnames'
  return reject('NoMatchingListenerHostname', message)
}

function allows(
  { listener, kinds }: ValidatedListener,
  { kind, object }: GatewayRoute,
  gateway: string,
  { labelsOf }: GatewaySnapshot,
): boolean {
  if (!kinds.some((routeGroupKind) => routeGroupKind.kind === kind)) return false
  const { from = 'Same', selector } = listener.allowedRoutes?.namespaces ?? {}
  const namespace = object.metadata.namespace ?? ''
  if (from === 'Same') return gateway.startsWith(`${namespace}/`)
  return from === 'All' || (from === 'Selector' && selectorMatches(selector, labelsOf(namespace)))
}

/**
 * Intersects a listener's hostname with a route's hostnames. Empty means any host; undefined means
 * no overlap.
 */
function intersectHostnames(listener: string | undefined, route: readonly string[]) {
  if (!listener) return route
  if (route.length === 0) return [listener]
  const both = route.flatMap((host) => {
    if (hostnameCovers(listener, host)) return [host]
    return hostnameCovers(host, listener) ? [listener] : []
  })
  return both.length > 0 ? both : undefined
}

/**
 * Whether a Gateway API hostname matches a host. `*.example.com` matches subdomains of
 * `example.com` at any depth.
 */
export function hostnameCovers(pattern: string, host: string): boolean {
  if (pattern === host) return true
  return pattern.startsWith('*.') && host.replace(/^\*/, '').endsWith(pattern.slice(1))
}

/**
 * Computes a route's `ResolvedRefs` condition: whether every backend Service exists and the route
 * may refer to it.
 */
function resolvedRefs(route: GatewayRoute, snapshot: GatewaySnapshot): GatewayCondition {
  const backends = route.rules.flatMap(({ backendRefs = [] }) => backendRefs)
  const gap = extensionGap(route)
  if (gap) return verdict('ResolvedRefs', false, 'InvalidKind', gap.notice)
  const filters = filtersOf(route)
  const refs = [
    ...backends,
    ...filters.flatMap(({ requestMirror }) => requestMirror?.backendRef ?? []),
  ]
  for (const ref of refs) {
    const error = validateBackendRef(route, ref, snapshot)
    if (error) return error
  }
  return verdict('ResolvedRefs', true, 'ResolvedRefs', 'All references are resolved')
}

/**
 * Returns a false `ResolvedRefs` condition for an invalid backend reference, or undefined if the
 * reference is valid.
 */
export function validateBackendRef(
  { kind: from, object }: GatewayRoute,
  { group = '', kind = 'Service', name, namespace, port }: HTTPBackendRef,
  snapshot: GatewaySnapshot,
): GatewayCondition | undefined {
  const routeNamespace = object.metadata.namespace ?? ''
  const key = `${namespace ?? routeNamespace}/${name}`
  const reject = (reason: string, message: string) =>
    verdict('ResolvedRefs', false, reason, message)
  if (group !== '' || kind !== 'Service') {
    return reject('InvalidKind', `${kind} ${key} can't take requests`)
  }
  const to = { group, kind, name, ...(namespace === undefined ? {} : { namespace }) }
  if (!isGranted(snapshot, { kind: from, namespace: routeNamespace }, to)) {
    return reject('RefNotPermitted', `Service ${key} is not permitted by any ReferenceGrant`)
  }
  const service = snapshot.service(key)
  if (!service) return reject('BackendNotFound', `Service ${key} does not exist`)
  const hasPort = service.spec?.ports?.some((servicePort) => servicePort.port === port)
  return hasPort ? undefined : reject('BackendNotFound', `Service ${key} has no port ${port}`)
}

const filtersOf = ({ rules }: GatewayRoute) =>
  [...rules, ...rules.flatMap(({ backendRefs = [] }) => backendRefs)].flatMap(
    (owner) => owner.filters ?? [],
  )

/** Returns the gap for a route's first `ExtensionRef` filter. Undefined if it has none. */
export function extensionGap(route: GatewayRoute): Gap | undefined {
  const kind = filtersOf(route).find(({ extensionRef }) => extensionRef)?.extensionRef?.kind
  if (kind === undefined) return undefined
  return refusedGap('field', kind, `Kubarium doesn't simulate filters of the kind ${kind}`)
}
