// Which workload each pod belongs to.
import type { OwnerReference } from '#engine/api/generated/meta-v1'
import { controllerOf, type KubeObject } from '#engine/api/object'
import { typeOf } from '#engine/explain/references/object-type'
import { nameOf, type ObjectIdentifier } from './node-id'

export type ObjectsByUid = ReadonlyMap<string | undefined, KubeObject>

/** Returns a pod's controller. Undefined for a pod with its own node, such as a static pod. */
export function podController(pod: KubeObject): OwnerReference | undefined {
  const owner = controllerOf(pod)
  return owner?.kind === 'Node' || owner?.kind === 'Pod' ? undefined : owner
}

/** Returns the workload in which a ReplicaSet or a Job is a row. Undefined if it isn't a row. */
export function rowOwnerOf(object: KubeObject, byUid: ObjectsByUid): KubeObject | undefined {
  const reference = controllerOf(object)
  const owner = reference && byUid.get(reference.uid)
  if (!owner) return undefined
  const [type, ownerType] = [typeOf(object), typeOf(owner)]
  if (type === 'Job') return ownerType === 'CronJob' ? owner : undefined
  const hasRevisions = ownerType === 'Deployment' || ownerType.includes('.')
  return type === 'ReplicaSet' && hasRevisions ? owner : undefined
}

/** Returns the object whose node shows `object`. A pod's may be deleted or not loaded. */
export function hostOf(object: KubeObject, byUid: ObjectsByUid): ObjectIdentifier {
  const reference = typeOf(object) === 'Pod' ? podController(object) : undefined
  if (!reference) return nameOf(rowOwnerOf(object, byUid) ?? object)
  const owner = byUid.get(reference.uid)
  if (owner) return nameOf(rowOwnerOf(owner, byUid) ?? owner)
  return { ...nameOf(object), type: typeOf(reference), name: reference.name }
}
