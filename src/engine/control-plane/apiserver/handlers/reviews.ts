// Serves the review kinds of `authentication.k8s.io`, which are evaluated and never stored:
// Kubernetes' pkg/registry/authentication.
import type { TokenReview, UserInfo } from '../../../api/generated/authentication-v1'
import { badRequestStatus } from '../../../api/machinery/status'
import { formatTime } from '../../../api/machinery/time'
import { Jwt } from '../../../api/pki/jwt'
import type { ApiResponse, Identity } from '../../../client/request'
import { type Backend, createdResponse, errorResponse, type ResourceRequest } from './backend'
import { decodeRequestBody } from './body'

/** Undefined if the request is for another API group. */
export function serveReview(backend: Backend, request: ResourceRequest): ApiResponse | undefined {
  const { resource, user, now } = request
  if (resource.group !== 'authentication.k8s.io') return undefined
  // A kubelet passes a pod's token on by reference, so that it is never signed or parsed.
  const sent = request.request.body as TokenReview | undefined
  const isLazy = (sent?.spec?.token as unknown) instanceof Jwt
  if (isLazy && resource.kind === 'TokenReview') return reviewToken(backend, sent as TokenReview)
  const body = decodeRequestBody(request, resource)
  if (!body.ok) return errorResponse(body.status)
  const { object } = body.value
  if (resource.kind === 'TokenReview') return reviewToken(backend, object as TokenReview)
  const metadata = { ...object.metadata, creationTimestamp: formatTime(now) }
  return createdResponse({ ...object, metadata, status: { userInfo: toUserInfo(user) } })
}

function reviewToken({ authenticator }: Backend, review: TokenReview): ApiResponse {
  const { token, audiences } = review.spec ?? {}
  if (!token) {
    return errorResponse(badRequestStatus('token is required for TokenReview in authentication'))
  }
  const result = authenticator.authenticateToken(token, audiences?.length ? audiences : undefined)
  const status =
    typeof result === 'string'
      ? { user: {}, error: result }
      : { authenticated: true, user: toUserInfo(result.caller), audiences: result.audiences }
  return createdResponse({ ...review, status })
}

function toUserInfo({ user, uid, groups, extra = {} }: Identity): UserInfo {
  const hasExtra = Object.keys(extra).length > 0
  return { username: user, ...(uid ? { uid } : {}), groups, ...(hasExtra ? { extra } : {}) }
}
