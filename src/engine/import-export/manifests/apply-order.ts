// The order in which to create objects, like Helm's `InstallOrder`.
import type { KubeObject } from '../../api/object'
import { groupKindOf } from './group-kind'

const otherKinds = '*'

/**
 * Each kind follows the kinds that must exist when it is admitted or its pods start. Validating
 * policies and webhooks are last: they might reject objects that are older than they are, and a
 * webhook rejects every request until its server runs.
 */
const kindOrder: readonly string[] = [
  'Namespace',
  'CustomResourceDefinition.apiextensions.k8s.io',
  'PriorityClass.scheduling.k8s.io',
  'RuntimeClass.node.k8s.io',
  'CSIDriver.storage.k8s.io',
  'StorageClass.storage.k8s.io',
  'VolumeAttributesClass.storage.k8s.io',
  'IngressClass.networking.k8s.io',
  'GatewayClass.gateway.networking.k8s.io',
  'ServiceCIDR.networking.k8s.io',
  'LimitRange',
  'ResourceQuota',
  'NetworkPolicy.networking.k8s.io',
  'ServiceAccount',
  'ClusterRole.rbac.authorization.k8s.io',
  'ClusterRoleBinding.rbac.authorization.k8s.io',
  'Role.rbac.authorization.k8s.io',
  'RoleBinding.rbac.authorization.k8s.io',
  'Secret',
  'ConfigMap',
  'MutatingAdmissionPolicy.admissionregistration.k8s.io',
  'MutatingAdmissionPolicyBinding.admissionregistration.k8s.io',
  'PersistentVolume',
  'PersistentVolumeClaim',
  'Service',
  'Endpoints',
  'EndpointSlice.discovery.k8s.io',
  'DaemonSet.apps',
  // A controller adopts the pods and ReplicaSets that exist, instead of creating duplicates.
  'Pod',
  'ReplicationController',
  'ReplicaSet.apps',
  'Deployment.apps',
  'StatefulSet.apps',
  'Job.batch',
  'CronJob.batch',
  'HorizontalPodAutoscaler.autoscaling',
  'PodDisruptionBudget.policy',
  'Ingress.networking.k8s.io',
  'Gateway.gateway.networking.k8s.io',
  otherKinds,
  'APIService.apiregistration.k8s.io',
  'ValidatingAdmissionPolicy.admissionregistration.k8s.io',
  'ValidatingAdmissionPolicyBinding.admissionregistration.k8s.io',
  'MutatingWebhookConfiguration.admissionregistration.k8s.io',
  'ValidatingWebhookConfiguration.admissionregistration.k8s.io',
]

function rankOf(object: KubeObject): number {
  const rank = kindOrder.indexOf(groupKindOf(object))
  return rank < 0 ? kindOrder.indexOf(otherKinds) : rank
}

/** Sorts objects by kind, so that each can be created in turn. Objects of one kind keep their order. */
export function inApplyOrder<T extends KubeObject>(objects: readonly T[]): readonly T[] {
  return objects
    .map((object) => ({ object, rank: rankOf(object) }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ object }) => object)
}
