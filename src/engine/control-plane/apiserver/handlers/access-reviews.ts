// The review kinds of `authorization.k8s.io`: upstream's `pkg/registry/authorization`.
import type {
  FieldSelectorAttributes,
  SelfSubjectRulesReview,
  SubjectAccessReview,
  SubjectAccessReviewSpec,
  SubjectRulesReviewStatus,
} from '../../../api/generated/authorization-v1'
import { validateAccessReview } from '../../../api/kinds/cluster/access-review'
import { aggregateMessages, invalidStatus } from '../../../api/machinery/field'
import { badRequestStatus } from '../../../api/machinery/status'
import { type AccessAttributes, pathAccess, resourceAccess } from '../../../api/rbac/access'
import { fullAuthority } from '../../../api/rbac/escalation'
import { nodeNameOfUser } from '../../../api/rbac/node-identity'
import { missingRoleMessage, rulesOf } from '../../../api/rbac/policy'
import type { ApiResponse } from '../../../client/request'
import type { Task } from '../../../sim/task'
import { type Backend, createdResponse, errorResponse, type ResourceRequest } from './backend'
import { decodeRequestBody } from './body'

export const accessReviewGroup = 'authorization.k8s.io'

/** Evaluates a review against the latest policy, and returns it with its `status`. */
export function* serveAccessReview(backend: Backend, request: ResourceRequest): Task<ApiResponse> {
  const body = decodeRequestBody(request, request.resource)
  if (!body.ok) return errorResponse(body.status)
  yield* backend.authorizer.refresh()
  const { object } = body.value
  return request.resource.kind === 'SelfSubjectRulesReview'
    ? reviewRules(backend, request, object as SelfSubjectRulesReview)
    : reviewAccess(backend, request, object as SubjectAccessReview)
}

function reviewAccess(
  { authorizer }: Backend,
  { resource, info, user: caller, trace }: ResourceRequest,
  body: SubjectAccessReview,
): ApiResponse {
  const { namespace = info.namespace } = body.metadata
  if (resource.namespaced && namespace !== info.namespace) {
    const message =
      'the namespace of the provided object does not match the namespace sent on the request'
    return errorResponse(badRequestStatus(message))
  }
  const { namespace: _, ...metadata } = body.metadata
  const review = {
    ...body,
    metadata: resource.namespaced ? { ...metadata, namespace } : metadata,
    spec: body.spec ?? {},
  }
  const errors = validateAccessReview(review, resource.kind)
  trace?.enter('Validation')
  if (errors.length > 0)
    return errorResponse(invalidStatus({ group: 'authorization.k8s.io', kind: '' }, '', errors))
  const { spec } = review
  const isSelf = resource.kind === 'SelfSubjectAccessReview'
  const user = isSelf ? caller : { user: spec.user ?? '', groups: spec.groups ?? [] }
  const selector = selectorText(spec.resourceAttributes?.fieldSelector)
  const { allowed, reason } = authorizer.authorize(user, attributesOf(spec), selector)
  return createdResponse({ ...review, status: reason === '' ? { allowed } : { allowed, reason } })
}

function attributesOf(spec: SubjectAccessReviewSpec): AccessAttributes {
  const { resourceAttributes: resource, nonResourceAttributes: url } = spec
  if (resource) return resourceAccess({ verb: '', resource: '', ...resource })
  return pathAccess(url?.verb ?? '', url?.path ?? '')
}

/** Returns a review's field selector as text, keeping only the requirements for a single value. */
function selectorText(selector: FieldSelectorAttributes | undefined): string {
  const terms = (selector?.requirements ?? [])
    .filter(({ operator, values }) => operator === 'In' && values?.length === 1)
    .map(({ key, values }) => `${key}=${values?.[0]}`)
  return selector?.rawSelector ?? terms.join(',')
}

function reviewRules(
  { authorizer }: Backend,
  { user }: ResourceRequest,
  { apiVersion, kind, spec }: SelfSubjectRulesReview,
): ApiResponse {
  if (!spec?.namespace) return errorResponse(badRequestStatus('no namespace on request'))
  const { modes, policy } = authorizer
  const rbac = modes.includes('RBAC') ? rulesOf(policy, user, spec.namespace) : undefined
  const rules = [...(modes.includes('AlwaysAllow') ? fullAuthority : []), ...(rbac?.rules ?? [])]
  const incomplete = modes.includes('Node') && nodeNameOfUser(user) !== undefined
  const nodeErrors = incomplete ? ['node authorizer does not support user rule resolution'] : []
  const errors = [...nodeErrors, ...(rbac?.missingRoles.map(missingRoleMessage) ?? [])]
  const status: SubjectRulesReviewStatus = {
    resourceRules: rules.flatMap(({ verbs, apiGroups, resources, resourceNames }) =>
      resources ? { verbs, apiGroups, resources, ...(resourceNames && { resourceNames }) } : [],
    ),
    nonResourceRules: rules.flatMap(({ verbs, nonResourceURLs }) =>
      nonResourceURLs ? { verbs, nonResourceURLs } : [],
    ),
    incomplete,
    ...(errors.length > 0 ? { evaluationError: aggregateMessages(errors) } : {}),
  }
  return createdResponse({ kind, apiVersion, metadata: {}, spec: {}, status })
}
