import type { ContainerStatus, Pod } from '#engine/api/generated/core-v1'
import { readyCondition } from '#engine/api/machinery/conditions'
import { crashLoopExit } from '#engine/api/workloads/container-restart'
import type { StorageWait } from '#engine/explain/storage/storage-objects'
import { isSidecar, readyContainers, restartsOf } from './containers'

/** The display states of a pod. `marks/looks.ts` gives each its look. */
export type PodState =
  | 'unscheduled'
  | 'creating'
  | 'running'
  | 'ready'
  | 'succeeded'
  | 'failed'
  | 'backing-off'
  | 'terminating'
  | 'unknown'
  /** The pod's machine is off. The API can't report that, so `podView` never returns it. */
  | 'off'

/** The pod states, most severe first. A stack of pods shows the most severe state among them. */
export const BY_SEVERITY: readonly PodState[] = [
  'off',
  'failed',
  'backing-off',
  'unknown',
  'unscheduled',
  'creating',
  'running',
  'terminating',
  'ready',
  'succeeded',
]

export interface PodView {
  readonly state: PodState
  /**
   * A label of one or two words, in Kubernetes' own term where there is one, such as
   * `CrashLoopBackOff` or `Ready`.
   */
  readonly word: string
  /** A sentence that explains the pod's current state. */
  readonly sentence: string
  /**
   * The fraction of the pod's containers that have started, from 0 to 1. Undefined unless the pod
   * is being created.
   */
  readonly progress?: number
  readonly restarts: number
  /**
   * The countdown to the next restart, or to the end of the grace period. Undefined if the pod
   * waits for neither.
   */
  readonly countdown?: Countdown
  /** What the pod waits for, in a few words. Undefined unless it waits for a volume. */
  readonly waitsFor?: string
  /** True if that wait is a problem, and not a normal step. */
  readonly isBlocked?: boolean
  /** The pod as the API reports it. Undefined unless the state is `off`. */
  readonly reported?: PodView
  /** True if the pod's node is lost, and the simulator knows that the pod runs. */
  readonly stillRuns?: true
  readonly warning?: PodWarning
}

/** What is wrong with a running pod, although its status doesn't say so. */
export interface PodWarning {
  readonly type: 'probe' | 'old-value' | 'budget'
  /** The forms of its mark, the longest first. */
  readonly texts: readonly string[]
  readonly sentence: string
}

export interface VolumeWaitView extends StorageWait {
  /** The countdown to the volume's forced detach. Undefined if no such timer runs. */
  readonly countdown?: Countdown | undefined
}

/** A wait with a known end. Times are simulated wall-clock milliseconds since 1970. */
export interface Countdown {
  readonly startMs: number
  readonly endMs: number
  /** The label for what happens when the countdown ends, such as `Next try`. */
  readonly label: string
}

/** The `nodeReady` of a node whose Node the user may not read. */
export const NODE_HIDDEN = 'Hidden'

/** Whether a node is known not to be Ready. */
export const isNodeNotReady = (nodeReady: string | undefined): boolean =>
  nodeReady !== undefined && nodeReady !== 'True' && nodeReady !== NODE_HIDDEN

export interface PodViewContext {
  /** The status of the Ready condition of the pod's node. Undefined if the node doesn't exist. */
  readonly nodeReady?: string
  /** Undefined if the pod waits for no volume, or the caller needs only the pod's state. */
  readonly volumeWait?: VolumeWaitView | undefined
  /** The end of a back-off that the status doesn't show. Undefined if the lab hasn't reported one. */
  readonly nextTry?: Countdown | undefined
}

interface StateSummary {
  readonly state: PodState
  readonly word: string
  readonly sentence: string
  readonly progress?: number
  readonly countdown?: Countdown
}

const PULL_ERRORS = ['ErrImagePull', 'ImagePullBackOff', 'InvalidImageName', 'ErrImageNeverPull']

/**
 * Computes a pod's display state, much as upstream's `printPod` computes the STATUS column. The
 * checks run in order of importance to the user.
 */
