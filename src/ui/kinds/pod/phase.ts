import type { Pod } from '../../../api/generated/core-v1'

/** Returns whether a pod is in the Running phase. */
export function isRunning({ status }: Pod): boolean {
  return status?.phase === 'Running'
}

/** Returns a pod's primary IP address. Undefined until it has one. */
export function podIp({ status }: Pod): string | undefined {
  return status?.podIP
}
