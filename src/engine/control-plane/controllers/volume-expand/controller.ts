import type { PersistentVolumeClaim } from '../../../api/generated/core-v1'
import { PERSISTENTVOLUMECLAIMS } from '../../../api/resources'
import { providedBytes, requestedBytes } from '../../../api/storage/claims'
import type { ControllerContext } from '../context'

/**
 * Upstream's `ExpandController`. No in-tree plugin is left that it could expand a volume with, so
 * it only records that a claim waits for a CSI driver's external resizer.
 */
export function setUpVolumeExpansion(context: ControllerContext): () => void {
  const recorder = context.recorder(context.client('expand-controller'), 'volume_expand')
  const claims = context.informer(PERSISTENTVOLUMECLAIMS).store
  const report = (claim: PersistentVolumeClaim) => {
    if (claim.status?.phase !== 'Bound' || requestedBytes(claim) <= providedBytes(claim)) return
    const message = 'waiting for an external controller to expand this PVC'
    recorder.event(claim, 'Normal', 'ExternalExpanding', message)
  }
  const onUpdate = (claim: PersistentVolumeClaim, old: PersistentVolumeClaim) => {
    const hasGrown =
      requestedBytes(claim) > requestedBytes(old) || providedBytes(claim) > providedBytes(old)
    if (hasGrown) report(claim)
  }
  return () => claims.addHandler({ onAdd: report, onUpdate })
}
