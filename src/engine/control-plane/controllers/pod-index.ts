import type { Pod } from '../../api/generated/core-v1'

/**
 * The name of the pod informer's index by `spec.nodeName`. Unscheduled pods are indexed under ''.
 */
export const byNode = 'node'

export function nodeIndex(pod: Pod): string {
  return pod.spec.nodeName ?? ''
}
