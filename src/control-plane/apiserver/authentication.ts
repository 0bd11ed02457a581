import type { Status } from '../../api/generated/meta-v1'
import { failure, forbiddenStatus } from '../../api/machinery/status'
import type { Identity } from '../../client/request'
import type { WireRequest } from '../../client/wire'

const anonymous: Identity = { user: 'system:anonymous', groups: ['system:unauthenticated'] }
const authenticatedGroup = 'system:authenticated'

/**
 * Authenticates a request, like upstream's `WithAuthentication` and `WithImpersonation` filters. A
 * bearer token takes precedence over the connection's identity. Only members of `system:masters`
 * may impersonate, and an impersonated user has only the requested groups and
 * `system:authenticated`.
 */
export function authenticate(
  wire: WireRequest,
  authenticateToken: (token: string) => Identity | undefined,
): { readonly identity: Identity } | { readonly status: Status } {
  const { token } = wire.request
  const presented = token === undefined ? wire.identity : authenticateToken(token)
  if (token !== undefined && !presented) {
    return { status: failure(401, 'Unauthorized', 'Unauthorized') }
  }
  const caller = withAuthenticatedGroup(presented)
  const impersonated = wire.request.impersonate
  if (!impersonated) return { identity: caller }
  if (!caller.groups.includes('system:masters')) {
    const reason = `User "${caller.user}" cannot impersonate resource "users" in API group "" at the cluster scope`
    return { status: forbiddenStatus({ group: '', name: 'users' }, impersonated.user, reason) }
  }
  const groups = impersonated.groups ?? []
  if (impersonated.user === anonymous.user)
    return { identity: { user: impersonated.user, groups: anonymous.groups } }
  return { identity: { user: impersonated.user, groups: [...groups, authenticatedGroup] } }
}

/**
 * Adds `system:authenticated` to a user's groups. A missing identity becomes `system:anonymous`.
 */
function withAuthenticatedGroup(identity: Identity | undefined): Identity {
  if (!identity?.user || identity.user === anonymous.user) return anonymous
  const { user, groups } = identity
  if (groups.includes(authenticatedGroup)) return identity
  return { user, groups: [...groups, authenticatedGroup] }
}
