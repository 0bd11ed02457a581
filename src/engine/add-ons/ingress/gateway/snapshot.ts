import { gatewayGroup } from '../../../api/gateway-group'
import type {
  BackendTLSPolicy,
  Gateway,
  GRPCRoute,
  HTTPRoute,
  HTTPRouteMatch,
  HTTPRouteRule,
  ParentReference,
  ReferenceGrant,
} from '../../../api/generated/gateway-v1'
import type { Condition } from '../../../api/generated/meta-v1'
import type { Certificate } from '../../../api/pki/certificate'
import type { ServiceLookup } from '../endpoints'

/**
 * An HTTPRoute or a GRPCRoute. The method matches of a GRPCRoute are converted to HTTP path
 * matches.
 */
export interface GatewayRoute {
  readonly kind: 'HTTPRoute' | 'GRPCRoute'
  readonly object: HTTPRoute | GRPCRoute
  readonly rules: readonly HTTPRouteRule[]
}

/** The cluster objects that one sync of the Gateway controller works from. */
export interface GatewaySnapshot extends ServiceLookup {
  /** The Gateways whose GatewayClass belongs to this controller. */
  readonly gateways: readonly Gateway[]
  readonly routes: readonly GatewayRoute[]
  readonly grants: readonly ReferenceGrant[]
  readonly backendTls: readonly BackendTls[]
  labelsOf(namespace: string): { readonly [key: string]: string } | undefined
  /**
   * Returns the certificate in a TLS Secret, given as `namespace/name`. Undefined if the Secret is
   * missing or has no valid certificate.
   */
  certificate(secret: string): Certificate | undefined
}

/**
 * A status condition without `lastTransitionTime` and `observedGeneration`, which are added when
 * the status is written.
 */
export type GatewayCondition = Pick<Condition, 'type' | 'status' | 'reason' | 'message'>

export function verdict(
  type: string,
  isTrue: boolean,
  reason: string,
  message: string,
): GatewayCondition {
  return { type, status: isTrue ? 'True' : 'False', reason, message }
}

export function routeOf(object: HTTPRoute | GRPCRoute): GatewayRoute {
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

/** Converts a gRPC method match to a match on the HTTP path `/package.Service/Method`. */
function pathOfMethod({ service, method, type = 'Exact' }: MethodMatch): HTTPRouteMatch['path'] {
  if (type === 'Exact' && service && method) return { type, value: `/${service}/${method}` }
  if (type === 'Exact' && service) return { type: 'PathPrefix', value: `/${service}` }
  if (!service && !method) return anyPath.path
  const [one, other] = [service, method].map((part) =>
    type === 'Exact' ? part?.replaceAll('.', '\\.') : part,
  )
  return { type: 'RegularExpression', value: `^/${one ?? '[^/]+'}/${other ?? '[^/]+'}$` }
}

export interface GatewayReference {
  readonly group?: string
  readonly kind?: string
  readonly namespace?: string
  readonly name: string
}

/**
 * Whether a reference is permitted. A cross-namespace reference needs a ReferenceGrant in the
 * target namespace.
 */
export function isGranted(
  { grants }: GatewaySnapshot,
  from: { readonly kind: string; readonly namespace: string },
  to: GatewayReference,
): boolean {
  const { namespace = from.namespace } = to
  if (namespace === from.namespace) return true
  return grants.some(
    ({ metadata, spec }) =>
      metadata.namespace === namespace &&
      spec.from.some(
        (referenceGrantFrom) =>
          referenceGrantFrom.group === gatewayGroup &&
          referenceGrantFrom.kind === from.kind &&
          referenceGrantFrom.namespace === from.namespace,
      ) &&
      spec.to.some(
        (referenceGrantTo) =>
          referenceGrantTo.group === (to.group ?? '') &&
          referenceGrantTo.kind === to.kind &&
          (referenceGrantTo.name === undefined || referenceGrantTo.name === to.name),
      ),
  )
}

export function parentKey({ namespace, name }: ParentReference, routeNamespace: string): string {
  return `${namespace ?? routeNamespace}/${name}`
}

export function isGatewayReference({ group = gatewayGroup, kind = 'Gateway' }: ParentReference) {
  return group === gatewayGroup && kind === 'Gateway'
}

export interface BackendTls {
  readonly policy: BackendTLSPolicy
  /** The policy's Services, as `namespace/name`, or `namespace/name/port` for one named port. */
  readonly targets: readonly string[]
  /** The trusted CAs. `System` gives none, because no public CA signs a simulated certificate. */
  readonly roots: readonly Certificate[]
  readonly verdicts: readonly GatewayCondition[]
}
