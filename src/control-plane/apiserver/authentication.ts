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
export function authenticated(
  wire: WireRequest,
  bearer: (token: string) => Identity | undefined,
): { readonly identity: Identity } | { readonly status: Status } {
  const { token } = wire.request
  const proved = token === undefined ? wire.identity : bearer(token)
  if (token !== undefined && !proved) {
    return { status: failure(401, 'Unauthorized', 'Unauthorized') }
  }
  const own = withAuthenticated(proved)
  const wanted = wire.request.impersonate
  if (!wanted) return { identity: own }
  if (!own.groups.includes('system:masters')) {
    const why = `User "${own.user}" cannot impersonate resource "users" in API group "" at the cluster scope`
    return { status: forbiddenStatus({ group: '', name: 'users' }, wanted.user, why) }
  }
  const groups = wanted.groups ?? []
  if (wanted.user === anonymous.user)
    return { identity: { user: wanted.user, groups: anonymous.groups } }
  return { identity: { user: wanted.user, groups: [...groups, authenticatedGroup] } }
}

/**
 * Adds `system:authenticated` to a user's groups. A missing identity becomes `system:anonymous`.
 */
function withAuthenticated(identity: Identity | undefined): Identity {
  if (!identity?.user || identity.user === anonymous.user) return anonymous
  const { user, groups } = identity
  if (groups.includes(authenticatedGroup)) return identity
  return { user, groups: [...groups, authenticatedGroup] }
}
