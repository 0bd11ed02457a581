import type { Pod, Volume } from '../../../api/generated/core-v1'
import type { Rejection, SchedulerPlugin } from '../framework'
import type { NodeInfo } from '../node-info'
import { storageHint } from './volume-binding'

const rejectionOf = (reason: string): Rejection => ({
  plugin: 'VolumeRestrictions',
  reasons: [reason],
  unresolvable: false,
})
const diskConflict = rejectionOf('node(s) had no available disk')
const claimConflict = rejectionOf(
  'node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod',
)

const isInlineDisk = (volume: Volume): boolean =>
  !!(volume.gcePersistentDisk ?? volume.awsElasticBlockStore ?? volume.iscsi ?? volume.rbd)

/** Whether two inline volumes are the same disk, which two pods on one node can't use this way. */
function isConflict(a: Volume, b: Volume): boolean {
  if (a.awsElasticBlockStore)
    return a.awsElasticBlockStore.volumeID === b.awsElasticBlockStore?.volumeID
  const isReadOnly = (v: Volume) => (v.gcePersistentDisk ?? v.iscsi ?? v.rbd)?.readOnly
  if (isReadOnly(a) && isReadOnly(b)) return false
  if (a.gcePersistentDisk) return a.gcePersistentDisk.pdName === b.gcePersistentDisk?.pdName
  if (a.iscsi) return a.iscsi.iqn === b.iscsi?.iqn
  if (!a.rbd || !b.rbd || a.rbd.pool !== b.rbd.pool || a.rbd.image !== b.rbd.image) return false
  return a.rbd.monitors.some((monitor) => b.rbd?.monitors.includes(monitor))
}

function hasDiskConflict({ spec }: Pod, node: NodeInfo): boolean {
  const disks = (spec.volumes ?? []).filter(isInlineDisk)
  return [...node.pods.values()].some(({ pod }) =>
    pod.spec.volumes?.some((other) => disks.some((disk) => isConflict(disk, other))),
  )
}

/**
 * kube-scheduler's VolumeRestrictions plugin: only one pod in the cluster may use a claim with
 * ReadWriteOncePod, and pods on one node may share an inline disk only to read it.
 */
export const volumeRestrictions: SchedulerPlugin = {
  name: 'VolumeRestrictions',
  events: ['AssignedPodDelete', 'NodeAdd', 'Storage'],
  queueingHint(waiting, change) {
    if (change.type !== 'AssignedPodDelete') return storageHint(waiting, change)
    return !!change.pod.spec.volumes?.some((v) => v.persistentVolumeClaim ?? isInlineDisk(v))
  },
  filterStep({ pod, claimKeys }, { listers, nodeList }) {
    const hasDisks = pod.spec.volumes?.some(isInlineDisk)
    if (claimKeys.length === 0 && !hasDisks) return undefined
    const exclusive = claimKeys.filter((key) =>
      listers.claims.get(key)?.spec.accessModes?.includes('ReadWriteOncePod'),
    )
    let users = 0
    for (const key of exclusive) for (const node of nodeList) users += node.claims.get(key) ?? 0
    if (exclusive.length === 0 && !hasDisks) return undefined
    return {
      reject(node) {
        if (hasDisks && hasDiskConflict(pod, node)) return diskConflict
        return users > 0 ? claimConflict : undefined
      },
      addOrRemovePod(other, _, sign) {
        for (const key of exclusive) users += sign * other.claimKeys.filter((k) => k === key).length
      },
    }
  },
}
