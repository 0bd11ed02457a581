import { badRequestStatus } from '../../../api/machinery/status'
import { formatTime } from '../../../api/machinery/time'
import type { KubeObject } from '../../../api/object'
import type { ApiResponse } from '../../../client/request'
import { authenticateServiceAccount, tokenIssuer } from '../service-account'
import { type Backend, createdResponse, errorResponse, type ResourceRequest } from './backend'
import { decodeRequestBody } from './body'

/**
 * Serves the review kinds of `authentication.k8s.io`, which are
 * evaluated and never stored. Undefined if the request is for another resource.
 */
export function serveReview(backend: Backend, request: ResourceRequest): ApiResponse | undefined {
  const { resource, user } = request
  if (resource.group !== 'authentication.k8s.io') return undefined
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