export function podView(pod: Pod, context: PodViewContext): PodView {
  const summary =
    endedSummary(pod) ??
    terminatingSummary(pod, context) ??
    unscheduledSummary(pod) ??
    lost(pod, context) ??
    waitingSummary(pod) ??
    runningSummary(pod)
  const view = { ...summary, restarts: restartsOf(pod) }
  const { volumeWait } = context
  if (view.state === 'backing-off') view.countdown ??= context.nextTry
  if (!volumeWait || view.state === 'unknown' || view.word === 'SchedulingGated') return view
  const { brief, sentence, countdown, isBlocked } = volumeWait
  return { ...view, sentence, countdown, waitsFor: brief, isBlocked }
}

function endedSummary(pod: Pod): StateSummary | undefined {
  const { phase, reason, message } = pod.status ?? {}
  if (phase === 'Succeeded') {
    return {
      state: 'succeeded',
      word: 'Succeeded',
      sentence: message ?? "All containers succeeded and won't be restarted.",
    }
  }
  if (phase !== 'Failed') return undefined
  if (reason === 'Evicted' && !message?.startsWith('Pod was rejected')) {
    const sentence = `The kubelet evicted it, and won't restart it. ${message ?? ''}`.trim()
    return { state: 'failed', word: reason, sentence }
  }
  if (reason) {
    return { state: 'failed', word: reason, sentence: message ?? `The pod failed: ${reason}.` }
  }
  const last = failedContainer(pod)
  const { exitCode, reason: why } = last?.state?.terminated ?? {}
  return {
    state: 'failed',
    word: why === 'OOMKilled' ? why : 'Failed',
    sentence: last
      ? `Container ${last.name} ${endText(why, exitCode)} and won't be restarted.`
      : "A container failed and won't be restarted.",
  }
}

function endText(reason: string | undefined, exitCode: number | undefined): string {
  if (reason !== 'OOMKilled') return `ended with exit code ${exitCode}`
  return `was killed by the kernel for lack of memory (exit code ${exitCode})`
}

function failedContainer({ status }: Pod): ContainerStatus | undefined {
  const isFailed = ({ state }: ContainerStatus) => (state?.terminated?.exitCode ?? 0) !== 0
  return status?.containerStatuses?.find(isFailed) ?? status?.initContainerStatuses?.find(isFailed)
}

function terminatingSummary(pod: Pod, context: PodViewContext): StateSummary | undefined {
  if (!pod.metadata.deletionTimestamp) return undefined
  const finalizers = pod.metadata.finalizers ?? []
  const grace = pod.metadata.deletionGracePeriodSeconds ?? 30
  let sentence = `Stopping. Its containers are killed if they don't exit within ${grace} s.`
  const { containerStatuses = [], initContainerStatuses = [] } = pod.status ?? {}
  const runs = [...initContainerStatuses, ...containerStatuses].some(({ state }) => state?.running)
  if (!runs) sentence = 'Deleted. None of its containers runs.'
  const isNodeLost = isNodeNotReady(context.nodeReady)
  if (isNodeLost) {
    sentence = `Deleted, but ${pod.spec?.nodeName} isn't responding, so it may still run.`
  } else if (finalizers.length > 0) {
    sentence = `Deleted, but the finalizer ${finalizers[0]} keeps it.`
  }
  const endMs = Date.parse(pod.metadata.deletionTimestamp)
  const countdown =
    grace > 0 && runs && !isNodeLost
      ? { startMs: endMs - grace * 1000, endMs, label: 'Killed' }
      : undefined
  return { state: 'terminating', word: 'Terminating', sentence, countdown }
}

