import type { Term } from './term.ts'

export const storage: readonly Term[] = [
  {
    name: 'volume',
    otherNames: [],
    definition:
      "A volume is storage that a pod's containers can mount, such as a disk or a ConfigMap's files. " +
      "It survives a container's restart, but only some types, such as a claim, outlive the pod.",
    example: 'claim-or-empty-dir',
  },
  {
    name: 'emptyDir',
    otherNames: ['empty dir', 'emptyDir volume'],
    definition:
      "An emptyDir is a volume that starts empty, and that a pod's containers can share. " +
      "It survives a container's restart, and is deleted with the pod.",
    example: 'shared-files',
  },
  {
    name: 'PersistentVolumeClaim',
    otherNames: ['pvc', 'claim', 'volume claim', 'persistent volume claim'],
    definition:
      'A PersistentVolumeClaim, or claim, asks for a disk that pods can mount. ' +
      "It's bound to a PersistentVolume, whose files are still there when a pod is replaced.",
    example: 'claim-or-empty-dir',
  },
  {
    name: 'PersistentVolume',
    otherNames: ['pv', 'persistent volume'],
    definition:
      'A PersistentVolume is a disk that outlives pods, like a volume in Docker. ' +
      "Pods use it through a claim, and its reclaim policy decides whether it's deleted with that claim.",
    example: 'claim-or-empty-dir',
  },
  {
    name: 'StorageClass',
    otherNames: ['sc', 'storage class'],
    definition:
      'A StorageClass describes a type of disk, and names the driver that creates it for a claim. ' +
      'A claim that names no class gets the default one, if the cluster has a default.',
    example: 'pending-claim',
  },
  {
    name: 'VolumeAttachment',
    otherNames: ['volume attachment'],
    definition:
      'A VolumeAttachment asks a storage driver to attach a disk to a machine. ' +
      'Kubernetes creates it when a pod on that machine needs the disk.',
  },
  {
    name: 'VolumeAttributesClass',
    otherNames: ['vac', 'volume attributes class'],
    definition:
      'A VolumeAttributesClass has settings, such as speed, that can change on an existing disk. ' +
      'You change them by naming another class in the claim, if the driver supports that.',
  },
  {
    name: 'CSIDriver',
    otherNames: ['CSI driver'],
    definition:
      'A CSIDriver declares a storage driver, and whether its disks must be attached to machines. ' +
      'CSI is the Container Storage Interface, through which Kubernetes calls such drivers.',
  },
  {
    name: 'CSINode',
    otherNames: ['CSI node'],
    definition:
      'A CSINode lists the storage drivers of one machine. ' +
      'The kubelet adds a driver to it when that driver registers.',
  },
]
