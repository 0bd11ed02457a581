import type { KubeObject } from '../../api/object'

/** The built-in kinds that support `get`. */
export const builtInKinds: readonly string[] =
  `ComponentStatus ConfigMap Endpoints Event LimitRange Namespace Node PersistentVolume
PersistentVolumeClaim Pod PodTemplate ReplicationController ResourceQuota Secret Service
ServiceAccount APIService ControllerRevision DaemonSet Deployment ReplicaSet StatefulSet
HorizontalPodAutoscaler CronJob Job CertificateSigningRequest ClusterTrustBundle Ingress
IngressClass IPAddress NetworkPolicy ServiceCIDR PodDisruptionBudget ClusterRole
ClusterRoleBinding Role RoleBinding CSIDriver CSINode CSIStorageCapacity StorageClass
VolumeAttachment VolumeAttributesClass MutatingAdmissionPolicy MutatingAdmissionPolicyBinding
MutatingWebhookConfiguration ValidatingAdmissionPolicy ValidatingAdmissionPolicyBinding
ValidatingWebhookConfiguration CustomResourceDefinition PriorityClass Lease RuntimeClass
EndpointSlice DeviceClass ResourceClaim ResourceClaimTemplate ResourceSlice FlowSchema
PriorityLevelConfiguration GatewayClass Gateway GRPCRoute HTTPRoute ReferenceGrant
BackendTLSPolicy`.split(/\s+/)

/**
 * Returns a built-in kind, or `Kind.group` for a custom one, so that a custom kind that is also
 * called Service is never read as the built-in one.
 */
export function typeOf(object: Pick<KubeObject, 'apiVersion' | 'kind'>): string {
  const { apiVersion = '', kind = '' } = object
  const group = apiVersion.slice(0, Math.max(0, apiVersion.indexOf('/')))
  const isBuiltIn =
    !group.includes('.') || (group.endsWith('.k8s.io') && builtInKinds.includes(kind))
  return isBuiltIn ? kind : `${kind}.${group}`
}
