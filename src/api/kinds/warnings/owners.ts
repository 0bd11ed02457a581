import type { OwnerReference } from '../../generated/meta-v1'
import { semanticEqual } from '../../machinery/semantic-equal'
import type { KubeObject } from '../../object'

/**
 * Removes duplicate owner references and adds a warning that lists their UIDs (kube-apiserver's
 * `dedupOwnerReferencesAndAddWarning`).
 */
export function withOwnersOnce(object: KubeObject, warnings: string[]): KubeObject {
  const references = object.metadata?.ownerReferences ?? []
  if (references.length < 2) return object
  const kept: OwnerReference[] = []
  const repeated: string[] = []
  for (const reference of references) {
    if (kept.some((other) => semanticEqual(other, reference))) repeated.push(reference.uid)
    else kept.push(reference)
  }
  if (repeated.length === 0) return object
  const news =
    'API server dedups owner references in 1.20+, and may reject such requests as early as 1.24'
  warnings.push(
    `.metadata.ownerReferences contains duplicate entries; ${news}; please fix your requests; duplicate UID(s) observed: ${repeated.join(', ')}`,
  )
  return { ...object, metadata: { ...object.metadata, ownerReferences: kept } }
}
