// Keeps users from granting permissions that they don't hold: the `policybased` storage of the RBAC
// kinds upstream, and `ConfirmNoEscalation`.

import { goQuote } from '../../std/go-text'
import type { Status } from '../generated/meta-v1'
import type { ClusterRole, PolicyRule } from '../generated/rbac-v1'
import { aggregateMessages } from '../machinery/field'
import { semanticEqual } from '../machinery/semantic-equal'
import { forbiddenStatus, notFoundStatus } from '../machinery/status'
import type { KubeObject } from '../object'
import { type AccessAttributes, resourceAccess, type UserInfo } from './access'
import { compactRules, countPermissions, permissionsMax, uncoveredRules } from './coverage'
import { type Binding, type RbacPolicy, rbacGroup, roleOf, rulesOf } from './policy'

/** A create or update of a Role, a ClusterRole or one of their bindings. */
export interface RbacWrite {
  readonly user: UserInfo
  readonly resource: string
  /** Empty for the cluster-scoped kinds. */
  readonly namespace: string
  /** The name in the request's path. Empty for a POST. */
  readonly name: string
  readonly object: KubeObject
  /** Undefined for a create. */
  readonly oldObject: KubeObject | undefined
  /** Asks the API server's authorizers whether the user has a permission. */
  isAllowed(access: AccessAttributes): boolean
}

export const fullAuthority: readonly PolicyRule[] = [
  { verbs: ['*'], apiGroups: ['*'], resources: ['*'] },
  { verbs: ['*'], nonResourceURLs: ['*'] },
]

/** Returns the error for a write that would escalate privileges. Undefined if it is allowed. */
export function checkEscalation(policy: RbacPolicy, write: RbacWrite): Status | undefined {
  if (write.oldObject && changesOnlyOwnership(write.object, write.oldObject)) return undefined
  return write.resource.endsWith('bindings')
    ? checkBinding(policy, write)
    : checkRole(policy, write)
}

function checkRole(policy: RbacPolicy, write: RbacWrite): Status | undefined {
  const { resource, namespace, name } = write
  const escalate = resourceAccess({ verb: 'escalate', group: rbacGroup, resource, namespace, name })
  if (write.isAllowed(escalate)) return undefined
  const refusal = requireHeld(policy, write, (write.object as ClusterRole).rules ?? [])
  if (refusal) return refusal
  // An aggregation rule can collect any permission.
  const aggregates = [write.object, write.oldObject].some(
    (role?: ClusterRole) => role?.aggregationRule?.clusterRoleSelectors?.length,
  )
  if (!aggregates || !requireHeld(policy, write, fullAuthority)) return undefined
  return forbid(write, 'must have cluster-admin privileges to use the aggregationRule')
}

function checkBinding(policy: RbacPolicy, write: RbacWrite): Status | undefined {
  const { namespace } = write
  const { metadata, roleRef } = write.object as Partial<Binding> & KubeObject
  const { kind = '', name = '' } = roleRef ?? {}
  // Validation rejects all other kinds.
  if (kind !== 'ClusterRole' && (kind !== 'Role' || namespace === '')) return undefined
  const resource = kind === 'Role' ? 'roles' : 'clusterroles'
  const bind = resourceAccess({ verb: 'bind', group: rbacGroup, resource, namespace, name })
  if (write.isAllowed(bind)) return undefined
  const role = roleOf(policy, { metadata: { ...metadata, namespace }, roleRef: { kind, name } })
  if (!role) return roleNotFound(write, name)
  return requireHeld(policy, write, role.rules ?? [])
}

function requireHeld(
  policy: RbacPolicy,
  write: RbacWrite,
  wanted: readonly PolicyRule[],
): Status | undefined {
  if (countPermissions(wanted) > permissionsMax) {
    return forbid(write, `Kubarium checks at most ${permissionsMax} permissions for escalation`)
  }
  const { user, groups } = write.user
  const { rules, missingRoles } = rulesOf(policy, write.user, write.namespace)
  const missing = compactRules(uncoveredRules(rules, wanted))
  if (missing.length === 0) return undefined
  const lines = [...new Set(missing.map(formatRule))].sort().join('\n')
  const subject = `user ${goQuote(user)} (groups=${formatList(groups)})`
  const errors = missingRoles.map(({ name }) => roleNotFound(write, name).message ?? '')
  const suffix = errors.length > 0 ? `; resolution errors: [${aggregateMessages(errors)}]` : ''
  const message = `${subject} is attempting to grant RBAC permissions not currently held:\n${lines}`
  return forbid(write, message + suffix)
}

/** The garbage collector may change owner references and finalizers without any check. */
function changesOnlyOwnership(object: KubeObject, old: KubeObject): boolean {
  const { ownerReferences, finalizers, managedFields } = old.metadata
  const metadata = { ...object.metadata, ownerReferences, finalizers, managedFields }
  return semanticEqual({ ...object, metadata }, old)
}

/** As upstream, the message has the role's name but the resource of the request. */
function roleNotFound({ resource }: RbacWrite, role: string): Status {
  return notFoundStatus({ group: rbacGroup, name: resource }, role)
}

function forbid({ resource, object }: RbacWrite, message: string): Status {
  return forbiddenStatus({ group: rbacGroup, name: resource }, object.metadata.name ?? '', message)
}

const formatList = (values: readonly string[]) => `[${values.map(goQuote).join(' ')}]`

/** Formats a rule as `{APIGroups:[""], Resources:["pods"], Verbs:["get"]}`: `CompactString`. */
function formatRule(rule: PolicyRule): string {
  const fields = {
    APIGroups: rule.apiGroups,
    Resources: rule.resources,
    NonResourceURLs: rule.nonResourceURLs,
    ResourceNames: rule.resourceNames,
    Verbs: rule.verbs,
  }
  const parts = Object.entries(fields).flatMap(([name, values]) =>
    values?.length ? `${name}:${formatList(values)}` : [],
  )
  return `{${parts.join(', ')}}`
}
