// Finds the policies, bindings and parameters that apply to a request: apiserver's
// `policyDispatcher.Dispatch` and `CollectParams`.
import type { MatchResources, ParamKind, ParamRef } from '../../generated/admissionregistration-v1'
import type { AdmissionAttributes } from '../../kinds/admission/attributes'
import type { AdmissionContext, Waiting } from '../../kinds/admission/context'
import { matchRules, matchSelectors } from '../../kinds/admission/matching'
import type { KindRef } from '../../kinds/custom-kind'
import { selectorMatches } from '../../machinery/selectors'
import type { KubeObject } from '../../object'

export interface AdmissionPolicy extends KubeObject {
  readonly spec?: {
    readonly paramKind?: ParamKind
    readonly matchConstraints?: MatchResources
    readonly failurePolicy?: string
  }
}

export interface PolicyBinding extends KubeObject {
  readonly spec?: {
    readonly policyName?: string
    readonly paramRef?: ParamRef
    readonly matchResources?: MatchResources
  }
}

export interface PolicyConfiguration<P extends AdmissionPolicy, B extends PolicyBinding> {
  readonly policies: readonly P[]
  readonly bindings: readonly B[]
}

/** One evaluation of a policy, or the reason why the policy or its binding can't be used. */
export type PolicyInvocation<P, B> = { readonly policy: P } & (
  | {
      readonly binding: B
      /** The version of the request's resource that the policy's rules select. */
      readonly resource: KindRef
      /** Undefined if the policy or the binding has no parameters. */
      readonly params: KubeObject | undefined
      readonly error?: undefined
    }
  | { readonly binding: B | undefined; readonly error: string }
)

export function* findInvocations<P extends AdmissionPolicy, B extends PolicyBinding>(
  { policies, bindings }: PolicyConfiguration<P, B>,
  attributes: AdmissionAttributes,
  context: AdmissionContext,
): Waiting<readonly PolicyInvocation<P, B>[]> {
  const invocations: PolicyInvocation<P, B>[] = []
  for (const policy of policies) {
    const own = bindings.filter(({ spec }) => spec?.policyName === policy.metadata.name)
    const resource =
      own.length > 0 && matchResources(policy.spec?.matchConstraints, attributes, context)
    if (!resource) continue
    const paramResource = findParamResource(policy.spec?.paramKind, context)
    if (typeof resource === 'string' || typeof paramResource === 'string') {
      const cause = typeof resource === 'string' ? resource : paramResource
      invocations.push({
        policy,
        binding: undefined,
        error: `failed to configure policy: ${cause}`,
      })
      continue
    }
    for (const binding of own) {
      const match = matchResources(binding.spec?.matchResources, attributes, context)
      if (!match) continue
      const source = { resource: paramResource, ref: binding.spec?.paramRef }
      const found =
        typeof match === 'string' ? match : yield* collectParams(source, attributes, context)
      if (typeof found === 'string') {
        invocations.push({ policy, binding, error: `failed to configure binding: ${found}` })
      } else for (const params of found) invocations.push({ policy, binding, resource, params })
    }
  }
  return invocations
}

/** Returns the matching version of the resource, or an error. Undefined if there is no match. */
function matchResources(
  match: MatchResources = {},
  attributes: AdmissionAttributes,
  context: AdmissionContext,
): KindRef | string | undefined {
  const { matchPolicy, resourceRules, excludeResourceRules } = match
  if (matchRules({ rules: excludeResourceRules, matchPolicy }, attributes, context))
    return undefined
  const resource = resourceRules?.length
    ? matchRules({ rules: resourceRules, matchPolicy }, attributes, context)
    : attributes.resource
  const isSelected = resource !== undefined && matchSelectors(match, attributes, context)
  if (typeof isSelected === 'object') return isSelected.status.message ?? ''
  return isSelected ? resource : undefined
}

/** Returns an error if the kind isn't served. Undefined if the policy has no parameters. */
function findParamResource(
  paramKind: ParamKind | undefined,
  context: AdmissionContext,
): KindRef | string | undefined {
  if (!paramKind) return undefined
  const { apiVersion = '', kind = '' } = paramKind
  const name = `${apiVersion.includes('/') ? '' : '/'}${apiVersion}, Kind=${kind}`
  return (
    context.resourceOfKind(apiVersion, kind) ??
    `failed to find resource referenced by paramKind: '${name}'`
  )
}

/** Returns the parameters of each evaluation, or an error. */
function* collectParams(
  { resource, ref }: { readonly resource: KindRef | undefined; readonly ref: ParamRef | undefined },
  attributes: AdmissionAttributes,
  context: AdmissionContext,
): Waiting<readonly (KubeObject | undefined)[] | string> {
  if (!resource || !ref) return [undefined]
  const namespace = resource.namespaced ? ref.namespace || attributes.namespace : ''
  if (resource.namespaced && namespace === '') {
    return 'cannot use namespaced paramRef in policy binding that matches cluster-scoped resources'
  }
  if (!resource.namespaced && ref.namespace) {
    return 'paramRef.namespace must not be provided for a cluster-scoped `paramKind`'
  }
  const stored = ref.name
    ? [context.get(resource, namespace, ref.name)].filter((object) => object !== undefined)
    : context
        .list(resource, namespace || undefined)
        .filter(({ metadata }) => selectorMatches(ref.selector, metadata.labels))
  if (stored.length === 0 && ref.parameterNotFoundAction === 'Deny') {
    return 'no params found for policy binding with `Deny` parameterNotFoundAction'
  }
  const params: KubeObject[] = []
  for (const object of stored) {
    const converted = yield* context.fromStored(object, resource)
    if (!converted.ok) return converted.status.message ?? ''
    params.push(converted.object)
  }
  return params
}
