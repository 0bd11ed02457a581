// The numbers with which a user scales a workload.

import type { Deployment } from '#engine/api/generated/apps-v1'
import { controllerOf, type KubeObject, keyOf } from '#engine/api/object'
import type { ClusterTables } from '../../session/objects/cluster-store'
import { partsOfPath, pathOfSubject } from '../../session/objects/object-path'
import { sessionStore } from '../../session/owners/stores'
import type { Subject } from '../../session/subject'

/** A field in the spec of a workload or its autoscaler, with the values that the API accepts. */
export interface Count {
  readonly object: KubeObject
  readonly field: 'replicas' | 'minReplicas' | 'maxReplicas'
  readonly value: number
  readonly min?: number
  readonly max?: number
}

export const countKey = ({ object, field }: Count): string => `${object.metadata.uid} ${field}`

/** The values that the user has asked for, and that are on their way to the API, by `countKey`. */
export const askedCountsStore = sessionStore<Record<string, number | undefined>>(() => ({}))

/** The count that the user has set last, with the notice that reported it. */
export const lastCountStore = sessionStore<{ count?: Count; notice?: number }>(() => ({}))

export function countTables(cluster: ClusterTables) {
  return {
    deployments: cluster.deployments,
    statefulsets: cluster.statefulSets,
    replicasets: cluster.replicaSets,
    replicationcontrollers: cluster.replicationControllers,
    horizontalpodautoscalers: cluster.horizontalPodAutoscalers,
  }
}

/**
 * Returns a workload's replicas, or the bounds of the autoscaler that would overwrite them. Empty for
 * any other subject, and for a ReplicaSet that its Deployment scales.
 */
export function countsOf(cluster: ClusterTables, subject: Subject): readonly Count[] {
  const { resource = '', namespace, name } = partsOfPath(pathOfSubject(subject) ?? '') ?? {}
  const tables: { readonly [resource: string]: { get(key: string): KubeObject | undefined } } =
    countTables(cluster)
  const object = tables[resource]?.get(`${namespace}/${name}`) as Deployment | undefined
  if (!object || (resource === 'replicasets' && controllerOf(object))) return []
  const autoscaler = cluster.horizontalPodAutoscalers.all().find((one) => {
    const target = one.spec.scaleTargetRef
    const isTarget = `${one.metadata.namespace}/${target.name}` === keyOf(object)
    return one.metadata.uid === object.metadata.uid || (isTarget && target.kind === object.kind)
  })
  if (!autoscaler) return [{ object, field: 'replicas', value: object.spec.replicas ?? 1 }]
  const { minReplicas = 1, maxReplicas } = autoscaler.spec
  return [
    { object: autoscaler, field: 'minReplicas', value: minReplicas, min: 1, max: maxReplicas },
    { object: autoscaler, field: 'maxReplicas', value: maxReplicas, min: minReplicas },
  ]
}
