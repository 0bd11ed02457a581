import {
  CSIDRIVERS,
  DAEMONSETS,
  DEPLOYMENTS,
  SERVICEACCOUNTS,
  STORAGECLASSES,
} from '../../api/resources'
import type { ClusterSpec } from '../../lab/spec/spec'
import { driverWorkloads, storageDriverOf } from '../../lab/spec/storage-driver'
import { account, boundRole, read, rule } from './rbac-manifests'
import { type Manifests, proxyPodSpec, proxyReplicas } from './shared-manifests'

const { namespace, controller, node } = driverWorkloads

export const csiDriverRepository = 'docker.io/kubarium/csi-disk-driver'
export const csiDriverImage = `${csiDriverRepository}:v1.0.0`

const leases = 'coordination.k8s.io: leases'
const subjects = [account(namespace, controller)]

/** The permissions of external-provisioner, external-attacher and external-resizer. */
const roles: Manifests = [
  ...boundRole({ name: controller }, subjects, [
    rule(`${read} create patch delete`, 'persistentvolumes'),
    rule(`${read} update`, 'persistentvolumeclaims'),
    rule('patch', 'persistentvolumeclaims/status'),
    rule(read, 'nodes'),
    rule('create update patch', 'events'),
    rule(read, 'storage.k8s.io: storageclasses csinodes'),
    rule(`${read} patch`, 'storage.k8s.io: volumeattachments'),
    rule('patch', 'storage.k8s.io: volumeattachments/status'),
  ]),
  ...boundRole({ name: controller, namespace }, subjects, [
    rule('create', leases),
    rule('get update', leases, controller),
  ]),
]

const container = (mode: string) => ({
  name: 'csi-driver',
  image: csiDriverImage,
  imagePullPolicy: 'IfNotPresent',
  args: [mode],
})

function workload(name: string, template: { metadata?: object; spec: object }, more: object) {
  const labels = { app: name }
  return {
    metadata: { name, namespace, labels },
    spec: {
      selector: { matchLabels: labels },
      template: { ...template, metadata: { labels, ...template.metadata } },
      ...more,
    },
  }
}

function controllerDeployment(spec: ClusterSpec): object {
  // The cluster autoscaler would otherwise keep every worker that has a pod in kube-system.
  const annotations = { 'cluster-autoscaler.kubernetes.io/safe-to-evict': 'true' }
  const pod = {
    ...proxyPodSpec(controller, { app: controller }, spec),
    containers: [container('controller')],
  }
  return workload(controller, { metadata: { annotations }, spec: pod }, { replicas: proxyReplicas })
}

/** The node plugin tolerates all taints, because a pod on any node may have a volume. */
function nodeDaemonSet({ provider }: ClusterSpec): object {
  const isInstance = {
    key: 'topology.kubernetes.io/region',
    operator: 'NotIn',
    values: ['on-prem'],
  }
  const required = { nodeSelectorTerms: [{ matchExpressions: [isInstance] }] }
  const affinity = { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: required } }
  const pod = {
    priorityClassName: 'system-node-critical',
    automountServiceAccountToken: false,
    hostNetwork: true,
    tolerations: [{ operator: 'Exists' }],
    ...(provider === 'cloud' ? { affinity } : {}),
    containers: [{ ...container('node'), securityContext: { privileged: true } }],
  }
  const updateStrategy = { rollingUpdate: { maxUnavailable: '10%' } }
  return workload(node, { spec: pod }, { updateStrategy })
}

function defaultClass(spec: ClusterSpec): object {
  const { name, className, zoneKey } = storageDriverOf(spec)
  // Keeps the scheduler from choosing one of the user's own workers, to which no disk attaches.
  const allowedTopologies = [{ matchLabelExpressions: [{ key: zoneKey, values: spec.zones }] }]
  return {
    metadata: {
      name: className,
      annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' },
    },
    provisioner: name,
    reclaimPolicy: 'Delete',
    volumeBindingMode: 'WaitForFirstConsumer',
    allowVolumeExpansion: true,
    ...(zoneKey && spec.ownWorkers > 0 ? { allowedTopologies } : {}),
  }
}

/** The manifests of the CSI driver and its default StorageClass. */
export function csiDriverAddOn(spec: ClusterSpec): Manifests {
  const driver = {
    metadata: { name: storageDriverOf(spec).name },
    spec: { attachRequired: true, podInfoOnMount: false, fsGroupPolicy: 'File' },
  }
  return [
    [CSIDRIVERS, driver],
    [STORAGECLASSES, defaultClass(spec)],
    [SERVICEACCOUNTS, { metadata: { name: controller, namespace } }],
    ...roles,
    [DAEMONSETS, nodeDaemonSet(spec)],
    [DEPLOYMENTS, controllerDeployment(spec)],
  ]
}
