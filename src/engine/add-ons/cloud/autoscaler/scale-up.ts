import type { Pod } from '../../../api/generated/core-v1'
import type { ClusterSnapshot } from './cluster-snapshot'

export const maxSizeReached = 'max node group size reached'

export interface ScaleUpPlan {
  /** The number of nodes to add to the group. */
  readonly count: number
  /** The names of the template nodes that were added to the snapshot. */
  readonly added: readonly string[]
  /** The zone of each new node. Empty in a region without zones. */
  readonly zones: readonly string[]
  /** The pending pods that fit on the new nodes. */
  readonly helped: readonly Pod[]
  /** The pods that a scale-up of this group wouldn't help, each with the reasons. */
  readonly refused: ReadonlyMap<Pod, readonly string[]>
}

/**
 * Estimates how many new nodes the pending pods need, like the cluster autoscaler's
 * `BinpackingNodeEstimator`. `addNode` adds a template node to the snapshot and returns its name.
 * New nodes go round the zones, except where a pod needs a certain zone, such as that of its volume.
 */
export function planScaleUp(
  snapshot: ClusterSnapshot,
  { pods, present, room, zones }: ScaleUpRequest,
  addNode: (zone: string | undefined) => string,
): ScaleUpPlan {
  const added: string[] = []
  const addedZones: string[] = []
  const helped: Pod[] = []
  const refused = new Map<Pod, readonly string[]>()
  for (const pod of pods) {
    if ('node' in snapshot.place(pod, present)) continue
    if ('node' in snapshot.place(pod, added)) {
      helped.push(pod)
      continue
    }
    for (let tried = 0; tried < Math.max(1, zones.length); tried++) {
      const zone = zones[(added.length + tried) % zones.length]
      const node = addNode(zone)
      const placed = snapshot.place(pod, [node])
      const fits = 'node' in placed
      if (fits && added.length < room) {
        added.push(node)
        if (zone !== undefined) addedZones.push(zone)
        helped.push(pod)
        refused.delete(pod)
        break
      }
      if (fits) snapshot.take(pod)
      snapshot.removeNode(node)
      refused.set(pod, fits ? [maxSizeReached] : placed.reasons)
      if (fits) break
    }
  }
  return { count: added.length, added, zones: addedZones, helped, refused }
}

interface ScaleUpRequest {
  readonly pods: readonly Pod[]
  /**
   * The names of the nodes that exist or are being provisioned. Pending pods are fitted onto these
   * before any new node.
   */
  readonly present: readonly string[]
  /** The number of nodes that the group can add before it reaches its maximum size. */
  readonly room: number
  /** The zones in which the group can add nodes, in order of preference. */
  readonly zones: readonly string[]
}
