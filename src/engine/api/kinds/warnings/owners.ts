import type { OwnerReference } from '../../generated/meta-v1'
import { semanticEqual } from '../../machinery/semantic-equal'
import type { KubeObject } from '../../object'

/**
 * Removes duplicate owner references and adds a warning that lists their UIDs (kube-apiserver's
 * `dedupOwnerReferencesAndAddWarning`).
 */
export function dedupOwnerReferences(object: KubeObject, warnings: string[]): KubeObject {
  const references = object.metadata?.ownerReferences ?? []
  if (references.length < 2) return object
  const unique: OwnerReference[] = []
  const duplicateUids: string[] = []
  for (const reference of references) {
    if (unique.some((other) => semanticEqual(other, reference))) duplicateUids.push(reference.uid)
    else unique.push(reference)
  }
  if (duplicateUids.length === 0) return object
  const notice =
    'API server dedups owner references in 1.20+, and may reject such requests as early as 1.24'
  warnings.push(
    `.metadata.ownerReferences contains duplicate entries; ${notice}; please fix your requests; duplicate UID(s) observed: ${duplicateUids.join(', ')}`,
  )
  return { ...object, metadata: { ...object.metadata, ownerReferences: unique } }
}
