// `kubectl set selector`, `serviceaccount` and `subject`. Mirrors `SetSelectorOptions`,
// `SetServiceAccountOptions` and `SubjectOptions` in k8s.io/kubectl.
import type { Service } from '../../../../api/generated/core-v1'
import type { ClusterRoleBinding, Subject } from '../../../../api/generated/rbac-v1'
import { parseLabelSelector } from '../../../../api/machinery/selectors'
import type { KubeObject } from '../../../../api/object'
import type { Call } from '../../call'
import type { Command } from '../../command'
import { Failure } from '../../failure'
import { interfaceOf } from '../../interface/interface'
import { ObjectPrinter } from '../../printers/print-objects'
import { fetchAllObjects, forEachFetched, sendChange } from '../../writing/change'
import { toLabelSelector } from '../../writing/label-selector'
import { withPodSpec } from '../../writing/pod-spec'
import { createObjectWriter } from '../../writing/writing'
import { changeEach, checkSelection } from './change'

export const setSelector: Command = {
  ...interfaceOf('set selector'),
  *run(call) {
    const writing = yield* createObjectWriter(call)
    const last = call.args.at(-1)
    if (last === undefined) throw new Failure('one selector is required')
    const parsed = parseLabelSelector(last)
    if (!parsed.ok) throw new Failure(parsed.error)
    const { matchLabels, matchExpressions = [] } = toLabelSelector(parsed.selector)
    const printer = new ObjectPrinter(call, { operation: 'selector updated' })
    yield* forEachFetched(call, call.args.slice(0, -1), function* (found) {
      if (found.object.kind !== 'Service') {
        throw new Failure('setting a selector is only supported for Services')
      }
      if (matchExpressions.length > 0) {
        const shown = matchExpressions
          .map(({ key, operator, values = [] }) => `{${key} ${operator} [${values.join(' ')}]}`)
          .join(' ')
        throw new Failure(`match expression [${shown}] not supported on this object`)
      }
      const { spec } = found.object as Service
      const changed = { ...found.object, spec: { ...spec, selector: matchLabels } } as KubeObject
      yield* printer.print(yield* sendChange(call, writing, found, changed))
    })
  },
}

export const setServiceAccount: Command = {
  ...interfaceOf('set serviceaccount'),
  *run(call) {
    const writing = yield* createObjectWriter(call)
    const serviceAccountName = call.args.at(-1)
    if (serviceAccountName === undefined) throw new Failure('serviceaccount is required')
    const found = yield* fetchAllObjects(call, call.args.slice(0, -1))
    yield* changeEach(call, writing, found, {
      operation: 'serviceaccount updated',
      failed: 'failed to patch ServiceAccountName ',
      change: (object) => withPodSpec(object, (spec) => ({ ...spec, serviceAccountName })),
    })
  },
}

const rbac = 'rbac.authorization.k8s.io'

export const setSubject: Command = {
  ...interfaceOf('set subject'),
  *run(call) {
    const writing = yield* createObjectWriter(call)
    const found = yield* fetchAllObjects(call, call.args)
    checkSelection(call)
    const added = subjectsIn(call)
    yield* changeEach(call, writing, found, {
      operation: 'subjects updated',
      failed: 'failed to patch subjects to rolebinding: ',
      change(object) {
        if (object.kind !== 'RoleBinding' && object.kind !== 'ClusterRoleBinding') {
          throw new Failure('setting subjects is only supported for RoleBinding/ClusterRoleBinding')
        }
        const { subjects = [] } = object as ClusterRoleBinding
        const isThere = (one: Subject) =>
          subjects.some(
            (old) =>
              old.kind === one.kind && old.name === one.name && old.namespace === one.namespace,
          )
        const missing = added.filter((one) => !isThere(one))
        if (missing.length === 0) return object
        return { ...object, subjects: [...subjects, ...missing] } as KubeObject
      },
    })
  },
}

function subjectsIn({ flags, namespace: usual }: Call): readonly Subject[] {
  const sorted = (name: string) => [...new Set(flags.list(name))].toSorted()
  const accounts = sorted('serviceaccount').map((word): Subject => {
    const [namespace, name, ...more] = word.split(':')
    if (!name || more.length > 0) throw new Failure('serviceaccount must be <namespace>:<name>')
    return { kind: 'ServiceAccount', namespace: namespace || usual, name }
  })
  const subjects: readonly Subject[] = [
    ...sorted('user').map((name) => ({ kind: 'User', apiGroup: rbac, name })),
    ...sorted('group').map((name) => ({ kind: 'Group', apiGroup: rbac, name })),
    ...accounts,
  ]
  if (subjects.length > 0) return subjects
  throw new Failure('you must specify at least one value of user, group or serviceaccount')
}
