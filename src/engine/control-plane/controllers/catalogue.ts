import { bootstrapSigner, tokenCleaner } from './bootstrap/controller'
import { certificateApprovingController } from './certificate-approving/controller'
import { certificateCleanerController } from './certificate-cleaner/controller'
import { certificateSigningController } from './certificate-signing/controller'
import { clusterRoleAggregationController } from './clusterrole-aggregation/controller'
import type { Controller } from './context'
import { daemonSetController } from './daemonset/controller'
import { deploymentController } from './deployment/controller'
import { disruptionController } from './disruption/controller'
import { endpointsController } from './endpoints/controller'
import { endpointSliceController } from './endpointslice/controller'
import { endpointSliceMirroringController } from './endpointslice-mirroring/controller'
import { garbageCollector } from './garbage-collector/controller'
import {
  cronJobController,
  jobController,
  podAutoscalerController,
  statefulSetController,
  volumeControllers,
} from './lazy-controllers'
import { namespaceController } from './namespace/controller'
import { nodeIpamController } from './node-ipam/controller'
import { nodeLifecycleController } from './node-lifecycle/controller'
import { podGcController } from './pod-gc/controller'
import { policyStatusController } from './policy-status/controller'
import { replicaSetController, replicationController } from './replicaset/controller'
import { resourceClaimController } from './resource-claim/controller'
import { resourceQuotaController } from './resource-quota/controller'
import { rootCaPublisher } from './root-ca/controller'
import { serviceCidrController } from './service-cidr/controller'
import { serviceAccountController } from './serviceaccount/controller'
import { serviceAccountTokenController } from './serviceaccount-token/controller'
import {
  attributesClassProtectionController,
  claimProtectionController,
  volumeProtectionController,
} from './storage-protection/controller'
import { taintEvictionController } from './taint-eviction/controller'
import { ttlController } from './ttl/controller'
import { ttlAfterFinishedController } from './ttl-after-finished/controller'

/**
 * The controllers that kube-controller-manager runs, in start order. Upstream's
 * `NewControllerDescriptors`.
 */
export const controllers: readonly Controller[] = [
  serviceAccountTokenController,
  serviceAccountController,
  rootCaPublisher,
  namespaceController,
  nodeIpamController,
  nodeLifecycleController,
  taintEvictionController,
  ttlController,
  clusterRoleAggregationController,
  certificateSigningController,
  certificateApprovingController,
  bootstrapSigner,
  tokenCleaner,
  certificateCleanerController,
  endpointsController,
  endpointSliceController,
  endpointSliceMirroringController,
  replicationController,
  replicaSetController,
  deploymentController,
  daemonSetController,
  statefulSetController,
  jobController,
  cronJobController,
  ttlAfterFinishedController,
  ...volumeControllers,
  resourceClaimController,
  claimProtectionController,
  volumeProtectionController,
  attributesClassProtectionController,
  disruptionController,
  podAutoscalerController,
  podGcController,
  policyStatusController,
  serviceCidrController,
  resourceQuotaController,
  garbageCollector,
]
