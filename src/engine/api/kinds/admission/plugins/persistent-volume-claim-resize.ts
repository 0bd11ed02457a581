import type { PersistentVolumeClaim } from '../../../generated/core-v1'
import { PERSISTENTVOLUMECLAIMS, STORAGECLASSES } from '../../../resources'
import { classNameOf, requestedBytes } from '../../../storage/claims'
import { isUpdateOf } from '../attributes'
import { type AdmissionPlugin, allowed, forbid } from '../plugin'

/**
 * Lets a claim request more storage only if its class has `allowVolumeExpansion`
 * (`plugin/pkg/admission/storage/persistentvolume/resize`).
 */
export const persistentVolumeClaimResize: AdmissionPlugin = {
  name: 'PersistentVolumeClaimResize',
  templateReuse: 'always',
  handles: (target) => isUpdateOf(target, PERSISTENTVOLUMECLAIMS),
  validate(attributes, context) {
    const claim = attributes.object as PersistentVolumeClaim
    const old = attributes.oldObject as PersistentVolumeClaim
    if (requestedBytes(claim) <= requestedBytes(old)) return allowed
    if (old.status?.phase !== 'Bound') {
      return forbid(attributes, 'Only bound persistent volume claims can be expanded')
    }
    const name = classNameOf(claim)
    const storageClass = context.get(STORAGECLASSES, '', name)
    if (name === classNameOf(old) && storageClass?.allowVolumeExpansion) return allowed
    return forbid(
      attributes,
      'only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize',
    )
  },
}