function unscheduledSummary(pod: Pod): StateSummary | undefined {
  if (pod.spec?.nodeName) return undefined
  const gates = pod.spec?.schedulingGates ?? []
  if (gates.length > 0) {
    return {
      state: 'unscheduled',
      word: 'SchedulingGated',
      sentence: `The scheduling gate ${gates[0]!.name} keeps it from being scheduled.`,
    }
  }
  const condition = pod.status?.conditions?.find((c) => c.type === 'PodScheduled')
  if (condition?.reason === 'Unschedulable') {
    const sentence = condition.message ?? 'No node fits.'
    return { state: 'unscheduled', word: 'Unschedulable', sentence }
  }
  const { schedulerName: name = 'default-scheduler', resourceClaims } = pod.spec ?? {}
  const scheduler = name === 'default-scheduler' ? 'the scheduler' : `the scheduler ${name}`
  const claims = resourceClaims ? ' It does so once all ResourceClaims of the pod exist.' : ''
  const error = condition?.reason === 'SchedulerError' ? condition.message : undefined
  const sentence = error ?? `Waiting for ${scheduler} to choose a node.${claims}`
  return { state: 'unscheduled', word: 'Pending', sentence }
}

function lost(pod: Pod, context: PodViewContext): StateSummary | undefined {
  if (context.nodeReady !== undefined && context.nodeReady !== 'Unknown') return undefined
  const node = pod.spec?.nodeName
  const sentence =
    context.nodeReady === undefined
      ? `Its node ${node} no longer exists.`
      : `${node} stopped sending heartbeats, so this pod may or may not still run. kubectl shows its last reported status.`
  return { state: 'unknown', word: 'Node lost', sentence }
}

function waitingSummary(pod: Pod): StateSummary | undefined {
  const containers = pod.status?.containerStatuses ?? []
  const init = initSummary(pod)
  if (init && !(isInitialized(pod) && containers.some(hasReason))) return init
  for (const status of containers) {
    const error = containerErrorSummary(pod, status)
    if (error) return error
  }
  const total = Math.max(1, pod.spec?.containers?.length ?? 0)
  const started = containers.filter((c) => c.state?.running || c.state?.terminated).length
  if (pod.status?.phase === 'Running' && started >= containers.length && started > 0) {
    return undefined
  }
  const reason = containers.find((c) => c.state?.waiting)?.state?.waiting?.reason
  const word = reason ?? (pod.status?.startTime ? 'ContainerCreating' : 'Scheduled')
  const node = pod.spec?.nodeName
  const sentence =
    word === 'Scheduled'
      ? `Scheduled to ${node}. The kubelet hasn't started it yet.`
      : `The kubelet on ${node} is pulling images and starting containers (${started} of ${total} started).`
  const inits = pod.spec?.initContainers?.length ?? 0
  return { state: 'creating', word, sentence, progress: (inits + started) / (inits + total) }
}

function isInitialized({ status }: Pod): boolean {
  return status?.conditions?.some((c) => c.type === 'Initialized' && c.status === 'True') === true
}

function hasReason({ state }: ContainerStatus): boolean {
  return state?.waiting?.reason !== undefined || state?.terminated !== undefined
}

/**
 * Describes the pod's current init container like kubectl's STATUS column: `Init:1/2` or
 * `Init:Error`. Undefined once all init containers are done.
 */
function initSummary(pod: Pod): StateSummary | undefined {
  const { spec, status } = pod
  const statuses = status?.initContainerStatuses ?? []
  const index = statuses.findIndex((status) => !isInitDone(status, spec))
  const current = statuses[index]
  if (!current) return undefined
  const error = containerErrorSummary(pod, current)
  if (error) return { ...error, word: `Init:${error.word}` }
  const { terminated } = current.state ?? {}
  if (terminated) {
    return {
      state: 'failed',
      word: `Init:${terminated.reason || `ExitCode:${terminated.exitCode}`}`,
      sentence: `Init container ${current.name} ended with exit code ${terminated.exitCode}.`,
    }
  }
  const total = spec?.initContainers?.length ?? statuses.length
  return {
    state: 'creating',
    word: `Init:${index}/${total}`,
    sentence: `Running init container ${current.name} (${index + 1} of ${total}).`,
    progress: index / (total + Math.max(1, spec?.containers?.length ?? 0)),
  }
}

/**
 * Returns whether an init container is done: a sidecar once it has started, any other once it has
 * succeeded.
 */
