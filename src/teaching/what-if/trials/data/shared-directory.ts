// Finds the database servers that open the same data directory.
import type { Pod } from '#engine/api/generated/core-v1'
import { seconds } from '#engine/sim/time'
import { groupBy } from '#engine/std/group-by'
import type { DataStore } from '../../databases'
import type { PodHistory, PodRecord } from '../pod-history'
import { serverStatusOf } from './records'

/** How long after a pod's deletion its status doesn't show reliably whether it still runs. */
const statusDelay = seconds(3)

/** Returns the workloads of the servers that share a directory now. Call it every virtual second. */
export function findSharedDirectories(
  stores: readonly DataStore[],
  pods: PodHistory,
): readonly string[] {
  const servers = stores.flatMap((store) =>
    (store.place ? pods.of(store.workload) : []).flatMap((record) => {
      const { state, lastState } = serverStatusOf(record.pod, store) ?? {}
      const hasRun = state?.running ?? state?.terminated ?? lastState?.terminated
      const key = hasRun && !pods.isDead(record) && directoryKey(record.pod, store)
      return key ? [{ ...record, key, isRunning: !!state?.running && !record.isGone }] : []
    }),
  )
  // A rollout stops the old server once the new one runs, which may all happen between two calls.
  const overlaps = (
    { deletion, isRunning }: (typeof servers)[number],
    { createdAt = -1 }: PodRecord,
  ) => !deletion || (pods.elapsed - deletion.at < statusDelay ? createdAt < deletion.at : isRunning)
  const shared = [...groupBy(servers, ({ key }) => key).values()].flatMap((group) =>
    group.filter((one) => !one.deletion && group.some((old) => old !== one && overlaps(old, one))),
  )
  return [...new Set(shared.map(({ workload }) => workload))]
}

/** Identifies a pod's data directory in the whole cluster. Undefined for other types of volumes. */
function directoryKey({ metadata, spec }: Pod, { place }: DataStore): string | undefined {
  const { persistentVolumeClaim, hostPath, nfs } =
    spec.volumes?.find(({ name }) => name === place?.volume) ?? {}
  const claim = persistentVolumeClaim?.claimName
  const onNode = hostPath?.path ?? place?.hostPaths.find(([name]) => name === claim)?.[1]
  const remote = nfs ? `${nfs.server}:${nfs.path}` : claim && `${metadata.namespace}/${claim}`
  const root = onNode ? `${spec.nodeName}:${onNode}` : remote
  return root && `${root}/${place?.path}/`.replace(/\/+/g, '/')
}
