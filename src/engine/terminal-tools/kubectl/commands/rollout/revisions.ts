// Reads a workload's revision history. Mirrors `getDeploymentReplicaSets` and `controlledHistory`
// in k8s.io/kubectl/pkg/polymorphichelpers.

import type {
  ControllerRevision,
  DaemonSet,
  Deployment,
  ReplicaSet,
} from '../../../../api/generated/apps-v1'
import type { PodTemplateSpec } from '../../../../api/generated/core-v1'
import { formatRequirements, selectorRequirements } from '../../../../api/machinery/selectors'
import { controllerOf, type KubeObject } from '../../../../api/object'
import { CONTROLLERREVISIONS, REPLICASETS } from '../../../../api/resources'
import type { Task } from '../../../../sim/task'
import { CliFailure } from '../../../cobra/failure'
import type { Call } from '../../call'
import { ServerFailure } from '../../failure'
import { patchLocally } from '../../writing/local-patch'

export const revisionAnnotation = 'deployment.kubernetes.io/revision'
const changeCauseAnnotation = 'kubernetes.io/change-cause'

/** One revision in the rollout history of a Deployment, DaemonSet or StatefulSet. */
export interface RolloutRevision {
  readonly number: number
  readonly cause: string
  readonly template: PodTemplateSpec
  /**
   * For a Deployment, the revision's ReplicaSet. For other kinds, the workload as it was at this
   * revision.
   */
  readonly object: KubeObject
  /**
   * The ControllerRevision's strategic merge patch, which restores this revision. Undefined for a
   * Deployment.
   */
  readonly data?: unknown
}

/** Lists the revisions of a workload, oldest first. */
export function* listRevisions(call: Call, workload: KubeObject): Task<readonly RolloutRevision[]> {
  const { spec, metadata } = workload as Deployment
  const labelSelector = formatRequirements(selectorRequirements(spec?.selector) ?? [])
  const isOwned = (object: KubeObject) => controllerOf(object)?.uid === metadata.uid
  const { namespace } = metadata
  const all =
    workload.kind === 'Deployment'
      ? (yield* listReplicaSets(call, workload, labelSelector)).flatMap(fromReplicaSet)
      : (yield* call.client.list(CONTROLLERREVISIONS, namespace, { labelSelector })).map(
          (revision) => fromControllerRevision(workload, revision),
        )
  const owned = all.filter(({ owner }) => isOwned(owner))
  return owned.toSorted((a, b) => a.number - b.number)
}

/** A revision together with the ReplicaSet or ControllerRevision that stores it (`owner`). */
type StoredRevision = RolloutRevision & { readonly owner: KubeObject }

function fromReplicaSet(set: KubeObject): readonly StoredRevision[] {
  const { annotations = {} } = set.metadata
  const number = Number(annotations[revisionAnnotation])
  if (!number) return []
  const cause = annotations[changeCauseAnnotation] ?? ''
  const template = (set as Deployment).spec!.template
  return [
    {
      number,
      cause,
      template: withChangeCauseAnnotation(template, cause),
      object: set,
      owner: set,
    },
  ]
}

function withChangeCauseAnnotation(template: PodTemplateSpec, cause: string): PodTemplateSpec {
  if (!cause) return template
  const annotations = { ...template.metadata?.annotations, [changeCauseAnnotation]: cause }
  return { ...template, metadata: { ...template.metadata, annotations } } as PodTemplateSpec
}

function fromControllerRevision(
  workload: KubeObject,
  revision: ControllerRevision,
): StoredRevision {
  const { data, metadata } = revision
  const object = patchLocally('strategic', workload, data) as DaemonSet
  return {
    number: revision.revision,
    cause: metadata.annotations?.[changeCauseAnnotation] ?? '',
    template: object.spec!.template,
    object,
    data,
    owner: revision,
  }
}

function* listReplicaSets(
  { client }: Call,
  { metadata }: KubeObject,
  labelSelector: string,
): Task<readonly ReplicaSet[]> {
  try {
    return yield* client.list(REPLICASETS, metadata.namespace, { labelSelector })
  } catch (error) {
    if (!(error instanceof ServerFailure)) throw error
    const context = `failed to retrieve replica sets from deployment ${metadata.name}`
    throw new CliFailure(`${context}: ${error.status.message}`)
  }
}
