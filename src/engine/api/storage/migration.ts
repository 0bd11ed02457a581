// The in-tree volume plugins that CSI drivers have replaced: k8s.io/csi-translation-lib.

const migratedDrivers: ReadonlyMap<string, string> = new Map([
  ['kubernetes.io/aws-ebs', 'ebs.csi.aws.com'],
  ['kubernetes.io/azure-disk', 'disk.csi.azure.com'],
  ['kubernetes.io/azure-file', 'file.csi.azure.com'],
  ['kubernetes.io/cinder', 'cinder.csi.openstack.org'],
  ['kubernetes.io/gce-pd', 'pd.csi.storage.gke.io'],
  ['kubernetes.io/portworx-volume', 'pxd.portworx.com'],
  ['kubernetes.io/vsphere-volume', 'csi.vsphere.vmware.com'],
])

/** Returns the CSI driver that serves an in-tree provisioner. Undefined for any other name. */
export function migratedDriverOf(provisioner: string): string | undefined {
  return migratedDrivers.get(provisioner)
}
