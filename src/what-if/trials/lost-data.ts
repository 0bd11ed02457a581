// Finds the databases whose new pod has none of the old pod's files.
import type { Pod } from '../../api/generated/core-v1'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import { dataDirectoryOf } from '../databases'
import type { WorkloadId } from '../report'
import type { PodHistory } from './pod-history'

export interface DataLoss {
  readonly workload: WorkloadId
  /** A clause: `/data is an emptyDir`. */
  readonly reason: string
}

export function findLostData(pods: PodHistory): readonly DataLoss[] {
  const losses = new Map<WorkloadId, DataLoss>()
  for (const { pod, workload, createdAt, hasStarted } of pods.all) {
    if (createdAt === undefined || !hasStarted || isSystemNamespace(pod.metadata.namespace))
      continue
    const replaced = pods.of(workload).filter((one) => one.createdAt === undefined && one.deletion)
    const reason =
      replaced.length > 0 &&
      reasonOf(
        pod,
        replaced.map((one) => one.pod),
      )
    if (reason) losses.set(workload, { workload, reason })
  }
  return [...losses.values()]
}

/** Undefined if the pod is no database, or finds the data of a pod that it replaces. */
function reasonOf({ spec }: Pod, replaced: readonly Pod[]): string | undefined {
  const directory = dataDirectoryOf(spec)
  if (!directory) return undefined
  const { path, volume, hiddenMount } = directory
  if (hiddenMount) return `the image keeps ${path} outside the volume at ${hiddenMount}`
  if (!volume) return `no volume holds ${path}`
  if (volume.emptyDir) return `${path} is on an emptyDir, which is deleted with its pod`
  if (volume.ephemeral) return `${path} is on an ephemeral volume, which is deleted with its pod`
  const hasMoved = volume.hostPath && replaced.every((old) => old.spec.nodeName !== spec.nodeName)
  return hasMoved
    ? `${path} is on a hostPath, which stays on ${replaced[0]?.spec.nodeName}`
    : undefined
}
