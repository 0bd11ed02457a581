import type { KubeObject } from '../../../api/object'
import { groupVersionOf } from '../../../client/discovery'
import type { Task } from '../../../sim/task'
import type { Call } from '../call'
import { unlessForbidden } from '../failure'
import type { Target } from '../select'
import { addRole, addRoleBinding } from './access'
import { addAnyKind } from './any-kind'
import { addAutoscaler } from './autoscaler'
import { addCertificateRequest } from './certificate-request'
import { addConfigMap, addSecret, addServiceAccount } from './config'
import { Description } from './description'
import { addEvents, eventsOf } from './events'
import { addCronJob, addJob } from './jobs'
import {
  addEndpointSlice,
  addEndpoints,
  addIngress,
  addIngressClass,
  addIpAddress,
  addService,
  addServiceCidr,
} from './network'
import { addNetworkPolicy } from './network-policy'
import { addNode } from './node'
import { addPod } from './pod'
import { addDisruptionBudget, addPriorityClass } from './policy'
import { addLimitRange, addNamespace, addResourceQuota } from './quota'
import { addAttributesClass, addClaim, addCsiNode, addStorageClass, addVolume } from './storage'
import {
  addDaemonSet,
  addDeployment,
  addReplicaSet,
  addReplicationController,
  addStatefulSet,
} from './workloads'

// Each describer takes objects of its own kind. The keys of the `describers` table guarantee that.
// biome-ignore lint/suspicious/noExplicitAny: the object's type differs for each describer
type Describer = (to: Description, object: any, call: Call) => Task<void> | void

/**
 * The describer of each kind, keyed by `group/Kind`. The counterpart of kubectl's `DescriberFor`.
 */
const describers: { readonly [kind: string]: Describer } = {
  '/Pod': (to, pod, { env }) => addPod(to, pod, env.now()),
  '/Node': addNode,
  '/Service': addService,
  '/Endpoints': addEndpoints,
  '/ConfigMap': addConfigMap,
  '/Secret': addSecret,
  '/ServiceAccount': addServiceAccount,
  '/Namespace': addNamespace,
  '/ResourceQuota': addResourceQuota,
  '/LimitRange': addLimitRange,
  '/PersistentVolume': addVolume,
  '/PersistentVolumeClaim': addClaim,
  '/ReplicationController': addReplicationController,
  'apps/Deployment': addDeployment,
  'apps/ReplicaSet': addReplicaSet,
  'apps/DaemonSet': addDaemonSet,
  'apps/StatefulSet': addStatefulSet,
  'batch/Job': addJob,
  'batch/CronJob': addCronJob,
  'autoscaling/HorizontalPodAutoscaler': addAutoscaler,
  'certificates.k8s.io/CertificateSigningRequest': addCertificateRequest,
  'discovery.k8s.io/EndpointSlice': addEndpointSlice,
  'networking.k8s.io/Ingress': addIngress,
  'networking.k8s.io/IngressClass': addIngressClass,
  'networking.k8s.io/IPAddress': addIpAddress,
  'networking.k8s.io/ServiceCIDR': addServiceCidr,
  'networking.k8s.io/NetworkPolicy': addNetworkPolicy,
  'policy/PodDisruptionBudget': addDisruptionBudget,
  'rbac.authorization.k8s.io/ClusterRole': addRole,
  'rbac.authorization.k8s.io/ClusterRoleBinding': addRoleBinding,
  'rbac.authorization.k8s.io/Role': addRole,
  'rbac.authorization.k8s.io/RoleBinding': addRoleBinding,
  'scheduling.k8s.io/PriorityClass': addPriorityClass,
  'storage.k8s.io/CSINode': addCsiNode,
  'storage.k8s.io/StorageClass': addStorageClass,
  'storage.k8s.io/VolumeAttributesClass': addAttributesClass,
}

/** The kinds whose description has no Events section. */
const kindsWithoutEvents = new Set([
  'Namespace',
  'ResourceQuota',
  'LimitRange',
  'Secret',
  'NetworkPolicy',
  'Role',
  'ClusterRole',
  'RoleBinding',
  'ClusterRoleBinding',
])

/** Returns the complete output of `kubectl describe` for one object. */
export function* describe(
  call: Call,
  { resource }: Target,
  found: KubeObject,
  showsEvents: boolean,
): Task<string> {
  const object = { ...found, kind: resource.kind, apiVersion: groupVersionOf(resource) }
  const to = new Description()
  const task = (describers[`${resource.group}/${resource.kind}`] ?? addAnyKind)(to, object, call)
  if (task) yield* task
  if (showsEvents && !kindsWithoutEvents.has(resource.kind)) {
    // Only kubectl's ConfigMap describer fails when listing Events is forbidden.
    const request = eventsOf(call, object)
    const events = yield* resource.kind === 'ConfigMap' ? request : unlessForbidden(request)
    addEvents(to, events ?? [], call.env.now())
  }
  return to.toString()
}
