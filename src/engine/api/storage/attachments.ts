// The names under which the attach/detach controller and the kubelet refer to a CSI volume, as in
// upstream's `pkg/volume/csi`.

import type { CSIPersistentVolumeSource } from '../generated/core-v1'
import type { VolumeAttachment } from '../generated/storage-v1'

export type CsiVolumeId = Pick<CSIPersistentVolumeSource, 'driver' | 'volumeHandle'>

/** The annotation of a Node whose kubelet leaves attaching to the attach/detach controller. */
export const managedAttachAnnotation = 'volumes.kubernetes.io/controller-managed-attach-detach'

/**
 * How long the attach/detach controller waits for an unready node to unmount a volume that no pod
 * there needs, before it detaches the volume by force: `ReconcilerMaxWaitForUnmountDuration`.
 */
export const maxWaitForUnmountSeconds = 360

/** A volume that no pod on a node needs any more, but that the node still reports as in use. */
export interface DetachWait {
  /** The name of the PersistentVolume. */
  readonly volume: string
  readonly node: string
  /** When the wait began, in virtual microseconds. It begins again under a new leader. */
  readonly since: number
  /** When the controller detaches the volume by force, unless the node is Ready. */
  readonly until: number
}

/** Returns when an attachment is detached by force. Undefined if none of the waits is for it. */
export function forcedDetachTime(
  waits: readonly DetachWait[],
  { spec }: VolumeAttachment,
): number | undefined {
  const { nodeName, source } = spec
  return waits.find(
    ({ node, volume }) => node === nodeName && volume === source.persistentVolumeName,
  )?.until
}

/** Returns a volume's name in a Node's `status.volumesAttached` and `status.volumesInUse`. */
export function uniqueVolumeName({ driver, volumeHandle }: CsiVolumeId): string {
  return `kubernetes.io/csi/${driver}^${volumeHandle}`
}

/** The inverse of `uniqueVolumeName`. Undefined if the name is not that of a CSI volume. */
export function parseUniqueVolumeName(name: string): CsiVolumeId | undefined {
  const [, driver, volumeHandle] = /^kubernetes\.io\/csi\/([^^]+)\^(.+)$/.exec(name) ?? []
  return driver && volumeHandle ? { driver, volumeHandle } : undefined
}
