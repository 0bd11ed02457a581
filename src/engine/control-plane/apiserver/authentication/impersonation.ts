// Lets a caller act as another user: upstream's `WithConstrainedImpersonation` filter.
import type { Status } from '../../../api/generated/meta-v1'
import { badRequestStatus } from '../../../api/machinery/status'
import {
  type AccessAttributes,
  type AccessDecision,
  accessDeniedStatus,
  privilegedGroup,
  resourceAccess,
} from '../../../api/rbac/access'
import type { Identity, Impersonation } from '../../../client/request'
import { goQuote } from '../../../std/go-text'
import { serviceAccountGroups } from './service-account-token'

const serviceAccountPattern = /^system:serviceaccount:([a-z0-9-]+):([a-z0-9.-]+)$/
const nodePattern = /^system:node:([a-z0-9.-]+)$/
const authenticationGroup = 'authentication.k8s.io'
const unauthenticated = 'system:unauthenticated'

/** One way in which a caller may be allowed to impersonate a user. */
interface Mode {
  /** The permissions that the caller needs, all of them. */
  readonly required: readonly AccessAttributes[]
  /** The groups that the user gets, besides `system:authenticated`. */
  readonly groups: readonly string[]
}

/** The permissions for each part of the requested identity. `group` holds users and groups. */
function accessToIdentity(
  { user, groups = [], uid, extra = {} }: Impersonation,
  verb: string,
  group: string,
): AccessAttributes[] {
  const [, namespace, account] = serviceAccountPattern.exec(user) ?? []
  return [
    account
      ? { group, resource: 'serviceaccounts', namespace, name: account }
      : { group, resource: 'users', name: user },
    ...(uid ? [{ group: authenticationGroup, resource: 'uids', name: uid }] : []),
    ...groups.map((name) => ({ group, resource: 'groups', name })),
    ...Object.entries(extra).flatMap(([subresource, values]) =>
      values.map((name) => ({
        group: authenticationGroup,
        resource: 'userextras',
        subresource,
        name,
      })),
    ),
  ].map((fields) => resourceAccess({ verb, ...fields }))
}

/**
 * The modes that apply, in upstream's order. A constrained mode needs a permission for the identity
 * and another for the request itself. The last mode is the unconstrained verb `impersonate`.
 */
function modesFor(caller: Identity, requested: Impersonation, request: AccessAttributes): Mode[] {
  const { user, groups = [], uid, extra = {} } = requested
  const [, namespace] = serviceAccountPattern.exec(user) ?? []
  const [, node] = nodePattern.exec(user) ?? []
  const isOnlyName = groups.length === 0 && !uid && Object.keys(extra).length === 0
  const ownGroups = groups.length === 0 && namespace ? serviceAccountGroups(namespace) : groups
  const onRequest = (mode: string) => ({
    ...request,
    verb: `impersonate-on:${mode}:${request.verb}`,
  })
  const userMode = (mode: string): Mode => ({
    required: [
      onRequest(mode),
      ...accessToIdentity(requested, `impersonate:${mode}`, authenticationGroup),
    ],
    groups: ownGroups,
  })
  const nodeMode = (mode: string, name: string): Mode => ({
    required: [
      onRequest(mode),
      resourceAccess({
        verb: `impersonate:${mode}`,
        group: authenticationGroup,
        resource: 'nodes',
        name,
      }),
    ],
    groups: ['system:nodes'],
  })
  const callerNode = caller.extra?.['authentication.kubernetes.io/node-name']?.[0]
  return [
    ...(node && isOnlyName && node === callerNode ? [nodeMode('associated-node', '*')] : []),
    ...(node && isOnlyName ? [nodeMode('arbitrary-node', node)] : []),
    ...(namespace && isOnlyName ? [userMode('serviceaccount')] : []),
    ...(node || namespace || groups.includes(privilegedGroup) ? [] : [userMode('user-info')]),
    { required: accessToIdentity(requested, 'impersonate', ''), groups: ownGroups },
  ]
}

export interface ImpersonationContext {
  readonly caller: Identity
  /** The attributes of the request that the caller sends as the other user. */
  readonly request: AccessAttributes
  authorize(access: AccessAttributes): AccessDecision
}

/** Returns the requested identity, or the 403 for the first permission that the caller lacks. */
export function impersonate(
  requested: Impersonation,
  { caller, request, authorize }: ImpersonationContext,
): Identity | { readonly status: Status } {
  if (requested.user === '') return { status: missingUserStatus(requested) }
  let firstDenial: Status | undefined
  for (const { required, groups } of modesFor(caller, requested, request)) {
    const denied = required.find((access) => !authorize(access).allowed)
    if (denied) {
      firstDenial ??= accessDeniedStatus(caller, denied, authorize(denied).reason)
      continue
    }
    const implied = requested.user === 'system:anonymous' ? unauthenticated : 'system:authenticated'
    const isComplete = groups.includes(implied) || groups.includes(unauthenticated)
    return { ...requested, groups: isComplete ? groups : [...groups, implied] }
  }
  return { status: firstDenial as Status }
}

function missingUserStatus({ uid = '', groups = [], extra = {} }: Impersonation): Status {
  const list = (values: readonly string[]) => values.map((value) => goQuote(value)).join(', ')
  const literal = (type: string, items: string) => (items ? `${type}{${items}}` : `${type}(nil)`)
  const entries = Object.entries(extra).map(
    ([key, values]) => `${goQuote(key)}:[]string{${list(values)}}`,
  )
  const fields = `Name:"", UID:${goQuote(uid)}, Groups:${literal('[]string', list(groups))}, Extra:${literal('map[string][]string', entries.join(', '))}`
  return badRequestStatus(
    `requested &user.DefaultInfo{${fields}} without impersonating a user name`,
  )
}
