// The parts that the manifests of several add-ons share.
import type { PolicyRule } from '../../api/generated/rbac-v1'
import type { ResourceRef } from '../../api/object'
import { CLUSTERROLEBINDINGS, CLUSTERROLES, NAMESPACES, SERVICEACCOUNTS } from '../../api/resources'

/** The objects of an add-on, each with its API resource, in creation order. */
export type Manifests = readonly (readonly [ResourceRef, object])[]

/**
 * The manifests of a namespace, a service account, a ClusterRole with `rules` and its binding, all
 * called `name`.
 */
export function rbacManifests(name: string, rules: readonly PolicyRule[]): Manifests {
  const apiGroup = 'rbac.authorization.k8s.io'
  const metadata = { name }
  return [
    [NAMESPACES, { metadata }],
    [SERVICEACCOUNTS, { metadata: { name, namespace: name } }],
    [CLUSTERROLES, { metadata, rules }],
    [
      CLUSTERROLEBINDINGS,
      {
        metadata,
        roleRef: { apiGroup, kind: 'ClusterRole', name },
        subjects: [{ kind: 'ServiceAccount', name, namespace: name }],
      },
    ],
  ]
}

const controlPlane = 'node-role.kubernetes.io/control-plane'
const briefToleration = { operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 30 }

/**
 * The pod spec fields that schedule an add-on. The pod runs on a master, which leaves the workers'
 * capacity to the user, or on a worker if the control plane is hosted. It is evicted from a lost
 * node after 30 seconds.
 */
export function addOnPodSpec(serviceAccountName: string, hosted: boolean) {
  return {
    serviceAccountName,
    priorityClassName: 'system-cluster-critical',
    ...(hosted ? {} : { nodeSelector: { [controlPlane]: '' } }),
    tolerations: [
      { key: controlPlane, operator: 'Exists', effect: 'NoSchedule' },
      { key: 'node.kubernetes.io/not-ready', ...briefToleration },
      { key: 'node.kubernetes.io/unreachable', ...briefToleration },
    ],
  }
}
