// What happens to a request before authorization: the TLS handshake, and upstream's
// `WithAuthentication` and `WithImpersonation` filters.

import { requestInfo } from '../../../api/machinery/request-info'
import { failure } from '../../../api/machinery/status'
import { verifyCertificate } from '../../../api/pki/verify'
import type { AccessAttributes } from '../../../api/rbac/access'
import type { RequestTrace } from '../../../api/request-trace'
import type { ApiResponse, Identity } from '../../../client/request'
import { handshakeFailureStatus } from '../../../client/result'
import { apiServerPort, type WireRequest } from '../../../client/wire'
import { goQuote } from '../../../std/go-text'
import { type Backend, errorResponse } from '../handlers/backend'
import { impersonate } from './impersonation'

/** Returns the user that a request runs as, or the response that ends the request. */
export function identifyUser(
  { authenticator, authorizer, env }: Backend,
  wire: WireRequest,
  trace: RequestTrace | undefined,
): Identity | { readonly response: ApiResponse } {
  const { request, trust, sentAt = 0 } = wire
  if (trust) {
    const options = {
      roots: trust.roots,
      host: trust.host,
      now: sentAt,
      usage: 'server auth',
    } as const
    const error = verifyCertificate(authenticator.certificates.serving, options)
    if (error) {
      const body = handshakeFailureStatus(request, `${trust.host}:${apiServerPort}`, error.message)
      return { response: { status: 0, body } }
    }
  }
  const authentication = authenticator.authenticate(wire)
  if (typeof authentication === 'string') {
    const line = `"Unable to authenticate the request" err=${goQuote(authentication)}`
    if (authentication !== 'no credentials')
      env.note('program.output', `E authentication.go:75] ${line}`)
    return { response: errorResponse(failure(401, 'Unauthorized', 'Unauthorized')) }
  }
  const { caller } = authentication
  if (trace) trace.authentication = authentication
  trace?.enter('Authorization')
  if (!request.impersonate) return caller
  const info = requestInfo(request.method, request.path, request.query ?? {})
  const authorize = (access: AccessAttributes) => authorizer.authorize(caller, access)
  const user = impersonate(request.impersonate, { caller, request: info, authorize })
  if ('status' in user) return { response: errorResponse(user.status) }
  if (trace) trace.impersonated = user
  return user
}
