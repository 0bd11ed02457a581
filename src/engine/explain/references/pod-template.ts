// The pod templates of workloads, and the labels that their pods get.
import type { StatefulSet } from '../../api/generated/apps-v1'
import type { CronJob } from '../../api/generated/batch-v1'
import type { Container, Pod, PodTemplateSpec } from '../../api/generated/core-v1'
import type { Labels } from '../../api/machinery/selectors'
import type { KubeObject } from '../../api/object'
import type { FieldPath } from '../../lab/diagnosis/diagnosis'
import { typeOf } from './object-type'
import { itemsAt } from './reference'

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

/** Returns a workload's containers and then its init containers, each with its path. */
export function containersAt(object: KubeObject): readonly [Container, FieldPath][] {
  const { spec, path = [] } = templateOf(object) ?? {}
  return (['containers', 'initContainers'] as const).flatMap((list) =>
    itemsAt(spec?.[list], ...path, 'spec', list),
  )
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
