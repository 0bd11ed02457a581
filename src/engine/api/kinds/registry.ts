// Maps each resource to its strategy. Upstream has one package per resource under `pkg/registry`.

import type { KubeObject } from '../object'
import { controllerRevisionStrategy } from './apps/controller-revision'
import { daemonSetStrategy } from './apps/daemon-set'
import { deploymentStrategy, replicaSetStrategy } from './apps/deployment'
import { statefulSetStrategy } from './apps/stateful-set'
import { cronJobStrategy, jobStrategy } from './batch/strategies'
import {
  mutatingPolicyBindingStrategy,
  mutatingPolicyStrategy,
  validatingPolicyBindingStrategy,
  validatingPolicyStrategy,
} from './cluster/admission-policy'
import { apiServiceStrategy } from './cluster/extensions'
import { flowSchemaStrategy, priorityLevelStrategy } from './cluster/flow-control'
import {
  clusterRoleBindingStrategy,
  clusterRoleStrategy,
  roleBindingStrategy,
  roleStrategy,
} from './cluster/rbac'
import { runtimeClassStrategy } from './cluster/runtime-class'
import { approvalStrategy, signingRequestStrategy } from './cluster/signing-request'
import { mutatingWebhookStrategy, validatingWebhookStrategy } from './cluster/webhooks'
import {
  leaseStrategy,
  namespaceStrategy,
  nodeStrategy,
  replicationControllerStrategy,
} from './core/cluster'
import { configMapStrategy, secretStrategy, serviceAccountStrategy } from './core/configuration'
import { endpointSliceStrategy, endpointsStrategy } from './core/endpoints'
import { eventStrategy, newEventStrategy } from './core/events'
import {
  claimTemplateStrategy,
  deviceClassStrategy,
  resourceClaimStrategy,
} from './devices/strategies'
import {
  backendTlsPolicyStrategy,
  gatewayClassStrategy,
  gatewayStrategy,
  grpcRouteStrategy,
  httpRouteStrategy,
  referenceGrantStrategy,
} from './gateway/strategies'
import { ipAddressStrategy, serviceCidrStrategy } from './networking/addresses'
import {
  ingressClassStrategy,
  ingressStrategy,
  networkPolicyStrategy,
} from './networking/strategies'
import { podStrategy } from './pod/strategy'
import { ephemeralContainersStrategy, resizeStrategy } from './pod/subresources'
import { autoscalerStrategy } from './policy/autoscaler'
import {
  disruptionBudgetStrategy,
  limitRangeStrategy,
  podTemplateStrategy,
  priorityClassStrategy,
  resourceQuotaStrategy,
} from './policy/quotas'
import { serviceStrategy } from './service/strategy'
import {
  csiNodeStrategy,
  storageCapacityStrategy,
  volumeAttachmentStrategy,
  volumeAttributesClassStrategy,
} from './storage/drivers'
import {
  claimStrategy,
  csiDriverStrategy,
  storageClassStrategy,
  volumeStrategy,
} from './storage/strategies'
import { type KindStrategy, strategyMap, strategyOf } from './strategy'

