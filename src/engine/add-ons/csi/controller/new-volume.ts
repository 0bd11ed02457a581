// The PersistentVolume of a new disk: the end of external-provisioner's `Provision`.
import type { PersistentVolumeClaim } from '../../../api/generated/core-v1'
import type { StorageClass } from '../../../api/generated/storage-v1'
import { formatQuantity, quantityOf } from '../../../api/machinery/quantity'
import { storageAnnotations } from '../../../api/storage/claims'
import type { StorageDriver } from '../../../lab/spec/storage-driver'
import type { BackendDisk } from '../backend/api'

/** Keeps a PersistentVolume until its disk is deleted. */
export const provisionerFinalizer = 'external-provisioner.volume.kubernetes.io/finalizer'

export const volumeNameOf = ({ metadata }: PersistentVolumeClaim): string => `pvc-${metadata.uid}`

export const formatBytes = (bytes: number): string => formatQuantity(quantityOf(bytes, 'BinarySI'))

interface NewVolume {
  readonly driver: StorageDriver
  readonly storageClass: StorageClass
  readonly disk: BackendDisk
  /** Identifies the run of the provisioner that created the disk. */
  readonly provisionerId: string
}

export function newVolume(
  claim: PersistentVolumeClaim,
  { driver, storageClass, disk, provisionerId }: NewVolume,
): object {
  const { namespace, name, uid, resourceVersion } = claim.metadata
  const { reclaimPolicy, mountOptions } = storageClass
  const inZone = { key: driver.zoneKey, operator: 'In', values: [disk.zone] }
  const nodeAffinity = { required: { nodeSelectorTerms: [{ matchExpressions: [inZone] }] } }
  return {
    metadata: {
      name: volumeNameOf(claim),
      annotations: {
        [storageAnnotations.provisionedBy]: driver.name,
        'volume.kubernetes.io/provisioner-deletion-secret-name': '',
        'volume.kubernetes.io/provisioner-deletion-secret-namespace': '',
      },
      finalizers: [provisionerFinalizer],
    },
    spec: {
      accessModes: claim.spec.accessModes,
      capacity: { storage: formatBytes(disk.sizeBytes) },
      claimRef: {
        apiVersion: 'v1',
        kind: 'PersistentVolumeClaim',
        namespace,
        name,
        uid,
        resourceVersion,
      },
      csi: {
        driver: driver.name,
        volumeHandle: disk.id,
        fsType: fsTypeOf(storageClass),
        volumeAttributes: { 'storage.kubernetes.io/csiProvisionerIdentity': provisionerId },
      },
      ...(mountOptions ? { mountOptions } : {}),
      ...(disk.zone === undefined ? {} : { nodeAffinity }),
      persistentVolumeReclaimPolicy: reclaimPolicy,
      storageClassName: storageClass.metadata.name,
      volumeMode: claim.spec.volumeMode,
    },
  }
}

function fsTypeOf({ parameters = {} }: StorageClass): string {
  const isFsType = (key: string) => key === 'csi.storage.k8s.io/fstype' || /^fstype$/i.test(key)
  return Object.entries(parameters).find(([key]) => isFsType(key))?.[1] || 'ext4'
}
