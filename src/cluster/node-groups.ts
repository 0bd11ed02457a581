import type { GroupOptions } from '../add-ons/cloud/provider/account'
import { flavorOf } from '../add-ons/cloud/provider/manners'
import type { ClusterSpec } from '../lab/spec'
import { workerName } from './addresses'

/** So many more instances than at first the first group may have. */
const growthMax = 10

/** The groups of a cluster in a cloud. That of the first workers never has fewer than at the beginning. */
export function groupsOf(spec: ClusterSpec): readonly GroupOptions[] {
  const count = Math.max(0, spec.workers - spec.ownWorkers)
  const members = Array.from({ length: count }, (_, index) => workerName(spec, index + 1))
  const size = { cpu: spec.workerCpu, memory: spec.workerMemory }
  return [
    { name: flavorOf(spec).firstGroup, ...size, min: count, max: count + growthMax, members },
    ...spec.nodeGroups.map((group) => ({ ...group, min: 0, members: [] })),
  ]
}
