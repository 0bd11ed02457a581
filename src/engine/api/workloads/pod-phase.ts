import type { Pod } from '../generated/core-v1'

/** Whether the pod's phase is Succeeded or Failed, so that its containers will never run again. */
export function isPodTerminal({ status }: Pod): boolean {
  return status?.phase === 'Succeeded' || status?.phase === 'Failed'
}

/** Whether a pod has neither ended nor is being deleted. Upstream's `IsPodActive`. */
export function isPodActive(pod: Pod): boolean {
  return !isPodTerminal(pod) && pod.metadata.deletionTimestamp === undefined
}
