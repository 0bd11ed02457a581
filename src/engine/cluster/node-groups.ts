import type { GroupOptions } from '../add-ons/cloud/provider/account'
import { flavorOf } from '../add-ons/cloud/provider/flavors'
import { type ClusterSpec, hasAutoscaler } from '../lab/spec/spec'
import { workerName } from './addresses'

/**
 * How many instances the cloud cluster's default (first) node group may add to its initial size.
 */
const growthMax = 10

/**
 * The node groups of a cloud cluster. The first holds the initial workers, whose number is its
 * minimum size. The others start empty.
 */
export function groupsOf(spec: ClusterSpec): readonly GroupOptions[] {
  const count = Math.max(0, spec.workers - spec.ownWorkers)
  const members = Array.from({ length: count }, (_, index) => workerName(spec, index + 1))
  const max = hasAutoscaler(spec) ? count + growthMax : count
  const size = { cpu: spec.workerCpu, memory: spec.workerMemory }
  return [
    { name: flavorOf(spec).firstGroup, ...size, min: count, max, members },
    ...spec.nodeGroups.map((group) => ({ ...group, min: 0, members: [] })),
  ]
}
