// Follows a pod's volume to its source: `createVolumeSpec` of the kubelet's
// `desiredStateOfWorldPopulator`.
import type { PersistentVolume, Pod, Volume } from '../../../api/generated/core-v1'
import { PERSISTENTVOLUMECLAIMS, PERSISTENTVOLUMES } from '../../../api/resources'
import { claimNameOf, ephemeralOwnerError } from '../../../api/storage/claims'
import type { ApiClient } from '../../../client/api-client'
import type { Task } from '../../../sim/task'
import { allContainersOf } from '../volumes/managed-volumes'

export interface VolumeSpec {
  /** The name of the PersistentVolume, or that of an inline volume in its pod. */
  readonly name: string
  /** The volume as the pod's spec lists it. */
  readonly volume: Volume
  /** Undefined for an inline volume. */
  readonly persistentVolume?: PersistentVolume
  readonly readOnly: boolean
}

/** Returns the source of a pod's volume, or the reason why it has none yet. */
export function* resolveVolume(
  client: ApiClient,
  pod: Pod,
  volume: Volume,
): Task<VolumeSpec | string> {
  const claimName = claimNameOf(pod, volume)
  if (claimName === undefined) {
    return { name: volume.name, volume, readOnly: volume.nfs?.readOnly ?? false }
  }
  const { namespace } = pod.metadata
  const prefix = `error processing PVC ${namespace}/${claimName}`
  const found = yield* client.get(PERSISTENTVOLUMECLAIMS, { namespace, name: claimName })
  if (!found.ok) return `${prefix}: failed to fetch PVC from API server: ${found.error.message}`
  const claim = found.value
  const { deletionTimestamp, finalizers, uid } = claim.metadata
  if (deletionTimestamp && !finalizers?.includes('kubernetes.io/pvc-protection')) {
    return `${prefix}: PVC is being deleted`
  }
  const name = claim.spec.volumeName
  if (claim.status?.phase !== 'Bound' || !name) return `${prefix}: PVC is not bound`
  const ownerError = volume.ephemeral && ephemeralOwnerError(pod, claim)
  if (ownerError) return ownerError
  const bound = yield* client.get(PERSISTENTVOLUMES, { name })
  if (!bound.ok)
    return `${prefix}: failed to fetch PV ${name} from API server: ${bound.error.message}`
  const persistentVolume = bound.value
  const bindingError = checkClaimRef(persistentVolume, uid)
  if (bindingError) return `${prefix}: ${bindingError}`
  const { csi, nfs } = persistentVolume.spec
  const readOnly = Boolean(volume.persistentVolumeClaim?.readOnly || csi?.readOnly || nfs?.readOnly)
  const modeError = checkVolumeMode(pod, volume.name, persistentVolume)
  return modeError ?? { name, volume, persistentVolume, readOnly }
}

function checkClaimRef({ metadata, spec }: PersistentVolume, claimUid = ''): string | undefined {
  const found = `found PV object ${metadata.name} but`
  if (!spec.claimRef) {
    return `${found} it has a nil pv.Spec.ClaimRef indicating it is not yet bound to the claim`
  }
  if (spec.claimRef.uid === claimUid) return undefined
  return `${found} its pv.Spec.ClaimRef.UID ${spec.claimRef.uid} does not point to claim.UID ${claimUid}`
}

/** Checks that containers mount a volume with a file system, and use a raw one as a device. */
function checkVolumeMode(pod: Pod, name: string, { spec }: PersistentVolume): string | undefined {
  const mode = spec.volumeMode ?? 'Filesystem'
  const wrongField = mode === 'Block' ? 'volumeMounts' : 'volumeDevices'
  const isMisused = allContainersOf(pod).some((container) =>
    container[wrongField]?.some((use) => use.name === name),
  )
  if (!isMisused) return undefined
  return `volume ${name} has volumeMode ${mode}, but is specified in ${wrongField}`
}
