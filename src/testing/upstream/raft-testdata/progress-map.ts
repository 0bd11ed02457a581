import type { Progress } from '#engine/control-plane/raft/index'

/**
 * Formats each member's replication progress on one line, sorted by ID, like etcd-io/raft's
 * `ProgressMap.String`.
 */
export function describeProgress(progress: ReadonlyMap<number, Progress>): string {
  const ids = [...progress.keys()].sort((a, b) => a - b)
  return ids.map((id) => `${id}: ${progress.get(id)}\n`).join('')
}
