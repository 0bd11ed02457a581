import { type CsiVolumeId, uniqueVolumeName } from '../../../api/storage/attachments'
import { classNameOf } from '../../../api/storage/claims'
import { migratedDriverOf } from '../../../api/storage/migration'
import type { Rejection, SchedulerPlugin } from '../framework'
import { attachmentsByNode, type SchedulerListers } from '../listers'
import type { NodeInfo } from '../node-info'
import { storageHint } from './volume-binding'

const rejection: Rejection = {
  plugin: 'NodeVolumeLimits',
  reasons: ['node(s) exceed max volume count'],
  unresolvable: false,
}

/**
 * Returns a claim's CSI volume. The claim's key stands for the handle of a volume that is yet to be
 * provisioned. Undefined if the volume has no driver.
 */
function csiVolumeOf(claimKey: string, listers: SchedulerListers): CsiVolumeId | undefined {
  const claim = listers.claims.get(claimKey)
  if (!claim) return undefined
  const volume = listers.volumes.get(claim.spec.volumeName ?? '')
  if (volume) return volume.spec.csi
  const provisioner = listers.storageClasses.get(classNameOf(claim))?.provisioner
  if (provisioner === undefined) return undefined
  return { driver: migratedDriverOf(provisioner) ?? provisioner, volumeHandle: claimKey }
}

function exceedsLimit(
  node: NodeInfo,
  wanted: readonly CsiVolumeId[],
  listers: SchedulerListers,
): boolean {
  const attachments = listers.volumeAttachments.byIndex(attachmentsByNode, node.name)
  const countMax = wanted.length + node.claims.size + attachments.length
  return (listers.csiNodes.get(node.name)?.spec.drivers ?? []).some(({ name, allocatable }) => {
    if (allocatable?.count === undefined || countMax <= allocatable.count) return false
    const namesOf = (volumes: readonly (CsiVolumeId | undefined)[]) =>
      volumes.flatMap((volume) => (volume?.driver === name ? uniqueVolumeName(volume) : []))
    const present = new Set(
      namesOf([
        ...[...node.claims.keys()].map((key) => csiVolumeOf(key, listers)),
        ...attachments.map(
          ({ spec }) => listers.volumes.get(spec.source.persistentVolumeName ?? '')?.spec.csi,
        ),
      ]),
    )
    const all = new Set([...present, ...namesOf(wanted)])
    return all.size > present.size && all.size > allocatable.count
  })
}

/**
 * kube-scheduler's NodeVolumeLimits plugin: a node takes no more volumes of a CSI driver than its
 * CSINode allows. Volumes that are still attached count, even if their pods are gone.
 */
export const nodeVolumeLimits: SchedulerPlugin = {
  name: 'NodeVolumeLimits',
  events: ['AssignedPodDelete', 'NodeAdd', 'Storage', 'VolumeLimit'],
  queueingHint: storageHint,
  filterStep({ claimKeys }, { listers }) {
    if (claimKeys.length === 0) return undefined
    const wanted = claimKeys.flatMap((key) => csiVolumeOf(key, listers) ?? [])
    if (wanted.length === 0) return undefined
    return { reject: (node) => (exceedsLimit(node, wanted, listers) ? rejection : undefined) }
  },
}
