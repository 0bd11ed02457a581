import type { PersistentVolumeClaim } from '../../../generated/core-v1'
import { PERSISTENTVOLUMECLAIMS, STORAGECLASSES } from '../../../resources'
import { defaultClassOf, needsDefaultClass } from '../../../storage/claims'
import { isCreateOf } from '../attributes'
import { type AdmissionPlugin, allowed, mutated } from '../plugin'

/**
 * Gives a claim that names no class the default StorageClass. If several classes are marked as
 * default, the newest wins (`plugin/pkg/admission/storage/storageclass/setdefault`).
 */
export const defaultStorageClass: AdmissionPlugin = {
  name: 'DefaultStorageClass',
  templateReuse: 'always',
  handles: (target) => isCreateOf(target, PERSISTENTVOLUMECLAIMS),
  mutate({ object }, context) {
    const claim = object as PersistentVolumeClaim
    if (!needsDefaultClass(claim)) return allowed
    const storageClassName = defaultClassOf(context.list(STORAGECLASSES))?.metadata.name
    if (storageClassName === undefined) return allowed
    const defaulted: PersistentVolumeClaim = { ...claim, spec: { ...claim.spec, storageClassName } }
    return mutated(defaulted)
  },
}
