import type { Node, Taint, Toleration } from '../../../api/generated/core-v1'
import { tolerates } from '../../../api/machinery/toleration'

/** How long a pod tolerates a node's NoExecute taints. Zero seconds means immediate eviction. */
export type ToleratedTime = 'forever' | { readonly seconds: number }

export function noExecuteTaints(node: Node | undefined): readonly Taint[] {
  return (node?.spec.taints ?? []).filter(({ effect }) => effect === 'NoExecute')
}

/**
 * Returns the shortest `tolerationSeconds` for the taints, or zero if any taint is not tolerated.
 * Upstream's `getMinTolerationTime`.
 */
export function toleratedTime(
  taints: readonly Taint[],
  tolerations: readonly Toleration[],
): ToleratedTime {
  let shortest: number | undefined
  for (const taint of taints) {
    const toleration = tolerations.find((candidate) => tolerates(candidate, taint))
    if (!toleration) return { seconds: 0 }
    const { tolerationSeconds } = toleration
    if (tolerationSeconds === undefined) continue
    const seconds = Math.max(0, tolerationSeconds)
    if (shortest === undefined || seconds < shortest) shortest = seconds
  }
  return shortest === undefined ? 'forever' : { seconds: shortest }
}
