// Table printers for storage kinds, after Kubernetes' `pkg/printers/internalversion`.
import type { PersistentVolume, PersistentVolumeClaim } from '../generated/core-v1'
import type {
  CSIDriver,
  CSINode,
  StorageClass,
  VolumeAttachment,
  VolumeAttributesClass,
} from '../generated/storage-v1'
import { classNameOf, formatAccessModes, isDefaultClass } from '../storage/claims'
import { AGE, age, flag, integer, NAME, NONE, type Printer, printer, text, wide } from './column'

const CLAIM = printer<PersistentVolumeClaim>(
  [
    NAME,
    text('Status', 'The phase of the claim.'),
    text('Volume', 'The volume that the claim is bound to.'),
    text('Capacity', 'The size of the volume.'),
    text('Access Modes', 'How the volume can be mounted.'),
    text('StorageClass', 'The class of storage asked for.'),
    text('VolumeAttributesClass', 'The class of volume attributes asked for.'),
    AGE,
    wide(text('VolumeMode', 'File system or block device.')),
  ],
  (claim, now) => {
    const isBound = Boolean(claim.spec?.volumeName)
    return [
      claim.metadata.name,
      claim.metadata.deletionTimestamp ? 'Terminating' : (claim.status?.phase ?? ''),
      claim.spec?.volumeName ?? '',
      isBound ? (claim.status?.capacity?.storage ?? '0') : '',
      isBound ? formatAccessModes(claim.status?.accessModes) : '',
      classNameOf(claim),
      claim.spec?.volumeAttributesClassName ?? '<unset>',
      age(claim, now),
      claim.spec?.volumeMode ?? '<unset>',
    ]
  },
)

const VOLUME = printer<PersistentVolume>(
  [
    NAME,
    text('Capacity', 'The size of the volume.'),
    text('Access Modes', 'How the volume can be mounted.'),
    text('Reclaim Policy', 'What becomes of the volume after its claim.'),
    text('Status', 'The phase of the volume.'),
    text('Claim', 'The claim that the volume is bound to.'),
    text('StorageClass', 'The class of storage.'),
    text('VolumeAttributesClass', 'The class of volume attributes.'),
    text('Reason', 'Why the volume is in its phase.'),
    AGE,
    wide(text('VolumeMode', 'File system or block device.')),
  ],
  (volume, now) => {
    const claim = volume.spec?.claimRef
    return [
      volume.metadata.name,
      volume.spec?.capacity?.storage ?? '0',
      formatAccessModes(volume.spec?.accessModes),
      volume.spec?.persistentVolumeReclaimPolicy ?? '',
      volume.metadata.deletionTimestamp ? 'Terminating' : (volume.status?.phase ?? ''),
      claim === undefined ? '' : `${claim.namespace ?? ''}/${claim.name ?? ''}`,
      classNameOf(volume),
      volume.spec?.volumeAttributesClassName ?? '<unset>',
      volume.status?.reason ?? '',
      age(volume, now),
      volume.spec?.volumeMode ?? '<unset>',
    ]
  },
)

const STORAGE_CLASS = printer<StorageClass>(
  [
    NAME,
    text('Provisioner', 'What makes the volumes.'),
    text('ReclaimPolicy', 'What becomes of volumes after their claim.'),
    text('VolumeBindingMode', 'When volumes are made and bound.'),
    text('AllowVolumeExpansion', 'Whether claims may grow.'),
    AGE,
  ],
  (storage, now) => {
    return [
      isDefaultClass(storage) ? `${storage.metadata.name} (default)` : storage.metadata.name,
      storage.provisioner,
      storage.reclaimPolicy ?? 'Delete',
      storage.volumeBindingMode ?? '<unset>',
      storage.allowVolumeExpansion ?? false,
      age(storage, now),
    ]
  },
)

const VOLUME_ATTACHMENT = printer<VolumeAttachment>(
  [
    NAME,
    { ...text('Attacher', 'The driver that attaches the volume.'), format: 'name' },
    text('PV', 'The volume.'),
    text('Node', 'The node that the volume is attached to.'),
    flag('Attached', 'Whether the volume is attached.'),
    AGE,
  ],
  (attachment, now) => [
    attachment.metadata.name,
    attachment.spec.attacher,
    attachment.spec.source.persistentVolumeName ?? '',
    attachment.spec.nodeName,
    attachment.status?.attached ?? false,
    age(attachment, now),
  ],
)

const VOLUME_ATTRIBUTES_CLASS = printer<VolumeAttributesClass>(
  [NAME, text('DriverName', 'The driver that knows the attributes.'), AGE],
  (attributes, now) => [attributes.metadata.name, attributes.driverName, age(attributes, now)],
)

const CSI_NODE = printer<CSINode>(
  [NAME, integer('Drivers', 'How many drivers run on the node.'), AGE],
  (node, now) => [node.metadata.name, (node.spec.drivers ?? []).length, age(node, now)],
)

const CSI_DRIVER = printer<CSIDriver>(
  [
    NAME,
    flag('AttachRequired', 'Whether volumes are attached before they are mounted.'),
    flag('PodInfoOnMount', 'Whether the driver is told about the pod.'),
    flag('StorageCapacity', 'Whether the scheduler looks at free capacity.'),
    text('TokenRequests', 'Audiences of the tokens that the driver gets.'),
    flag('RequiresRepublish', 'Whether mounts are renewed again and again.'),
    text('Modes', 'Persistent or ephemeral volumes.'),
    AGE,
  ],
  (driver, now) => {
    const { spec } = driver
    return [
      driver.metadata.name,
      spec.attachRequired ?? true,
      spec.podInfoOnMount ?? false,
      spec.storageCapacity ?? false,
      spec.tokenRequests?.map(({ audience }) => audience).join(',') ?? '<unset>',
      spec.requiresRepublish ?? false,
      (spec.volumeLifecycleModes ?? []).join(',') || NONE,
      age(driver, now),
    ]
  },
)

export const STORAGE_PRINTERS: { readonly [kind: string]: Printer } = {
  '/PersistentVolumeClaim': CLAIM,
  '/PersistentVolume': VOLUME,
  'storage.k8s.io/CSIDriver': CSI_DRIVER,
  'storage.k8s.io/CSINode': CSI_NODE,
  'storage.k8s.io/StorageClass': STORAGE_CLASS,
  'storage.k8s.io/VolumeAttachment': VOLUME_ATTACHMENT,
  'storage.k8s.io/VolumeAttributesClass': VOLUME_ATTRIBUTES_CLASS,
}
