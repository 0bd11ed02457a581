// Typed references to the resources that components read and write.

import { gatewayGroup } from './gateway-group'
import type {
  MutatingAdmissionPolicy,
  MutatingAdmissionPolicyBinding,
  MutatingWebhookConfiguration,
  ValidatingAdmissionPolicy,
  ValidatingAdmissionPolicyBinding,
  ValidatingWebhookConfiguration,
} from './generated/admissionregistration-v1'
import type { CustomResourceDefinition } from './generated/apiextensions-v1'
import type {
  ControllerRevision,
  DaemonSet,
  Deployment,
  ReplicaSet,
  StatefulSet,
} from './generated/apps-v1'
import type { HorizontalPodAutoscaler } from './generated/autoscaling-v2'
import type { CronJob, Job } from './generated/batch-v1'
import type { CertificateSigningRequest } from './generated/certificates-v1'
import type { Lease } from './generated/coordination-v1'
import type {
  ConfigMap,
  Endpoints,
  Event,
  LimitRange,
  Namespace,
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  ReplicationController,
  ResourceQuota,
  Secret,
  Service,
  ServiceAccount,
} from './generated/core-v1'
import type { EndpointSlice } from './generated/discovery-v1'
import type { Event as SeriesEvent } from './generated/events-v1'
import type {
  BackendTLSPolicy,
  Gateway,
  GatewayClass,
  GRPCRoute,
  HTTPRoute,
  ReferenceGrant,
} from './generated/gateway-v1'
import type {
  Ingress,
  IngressClass,
  IPAddress,
  NetworkPolicy,
  ServiceCIDR,
} from './generated/networking-v1'
import type { RuntimeClass } from './generated/node-v1'
import type { PodDisruptionBudget } from './generated/policy-v1'
import type { ClusterRole, ClusterRoleBinding, Role, RoleBinding } from './generated/rbac-v1'
import type {
  DeviceClass,
  ResourceClaim,
  ResourceClaimTemplate,
  ResourceSlice,
} from './generated/resource-v1'
import type { PriorityClass } from './generated/scheduling-v1'
import type {
  CSIDriver,
  CSINode,
  CSIStorageCapacity,
  StorageClass,
  VolumeAttachment,
  VolumeAttributesClass,
} from './generated/storage-v1'
import type { KubeObject, ResourceRef } from './object'

function ref<T extends KubeObject>(
  gv: string,
  kind: string,
  resource: string,
  namespaced: boolean,
): ResourceRef<T> {
  const slash = gv.indexOf('/')
  return {
    group: slash < 0 ? '' : gv.slice(0, slash),
    version: gv.slice(slash + 1),
    resource,
    kind,
    namespaced,
  }
}

export const PODS = ref<Pod>('v1', 'Pod', 'pods', true)
export const NODES = ref<Node>('v1', 'Node', 'nodes', false)
export const SERVICES = ref<Service>('v1', 'Service', 'services', true)
export const ENDPOINTS = ref<Endpoints>('v1', 'Endpoints', 'endpoints', true)
export const CERTIFICATESIGNINGREQUESTS = ref<CertificateSigningRequest>(
  'certificates.k8s.io/v1',
  'CertificateSigningRequest',
  'certificatesigningrequests',
  false,
)
export const RUNTIMECLASSES = ref<RuntimeClass>(
  'node.k8s.io/v1',
  'RuntimeClass',
  'runtimeclasses',
  false,
)
export const NAMESPACES = ref<Namespace>('v1', 'Namespace', 'namespaces', false)
export const CONFIGMAPS = ref<ConfigMap>('v1', 'ConfigMap', 'configmaps', true)
export const SECRETS = ref<Secret>('v1', 'Secret', 'secrets', true)
export const SERVICEACCOUNTS = ref<ServiceAccount>('v1', 'ServiceAccount', 'serviceaccounts', true)
export const EVENTS = ref<Event>('v1', 'Event', 'events', true)
/**
 * The same Event objects through `events.k8s.io`, the newer API that records repeats as a series.
 */
