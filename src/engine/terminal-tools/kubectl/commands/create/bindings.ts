// `kubectl create rolebinding` and `clusterrolebinding`. Mirrors `RoleBindingOptions` and
// `ClusterRoleBindingOptions` in k8s.io/kubectl.
import type { Subject } from '../../../../api/generated/rbac-v1'
import type { KubeObject } from '../../../../api/object'
import { CliFailure } from '../../../cobra/failure'
import type { Call } from '../../call'
import { createSubcommand, metadataOf } from './subcommand'

const rbacGroup = 'rbac.authorization.k8s.io'
const apiVersion = `${rbacGroup}/v1`

export const createRoleBinding = createSubcommand('create rolebinding', {
  resource: 'rolebindings',
  errorPrefix: 'failed to create rolebinding: ',
  build(call, name) {
    const [role, clusterRole] = [call.flags.text('role'), call.flags.text('clusterrole')]
    if (Boolean(role) === Boolean(clusterRole)) {
      throw new CliFailure('exactly one of clusterrole or role must be specified')
    }
    return {
      kind: 'RoleBinding',
      apiVersion,
      metadata: metadataOf(call, name),
      ...subjectsOf(call),
      roleRef: {
        apiGroup: rbacGroup,
        kind: role ? 'Role' : 'ClusterRole',
        name: role || clusterRole,
      },
    } as KubeObject
  },
})

export const createClusterRoleBinding = createSubcommand('create clusterrolebinding', {
  resource: 'clusterrolebindings',
  isClusterWide: true,
  errorPrefix: 'failed to create clusterrolebinding: ',
  requiredFlags: ['clusterrole'],
  build: (call, name) =>
    ({
      kind: 'ClusterRoleBinding',
      apiVersion,
      metadata: { name },
      ...subjectsOf(call),
      roleRef: { apiGroup: rbacGroup, kind: 'ClusterRole', name: call.flags.text('clusterrole') },
    }) as KubeObject,
})

function subjectsOf({ flags }: Call): { readonly subjects?: readonly Subject[] } {
  const subjects = [
    ...flags.list('user').map((name) => ({ kind: 'User', apiGroup: rbacGroup, name })),
    ...flags.list('group').map((name) => ({ kind: 'Group', apiGroup: rbacGroup, name })),
    ...flags.list('serviceaccount').map(parseServiceAccountSubject),
  ]
  return subjects.length > 0 ? { subjects } : {}
}

export function parseServiceAccountSubject(arg: string): Subject {
  const [namespace, name, ...more] = arg.split(':')
  if (!namespace || !name || more.length > 0) {
    throw new CliFailure('serviceaccount must be <namespace>:<name>')
  }
  return { kind: 'ServiceAccount', name, namespace }
}
