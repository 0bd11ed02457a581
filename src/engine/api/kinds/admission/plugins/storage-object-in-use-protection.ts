import type { KubeObject } from '../../../object'
import {
  PERSISTENTVOLUMECLAIMS,
  PERSISTENTVOLUMES,
  VOLUMEATTRIBUTESCLASSES,
} from '../../../resources'
import { type AdmissionTarget, isCreateOf } from '../attributes'
import { type AdmissionPlugin, allowed, mutated } from '../plugin'

function finalizerFor(target: AdmissionTarget): string | undefined {
  if (isCreateOf(target, PERSISTENTVOLUMECLAIMS)) return 'kubernetes.io/pvc-protection'
  if (isCreateOf(target, PERSISTENTVOLUMES)) return 'kubernetes.io/pv-protection'
  return isCreateOf(target, VOLUMEATTRIBUTESCLASSES) ? 'kubernetes.io/vac-protection' : undefined
}

/**
 * Adds the finalizer that delays the deletion of a storage object while it is in use
 * (`plugin/pkg/admission/storage/storageobjectinuseprotection`).
 */
export const storageObjectInUseProtection: AdmissionPlugin = {
  name: 'StorageObjectInUseProtection',
  templateReuse: 'always',
  handles: (target) => finalizerFor(target) !== undefined,
  mutate(attributes) {
    const object = attributes.object as KubeObject
    const finalizer = finalizerFor(attributes) as string
    const { finalizers = [] } = object.metadata
    if (finalizers.includes(finalizer)) return allowed
    const metadata = { ...object.metadata, finalizers: [...finalizers, finalizer] }
    return mutated({ ...object, metadata })
  },
}
