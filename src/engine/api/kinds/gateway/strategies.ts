import type {
  BackendTLSPolicy,
  Gateway,
  GatewayClass,
  GRPCRoute,
  HTTPRoute,
  ReferenceGrant,
} from '../../generated/gateway-v1'
import { type FieldError, invalid, Path } from '../../machinery/field'
import type { KubeObject } from '../../object'
import { validateAgainstSchema, withSchemaDefaults } from '../../schema/structural'
import { type KindStrategy, strategyOf } from '../strategy'
import { checkBackendTlsPolicy } from './backend-tls-rules'
import { checkGateway } from './gateway-rules'
import { checkRoute } from './route-rules'

const uncheckedRulesMessage =
  'some validation rules were not checked because the object was invalid; correct the existing errors to complete validation'

interface GatewayKindRules<T> {
  readonly kind: string
  readonly namespaced?: boolean
  readonly hasStatus?: boolean
  /** The CRD's CEL rules, for constraints that the OpenAPI schema can't express. */
  check?(object: T, errors: FieldError[]): void
  checkUpdate?(next: T, old: T, errors: FieldError[]): void
}

/**
 * Builds the strategy of a Gateway API kind. Real clusters install these kinds as CRDs, so defaults
 * and validation come from the schema, as in apiextensions-apiserver's `customResourceStrategy`.
 */
function gatewayKind<T extends KubeObject>(rules: GatewayKindRules<T>): KindStrategy<T> {
  const schema = { $ref: `#/definitions/io.k8s.networking.gateway.v1.${rules.kind}` }
  const validate = (object: T, errors: FieldError[]) => {
    const { metadata: _, ...rest } = object
    const before = errors.length
    validateAgainstSchema(schema, rest, Path.root, errors)
    if (errors.length === before) rules.check?.(object, errors)
    else if (rules.check) errors.push(invalid('<nil>', 'null', uncheckedRulesMessage))
  }
  return strategyOf<T>({
    namespaced: rules.namespaced ?? true,
    hasStatus: rules.hasStatus ?? true,
    hasGeneration: true,
    allowUnconditionalUpdate: false,
    defaults: (object) => withSchemaDefaults(schema, object),
    // The initial status, "Waiting for controller", is a schema default.
    prepareForCreate: (object) => withSchemaDefaults(schema, object),
    validate,
    validateUpdate(next, old, errors) {
      validate(next, errors)
      rules.checkUpdate?.(next, old, errors)
    },
  })
}

export const gatewayClassStrategy = gatewayKind<GatewayClass>({
  kind: 'GatewayClass',
  namespaced: false,
  checkUpdate(next, old, errors) {
    if (next.spec.controllerName === old.spec.controllerName) return
    errors.push(invalid(Path.of('spec', 'controllerName'), 'string', 'field is immutable'))
  },
})

export const gatewayStrategy = gatewayKind<Gateway>({ kind: 'Gateway', check: checkGateway })
export const httpRouteStrategy = gatewayKind<HTTPRoute>({ kind: 'HTTPRoute', check: checkRoute })
export const grpcRouteStrategy = gatewayKind<GRPCRoute>({ kind: 'GRPCRoute', check: checkRoute })
export const backendTlsPolicyStrategy = gatewayKind<BackendTLSPolicy>({
  kind: 'BackendTLSPolicy',
  check: checkBackendTlsPolicy,
})
export const referenceGrantStrategy = gatewayKind<ReferenceGrant>({
  kind: 'ReferenceGrant',
  hasStatus: false,
})
