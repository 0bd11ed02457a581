// Answers a check's `can` and `newRights` with the API server's RBAC authorizer.
import type { CostMeter } from '../../api/cel/meter'
import { fail } from '../../api/cel/values'
import type { PolicyRule } from '../../api/generated/rbac-v1'
import { pathAccess, privilegedGroup, resourceAccess, type UserInfo } from '../../api/rbac/access'
import { countPermissions, permissionsMax, uncoveredRules } from '../../api/rbac/coverage'
import {
  authorizeByPolicy,
  type Binding,
  type Grant,
  policyOf,
  type RbacPolicy,
  roleOf,
  rulesOf,
  serviceAccountUser,
  subjectNamespace,
} from '../../api/rbac/policy'
import { parseAccessArguments } from '../../lab/lesson-checks/queries'
import { objectsOf } from './get-objects'
import { type ListKeys, resolveType } from './stored-resources'

type Right = {
  readonly [field in 'subject' | 'namespace' | 'verb' | 'group' | 'resource' | 'name']: string
}

export const readPolicy = (list: ListKeys): RbacPolicy =>
  policyOf(objectsOf('roles,clusterroles,rolebindings,clusterrolebindings -A', list))

/** Returns a user with the groups that authentication adds. */
function userNamed(user: string): UserInfo {
  const [, namespace, name] = /^system:serviceaccount:([^:]+):([^:]+)$/.exec(user) ?? []
  if (namespace && name) return serviceAccountUser(namespace, name)
  return { user, groups: [`system:${user === 'system:anonymous' ? 'un' : ''}authenticated`] }
}

/** Unlike kubectl, it refuses an unknown resource, and ignores the namespace of a cluster-scoped one. */
export function isAllowed(text: string, list: ListKeys): boolean {
  const { verb, target, subresource, namespace, user, groups } = parseAccessArguments(text)
  const [type, name] = target.split('/')
  let access = pathAccess(verb, target)
  if (type) {
    const { group, resource, namespaced } =
      type === '*' ? { group: '', resource: '*', namespaced: true } : resolveType(type, list)[0]!
    access = resourceAccess({
      verb,
      group,
      resource,
      subresource,
      name,
      namespace: namespaced ? namespace : '',
    })
  }
  const caller = { user, groups: [...groups, ...userNamed(user).groups] }
  return (
    groups.includes(privilegedGroup) || authorizeByPolicy(readPolicy(list), caller, access).allowed
  )
}

/** Returns a binding's subject as a user. A group stands for a member without other rights. */
function userOf(grant: Grant): UserInfo {
  const { kind, name } = grant.subject
  if (kind === 'ServiceAccount') return serviceAccountUser(subjectNamespace(grant), name)
  if (kind === 'User') return userNamed(name)
  const implied = name === 'system:unauthenticated' ? [] : ['system:authenticated']
  return { user: `group:${name}`, groups: [name, ...implied] }
}

/** Returns the single permissions of `wanted` that `held` doesn't cover. */
export function permissionsBeyond(
  held: readonly PolicyRule[],
  wanted: readonly PolicyRule[],
  meter: CostMeter,
): readonly PolicyRule[] {
  const known = new Set(held)
  const added = wanted.filter((rule) => !known.has(rule))
  const count = countPermissions(added)
  if (count > permissionsMax) fail(`a role has more than ${permissionsMax} permissions`)
  meter.chargeSteps(wanted.length + (count + 1) * (held.length + 1))
  return uncoveredRules(held, added)
}

/** Lists each permission that a subject has now, and didn't have at the start. */
export function listNewRights(old: ListKeys, list: ListKeys, meter: CostMeter): readonly Right[] {
  const [before, after] = [readPolicy(old), readPolicy(list)]
  const rights = new Map<string, Right>()
  for (const binding of objectsOf<Binding>('clusterrolebindings,rolebindings -A', list)) {
    const { namespace = '' } = binding.metadata
    for (const subject of binding.subjects ?? []) {
      const user = userOf({ binding, subject })
      const held = rulesOf(before, user, namespace).rules
      for (const rule of permissionsBeyond(held, roleOf(after, binding)?.rules ?? [], meter)) {
        const right = {
          subject: user.user,
          namespace,
          verb: rule.verbs[0]!,
          group: rule.apiGroups?.[0] ?? '',
          resource: (rule.resources ?? rule.nonResourceURLs)?.[0] ?? '',
          name: rule.resourceNames?.[0] ?? '',
        }
        rights.set(JSON.stringify(right), right)
      }
    }
  }
  return [...rights.values()]
}
