import type { AppIndex } from '../app-index'
import { object } from '../builders'
import { type AdditionEntry, noted, tabStop } from '../draft'
import type { FileWorkload } from '../workload'
import { editWorkload } from './edit-workload'

const apiGroup = 'rbac.authorization.k8s.io'
const kinds = ['ServiceAccount', 'Role', 'RoleBinding']

export function permissions(appIndex: AppIndex, workload: FileWorkload): AdditionEntry {
  const { name, namespace, spec, specPath } = workload
  const account = spec.serviceAccountName || spec.serviceAccount || 'default'
  return {
    id: 'permissions',
    label: 'Permissions',
    term: 'Role',
    kinds,
    submenu: 'More',
    disabled: account !== 'default' && `It has the ServiceAccount ${account}`,
    draft() {
      const user = appIndex.metadata(name, ['ServiceAccount'], namespace)
      const role = appIndex.metadata(`${name}-reader`, ['Role', 'RoleBinding'], namespace)
      const rules = [{ apiGroups: [''], resources: [tabStop('pods')], verbs: ['get', 'list'] }]
      const binding = object(`${apiGroup}/v1`, 'RoleBinding', role, {
        subjects: [{ kind: 'ServiceAccount', ...user }],
        roleRef: { apiGroup, kind: 'Role', name: role.name },
      })
      const value = noted('The pod calls the API as this account', user.name)
      return editWorkload(appIndex, workload, {
        noun: 'permissions',
        edits: [{ path: [...specPath, 'serviceAccountName'], value }],
        needed: [
          noted('An account for the pods', object('v1', 'ServiceAccount', user)),
          noted('Lists what is allowed', object(`${apiGroup}/v1`, 'Role', role, { rules })),
          noted('Gives the Role to the account', binding),
        ],
      })
    },
  }
}
