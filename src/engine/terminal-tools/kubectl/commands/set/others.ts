// `kubectl set selector`, `serviceaccount` and `subject`. Mirrors `SetSelectorOptions`,
// `SetServiceAccountOptions` and `SubjectOptions` in k8s.io/kubectl.
import type { Service } from '../../../../api/generated/core-v1'
import type { ClusterRoleBinding, Subject } from '../../../../api/generated/rbac-v1'
import { parseLabelSelector } from '../../../../api/machinery/selectors'
import type { KubeObject } from '../../../../api/object'
import { CliFailure } from '../../../cobra/failure'
import type { Call, Command } from '../../call'
import { interfaceOf } from '../../interface/interface'
import { ObjectPrinter } from '../../printers/print-objects'
import { fetchAllObjects, forEachFetched, sendChange } from '../../writing/change'
import { toLabelSelector } from '../../writing/label-selector'
import { withPodSpec } from '../../writing/pod-spec'
import { createObjectWriter } from '../../writing/writing'
import { changeEach, validateSelection } from './change'

export const setSelector: Command = {
  ...interfaceOf('set selector'),
  *run(call) {
    const writer = yield* createObjectWriter(call)
    const last = call.args.at(-1)
    if (last === undefined) throw new CliFailure('one selector is required')
    const parsed = parseLabelSelector(last)
    if (!parsed.ok) throw new CliFailure(parsed.error)
    const { matchLabels, matchExpressions = [] } = toLabelSelector(parsed.selector)
    const printer = new ObjectPrinter(call, { operation: 'selector updated' })
    yield* forEachFetched(call, call.args.slice(0, -1), function* (found) {
      if (found.object.kind !== 'Service') {
        throw new CliFailure('setting a selector is only supported for Services')
      }
      if (matchExpressions.length > 0) {
        const formatted = matchExpressions
          .map(({ key, operator, values = [] }) => `{${key} ${operator} [${values.join(' ')}]}`)
          .join(' ')
        throw new CliFailure(`match expression [${formatted}] not supported on this object`)
      }
      const { spec } = found.object as Service
      const changed = { ...found.object, spec: { ...spec, selector: matchLabels } } as KubeObject
      yield* printer.print(yield* sendChange(call, writer, found, changed))
    })
  },
}

export const setServiceAccount: Command = {
  ...interfaceOf('set serviceaccount'),
  *run(call) {
    const writer = yield* createObjectWriter(call)
    const serviceAccountName = call.args.at(-1)
    if (serviceAccountName === undefined) throw new CliFailure('serviceaccount is required')
    const found = yield* fetchAllObjects(call, call.args.slice(0, -1))
    yield* changeEach(call, writer, found, {
      operation: 'serviceaccount updated',
      errorPrefix: 'failed to patch ServiceAccountName ',
      change: (object) => withPodSpec(object, (spec) => ({ ...spec, serviceAccountName })),
    })
  },
}

const rbacGroup = 'rbac.authorization.k8s.io'

export const setSubject: Command = {
  ...interfaceOf('set subject'),
  *run(call) {
    const writer = yield* createObjectWriter(call)
    const found = yield* fetchAllObjects(call, call.args)
    validateSelection(call)
    const added = subjectsFromFlags(call)
    yield* changeEach(call, writer, found, {
      operation: 'subjects updated',
      errorPrefix: 'failed to patch subjects to rolebinding: ',
      change(object) {
        if (object.kind !== 'RoleBinding' && object.kind !== 'ClusterRoleBinding') {
          throw new CliFailure(
            'setting subjects is only supported for RoleBinding/ClusterRoleBinding',
          )
        }
        const { subjects = [] } = object as ClusterRoleBinding
        const isPresent = (subject: Subject) =>
          subjects.some(
            (old) =>
              old.kind === subject.kind &&
              old.name === subject.name &&
              old.namespace === subject.namespace,
          )
        const missing = added.filter((subject) => !isPresent(subject))
        if (missing.length === 0) return object
        return { ...object, subjects: [...subjects, ...missing] } as KubeObject
      },
    })
  },
}

function subjectsFromFlags({ flags, namespace: defaultNamespace }: Call): readonly Subject[] {
  const sortedFlagValues = (name: string) => [...new Set(flags.list(name))].toSorted()
  const accounts = sortedFlagValues('serviceaccount').map((arg): Subject => {
    const [namespace, name, ...more] = arg.split(':')
    if (!name || more.length > 0) throw new CliFailure('serviceaccount must be <namespace>:<name>')
    return { kind: 'ServiceAccount', namespace: namespace || defaultNamespace, name }
  })
  const subjects: readonly Subject[] = [
    ...sortedFlagValues('user').map((name) => ({ kind: 'User', apiGroup: rbacGroup, name })),
    ...sortedFlagValues('group').map((name) => ({ kind: 'Group', apiGroup: rbacGroup, name })),
    ...accounts,
  ]
  if (subjects.length > 0) return subjects
  throw new CliFailure('you must specify at least one value of user, group or serviceaccount')
}
