// What differs among the drivers that the cluster's driver imitates. All behave the same way.
import { type ClusterSpec, type ManagedName, managedOf } from '../../lab/spec/spec'
import { hash32 } from '../../sim/random'

/** The facts from which a disk's id is derived. */
export interface DiskIdentity {
  readonly name: string
  readonly zone: string | undefined
  readonly region: string
}

export interface DriverFlavor {
  /** Returns a disk's id, which becomes the `volumeHandle` of its PersistentVolume. */
  diskId(disk: DiskIdentity): string
  /** Returns the error for a CSI access mode, such as `MULTI_NODE_MULTI_WRITER`. */
  formatAccessModeError(mode: string): string
  /** How many disks can be attached to a node. Undefined if there is no limit. */
  readonly volumesPerNode?: number
}

const hex = (salt: string, name: string) => hash32(`${salt} ${name}`).toString(16).padStart(8, '0')
const subscription = '00000000-0000-0000-0000-000000000000'

const onlyReadWriteOnce = (mode: string) =>
  `Volume capabilities ${mode} not supported. Only AccessModes[ReadWriteOnce] supported.`

const flavors: { readonly [name in ManagedName]: DriverFlavor } = {
  plain: {
    diskId: ({ name }) => `disk-${hex('a', name)}${hex('b', name)}`,
    formatAccessModeError: onlyReadWriteOnce,
  },
  gke: {
    diskId: ({ name, zone, region }) => `projects/kubarium/zones/${zone ?? region}/disks/${name}`,
    formatAccessModeError: (mode) =>
      mode === 'MULTI_NODE_MULTI_WRITER'
        ? 'VolumeCapabilities is invalid: specified multi writer with mount access type'
        : `VolumeCapabilities is invalid: ${mode} access mode is not supported`,
    volumesPerNode: 127,
  },
  eks: {
    diskId: ({ name }) => `vol-0${hex('a', name)}${hex('b', name)}`,
    formatAccessModeError: onlyReadWriteOnce,
    volumesPerNode: 25,
  },
  aks: {
    diskId: ({ name, region }) =>
      `/subscriptions/${subscription}/resourceGroups/MC_kubarium_kubarium_${region}/providers/Microsoft.Compute/disks/${name}`,
    formatAccessModeError: (mode) => `mountVolume is not supported for access mode: ${mode}`,
    volumesPerNode: 8,
  },
}

export const driverFlavorOf = (spec: ClusterSpec): DriverFlavor => flavors[managedOf(spec)]
