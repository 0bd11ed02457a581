// `kubectl create rolebinding` and `clusterrolebinding`. Mirrors `RoleBindingOptions` and
// `ClusterRoleBindingOptions` in k8s.io/kubectl.
import type { Subject } from '../../../../api/generated/rbac-v1'
import type { KubeObject } from '../../../../api/object'
import type { Call } from '../../call'
import { Failure } from '../../failure'
import { creator, metadataOf } from './creator'

const rbac = 'rbac.authorization.k8s.io'
const apiVersion = `${rbac}/v1`

export const createRoleBinding = creator('create rolebinding', {
  resource: 'rolebindings',
  failed: 'failed to create rolebinding: ',
  build(call, name) {
    const [role, clusterRole] = [call.flags.text('role'), call.flags.text('clusterrole')]
    if (Boolean(role) === Boolean(clusterRole)) {
      throw new Failure('exactly one of clusterrole or role must be specified')
    }
    return {
      kind: 'RoleBinding',
      apiVersion,
      metadata: metadataOf(call, name),
      ...subjectsOf(call),
      roleRef: { apiGroup: rbac, kind: role ? 'Role' : 'ClusterRole', name: role || clusterRole },
    } as KubeObject
  },
})

export const createClusterRoleBinding = creator('create clusterrolebinding', {
  resource: 'clusterrolebindings',
  isClusterWide: true,
  failed: 'failed to create clusterrolebinding: ',
  needs: ['clusterrole'],
  build: (call, name) =>
    ({
      kind: 'ClusterRoleBinding',
      apiVersion,
      metadata: { name },
      ...subjectsOf(call),
      roleRef: { apiGroup: rbac, kind: 'ClusterRole', name: call.flags.text('clusterrole') },
    }) as KubeObject,
})

function subjectsOf({ flags }: Call): { readonly subjects?: readonly Subject[] } {
  const subjects = [
    ...flags.list('user').map((name) => ({ kind: 'User', apiGroup: rbac, name })),
    ...flags.list('group').map((name) => ({ kind: 'Group', apiGroup: rbac, name })),
    ...flags.list('serviceaccount').map(accountOf),
  ]
  return subjects.length > 0 ? { subjects } : {}
}

export function accountOf(word: string): Subject {
  const [namespace, name, ...more] = word.split(':')
  if (!namespace || !name || more.length > 0) {
    throw new Failure('serviceaccount must be <namespace>:<name>')
  }
  return { kind: 'ServiceAccount', name, namespace }
}
