// The names under which a cluster's CSI driver appears. The managed presets use their provider's.
import { type ClusterSpec, type ManagedName, managedOf } from './spec'

export interface StorageDriver {
  /** The name of the CSIDriver, and the `provisioner` of its classes. */
  readonly name: string
  /** The name of the default StorageClass. */
  readonly className: string
  /** The node label that holds the zone. Undefined if disks attach to machines in every zone. */
  readonly zoneKey: string | undefined
}

const drivers: { readonly [name in ManagedName]: StorageDriver } = {
  plain: {
    name: 'disk.csi.kubarium.io',
    className: 'standard',
    zoneKey: 'topology.kubernetes.io/zone',
  },
  gke: {
    name: 'pd.csi.storage.gke.io',
    className: 'standard-rwo',
    zoneKey: 'topology.gke.io/zone',
  },
  eks: { name: 'ebs.csi.aws.com', className: 'gp2', zoneKey: 'topology.kubernetes.io/zone' },
  aks: {
    name: 'disk.csi.azure.com',
    className: 'default',
    zoneKey: 'topology.disk.csi.azure.com/zone',
  },
}

export function storageDriverOf(spec: ClusterSpec): StorageDriver {
  const driver = drivers[managedOf(spec)]
  const isZonal = spec.provider === 'cloud' && spec.zones.length > 0
  return isZonal ? driver : { ...driver, zoneKey: undefined }
}

/** The namespace of the driver's pods, and the name and `app` label of each workload. */
export const driverWorkloads = {
  namespace: 'kube-system',
  controller: 'csi-disk-controller',
  node: 'csi-disk-node',
} as const

/** The site's NFS server, and the directories that it has from the start. */
export const fileServer = {
  ip: '192.168.0.2',
  directories: Array.from({ length: 9 }, (_, index) => `/exports/vol${index + 1}`),
} as const