export const SERIES_EVENTS = ref<SeriesEvent>('events.k8s.io/v1', 'Event', 'events', true)
export const ENDPOINTSLICES = ref<EndpointSlice>(
  'discovery.k8s.io/v1',
  'EndpointSlice',
  'endpointslices',
  true,
)
export const NETWORKPOLICIES = ref<NetworkPolicy>(
  'networking.k8s.io/v1',
  'NetworkPolicy',
  'networkpolicies',
  true,
)
export const LEASES = ref<Lease>('coordination.k8s.io/v1', 'Lease', 'leases', true)
export const DEPLOYMENTS = ref<Deployment>('apps/v1', 'Deployment', 'deployments', true)
export const REPLICASETS = ref<ReplicaSet>('apps/v1', 'ReplicaSet', 'replicasets', true)
export const REPLICATIONCONTROLLERS = ref<ReplicationController>(
  'v1',
  'ReplicationController',
  'replicationcontrollers',
  true,
)
export const DAEMONSETS = ref<DaemonSet>('apps/v1', 'DaemonSet', 'daemonsets', true)
export const STATEFULSETS = ref<StatefulSet>('apps/v1', 'StatefulSet', 'statefulsets', true)
export const CONTROLLERREVISIONS = ref<ControllerRevision>(
  'apps/v1',
  'ControllerRevision',
  'controllerrevisions',
  true,
)
export const JOBS = ref<Job>('batch/v1', 'Job', 'jobs', true)
export const RESOURCEQUOTAS = ref<ResourceQuota>('v1', 'ResourceQuota', 'resourcequotas', true)
export const LIMITRANGES = ref<LimitRange>('v1', 'LimitRange', 'limitranges', true)
export const PRIORITYCLASSES = ref<PriorityClass>(
  'scheduling.k8s.io/v1',
  'PriorityClass',
  'priorityclasses',
  false,
)
export const ROLES = ref<Role>('rbac.authorization.k8s.io/v1', 'Role', 'roles', true)
export const ROLEBINDINGS = ref<RoleBinding>(
  'rbac.authorization.k8s.io/v1',
  'RoleBinding',
  'rolebindings',
  true,
)
export const CLUSTERROLES = ref<ClusterRole>(
  'rbac.authorization.k8s.io/v1',
  'ClusterRole',
  'clusterroles',
  false,
)
export const PERSISTENTVOLUMES = ref<PersistentVolume>(
  'v1',
  'PersistentVolume',
  'persistentvolumes',
  false,
)
export const STORAGECLASSES = ref<StorageClass>(
  'storage.k8s.io/v1',
  'StorageClass',
  'storageclasses',
  false,
)
export const CSIDRIVERS = ref<CSIDriver>('storage.k8s.io/v1', 'CSIDriver', 'csidrivers', false)
export const CSINODES = ref<CSINode>('storage.k8s.io/v1', 'CSINode', 'csinodes', false)
export const CSISTORAGECAPACITIES = ref<CSIStorageCapacity>(
  'storage.k8s.io/v1',
  'CSIStorageCapacity',
  'csistoragecapacities',
  true,
)
export const VOLUMEATTACHMENTS = ref<VolumeAttachment>(
  'storage.k8s.io/v1',
  'VolumeAttachment',
  'volumeattachments',
  false,
)
export const VOLUMEATTRIBUTESCLASSES = ref<VolumeAttributesClass>(
  'storage.k8s.io/v1',
  'VolumeAttributesClass',
  'volumeattributesclasses',
  false,
)
export const PERSISTENTVOLUMECLAIMS = ref<PersistentVolumeClaim>(
  'v1',
  'PersistentVolumeClaim',
  'persistentvolumeclaims',
  true,
)
export const PODDISRUPTIONBUDGETS = ref<PodDisruptionBudget>(
  'policy/v1',
  'PodDisruptionBudget',
  'poddisruptionbudgets',
  true,
)
export const CRONJOBS = ref<CronJob>('batch/v1', 'CronJob', 'cronjobs', true)
export const HORIZONTALPODAUTOSCALERS = ref<HorizontalPodAutoscaler>(
  'autoscaling/v2',
  'HorizontalPodAutoscaler',
  'horizontalpodautoscalers',
  true,
)
export const INGRESSES = ref<Ingress>('networking.k8s.io/v1', 'Ingress', 'ingresses', true)
export const IPADDRESSES = ref<IPAddress>('networking.k8s.io/v1', 'IPAddress', 'ipaddresses', false)
export const SERVICECIDRS = ref<ServiceCIDR>(
  'networking.k8s.io/v1',
  'ServiceCIDR',
  'servicecidrs',
  false,
)
export const INGRESSCLASSES = ref<IngressClass>(
  'networking.k8s.io/v1',
  'IngressClass',
  'ingressclasses',
  false,
)
export const CLUSTERROLEBINDINGS = ref<ClusterRoleBinding>(
  'rbac.authorization.k8s.io/v1',
  'ClusterRoleBinding',
  'clusterrolebindings',
  false,
)
const gatewayV1 = `${gatewayGroup}/v1`
export const GATEWAYCLASSES = ref<GatewayClass>(gatewayV1, 'GatewayClass', 'gatewayclasses', false)
export const GATEWAYS = ref<Gateway>(gatewayV1, 'Gateway', 'gateways', true)
export const HTTPROUTES = ref<HTTPRoute>(gatewayV1, 'HTTPRoute', 'httproutes', true)
export const GRPCROUTES = ref<GRPCRoute>(gatewayV1, 'GRPCRoute', 'grpcroutes', true)
export const BACKENDTLSPOLICIES = ref<BackendTLSPolicy>(
  gatewayV1,
  'BackendTLSPolicy',
  'backendtlspolicies',
  true,
)
export const REFERENCEGRANTS = ref<ReferenceGrant>(
  gatewayV1,
  'ReferenceGrant',
  'referencegrants',
  true,
)
export const CUSTOMRESOURCEDEFINITIONS = ref<CustomResourceDefinition>(
  'apiextensions.k8s.io/v1',
  'CustomResourceDefinition',
  'customresourcedefinitions',
  false,
)
export const MUTATINGWEBHOOKCONFIGURATIONS = ref<MutatingWebhookConfiguration>(
  'admissionregistration.k8s.io/v1',
  'MutatingWebhookConfiguration',
  'mutatingwebhookconfigurations',
  false,
)
export const VALIDATINGWEBHOOKCONFIGURATIONS = ref<ValidatingWebhookConfiguration>(
  'admissionregistration.k8s.io/v1',
  'ValidatingWebhookConfiguration',
  'validatingwebhookconfigurations',
  false,
)
export const MUTATINGPOLICIES = ref<MutatingAdmissionPolicy>(
  'admissionregistration.k8s.io/v1',
  'MutatingAdmissionPolicy',
  'mutatingadmissionpolicies',
  false,
)
export const MUTATINGPOLICYBINDINGS = ref<MutatingAdmissionPolicyBinding>(
  'admissionregistration.k8s.io/v1',
  'MutatingAdmissionPolicyBinding',
  'mutatingadmissionpolicybindings',
  false,
)
export const VALIDATINGPOLICIES = ref<ValidatingAdmissionPolicy>(
  'admissionregistration.k8s.io/v1',
  'ValidatingAdmissionPolicy',
  'validatingadmissionpolicies',
  false,
)
export const VALIDATINGPOLICYBINDINGS = ref<ValidatingAdmissionPolicyBinding>(
  'admissionregistration.k8s.io/v1',
  'ValidatingAdmissionPolicyBinding',
  'validatingadmissionpolicybindings',
  false,
)

const dra = 'resource.k8s.io/v1'
export const DEVICECLASSES = ref<DeviceClass>(dra, 'DeviceClass', 'deviceclasses', false)
export const RESOURCESLICES = ref<ResourceSlice>(dra, 'ResourceSlice', 'resourceslices', false)
export const RESOURCECLAIMS = ref<ResourceClaim>(dra, 'ResourceClaim', 'resourceclaims', true)
export const RESOURCECLAIMTEMPLATES = ref<ResourceClaimTemplate>(
  dra,
  'ResourceClaimTemplate',
  'resourceclaimtemplates',
  true,
)
