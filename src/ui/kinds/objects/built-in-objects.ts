import type { KubeObject } from '#engine/api/object'
import { customKindFor } from '../../session/objects/object-path'
import { isSystemNamespace } from './system-namespaces'

/**
 * The field managers of the components that install a cluster's roles and webhooks. A bootstrap role
 * gets `before-first-apply` when rules are first aggregated into it.
 */
const INSTALLERS =
  /^(kubeadm|minikube|kube-apiserver|kube-controller-manager|clusterrole-aggregation|before-first-apply)/

/** The add-ons that courses install by hand, into one of the system's namespaces. */
const ADD_ONS = /^(ingress-nginx|metrics-server|metallb)$/

/** Returns whether the cluster created an object for itself, such as `kube-root-ca.crt`. */
export function isBuiltInObject(object: KubeObject): boolean {
  const { name, namespace, labels = {}, managedFields = [] } = object.metadata
  if (namespace || customKindFor(object)) {
    const ownName = { ConfigMap: 'kube-root-ca.crt', ServiceAccount: 'default' }[object.kind ?? '']
    return isSystemNamespace(namespace) || name === ownName
  }
  if (object.kind === 'Namespace') return name === 'default' || isSystemNamespace(name)
  if (object.kind === 'PriorityClass') return name.startsWith('system-')
  if (name.endsWith('.gateway.networking.k8s.io')) return true
  if (ADD_ONS.test(labels['app.kubernetes.io/name'] ?? labels['k8s-app'] ?? labels.app ?? ''))
    return true
  return managedFields.every(({ manager = '' }) => INSTALLERS.test(manager))
}
