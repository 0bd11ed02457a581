// Which workload each pod belongs to, and which labels a workload's pods have.
import type { StatefulSet } from '../../../api/generated/apps-v1'
import type { CronJob } from '../../../api/generated/batch-v1'
import type { Pod, PodTemplateSpec } from '../../../api/generated/core-v1'
import type { OwnerReference } from '../../../api/generated/meta-v1'
import type { Labels } from '../../../api/machinery/selectors'
import { controllerOf, type KubeObject } from '../../../api/object'
import { nameOf, type ObjectName, typeOf } from './node-id'
import type { FieldPath } from './reference'

export const WORKLOAD_TYPES = [
  'Pod',
  'Deployment',
  'ReplicaSet',
  'ReplicationController',
  'StatefulSet',
  'DaemonSet',
  'Job',
  'CronJob',
]

/** The most pods of one workload whose labels are predicted. Existing pods count regardless. */
const ORDINALS_MAX = 32

export type ObjectsByUid = ReadonlyMap<string | undefined, KubeObject>

/** Returns a workload's pod template with its path, or the pod itself. Undefined for other kinds. */
export function templateOf(
  object: KubeObject,
): (PodTemplateSpec & { path: FieldPath }) | undefined {
  const type = typeOf(object)
  if (!WORKLOAD_TYPES.includes(type)) return undefined
  if (type === 'Pod') return { path: [], ...(object as Pod) }
  const path = ['spec', 'template']
  if (type !== 'CronJob') return { path, ...(object as StatefulSet).spec?.template }
  const job = (object as CronJob).spec?.jobTemplate
  return { path: ['spec', 'jobTemplate', ...path], ...job?.spec?.template }
}

/**
 * Predicts the labels of a workload's pods, with those that its controller adds. Hashes are empty.
 * A workload with no replicas counts as having one.
 */
export function predictLabels(object: KubeObject): readonly Labels[] {
  const template = templateOf(object)
  if (!template) return []
  const labels = template.metadata?.labels ?? {}
  const { name } = object.metadata
  switch (object.kind) {
    case 'Deployment':
      return [{ ...labels, 'pod-template-hash': '' }]
    case 'Job':
    case 'CronJob': {
      const job = object.kind === 'Job' ? name : ''
      return [{ 'job-name': job, 'batch.kubernetes.io/job-name': job, ...labels }]
    }
    case 'StatefulSet': {
      const { replicas = 1, ordinals } = (object as StatefulSet).spec ?? {}
      const start = ordinals?.start ?? 0
      return Array.from({ length: Math.max(1, Math.min(replicas, ORDINALS_MAX)) }, (_, index) => ({
        ...labels,
        'statefulset.kubernetes.io/pod-name': `${name}-${start + index}`,
        'apps.kubernetes.io/pod-index': `${start + index}`,
      }))
    }
    default:
      return [labels]
  }
}

/** Returns a pod's controller. Undefined for a pod with its own node, such as a static pod. */
export function podController(pod: KubeObject): OwnerReference | undefined {
  const owner = controllerOf(pod)
  return owner?.kind === 'Node' || owner?.kind === 'Pod' ? undefined : owner
}

/** Returns the workload in which a ReplicaSet or a Job is a row. Undefined if it isn't a row. */
export function rowOwnerOf(object: KubeObject, byUid: ObjectsByUid): KubeObject | undefined {
  const reference = controllerOf(object)
  const owner = reference && byUid.get(reference.uid)
  if (!owner) return undefined
  const [type, ownerType] = [typeOf(object), typeOf(owner)]
  if (type === 'Job') return ownerType === 'CronJob' ? owner : undefined
  const hasRevisions = ownerType === 'Deployment' || ownerType.includes('.')
  return type === 'ReplicaSet' && hasRevisions ? owner : undefined
}

/** Returns the object whose node shows `object`. A pod's may be deleted or not loaded. */
export function hostOf(object: KubeObject, byUid: ObjectsByUid): ObjectName {
  const reference = typeOf(object) === 'Pod' ? podController(object) : undefined
  if (!reference) return nameOf(rowOwnerOf(object, byUid) ?? object)
  const owner = byUid.get(reference.uid)
  if (owner) return nameOf(rowOwnerOf(owner, byUid) ?? owner)
  return { ...nameOf(object), type: typeOf(reference), name: reference.name }
}
