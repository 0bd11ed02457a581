// Lets a caller act as another user: upstream's `WithImpersonation` filter.
import type { Status } from '../../../api/generated/meta-v1'
import {
  type AccessAttributes,
  type AccessDecision,
  accessDeniedStatus,
  resourceAccess,
} from '../../../api/rbac/access'
import type { Identity, Impersonation } from '../../../client/request'
import { serviceAccountGroups } from './service-account-token'

const serviceAccountPattern = /^system:serviceaccount:([a-z0-9-]+):([a-z0-9.-]+)$/
const unauthenticated = 'system:unauthenticated'

/** The permissions that a caller needs, one for each part of the requested identity. */
function requiredAccess({ user, groups = [], uid, extra = {} }: Impersonation): AccessAttributes[] {
  const [, namespace, name] = serviceAccountPattern.exec(user) ?? []
  const group = 'authentication.k8s.io'
  return [
    name ? { resource: 'serviceaccounts', namespace, name } : { resource: 'users', name: user },
    ...groups.map((name) => ({ resource: 'groups', name })),
    ...Object.entries(extra).flatMap(([subresource, values]) =>
      values.map((name) => ({ group, resource: 'userextras', subresource, name })),
    ),
    ...(uid ? [{ group, resource: 'uids', name: uid }] : []),
  ].map((fields) => resourceAccess({ verb: 'impersonate', ...fields }))
}

/** Returns the requested identity, or the 403 for the first permission that the caller lacks. */
export function impersonate(
  caller: Identity,
  requested: Impersonation,
  authorize: (access: AccessAttributes) => AccessDecision,
): Identity | { readonly status: Status } {
  for (const access of requiredAccess(requested)) {
    const { allowed, reason } = authorize(access)
    if (!allowed) return { status: accessDeniedStatus(caller, access, reason) }
  }
  const [, namespace] = serviceAccountPattern.exec(requested.user) ?? []
  const defaultGroups = namespace ? serviceAccountGroups(namespace) : []
  const groups = requested.groups?.length ? requested.groups : defaultGroups
  const implied = requested.user === 'system:anonymous' ? unauthenticated : 'system:authenticated'
  const isComplete = groups.includes(implied) || groups.includes(unauthenticated)
  return { ...requested, groups: isComplete ? groups : [...groups, implied] }
}
