import { gatewayGroup } from '../../../api/gateway-group'
import type {
  Gateway,
  GRPCRoute,
  HTTPRoute,
  HTTPRouteMatch,
  HTTPRouteRule,
  ParentReference,
  ReferenceGrant,
} from '../../../api/generated/gateway-v1'
import type { Condition } from '../../../api/generated/meta-v1'
import type { Certificate } from '../../../userland/net/network'
import type { Backends } from '../endpoints'

/** A route of either kind: what gRPC calls a method is a path of HTTP. */
export interface Route {
  readonly kind: 'HTTPRoute' | 'GRPCRoute'
  readonly object: HTTPRoute | GRPCRoute
  readonly rules: readonly HTTPRouteRule[]
}

/** What the controller knows of the cluster. */
export interface World extends Backends {
  /** Those of its classes. */
  readonly gateways: readonly Gateway[]
  readonly routes: readonly Route[]
  readonly grants: readonly ReferenceGrant[]
  labelsOf(namespace: string): { readonly [key: string]: string } | undefined
  /** Undefined when a Secret has no certificate. */
  certificate(secret: string): Certificate | undefined
}

/** A condition before anybody knows since when it holds. */
export type Verdict = Pick<Condition, 'type' | 'status' | 'reason' | 'message'>

export function verdict(type: string, holds: boolean, reason: string, message: string): Verdict {
  return { type, status: holds ? 'True' : 'False', reason, message }
}

export function routeOf(object: HTTPRoute | GRPCRoute): Route {
  if (object.kind !== 'GRPCRoute') {
    return { kind: 'HTTPRoute', object, rules: (object as HTTPRoute).spec.rules ?? [] }
  }
  const rules = (object as GRPCRoute).spec.rules ?? []
  return {
    kind: 'GRPCRoute',
    object,
    rules: rules.map((rule): HTTPRouteRule => {
      const matches = (rule.matches ?? []).map(({ method, headers }): HTTPRouteMatch => {
        return { ...(headers ? { headers } : {}), path: pathOfMethod(method ?? {}) }
      })
      return { ...rule, matches: matches.length > 0 ? matches : [anyPath] }
    }),
  }
}

const anyPath: HTTPRouteMatch = { path: { type: 'PathPrefix', value: '/' } }

interface MethodMatch {
  readonly service?: string
  readonly method?: string
  readonly type?: string
}

/** `/package.Service/Method`. */
function pathOfMethod({ service, method, type = 'Exact' }: MethodMatch): HTTPRouteMatch['path'] {
  if (type === 'Exact' && service && method) return { type, value: `/${service}/${method}` }
  if (type === 'Exact' && service) return { type: 'PathPrefix', value: `/${service}` }
  if (!service && !method) return anyPath.path
  const [one, other] = [service, method].map((part) =>
    type === 'Exact' ? part?.replaceAll('.', '\\.') : part,
  )
  return { type: 'RegularExpression', value: `^/${one ?? '[^/]+'}/${other ?? '[^/]+'}$` }
}

export interface Reference {
  readonly group?: string
  readonly kind?: string
  readonly namespace?: string
  readonly name: string
}

/** Whether an object may refer to one of another namespace: somebody there must have granted it. */
export function isGranted(
  { grants }: World,
  from: { readonly kind: string; readonly namespace: string },
  to: Reference,
): boolean {
  const { namespace = from.namespace } = to
  if (namespace === from.namespace) return true
  return grants.some(
    ({ metadata, spec }) =>
      metadata.namespace === namespace &&
      spec.from.some(
        (one) =>
          one.group === gatewayGroup && one.kind === from.kind && one.namespace === from.namespace,
      ) &&
      spec.to.some(
        (one) =>
          one.group === (to.group ?? '') &&
          one.kind === to.kind &&
          (one.name === undefined || one.name === to.name),
      ),
  )
}

export function parentKey({ namespace, name }: ParentReference, own: string): string {
  return `${namespace ?? own}/${name}`
}

export function isGatewayReference({ group = gatewayGroup, kind = 'Gateway' }: ParentReference) {
  return group === gatewayGroup && kind === 'Gateway'
}
