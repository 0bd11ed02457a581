// Finds the pods that a stage direction means, if it names their workload.
import { useMemo } from 'react'
import type { Pod } from '#engine/api/generated/core-v1'
import { controllerOf, type KubeObject } from '#engine/api/object'
import { templateOf } from '#engine/explain/references/pod-template'
import type { ObjectsTarget } from '#engine/lab/lessons/stage-direction'
import type { ClusterStore } from '../../session/objects/cluster-store'
import { useSession } from '../../session/owners/contexts'
import { useAll } from '../../session/sources/hooks'
import { useTargetObjects } from './targets'

/** Returns the pods among `objects`, and those that they control, also through a ReplicaSet or a Job. */
export function podsOfObjects(
  cluster: ClusterStore,
  objects: readonly KubeObject[],
): readonly Pod[] {
  const uids = new Set(objects.map(({ metadata }) => metadata.uid))
  for (const owner of [...cluster.replicaSets.all(), ...cluster.jobs.all()])
    if (uids.has(controllerOf(owner)?.uid ?? '')) uids.add(owner.metadata.uid)
  return cluster.pods
    .all()
    .filter((pod) => uids.has(pod.metadata.uid) || uids.has(controllerOf(pod)?.uid ?? ''))
}

/** Returns the pod that a workload would create. It has no UID. Undefined for other kinds. */
export function templatePod(workload: KubeObject): Pod | undefined {
  const { spec, metadata } = templateOf(workload) ?? {}
  const { name, namespace } = workload.metadata
  return spec && { metadata: { name, namespace, labels: metadata?.labels }, spec, status: {} }
}

/** Returns a target's pods, so that a close-up follows a workload when a pod is replaced. */
export function useTargetPods(target: ObjectsTarget | undefined): readonly Pod[] {
  const { cluster } = useSession()
  const objects = useTargetObjects(target)
  const pods = useAll(cluster.pods)
  // biome-ignore lint/correctness/useExhaustiveDependencies: `pods` stands for the table's contents
  return useMemo(() => podsOfObjects(cluster, objects), [cluster, objects, pods])
}
