// `kubectl apply --prune`. Mirrors `pruner.pruneAll` in k8s.io/kubectl/pkg/cmd/apply.

import { lastAppliedAnnotationKey } from '../../../../api/apply/last-applied'
import type { KubeObject } from '../../../../api/object'
import { findKind, type ResourceVersionInfo } from '../../../../client/discovery'
import type { Task } from '../../../../sim/task'
import { CliFailure } from '../../../cobra/failure'
import type { Call } from '../../call'
import { ObjectPrinter } from '../../printers/print-objects'
import type { Target } from '../../select'
import { logWarning } from '../../writing/log'
import { type ObjectWriter, objectLocation } from '../../writing/writing'

/**
 * The kinds that are pruned when `--prune-allowlist` is not set, in that flag's
 * `group/version/kind` format.
 */
const defaultAllowlist =
  `core/v1/ConfigMap core/v1/Endpoints core/v1/PersistentVolumeClaim core/v1/Pod
  core/v1/ReplicationController core/v1/Secret core/v1/Service batch/v1/Job batch/v1/CronJob
  networking.k8s.io/v1/Ingress apps/v1/DaemonSet apps/v1/Deployment apps/v1/ReplicaSet
  apps/v1/StatefulSet core/v1/Namespace core/v1/PersistentVolume`.split(/\s+/)

interface PruneOptions {
  readonly targets: readonly Target[]
  readonly results: readonly KubeObject[]
  readonly propagationPolicy: string
}

/**
 * Deletes objects that have a last-applied annotation but are no longer in the applied manifests.
 */
export function* prune(
  call: Call,
  writer: ObjectWriter,
  { targets, results, propagationPolicy }: PruneOptions,
): Task<void> {
  const { flags } = call
  const allowed = flags.list('prune-allowlist')
  const resources = yield* resolveAllowlist(call, allowed.length > 0 ? allowed : defaultAllowlist)
  if (allowed.length === 0 && call.namespace) {
    yield* logWarning(
      call,
      'prune.go:71',
      'Deprecated: kubectl apply will no longer prune non-namespaced resources by default when used with the --namespace flag in a future release. To preserve the current behaviour, list the resources you want to target explicitly in the --prune-allowlist flag.',
    )
  }
  const appliedUids = new Set(results.map(({ metadata }) => metadata.uid))
  const selector = flags.text('selector')
  const query: { readonly [name: string]: string } = selector ? { labelSelector: selector } : {}
  const printer = new ObjectPrinter(call, { operation: 'pruned' })
  const namespaces = new Set(targets.map(({ namespace }) => namespace).filter(Boolean))
  if (call.kubeContext.isNamespaceExplicit) namespaces.add(call.namespace)
  const grace = flags.number('grace-period')
  const options = { ...(grace >= 0 ? { gracePeriodSeconds: grace } : {}), propagationPolicy }
  const scopes = [
    ...[...namespaces].flatMap((namespace) =>
      resources.filter(({ namespaced }) => namespaced).map((resource) => ({ resource, namespace })),
    ),
    ...resources
      .filter(({ namespaced }) => !namespaced)
      .map((resource) => ({ resource, namespace: '' })),
  ]
  for (const { resource, namespace } of scopes) {
    for (const object of yield* call.client.list(resource, namespace || undefined, query)) {
      const { annotations, uid, name } = object.metadata
      if (annotations?.[lastAppliedAnnotationKey] === undefined || appliedUids.has(uid)) continue
      if (writer.dryRun !== 'client')
        yield* writer.delete(resource, objectLocation(namespace, name), options)
      yield* printer.print(object)
    }
  }
}

function* resolveAllowlist(
  call: Call,
  names: readonly string[],
): Task<readonly ResourceVersionInfo[]> {
  const all = yield* call.client.resources()
  return names.map((name) => {
    const [group = '', version = '', kind = '', ...more] = name.split('/')
    if (!kind || more.length > 0) {
      throw new CliFailure(
        `invalid GroupVersionKind format: ${name}, please follow <group/version/kind>`,
      )
    }
    const found = findKind(all, group === 'core' ? version : `${group}/${version}`, kind)
    if (found) return found
    throw new CliFailure(`no matches for kind "${kind}" in version "${group}/${version}"`)
  })
}
