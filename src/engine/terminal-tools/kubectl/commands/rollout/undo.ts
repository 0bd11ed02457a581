// `kubectl rollout undo`. Mirrors `UndoOptions.RunUndo` and `Rollbacker` in k8s.io/kubectl.

import { lastAppliedAnnotationKey } from '../../../../api/apply/last-applied'
import type { Deployment, ReplicaSet } from '../../../../api/generated/apps-v1'
import type { PodTemplateSpec } from '../../../../api/generated/core-v1'
import { semanticEqual } from '../../../../api/machinery/semantic-equal'
import type { KubeObject } from '../../../../api/object'
import type { Task } from '../../../../sim/task'
import { CliFailure } from '../../../cobra/failure'
import type { Call, Command } from '../../call'
import { ServerFailure, tryEach } from '../../failure'
import { interfaceOf } from '../../interface/interface'
import { ObjectPrinter } from '../../printers/print-objects'
import type { Target } from '../../select'
import { parseDryRunFlag } from '../../writing/dry-run'
import { ObjectWriter, objectLocation, type Patch } from '../../writing/writing'
import { listRevisions, type RolloutRevision, revisionAnnotation } from './revisions'
import { groupKind, rolloutTargets } from './targets'
import { podTemplateText } from './template-text'

const templateHashLabel = 'pod-template-hash'
/**
 * The annotations that a rollback keeps from the Deployment instead of copying them from the old
 * ReplicaSet (upstream's `annotationsToSkip`).
 */
const preservedAnnotations = [
  lastAppliedAnnotationKey,
  revisionAnnotation,
  'deployment.kubernetes.io/revision-history',
  'deployment.kubernetes.io/desired-replicas',
  'deployment.kubernetes.io/max-replicas',
  'deprecated.deployment.rollback.to',
]

export const undo: Command = {
  ...interfaceOf('rollout undo'),
  *run(call) {
    const dryRun = yield* parseDryRunFlag(call)
    const writer = new ObjectWriter(call, dryRun, dryRun === 'server' ? { dryRun: 'All' } : {})
    const printer = new ObjectPrinter(call, { operation: 'rolled back', isBuilt: true })
    yield* tryEach(yield* rolloutTargets(call), function* (target) {
      const location = objectLocation(target.namespace, target.name)
      const object: KubeObject = yield* call.client.get(target.resource, location)
      if (!['Deployment', 'DaemonSet', 'StatefulSet'].includes(target.resource.kind)) {
        throw new CliFailure(`no rollbacker has been implemented for "${groupKind(target)}"`)
      }
      if (object.metadata.annotations?.[lastAppliedAnnotationKey] !== undefined) {
        yield* call.printError(managedByApplyWarning(`${target.resource.resource}/${target.name}`))
      }
      yield* printer.print(object, yield* rollBack(call, writer, target, object))
    })
  },
}

const managedByApplyWarning = (name: string) =>
  `Warning: resource ${name} was previously managed with 'kubectl apply'. Rolling back will not update the ${lastAppliedAnnotationKey} annotation, which may cause unexpected behavior on future 'kubectl apply' operations. Consider using 'kubectl apply' with your previous configuration file instead.`

/** Rolls the workload back to `--to-revision` and returns the message to print. */
function* rollBack(
  call: Call,
  writer: ObjectWriter,
  target: Target,
  object: KubeObject,
): Task<string> {
  const toRevision = call.flags.number('to-revision')
  const all = yield* listRevisions(call, object)
  const revision = revisionFor(object, all, toRevision)
  const isDeployment = object.kind === 'Deployment'
  const targetTemplate = isDeployment
    ? (revision.object as ReplicaSet).spec!.template!
    : revision.template
  if (writer.dryRun === 'client') {
    return `${isDeployment ? '' : 'will roll back to '}${podTemplateText(targetTemplate)}`
  }
  const { paused, template } = (object as Deployment).spec!
  if (paused) {
    throw new CliFailure(
      "you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again",
    )
  }
  if (semanticEqual(withoutHash(targetTemplate), withoutHash(template))) {
    return `skipped rollback (current template already matches revision ${toRevision})`
  }
  const patch: Patch = isDeployment
    ? { type: 'json', body: deploymentPatch(object, revision.object, targetTemplate) }
    : { type: 'strategic', body: revision.data }
  try {
    yield* writer.patch(target.resource, objectLocation(target.namespace, target.name), patch)
  } catch (error) {
    if (!(error instanceof ServerFailure)) throw error
    throw new CliFailure(`failed restoring revision ${toRevision}: ${error.status.message}`)
  }
  return 'rolled back'
}

/** Finds the revision to roll back to. A `toRevision` of 0 selects the one before the latest. */
function revisionFor(
  object: KubeObject,
  all: readonly RolloutRevision[],
  toRevision: number,
): RolloutRevision {
  const found = toRevision === 0 ? all.at(-2) : all.find(({ number }) => number === toRevision)
  if (found) return found
  if (toRevision !== 0)
    throw new CliFailure(`unable to find specified revision ${toRevision} in history`)
  throw new CliFailure(
    object.kind === 'Deployment'
      ? `no rollout history found for deployment "${object.metadata.name}"`
      : 'no last revision to roll back to',
  )
}

function withoutHash(template: PodTemplateSpec): PodTemplateSpec {
  const { [templateHashLabel]: _, ...labels } = template.metadata?.labels ?? {}
  return { ...template, metadata: { ...template.metadata, labels } } as PodTemplateSpec
}

function deploymentPatch(
  { metadata }: KubeObject,
  set: KubeObject,
  template: PodTemplateSpec,
): readonly object[] {
  const entries = (from: KubeObject['metadata'], isPreserved: boolean) =>
    Object.entries(from.annotations ?? {}).filter(
      ([name]) => preservedAnnotations.includes(name) === isPreserved,
    )
  const annotations = [...entries(metadata, true), ...entries(set.metadata, false)]
  return [
    { op: 'replace', path: '/spec/template', value: withoutHash(template) },
    { op: 'replace', path: '/metadata/annotations', value: Object.fromEntries(annotations) },
  ]
}
