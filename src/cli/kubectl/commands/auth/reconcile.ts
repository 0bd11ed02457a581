// `kubectl auth reconcile`. Mirrors `ReconcileOptions.RunReconcile` in k8s.io/kubectl.
import type { PolicyRule, Subject } from '../../../../api/generated/rbac-v1'
import { sortKeys } from '../../../../api/machinery/go-text'
import { type KubeObject, resourcePath } from '../../../../api/object'
import type { Task } from '../../../../sim/task'
import type { Call } from '../../call'
import type { Command } from '../../command'
import { Failure } from '../../failure'
import { interfaceOf } from '../../interface/interface'
import { compactJson } from '../../printers/json'
import { ObjectPrinter } from '../../printers/print-objects'
import { getLiveObject, manifestTargets, type Target } from '../../select'

interface RbacObject extends KubeObject {
  readonly rules?: readonly PolicyRule[]
  readonly subjects?: readonly Subject[]
  readonly roleRef?: unknown
}

const rbacGroup = 'rbac.authorization.k8s.io'

/**
 * Adds missing rules to roles and missing subjects to bindings. Extra ones are removed only with
 * `--remove-extra-permissions` or `--remove-extra-subjects`.
 */
export const reconcile: Command = {
  ...interfaceOf('auth reconcile'),
  *run(call) {
    const { flags, args } = call
    if (args.length > 0) throw new Failure(`extra arguments: [${args.join(' ')}]`)
    const files = flags.list('filename')
    if (files.length === 0) throw new Failure('must specify one of -f and -k')
    const printer = new ObjectPrinter(call, { operation: 'reconciled' })
    for (const target of yield* manifestTargets(call, files)) {
      if (target.resource.group !== rbacGroup) continue
      yield* printer.print(yield* reconcileOne(call, target))
    }
  },
}

function* reconcileOne(call: Call, target: Target): Task<KubeObject> {
  const { resource, namespace, name } = target
  const manifest = target.written as RbacObject
  const live = (yield* getLiveObject(call, target)) as RbacObject | undefined
  const desired = live ? mergeRbacObject(call, live, manifest) : manifest
  if (call.flags.text('dry-run') === 'client') return desired
  const query: { readonly [name: string]: string } =
    call.flags.text('dry-run') === 'server' ? { dryRun: 'All' } : {}
  return yield* call.client.request<KubeObject>({
    method: live ? 'PUT' : 'POST',
    path: resourcePath(resource, { namespace, ...(live ? { name } : {}) }),
    query,
    body: desired,
  })
}

function mergeRbacObject({ flags }: Call, live: RbacObject, manifest: RbacObject): RbacObject {
  const { metadata } = manifest
  const labels = { ...live.metadata.labels, ...metadata.labels }
  const annotations = { ...live.metadata.annotations, ...metadata.annotations }
  return {
    ...live,
    metadata: { ...live.metadata, labels, annotations },
    ...(manifest.rules
      ? { rules: union(live.rules, manifest.rules, flags.is('remove-extra-permissions')) }
      : {}),
    ...(manifest.subjects
      ? { subjects: union(live.subjects, manifest.subjects, flags.is('remove-extra-subjects')) }
      : {}),
  }
}

function union<T>(live: readonly T[] = [], desired: readonly T[], removesExtra: boolean) {
  if (removesExtra) return desired
  const existing = new Set(live.map((item) => compactJson(sortKeys(item))))
  return [...live, ...desired.filter((item) => !existing.has(compactJson(sortKeys(item))))]
}
