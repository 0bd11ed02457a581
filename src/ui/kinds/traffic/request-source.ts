import type { Pod } from '#engine/api/generated/core-v1'
import { isReady } from '#engine/api/machinery/conditions'
import { keyOf } from '#engine/api/object'
import { isSystemNamespace } from '#engine/lab/spec/system-namespaces'
import { isRunning } from '../pod/phase'

/** The page's names for the lab's request sources that are neither a pod nor a machine. */
const SOURCE_LABELS: { readonly [from: string]: string } = {
  internet: 'Your computer',
  outside: 'A shell on a worker',
}

/** Returns the name of a test request's source, which is given in the lab's syntax. */
export function sourceLabel(from: string): string {
  return SOURCE_LABELS[from] ?? from.replace(/^pod\/(default\/)?/, '')
}

/** Returns whether a test request can start from a pod. */
export function canSendRequests(pod: Pod): boolean {
  return isRunning(pod) && !pod.metadata.deletionTimestamp
}

/** Chooses the source of a test request: a pod of the user's, or else a shell on a worker. */
export function defaultSource(pods: readonly Pod[]): string {
  const own = pods.filter(
    (pod) => canSendRequests(pod) && !isSystemNamespace(pod.metadata.namespace),
  )
  const pod = own.find(isReady) ?? own[0]
  return pod ? `pod/${keyOf(pod)}` : 'outside'
}
