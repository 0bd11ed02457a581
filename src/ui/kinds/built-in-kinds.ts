import type { KubeObject } from '#engine/api/object'
import { customKindFor, groupKindOf } from '../session/objects/object-path'
import { generationRow, hasUnobservedGeneration } from './cluster/comparison'
import type { Comparison, Kind, RelatedObjects, Status } from './kind'
import { horizontalPodAutoscaler } from './load/horizontal-pod-autoscaler'
import { resourceQuota } from './load/resource-quota'
import { node } from './machine/node'
import { objectSummary } from './objects/object-summary'
import { configMap, secret } from './others/config'
import { customResource } from './others/custom-resource'
import { customResourceDefinition } from './others/custom-resource-definition'
import { event } from './others/event'
import { genericKind } from './others/generic-kind'
import { lease } from './others/lease'
import { namespace } from './others/namespace'
import { pod } from './pod/pod'
import { endpointSlice } from './service/endpoint-slice'
import { gateway, gatewayClass, route } from './service/gateway'
import { ingress, ingressClass } from './service/ingress'
import { networkPolicy } from './service/network-policy'
import { service } from './service/service'
import {
  persistentVolume,
  persistentVolumeClaim,
  storageClass,
  volumeAttachment,
} from './storage/storage-kinds'
import { cronJob } from './workloads/cron-job'
import { daemonSet } from './workloads/daemon-set'
import { deployment } from './workloads/deployment'
import { job } from './workloads/job'
import { podDisruptionBudget } from './workloads/pod-disruption-budget'
import { replicaSet } from './workloads/replica-set'
import { statefulSet } from './workloads/stateful-set'

export { isBuiltInObject } from './objects/built-in-objects'
export { detachTimersOf, disksOf, volumeWaitsOf } from './storage/disks'

/**
 * The built-in kinds, keyed by `group/Kind`. The key includes the group because a custom resource
 * may also be called Job.
 */
export const builtInKinds: { readonly [groupAndKind: string]: Kind } = {
  '/ConfigMap': configMap,
  '/Event': event,
  '/Namespace': namespace,
  '/Node': node,
  '/PersistentVolume': persistentVolume,
  '/PersistentVolumeClaim': persistentVolumeClaim,
  '/Pod': pod,
  '/ReplicationController': replicaSet,
  '/ResourceQuota': resourceQuota,
  '/Secret': secret,
  '/Service': service,
  'apiextensions.k8s.io/CustomResourceDefinition': customResourceDefinition,
  'apps/DaemonSet': daemonSet,
  'apps/Deployment': deployment,
  'apps/ReplicaSet': replicaSet,
  'apps/StatefulSet': statefulSet,
  'autoscaling/HorizontalPodAutoscaler': horizontalPodAutoscaler,
  'batch/CronJob': cronJob,
  'batch/Job': job,
  'coordination.k8s.io/Lease': lease,
  'discovery.k8s.io/EndpointSlice': endpointSlice,
  'gateway.networking.k8s.io/Gateway': gateway,
  'gateway.networking.k8s.io/GatewayClass': gatewayClass,
  'gateway.networking.k8s.io/GRPCRoute': route,
  'gateway.networking.k8s.io/HTTPRoute': route,
  'networking.k8s.io/Ingress': ingress,
  'networking.k8s.io/IngressClass': ingressClass,
  'networking.k8s.io/NetworkPolicy': networkPolicy,
  'policy/PodDisruptionBudget': podDisruptionBudget,
  'storage.k8s.io/StorageClass': storageClass,
  'storage.k8s.io/VolumeAttachment': volumeAttachment,
}

/**
 * Returns the Kind that describes an object, or the generic Kind if the object's kind has none of
 * its own.
 */
export function kindOf(object: Pick<KubeObject, 'apiVersion' | 'kind'>): Kind {
  return builtInKinds[groupKindOf(object)] ?? (customKindFor(object) ? customResource : genericKind)
}

/** Returns the status summary of an object of any kind. */
export function statusOf(object: KubeObject, related: RelatedObjects): Status {
  const reportsOwnDeletion = /^\/(Pod|Namespace)$/.test(groupKindOf(object))
  return (
    (reportsOwnDeletion ? undefined : commonStatus(object)) ??
    kindOf(object).status(object, related)
  )
}

/**
 * Like `statusOf`, but without reading the object's pods, of which there may be thousands. This is
 * enough for `Status.brief`. A pod needs `nodeReady`, or its Node counts as lost.
 */
export function statusWithoutRelated(
  object: KubeObject,
  epochMs: number,
  nodeReady: RelatedObjects['nodeReady'] = {},
): Status {
  return statusOf(object, { now: 0, pods: [], owned: [], endpoints: [], nodeReady, epochMs })
}

/** Returns the second line of an object's chip. Undefined if the word of its status is enough. */
export function summaryOf(object: KubeObject): string | undefined {
  if (object.metadata.deletionTimestamp) return undefined
  const { summary = objectSummary } = kindOf(object)
  return summary(object)
}

/**
 * Returns the statuses that all kinds share: being deleted, or having a generation that the
 * controller hasn't observed. Undefined otherwise.
 */
function commonStatus(object: KubeObject): Status | undefined {
  const { deletionTimestamp, finalizers = [] } = object.metadata
  if (deletionTimestamp) {
    const sentence = `Being deleted. ${finalizerText(finalizers[0])}`.trim()
    return { tone: 'grey', word: 'Terminating', sentence, brief: 'being deleted' }
  }
  if (!hasUnobservedGeneration(object)) return undefined
  return {
    tone: 'blue',
    word: 'Changed',
    sentence: "Its controller hasn't processed the latest change yet.",
    brief: 'latest change not processed yet',
  }
}

function finalizerText(finalizer: string | undefined): string {
  if (!finalizer) return ''
  if (finalizer === 'foregroundDeletion') return 'The objects it owns are deleted first.'
  if (finalizer === 'orphan') return 'The objects it owns are released first.'
  return `It stays until its finalizer ${finalizer} is removed.`
}

/**
 * Returns rows that compare an object's desired and observed state. Empty for kinds that are only
 * stored.
 */
export function comparisonOf(object: KubeObject, related: RelatedObjects): readonly Comparison[] {
  const rows = kindOf(object).comparison?.(object, related) ?? []
  return object.kind === 'Pod' ? rows : [...rows, ...generationRow(object)]
}

/** Returns the next steps for an object, apart from its timers. Empty if there is nothing to do. */
export function plannedSteps(object: KubeObject, related: RelatedObjects): readonly string[] {
  if (object.metadata.deletionTimestamp && object.kind !== 'Pod') {
    return ['It is removed when no finalizer is left.']
  }
  if (related.blindSpot) return []
  return kindOf(object).next?.(object, related) ?? []
}