/** The strategy of each resource that has its own, by `group/resource`. */
const STRATEGIES = strategyMap({
  '/pods': podStrategy,
  '/namespaces': namespaceStrategy,
  '/nodes': nodeStrategy,
  '/configmaps': configMapStrategy,
  '/secrets': secretStrategy,
  '/serviceaccounts': serviceAccountStrategy,
  '/replicationcontrollers': replicationControllerStrategy,
  '/events': eventStrategy,
  '/services': serviceStrategy,
  '/endpoints': endpointsStrategy,
  '/persistentvolumeclaims': claimStrategy,
  '/persistentvolumes': volumeStrategy,
  '/resourcequotas': resourceQuotaStrategy,
  '/limitranges': limitRangeStrategy,
  '/podtemplates': podTemplateStrategy,
  'admissionregistration.k8s.io/validatingwebhookconfigurations': validatingWebhookStrategy,
  'admissionregistration.k8s.io/mutatingwebhookconfigurations': mutatingWebhookStrategy,
  'admissionregistration.k8s.io/validatingadmissionpolicies': validatingPolicyStrategy,
  'admissionregistration.k8s.io/validatingadmissionpolicybindings': validatingPolicyBindingStrategy,
  'admissionregistration.k8s.io/mutatingadmissionpolicies': mutatingPolicyStrategy,
  'admissionregistration.k8s.io/mutatingadmissionpolicybindings': mutatingPolicyBindingStrategy,
  'apiregistration.k8s.io/apiservices': apiServiceStrategy,
  'apps/daemonsets': daemonSetStrategy,
  'apps/controllerrevisions': controllerRevisionStrategy,
  'apps/deployments': deploymentStrategy,
  'apps/replicasets': replicaSetStrategy,
  'apps/statefulsets': statefulSetStrategy,
  'autoscaling/horizontalpodautoscalers': autoscalerStrategy,
  'batch/jobs': jobStrategy,
  'batch/cronjobs': cronJobStrategy,
  'certificates.k8s.io/certificatesigningrequests': signingRequestStrategy,
  'coordination.k8s.io/leases': leaseStrategy,
  'discovery.k8s.io/endpointslices': endpointSliceStrategy,
  'events.k8s.io/events': newEventStrategy,
  'flowcontrol.apiserver.k8s.io/flowschemas': flowSchemaStrategy,
  'flowcontrol.apiserver.k8s.io/prioritylevelconfigurations': priorityLevelStrategy,
  'gateway.networking.k8s.io/gatewayclasses': gatewayClassStrategy,
  'gateway.networking.k8s.io/gateways': gatewayStrategy,
  'gateway.networking.k8s.io/httproutes': httpRouteStrategy,
  'gateway.networking.k8s.io/grpcroutes': grpcRouteStrategy,
  'gateway.networking.k8s.io/backendtlspolicies': backendTlsPolicyStrategy,
  'gateway.networking.k8s.io/referencegrants': referenceGrantStrategy,
  'networking.k8s.io/ingresses': ingressStrategy,
  'networking.k8s.io/ingressclasses': ingressClassStrategy,
  'networking.k8s.io/networkpolicies': networkPolicyStrategy,
  'networking.k8s.io/ipaddresses': ipAddressStrategy,
  'networking.k8s.io/servicecidrs': serviceCidrStrategy,
  'node.k8s.io/runtimeclasses': runtimeClassStrategy,
  'policy/poddisruptionbudgets': disruptionBudgetStrategy,
  'rbac.authorization.k8s.io/roles': roleStrategy,
  'rbac.authorization.k8s.io/clusterroles': clusterRoleStrategy,
  'rbac.authorization.k8s.io/rolebindings': roleBindingStrategy,
  'rbac.authorization.k8s.io/clusterrolebindings': clusterRoleBindingStrategy,
  'resource.k8s.io/resourceclaims': resourceClaimStrategy,
  'resource.k8s.io/resourceclaimtemplates': claimTemplateStrategy,
  'resource.k8s.io/deviceclasses': deviceClassStrategy,
  'scheduling.k8s.io/priorityclasses': priorityClassStrategy,
  'storage.k8s.io/storageclasses': storageClassStrategy,
  'storage.k8s.io/csidrivers': csiDriverStrategy,
  'storage.k8s.io/csinodes': csiNodeStrategy,
  'storage.k8s.io/csistoragecapacities': storageCapacityStrategy,
  'storage.k8s.io/volumeattachments': volumeAttachmentStrategy,
  'storage.k8s.io/volumeattributesclasses': volumeAttributesClassStrategy,
})

const generic = {
  namespaced: strategyOf<KubeObject>({ hasGeneration: true, hasStatus: true }),
  cluster: strategyOf<KubeObject>({ hasGeneration: true, hasStatus: true, namespaced: false }),
}

/**
 * Returns a resource's strategy. A resource without its own gets the generic strategy, which
 * validates metadata, ignores status in writes to the main resource, and tracks the generation.
 */
export function strategyFor(group: string, resource: string, namespaced = true): KindStrategy {
  const specific = STRATEGIES.get(`${group}/${resource}`)
  return specific ?? (namespaced ? generic.namespaced : generic.cluster)
}

/** The strategies of the subresources, other than `status`, that update part of an object. */
const SUBRESOURCE_STRATEGIES = strategyMap({
  'certificatesigningrequests/approval': approvalStrategy,
  'pods/ephemeralcontainers': ephemeralContainersStrategy,
  'pods/resize': resizeStrategy,
})

/** Returns the strategy of a `resource/subresource`. Undefined if it has none of its own. */
export function subresourceStrategy(key: string): KindStrategy | undefined {
  return SUBRESOURCE_STRATEGIES.get(key)
}
