// Finds the roles that are bound to a user: upstream's `DefaultRuleResolver` and `RBACAuthorizer`.

import { goQuote } from '../../std/go-text'
import { addToGroup } from '../../std/group-by'
import type {
  ClusterRole,
  PolicyRule,
  Role,
  RoleBinding,
  RoleRef,
  Subject,
} from '../generated/rbac-v1'
import { aggregateMessages } from '../machinery/field'
import type { KubeObject } from '../object'
import type { AccessAttributes, AccessDecision, UserInfo } from './access'
import { ruleAllows } from './rules'

export const rbacGroup = 'rbac.authorization.k8s.io'

/** A RoleBinding, or a ClusterRoleBinding, which has the same fields and no namespace. */
export type Binding = RoleBinding

/**
 * A cluster's RBAC objects. The empty namespace holds the ClusterRoles and ClusterRoleBindings.
 * `bindings` must return the same array until a binding of that namespace changes.
 */
export interface RbacPolicy {
  bindings(namespace: string): readonly Binding[]
  role(namespace: string, name: string): Role | ClusterRole | undefined
}

/** A binding, with the one of its subjects that matched a user. */
export interface Grant {
  readonly binding: Binding
  readonly subject: Subject
}

interface IndexedGrant extends Grant {
  /** The position of the binding in its list. */
  readonly order: number
  /** The decision for a request that the binding allows. Undefined until the first such request. */
  decision?: AccessDecision
}

interface SubjectIndex {
  readonly users: Map<string, IndexedGrant[]>
  readonly groups: Map<string, IndexedGrant[]>
}

/**
 * The subject index of each list of bindings, keyed by the array, so an entry is dropped when a
 * binding changes. A request then visits the few bindings of its user instead of all.
 */
const subjectIndexCache = new WeakMap<readonly Binding[], SubjectIndex>()
const noGrants: readonly IndexedGrant[] = []

/** Returns the policy that consists of the RBAC objects in a list. Other kinds are ignored. */
export function policyOf(objects: Iterable<KubeObject>): RbacPolicy {
  const bindings = new Map<string, Binding[]>()
  const roles = new Map<string, Role>()
  for (const object of objects) {
    const { namespace = '', name } = object.metadata
    if (object.kind === 'Role' || object.kind === 'ClusterRole') {
      roles.set(`${namespace}/${name}`, object)
    } else if (object.kind === 'RoleBinding' || object.kind === 'ClusterRoleBinding') {
      addToGroup(bindings, namespace, object as Binding)
    }
  }
  const noBindings: readonly Binding[] = []
  return {
    bindings: (namespace) => bindings.get(namespace) ?? noBindings,
    role: (namespace, name) => roles.get(`${namespace}/${name}`),
  }
}

/** Decides a request by RBAC. A refusal's reason lists the user's bindings to missing roles. */
export function authorizeByPolicy(
  policy: RbacPolicy,
  user: UserInfo,
  access: AccessAttributes,
): AccessDecision {
  const grant = findGrant(policy, user, access)
  if (grant) {
    grant.decision ??= { allowed: true, reason: `RBAC: allowed by ${describeGrant(grant)}` }
    return grant.decision
  }
  const errors = rulesOf(policy, user, access.namespace).missingRoles.map(missingRoleMessage)
  return { allowed: false, reason: errors.length > 0 ? `RBAC: ${aggregateMessages(errors)}` : '' }
}

/** Returns a binding that allows a request, cluster-wide ones first. Undefined if there is none. */
export function findGrant(
  policy: RbacPolicy,
  user: UserInfo,
  access: AccessAttributes,
): IndexedGrant | undefined {
  const request = { user, access }
  const found = findGrantIn(policy, '', request)
  return found || access.namespace === '' ? found : findGrantIn(policy, access.namespace, request)
}

/** Returns the bindings of one namespace that name the user or one of the user's groups. */
export function grantsOf(policy: RbacPolicy, user: UserInfo, namespace: string): readonly Grant[] {
  const { users, groups } = subjectIndexOf(policy.bindings(namespace))
  const all = [user.user]
    .flatMap((name) => users.get(name) ?? noGrants)
    .concat(user.groups.flatMap((group) => groups.get(group) ?? noGrants))
    .sort((a, b) => a.order - b.order)
  return all.filter((grant, i) => grant.binding !== all[i - 1]?.binding)
}

