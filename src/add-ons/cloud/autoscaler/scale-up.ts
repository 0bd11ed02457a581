import type { Pod } from '../../../api/generated/core-v1'
import type { Trial } from './trial'

export const maxSizeReached = 'max node group size reached'

export interface ScaleUpPlan {
  /** So many more nodes are needed. */
  readonly count: number
  /** Their names in the trial. */
  readonly added: readonly string[]
  /** Pods that will run on them. */
  readonly helped: readonly Pod[]
  readonly refused: ReadonlyMap<Pod, readonly string[]>
}

/**
 * How many new nodes pods need that fit on none of `present`. `addNode` puts another new one into the
 * trial and gives its name; there is `room` for so many.
 */
export function planScaleUp(
  trial: Trial,
  { pods, present, room }: Asked,
  addNode: () => string,
): ScaleUpPlan {
  const added: string[] = []
  const helped: Pod[] = []
  const refused = new Map<Pod, readonly string[]>()
  for (const pod of pods) {
    if ('node' in trial.place(pod, present)) continue
    if ('node' in trial.place(pod, added)) {
      helped.push(pod)
      continue
    }
    const node = addNode()
    const placed = trial.place(pod, [node])
    const isPossible = 'node' in placed
    if (isPossible && added.length < room) {
      added.push(node)
      helped.push(pod)
      continue
    }
    if (isPossible) trial.take(pod)
    trial.removeNode(node)
    refused.set(pod, isPossible ? [maxSizeReached] : placed.reasons)
  }
  return { count: added.length, added, helped, refused }
}

interface Asked {
  readonly pods: readonly Pod[]
  /** Nodes that are there, or already on their way. */
  readonly present: readonly string[]
  readonly room: number
}