function isInitDone({ name, state, started }: ContainerStatus, spec: Pod['spec']): boolean {
  if (state?.terminated?.exitCode === 0) return true
  return started === true && isSidecar(spec, name)
}

function containerErrorSummary(pod: Pod, status: ContainerStatus): StateSummary | undefined {
  const wait = status.state?.waiting
  const reason = wait?.reason ?? ''
  const last = crashLoopExit(pod, status)
  if (last || reason === 'CrashLoopBackOff') {
    const oom = last?.reason === 'OOMKilled' ? ' (out of memory)' : ''
    const how = last ? `ended with exit code ${last.exitCode}${oom}` : 'keeps failing'
    const backOff = /back-off (\S+) restarting/.exec(wait?.message ?? '')?.[1]
    const length = backOff ? `${goDuration(backOff)} ` : ''
    return {
      state: 'backing-off',
      word: reason || last?.reason || 'Error',
      sentence: `Container ${status.name} ${how}, ${restartsText(status.restartCount)} so far. Waiting ${length}before the next restart.`,
      countdown: backOff ? nextTry(last?.finishedAt, backOff) : undefined,
    }
  }
  if (PULL_ERRORS.includes(reason)) {
    const problem = `Container ${status.name} can't start: its image ${status.image} can't be pulled.`
    const then = reason === 'ImagePullBackOff' ? ' Waiting before the next attempt.' : ''
    return { state: 'backing-off', word: reason, sentence: `${problem}${then}` }
  }
  if (reason.endsWith('Error')) {
    return {
      state: 'failed',
      word: reason,
      sentence: wait?.message ?? `Container ${status.name}: ${reason}.`,
    }
  }
  return undefined
}

/**
 * Returns the countdown to a container's next restart. The back-off starts when the previous run
 * ended.
 */
function nextTry(finishedAt: string | undefined, backOff: string): Countdown | undefined {
  const startMs = Date.parse(finishedAt ?? '')
  if (Number.isNaN(startMs)) return undefined
  const parts = /^(?:(\d+)h)?(?:(\d+)m)?(?:(\d+)s)?$/.exec(backOff)
  const [hours, minutes, seconds] = (parts ?? []).slice(1).map((part) => Number(part ?? 0))
  const lengthMs = (((hours ?? 0) * 60 + (minutes ?? 0)) * 60 + (seconds ?? 0)) * 1000
  return { startMs, endMs: startMs + lengthMs, label: 'Next try' }
}

function restartsText(count: number): string {
  if (count === 0) return 'not restarted'
  return count === 1 ? 'restarted once' : `restarted ${count} times`
}

/** `2m40s` → `2 min 40 s`. */
function goDuration(text: string): string {
  return text
    .replace(/(\d+)h/, '$1 h ')
    .replace(/(\d+)m(?!s)/, '$1 min ')
    .replace(/(\d+)s/, '$1 s')
    .replace(/ 0 (min|s)/g, '')
    .trim()
}

function runningSummary(pod: Pod): StateSummary {
  const ready = readyCondition(pod)
  const count = readyContainers(pod)
  if (ready?.status === 'True') {
    const all = count.total === 1 ? 'Its container is' : `All ${count.total} containers are`
    return {
      state: 'ready',
      word: 'Ready',
      sentence: `${all} ready. Services can send it requests.`,
    }
  }
  const terminatedContainer = pod.status?.containerStatuses?.find((c) => c.state?.terminated)
  if (terminatedContainer) {
    const { exitCode, reason } = terminatedContainer.state!.terminated!
    const word = reason ?? (exitCode === 0 ? 'Completed' : 'Error')
    return {
      state: exitCode === 0 ? 'running' : 'failed',
      word,
      sentence: `Container ${terminatedContainer.name} ${endText(reason, exitCode)}.`,
    }
  }
  return {
    state: 'running',
    word: 'Running',
    sentence: `Running, but ${count.ready} of ${count.total} containers ready. Services send it no requests.`,
  }
}
