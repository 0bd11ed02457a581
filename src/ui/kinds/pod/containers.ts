import type { Pod } from '#engine/api/generated/core-v1'

/**
 * Returns whether the named container is a sidecar: an init container with `restartPolicy: Always`.
 */
export function isSidecar(spec: Pod['spec'], name: string): boolean {
  return (
    spec?.initContainers?.some(
      (container) => container.name === name && container.restartPolicy === 'Always',
    ) === true
  )
}

/**
 * Counts containers like the READY column of `kubectl get pods` (upstream's `printPod`): including
 * sidecars, but no other init containers.
 */
export function readyContainers({ spec, status }: Pod): {
  readonly ready: number
  readonly total: number
} {
  let total = spec?.containers?.length ?? 0
  let ready = 0
  for (const containerStatus of status?.containerStatuses ?? [])
    if (containerStatus.ready) ready += 1
  for (const { name, restartPolicy } of spec?.initContainers ?? []) {
    if (restartPolicy !== 'Always') continue
    total += 1
    if (status?.initContainerStatuses?.some((status) => status.name === name && status.ready))
      ready += 1
  }
  return { ready, total }
}

/**
 * Counts restarts like the RESTARTS column of `kubectl get pods`: sidecars always count, and other
 * init containers only while the pod initializes.
 */
export function restartsOf({ spec, status }: Pod): number {
  let restarts = 0
  for (const { restartCount } of status?.containerStatuses ?? []) restarts += restartCount
  const isStarted = status?.containerStatuses?.some(({ state }) => state && !state.waiting)
  for (const { name, restartCount } of status?.initContainerStatuses ?? []) {
    if (restartCount > 0 && (!isStarted || isSidecar(spec, name))) restarts += restartCount
  }
  return restarts
}

/** Whether a container has ended with an error, and isn't running again. */
export function hasCrashed({ status }: Pod): boolean {
  return (status.containerStatuses ?? []).some(
    ({ state, lastState }) => (state?.waiting ? lastState : state)?.terminated?.exitCode,
  )
}

/** Whether the latest end of one of a pod's containers was for lack of memory. */
export const wasOomKilled = ({ status }: Pod): boolean =>
  [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])].some(
    ({ state, lastState }) => (state?.terminated ?? lastState?.terminated)?.reason === 'OOMKilled',
  )
