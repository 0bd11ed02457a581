import type { ReplicaSet, StatefulSet } from '../../api/generated/apps-v1'
import type { Pod } from '../../api/generated/core-v1'
import { controllerOf, type KubeObject } from '../../api/object'
import type { Context } from './context'
import type { RollingWorkload } from './workload-progress'

const revisionOf = (object: KubeObject | undefined) =>
  object?.metadata.annotations?.['deployment.kubernetes.io/revision']

/**
 * Whether a pod has its workload's latest template, by the revision that the controller assigned.
 * False for every pod until the controller has observed the workload's spec.
 */
export function hasLatestTemplate(
  pod: Pod,
  workload: RollingWorkload,
  { index }: Context,
): boolean {
  const { labels = {}, namespace } = pod.metadata
  const { generation = 0, annotations } = workload.metadata
  if (workload.kind === 'DaemonSet') {
    const templateGeneration = annotations?.['deprecated.daemonset.template.generation']
    return labels['pod-template-generation'] === templateGeneration
  }
  if ((workload.status?.observedGeneration ?? 0) < generation) return false
  if (workload.kind === 'StatefulSet') {
    return labels['controller-revision-hash'] === (workload as StatefulSet).status?.updateRevision
  }
  const set = index.get<ReplicaSet>(`ReplicaSet ${namespace}/${controllerOf(pod)?.name}`)
  return revisionOf(set) === revisionOf(workload)
}
