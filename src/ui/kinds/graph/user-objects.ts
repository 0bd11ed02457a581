// Separates the user's objects from the cluster's own, mostly by their field managers.
import type { KubeObject } from '#engine/api/object'
import { typeOf } from '#engine/explain/references/object-type'
import { isBuiltInObject } from '../objects/built-in-objects'
import { LAST_APPLIED } from '../objects/last-applied'
import { isSystemNamespace } from '../objects/system-namespaces'
import { idOf } from './node-id'

const INSTALLERS = /^(kubeadm|minikube|kube-apiserver)/
const USER_CLIENTS = /^(kubectl|helm|kubarium)/
/** The kinds whose objects nearly always come from a controller. */
const GENERATED_TYPES = [
  'Endpoints',
  'EndpointSlice',
  'Lease',
  'CertificateSigningRequest',
  'FlowSchema',
  'PriorityLevelConfiguration',
]

function hasManager({ metadata }: KubeObject, pattern: RegExp): boolean {
  const entries = metadata.managedFields ?? []
  return entries.some(({ manager = '', subresource }) => !subresource && pattern.test(manager))
}

/** Whether an object is a controller's bookkeeping, to which no manifest refers. */
export function isGenerated(object: KubeObject): boolean {
  return GENERATED_TYPES.includes(typeOf(object)) && !hasManager(object, USER_CLIENTS)
}

export function isUserObject(object: KubeObject): boolean {
  const { name, annotations } = object.metadata
  if (annotations?.[LAST_APPLIED]) return true
  if (isGenerated(object) || hasManager(object, INSTALLERS)) return false
  if (idOf(object) === 'Service default/kubernetes') return false
  if (annotations?.['pv.kubernetes.io/provisioned-by']) return false
  const namespace = object.kind === 'Namespace' ? name : object.metadata.namespace
  return isSystemNamespace(namespace) ? hasManager(object, USER_CLIENTS) : !isBuiltInObject(object)
}
