import type { Node } from '../../generated/core-v1'
import type { KubeObject } from '../../object'

const NOT_READY_TAINT = { key: 'node.kubernetes.io/not-ready', effect: 'NoSchedule' }

/**
 * The TaintNodesByCondition admission plugin: a new Node gets the not-ready taint, so that no pods
 * are scheduled to it before it reports Ready.
 */
export function withNotReadyTaint(node: Node): Node {
  const taints = node.spec?.taints ?? []
  const { key, effect } = NOT_READY_TAINT
  if (taints.some((taint) => taint.key === key && taint.effect === effect)) return node
  return { ...node, spec: { ...node.spec, taints: [...taints, NOT_READY_TAINT] } }
}

/**
 * The StorageObjectInUseProtection admission plugin: adds the finalizer that delays the deletion of
 * a storage object while it is in use.
 */
export function withProtectionFinalizer(object: KubeObject, finalizer: string): KubeObject {
  const finalizers = object.metadata?.finalizers ?? []
  if (finalizers.includes(finalizer)) return object
  return { ...object, metadata: { ...object.metadata, finalizers: [...finalizers, finalizer] } }
}
