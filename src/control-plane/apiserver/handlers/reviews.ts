import { badRequestStatus } from '../../../api/machinery/status'
import { formatTime } from '../../../api/machinery/time'
import type { KubeObject } from '../../../api/object'
import type { ApiResponse } from '../../../client/request'
import { type AuthorizationAttributes, authorize } from '../authorization'
import { authenticateServiceAccount, tokenIssuer } from '../service-account'
import { type Backend, createdResponse, errorResponse, type ResourceRequest } from './backend'
import { decodeRequestBody } from './body'

interface AccessSpec {
  readonly user?: string
  readonly groups?: readonly string[]
  readonly resourceAttributes?: { readonly [name: string]: string }
  readonly nonResourceAttributes?: { readonly path?: string; readonly verb?: string }
}

const reviewGroups: ReadonlySet<string> = new Set(['authentication.k8s.io', 'authorization.k8s.io'])

/**
 * Serves the review kinds of `authentication.k8s.io` and `authorization.k8s.io`, which are
 * evaluated and never stored. Undefined if the request is for another resource.
 */
export function serveReview(backend: Backend, request: ResourceRequest): ApiResponse | undefined {
  const { resource, user } = request
  if (!reviewGroups.has(resource.group)) return undefined
  const handlers: { readonly [name: string]: (object: KubeObject) => object } = {
    'selfsubjectreviews.authentication.k8s.io': (object) => ({
      ...object,
      metadata: { ...object.metadata, creationTimestamp: formatTime(backend.env.clock.wall()) },
      status: { userInfo: { username: user.user, groups: user.groups } },
    }),
    'tokenreviews.authentication.k8s.io': (object) => ({
      ...object,
      status: reviewToken(backend, (object as KubeObject & TokenReview).spec),
    }),
    'selfsubjectaccessreviews.authorization.k8s.io': (object) => reviewAccess(object, user),
    'localsubjectaccessreviews.authorization.k8s.io': (object) => reviewAccess(object),
    'subjectaccessreviews.authorization.k8s.io': (object) => reviewAccess(object),
    'selfsubjectrulesreviews.authorization.k8s.io': (object) => ({
      ...object,
      status: {
        resourceRules: [{ verbs: ['*'], apiGroups: ['*'], resources: ['*'] }],
        nonResourceRules: [{ verbs: ['*'], nonResourceURLs: ['*'] }],
        incomplete: false,
      },
    }),
  }
  const handler = handlers[`${resource.resource}.${resource.group}`]
  if (!handler) return undefined
  const body = decodeRequestBody(request, resource)
  if (!body.ok) return errorResponse(body.status)
  const { spec } = body.value.object as Partial<TokenReview>
  if (resource.kind === 'TokenReview' && !spec?.token) {
    return errorResponse(badRequestStatus('token is required for TokenReview in authentication'))
  }
  return createdResponse(handler(body.value.object))
}

interface TokenReview {
  readonly spec: { readonly token?: string }
}

/** Returns the `status` of a TokenReview. */
function reviewToken(backend: Backend, { token = '' }: TokenReview['spec']): object {
  const user = authenticateServiceAccount(backend, token)
  if (!user) return { user: {}, error: 'invalid bearer token' }
  const groups = [...user.groups, 'system:authenticated']
  return { authenticated: true, user: { ...user, groups }, audiences: [tokenIssuer] }
}

/**
 * Returns a SubjectAccessReview with its `status`. `self` is the requesting user of a self review;
 * if undefined, the spec's user is reviewed.
 */
function reviewAccess(object: KubeObject, self?: ResourceRequest['user']): object {
  const spec = (object as { readonly spec?: AccessSpec }).spec ?? {}
  const { resourceAttributes: resource, nonResourceAttributes: path } = spec
  const attributes: AuthorizationAttributes = {
    verb: resource?.verb ?? path?.verb ?? '',
    group: resource?.group ?? '',
    resource: resource?.resource ?? '',
    subresource: resource?.subresource ?? '',
    namespace: resource?.namespace ?? '',
    name: resource?.name ?? '',
    path: path?.path ?? '',
    isResource: resource !== undefined,
  }
  const groups = [...(spec.groups ?? []), 'system:authenticated']
  const decision = authorize(self ?? { user: spec.user ?? '', groups }, attributes)
  return { ...object, status: { allowed: decision.allowed, reason: decision.reason } }
}
