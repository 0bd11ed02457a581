// Selects the pods that `kubectl drain` evicts: `GetPodsForDeletion` and the filters in kubectl's
// `pkg/drain`.
import type { Pod } from '../../api/generated/core-v1'
import { parseTime } from '../../api/machinery/time'
import { controllerOf } from '../../api/object'
import { DAEMONSETS, PODS } from '../../api/resources'
import type { Task } from '../../sim/task'
import { seconds } from '../../sim/time'
import type { Call } from './call'
import { Failure, ServerFailure, throwJoined } from './failure'

/**
 * Whether `drain` evicts a pod, with the warning or error to report. kubectl's `PodDeleteStatus`.
 */
interface Verdict {
  readonly leaves: boolean
  readonly warning?: string
  readonly fault?: string
}

interface Leaving {
  readonly pods: readonly Pod[]
  /**
   * All warnings on one line, such as `ignoring DaemonSet-managed Pods: kube-system/kube-proxy-x;
   * …`.
   */
  readonly warnings: string
}

/**
 * Returns the pods to evict from a node. Throws if a pod blocks the drain and the flag that
 * overrides it is not set.
 */
export function* podsToLeave(call: Call, node: string): Task<Leaving> {
  const labelSelector = call.flags.text('pod-selector')
  const all = yield* call.client.list<Pod>(PODS, undefined, {
    fieldSelector: `spec.nodeName=${node}`,
    ...(labelSelector ? { labelSelector } : {}),
  })
  const pods: Pod[] = []
  const warnings = new Map<string, string[]>()
  const faults = new Map<string, string[]>()
  for (const pod of all) {
    const { leaves, warning, fault } = yield* judge(call, pod)
    const name = `${pod.metadata.namespace}/${pod.metadata.name}`
    if (leaves) pods.push(pod)
    if (warning) warnings.set(warning, [...(warnings.get(warning) ?? []), name])
    if (fault) faults.set(fault, [...(faults.get(fault) ?? []), name])
  }
  throwJoined(
    [...faults].map(([why, names]) => new Failure(`cannot delete ${why}: ${names.join(', ')}`)),
  )
  const told = [...warnings].map(([what, names]) => `${what}: ${names.join(', ')}`)
  return { pods, warnings: told.join('; ') }
}

/**
 * Runs a pod through the drain filters in kubectl's order. The first filter that skips or rejects
 * the pod decides.
 */
function* judge(call: Call, pod: Pod): Task<Verdict> {
  const { flags } = call
  if (isLongGone(call, pod)) return { leaves: false }
  const isOver = pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed'
  const owner = controllerOf(pod)
  if (owner?.kind === 'DaemonSet' && !isOver) {
    const missing = yield* missingOwner(call, pod, owner.name)
    if (missing)
      return flags.is('force')
        ? { leaves: true, warning: missing }
        : { leaves: false, fault: missing }
    return flags.is('ignore-daemonsets')
      ? { leaves: false, warning: 'ignoring DaemonSet-managed Pods' }
      : { leaves: false, fault: 'DaemonSet-managed Pods (use --ignore-daemonsets to ignore)' }
  }
  if (pod.metadata.annotations?.['kubernetes.io/config.mirror']) return { leaves: false }
  const isLocal = !isOver && pod.spec?.volumes?.some(({ emptyDir }) => emptyDir !== undefined)
  if (isLocal && !flags.is('delete-emptydir-data')) {
    return {
      leaves: false,
      fault: 'Pods with local storage (use --delete-emptydir-data to override)',
    }
  }
  if (isOver || owner) return { leaves: true }
  return flags.is('force')
    ? { leaves: true, warning: 'deleting Pods that declare no controller' }
    : { leaves: false, fault: 'Pods that declare no controller (use --force to override)' }
}

/** Whether the pod has been terminating for longer than `--skip-wait-for-delete-timeout`. */
export function isLongGone({ env, flags }: Call, { metadata }: Pod): boolean {
  const limit = flags.number('skip-wait-for-delete-timeout')
  const at = metadata.deletionTimestamp && parseTime(metadata.deletionTimestamp)
  return limit > 0 && at !== undefined && at !== '' && env.now() - at > seconds(limit)
}

/**
 * Returns the API server's error message if the pod's DaemonSet can't be read. Undefined if the
 * DaemonSet exists.
 */
function* missingOwner(call: Call, pod: Pod, name: string): Task<string | undefined> {
  const { namespace = '' } = pod.metadata
  try {
    yield* call.client.get(DAEMONSETS, { namespace, name })
    return undefined
  } catch (error) {
    if (error instanceof ServerFailure) return error.status.message ?? ''
    throw error
  }
}
