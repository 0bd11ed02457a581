import type { KubeObject } from '../../api/object'
import { customKindFor, groupKindOf } from '../session/object-path'
import { generationRow, hasUnobservedGeneration } from './comparison'
import { configMap, secret } from './config'
import { cronJob } from './cron-job'
import { customResource } from './custom-resource'
import { customResourceDefinition } from './custom-resource-definition'
import { daemonSet } from './daemon-set'
import { deployment } from './deployment'
import { endpointSlice } from './endpoint-slice'
import { event } from './event'
import { gateway, gatewayClass, route } from './gateway'
import { genericKind } from './generic-kind'
import { horizontalPodAutoscaler } from './horizontal-pod-autoscaler'
import { ingress, ingressClass } from './ingress'
import { job } from './job'
import type { Comparison, Kind, RelatedObjects, Status } from './kind'
import { lease } from './lease'
import { node } from './machine/node'
import { namespace } from './namespace'
import { networkPolicy } from './network-policy'
import { objectSummary } from './object-summary'
import { pod } from './pod/pod'
import { podDisruptionBudget } from './pod-disruption-budget'
import { replicaSet } from './replica-set'
import { resourceQuota } from './resource-quota'
import { service } from './service/service'
import { statefulSet } from './stateful-set'
import {
  persistentVolume,
  persistentVolumeClaim,
  storageClass,
  volumeAttachment,
} from './storage/storage-kinds'

export { isBuiltInObject } from './built-in-objects'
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
  if (related.gap) return []
  return kindOf(object).next?.(object, related) ?? []
}
