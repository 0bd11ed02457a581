import type { Pod } from '#engine/api/generated/core-v1'
import { isReady } from '#engine/api/machinery/conditions'

/** Returns whether a pod is in the Running phase. */
export function isRunning({ status }: Pod): boolean {
  return status?.phase === 'Running'
}

/** Returns whether the API reports a pod as Ready, and not as terminating. */
export function isAvailable(pod: Pod): boolean {
  return isReady(pod) && !pod.metadata.deletionTimestamp
}

/** Returns a pod's primary IP address. Undefined until it has one. */
export function podIp({ status }: Pod): string | undefined {
  return status?.podIP
}
