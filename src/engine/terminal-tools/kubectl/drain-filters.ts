// Selects the pods that `kubectl drain` evicts: `GetPodsForDeletion` and the filters in kubectl's
// `pkg/drain`.
import type { Pod } from '../../api/generated/core-v1'
import { parseTime } from '../../api/machinery/time'
import { controllerOf } from '../../api/object'
import { DAEMONSETS, PODS } from '../../api/resources'
import type { Task } from '../../sim/task'
import { seconds } from '../../sim/time'
import { CliFailure } from '../cobra/failure'
import type { Call } from './call'
import { ServerFailure, throwJoined } from './failure'

/**
 * Whether `drain` evicts a pod, with the warning or error to report. kubectl's `PodDeleteStatus`.
 */
interface PodDeleteStatus {
  readonly shouldDelete: boolean
  readonly warning?: string
  readonly error?: string
}

interface PodDeleteList {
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
export function* podsForDeletion(call: Call, node: string): Task<PodDeleteList> {
  const labelSelector = call.flags.text('pod-selector')
  const all = yield* call.client.list<Pod>(PODS, undefined, {
    fieldSelector: `spec.nodeName=${node}`,
    ...(labelSelector ? { labelSelector } : {}),
  })
  const pods: Pod[] = []
  const warnings = new Map<string, string[]>()
  const errors = new Map<string, string[]>()
  for (const pod of all) {
    const { shouldDelete, warning, error } = yield* filterPod(call, pod)
    const name = `${pod.metadata.namespace}/${pod.metadata.name}`
    if (shouldDelete) pods.push(pod)
    if (warning) warnings.set(warning, [...(warnings.get(warning) ?? []), name])
    if (error) errors.set(error, [...(errors.get(error) ?? []), name])
  }
  throwJoined(
    [...errors].map(
      ([reason, names]) => new CliFailure(`cannot delete ${reason}: ${names.join(', ')}`),
    ),
  )
  const warningTexts = [...warnings].map(([message, names]) => `${message}: ${names.join(', ')}`)
  return { pods, warnings: warningTexts.join('; ') }
}

/**
 * Runs a pod through the drain filters in kubectl's order. The first filter that skips or rejects
 * the pod decides.
 */
function* filterPod(call: Call, pod: Pod): Task<PodDeleteStatus> {
  const { flags } = call
  if (isPastDeleteTimeout(call, pod)) return { shouldDelete: false }
  const isTerminal = pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed'
  const owner = controllerOf(pod)
  if (owner?.kind === 'DaemonSet' && !isTerminal) {
    const ownerError = yield* checkDaemonSet(call, pod, owner.name)
    if (ownerError)
      return flags.is('force')
        ? { shouldDelete: true, warning: ownerError }
        : { shouldDelete: false, error: ownerError }
    return flags.is('ignore-daemonsets')
      ? { shouldDelete: false, warning: 'ignoring DaemonSet-managed Pods' }
      : { shouldDelete: false, error: 'DaemonSet-managed Pods (use --ignore-daemonsets to ignore)' }
  }
  if (pod.metadata.annotations?.['kubernetes.io/config.mirror']) return { shouldDelete: false }
  const hasLocalStorage =
    !isTerminal && pod.spec?.volumes?.some(({ emptyDir }) => emptyDir !== undefined)
  if (hasLocalStorage && !flags.is('delete-emptydir-data')) {
    return {
      shouldDelete: false,
      error: 'Pods with local storage (use --delete-emptydir-data to override)',
    }
  }
  if (isTerminal || owner) return { shouldDelete: true }
  return flags.is('force')
    ? { shouldDelete: true, warning: 'deleting Pods that declare no controller' }
    : { shouldDelete: false, error: 'Pods that declare no controller (use --force to override)' }
}

/** Whether the pod has been terminating for longer than `--skip-wait-for-delete-timeout`. */
export function isPastDeleteTimeout({ env, flags }: Call, { metadata }: Pod): boolean {
  const limit = flags.number('skip-wait-for-delete-timeout')
  const at = metadata.deletionTimestamp && parseTime(metadata.deletionTimestamp)
  return limit > 0 && at !== undefined && at !== '' && env.now() - at > seconds(limit)
}

/**
 * Returns the API server's error message if the pod's DaemonSet can't be read. Undefined if the
 * DaemonSet exists.
 */
function* checkDaemonSet(call: Call, pod: Pod, name: string): Task<string | undefined> {
  const { namespace = '' } = pod.metadata
  try {
    yield* call.client.get(DAEMONSETS, { namespace, name })
    return undefined
  } catch (error) {
    if (error instanceof ServerFailure) return error.status.message ?? ''
    throw error
  }
}
