import type { ClusterSpec } from '#engine/lab/spec/spec'
import type { Lesson } from '../format/lesson'
import { specForStart } from '../play/start'

const defaultSeedCount = 3
/** How many clusters are booted, at most, to find different leaders. */
const candidatesMax = 10

const etcdMemberCount = ({ etcdMachines, masters }: ClusterSpec): number => etcdMachines || masters

/**
 * Returns three seeds, with different etcd leaders if a cluster of the lesson has several members.
 * Fixed seeds can't promise that, because any change to the engine reorders the first election.
 */
export async function chooseSeeds(
  { start, steps }: Lesson,
  leaderOf: (spec: ClusterSpec) => Promise<string | undefined>,
): Promise<readonly number[]> {
  const candidates = Array.from({ length: candidatesMax }, (_, index) => index + 1)
  const spec = [start, ...steps.flatMap((step) => step.start ?? [])]
    .map((each) => specForStart(each, 1))
    .find((each) => !each.hosted && etcdMemberCount(each) > 1)
  const seedByLeader = new Map<string | undefined, number>()
  for (const seed of candidates) {
    if (!spec || seedByLeader.size >= Math.min(defaultSeedCount, etcdMemberCount(spec))) break
    const leader = await leaderOf({ ...spec, seed })
    if (!seedByLeader.has(leader)) seedByLeader.set(leader, seed)
  }
  const seeds = new Set([...seedByLeader.values(), ...candidates])
  return [...seeds].slice(0, defaultSeedCount).sort((a, b) => a - b)
}
