// The parts that the manifests of several add-ons share.
import type { ResourceRef } from '../../api/object'
import { NAMESPACES, SERVICEACCOUNTS } from '../../api/resources'
import type { ClusterSpec } from '../../lab/spec/spec'

/** The objects of an add-on, each with its API resource, in creation order. */
export type Manifests = readonly (readonly [ResourceRef, object])[]

/** The manifests of a namespace and of a service account with the same name. */
export function namespaceWithAccount(name: string): Manifests {
  return [
    [NAMESPACES, { metadata: { name } }],
    [SERVICEACCOUNTS, { metadata: { name, namespace: name } }],
  ]
}

const controlPlane = 'node-role.kubernetes.io/control-plane'
export const masterToleration = { key: controlPlane, operator: 'Exists', effect: 'NoSchedule' }

/** Tolerations with which a pod is evicted from a lost node after 30 seconds. */
const briefTolerations = ['not-ready', 'unreachable'].map((taint) => ({
  key: `node.kubernetes.io/${taint}`,
  operator: 'Exists',
  effect: 'NoExecute',
  tolerationSeconds: 30,
}))

/**
 * The pod spec fields that schedule an add-on which serves no requests. The pod runs on a master,
 * which leaves the workers' capacity to the user, or on a worker if the control plane is hosted.
 */
export function addOnPodSpec(serviceAccountName: string, hosted: boolean) {
  return {
    serviceAccountName,
    priorityClassName: 'system-cluster-critical',
    ...(hosted ? {} : { nodeSelector: { [controlPlane]: '' } }),
    tolerations: [masterToleration, ...briefTolerations],
  }
}

/** The topology spread constraints that prefer a node of its own for each pod of a Deployment. */
export const spreadOverNodes = (matchLabels: object): readonly object[] => [
  {
    maxSkew: 1,
    topologyKey: 'kubernetes.io/hostname',
    whenUnsatisfiable: 'ScheduleAnyway',
    labelSelector: { matchLabels },
    matchLabelKeys: ['pod-template-hash'],
  },
]

/** The number of pods of each proxy, so that it survives the loss of any one machine. */
export const proxyReplicas = 2

/** Whether proxies run on workers: always, except in a cluster that starts with only masters. */
export const hasProxiesOnWorkers = ({ hosted, workers }: ClusterSpec): boolean =>
  hosted || workers > 0

/**
 * The pod spec fields that schedule a proxy for the user's requests, which must not depend on the
 * masters. The spread is only preferred, so that a single worker runs both replicas.
 */
export function proxyPodSpec(serviceAccountName: string, matchLabels: object, spec: ClusterSpec) {
  return {
    serviceAccountName,
    priorityClassName: 'system-cluster-critical',
    tolerations: [...(hasProxiesOnWorkers(spec) ? [] : [masterToleration]), ...briefTolerations],
    topologySpreadConstraints: spreadOverNodes(matchLabels),
  }
}
