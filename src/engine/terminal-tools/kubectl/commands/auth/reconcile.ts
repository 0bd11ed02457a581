// `kubectl auth reconcile`. Mirrors `ReconcileOptions.RunReconcile` in k8s.io/kubectl.
import type { PolicyRule, Subject } from '../../../../api/generated/rbac-v1'
import { type KubeObject, resourcePath } from '../../../../api/object'
import { rbacGroup } from '../../../../api/rbac/policy'
import { type RbacObject, type Reconciliation, reconcileRbac } from '../../../../api/rbac/reconcile'
import { NAMESPACES } from '../../../../api/resources'
import type { Task } from '../../../../sim/task'
import { CliFailure } from '../../../cobra/failure'
import type { Call, Command } from '../../call'
import { interfaceOf } from '../../interface/interface'
import { ObjectPrinter } from '../../printers/print-objects'
import { getLiveObject, manifestTargets, type Target } from '../../select'

/**
 * Adds missing rules to roles and missing subjects to bindings. Extra ones are removed only with
 * `--remove-extra-permissions` or `--remove-extra-subjects`.
 */
export const reconcile: Command = {
  ...interfaceOf('auth reconcile'),
  *run(call) {
    const { flags, args } = call
    if (args.length > 0) throw new CliFailure(`extra arguments: [${args.join(' ')}]`)
    const files = flags.list('filename')
    if (files.length === 0) throw new CliFailure('must specify one of -f and -k')
    if (flags.text('dry-run') === 'server') {
      throw new CliFailure('--dry-run=server for command reconcile is not supported yet')
    }
    const printer = new ObjectPrinter(call, { operation: 'reconciled' })
    for (const target of yield* manifestTargets(call, files)) {
      if (target.resource.group !== rbacGroup) continue
      const isBinding = target.resource.kind.endsWith('Binding')
      const removesExtra = flags.is(`remove-extra-${isBinding ? 'subjects' : 'permissions'}`)
      const live = yield* getLiveObject(call, target)
      const result = reconcileRbac(live, target.written as RbacObject, removesExtra)
      yield* printer.print(yield* write(call, target, result))
      if (result.operation !== 'none') yield* call.printError(report(result))
    }
  },
}

function* write(call: Call, target: Target, result: Reconciliation): Task<KubeObject> {
  const { resource, namespace, name } = target
  const { operation, object, isProtected } = result
  if (operation === 'none' || isProtected || call.flags.text('dry-run') === 'client') return object
  const path = resourcePath(resource, { namespace, name })
  if (operation === 'update')
    return yield* call.client.request({ method: 'PUT', path, body: object })
  if (operation === 'recreate') yield* call.client.request({ method: 'DELETE', path })
  else if (namespace) yield* ensureNamespace(call, namespace)
  const collection = resourcePath(resource, { namespace })
  return yield* call.client.request({ method: 'POST', path: collection, body: object })
}

/** Creates a namespace if it is missing, and if the user is allowed to. */
function* ensureNamespace({ client }: Call, name: string): Task<void> {
  const found = yield* client.send({ method: 'GET', path: resourcePath(NAMESPACES, { name }) })
  if (found.status !== 404) return
  const body = { apiVersion: 'v1', kind: 'Namespace', metadata: { name } }
  yield* client.send({ method: 'POST', path: resourcePath(NAMESPACES, {}), body })
}

function report(result: Reconciliation): string {
  const optOut = ', but object opted out (rbac.authorization.kubernetes.io/autoupdate: false)'
  const section = (title: string, lines: readonly string[]) =>
    lines.length > 0 ? [`\t${title}:`, ...lines.map((line) => `\t\t${line}`)] : []
  return [
    `\treconciliation required ${result.operation}${result.isProtected ? optOut : ''}`,
    ...section('missing subjects added', result.missingSubjects.map(formatSubject)),
    ...section('extra subjects removed', result.extraSubjects.map(formatSubject)),
    ...section('missing rules added', result.missingRules.map(formatRule)),
    ...section('extra rules removed', result.extraRules.map(formatRule)),
  ].join('\n')
}

function formatSubject({ kind, apiGroup, name, namespace = '' }: Subject): string {
  const group = apiGroup ?? (kind === 'ServiceAccount' ? '' : rbacGroup)
  return `{Kind:${kind} APIGroup:${group} Name:${name} Namespace:${namespace}}`
}

function formatRule(rule: PolicyRule): string {
  const fields = {
    Verbs: rule.verbs,
    APIGroups: rule.apiGroups,
    Resources: rule.resources,
    ResourceNames: rule.resourceNames,
    NonResourceURLs: rule.nonResourceURLs,
  }
  const parts = Object.entries(fields).map(([name, values = []]) => `${name}:[${values.join(' ')}]`)
  return `{${parts.join(' ')}}`
}