/**
 * Returns all rules that apply to a user in a namespace, and the roles that are bound but
 * don't exist. Upstream's `RulesFor`.
 */
export function rulesOf(
  policy: RbacPolicy,
  user: UserInfo,
  namespace: string,
): { readonly rules: readonly PolicyRule[]; readonly missingRoles: readonly RoleRef[] } {
  const scopes = namespace === '' ? [''] : ['', namespace]
  const bindings = scopes.flatMap((scope) => grantsOf(policy, user, scope).map((g) => g.binding))
  return {
    rules: bindings.flatMap((binding) => roleOf(policy, binding)?.rules ?? []),
    missingRoles: bindings
      .filter((binding) => !roleOf(policy, binding))
      .map(({ roleRef }) => roleRef),
  }
}

/** Returns the role that a binding refers to. Undefined if it doesn't exist. */
export function roleOf(policy: RbacPolicy, { metadata, roleRef }: Binding): Role | undefined {
  return policy.role(roleRef.kind === 'Role' ? (metadata.namespace ?? '') : '', roleRef.name)
}

/** The user that a service account's token authenticates. */
export function serviceAccountUser(namespace: string, name: string): UserInfo {
  const all = 'system:serviceaccounts'
  return {
    user: `system:serviceaccount:${namespace}:${name}`,
    groups: [all, `${all}:${namespace}`, 'system:authenticated'],
  }
}

/** The namespace of a ServiceAccount subject, which defaults to the namespace of its binding. */
export function subjectNamespace({ binding, subject }: Grant): string {
  return subject.namespace || (binding.metadata.namespace ?? '')
}

function findGrantIn(
  policy: RbacPolicy,
  namespace: string,
  { user, access }: { readonly user: UserInfo; readonly access: AccessAttributes },
): IndexedGrant | undefined {
  const bindings = policy.bindings(namespace)
  if (bindings.length === 0) return undefined
  const { users, groups } = subjectIndexOf(bindings)
  let found = firstAllowing(policy, users.get(user.user), access)
  for (const group of user.groups) found ??= firstAllowing(policy, groups.get(group), access)
  return found
}

function firstAllowing(
  policy: RbacPolicy,
  grants: readonly IndexedGrant[] | undefined,
  access: AccessAttributes,
): IndexedGrant | undefined {
  for (const grant of grants ?? noGrants) {
    const rules = roleOf(policy, grant.binding)?.rules
    if (rules) for (const rule of rules) if (ruleAllows(rule, access)) return grant
  }
  return undefined
}

function subjectIndexOf(bindings: readonly Binding[]): SubjectIndex {
  const cached = subjectIndexCache.get(bindings)
  if (cached) return cached
  const index: SubjectIndex = { users: new Map(), groups: new Map() }
  bindings.forEach((binding, order) => {
    for (const subject of binding.subjects ?? []) {
      const grant = { binding, subject, order }
      if (subject.kind === 'Group') addToGroup(index.groups, subject.name, grant)
      else if (subject.kind === 'User') addToGroup(index.users, subject.name, grant)
      else if (subject.kind === 'ServiceAccount') {
        addToGroup(
          index.users,
          serviceAccountUser(subjectNamespace(grant), subject.name).user,
          grant,
        )
      }
    }
  })
  subjectIndexCache.set(bindings, index)
  return index
}

/** Formats a grant as `RoleBinding "tom-edits/press" of Role "editor" to User "tom"`. */
function describeGrant(grant: Grant): string {
  const { binding, subject } = grant
  const { namespace, name } = binding.metadata
  const source = namespace
    ? `RoleBinding ${goQuote(`${name}/${namespace}`)}`
    : `ClusterRoleBinding ${goQuote(name)}`
  const role = `${binding.roleRef.kind} ${goQuote(binding.roleRef.name)}`
  const isAccount = subject.kind === 'ServiceAccount'
  const subjectName = isAccount ? `${subject.name}/${subjectNamespace(grant)}` : subject.name
  return `${source} of ${role} to ${subject.kind} ${goQuote(subjectName)}`
}

export function missingRoleMessage({ kind, name }: RoleRef): string {
  return `${kind.toLowerCase()}.${rbacGroup} ${goQuote(name)} not found`
}
