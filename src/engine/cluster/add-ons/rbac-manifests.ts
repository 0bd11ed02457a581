import type { PolicyRule, Subject } from '../../api/generated/rbac-v1'
import { rbacGroup } from '../../api/rbac/policy'
import { CLUSTERROLEBINDINGS, CLUSTERROLES, ROLEBINDINGS, ROLES } from '../../api/resources'
import type { Manifests } from './shared-manifests'

/** A role's name, and its namespace unless it is a ClusterRole. */
interface RoleName {
  readonly name: string
  readonly namespace?: string
}

export const read = 'get list watch'

/**
 * Returns a PolicyRule from space-separated lists. All resources are in one API group, which is
 * the prefix of `resources`: `apps: deployments replicasets`. The core group has no prefix.
 */
export function rule(verbs: string, resources: string, resourceNames?: string): PolicyRule {
  const [plurals = '', group = ''] = resources.split(': ').reverse()
  return {
    verbs: verbs.split(' '),
    apiGroups: [group],
    resources: plurals.split(' '),
    ...(resourceNames ? { resourceNames: resourceNames.split(' ') } : {}),
  }
}

export const user = (name: string): Subject => ({ kind: 'User', name })
export const group = (name: string): Subject => ({ kind: 'Group', name })
export const account = (namespace: string, name: string): Subject => ({
  kind: 'ServiceAccount',
  name,
  namespace,
})

/** The manifests of a role and of a binding with the same name. */
export function boundRole(
  metadata: RoleName,
  subjects: readonly Subject[],
  rules: readonly PolicyRule[],
): Manifests {
  const { name, namespace } = metadata
  if (!namespace) return [[CLUSTERROLES, { metadata, rules }], clusterBinding(name, name, subjects)]
  const roleRef = { apiGroup: rbacGroup, kind: 'Role', name }
  return [
    [ROLES, { metadata, rules }],
    [ROLEBINDINGS, { metadata, roleRef, subjects }],
  ]
}

/** The manifest of a ClusterRoleBinding. */
export function clusterBinding(
  name: string,
  role: string,
  subjects: readonly Subject[],
): Manifests[number] {
  const roleRef = { apiGroup: rbacGroup, kind: 'ClusterRole', name: role }
  return [CLUSTERROLEBINDINGS, { metadata: { name }, roleRef, subjects }]
}
