import type {
  ContainerStatus as ApiContainerStatus,
  Container,
  ContainerState,
  ContainerStateTerminated,
  Pod,
  PodCondition,
  PodStatus,
  VolumeMount,
  VolumeMountStatus,
} from '../../api/generated/core-v1'
import { addFields } from '../../api/kinds/copy-on-write'
import { formatTime } from '../../api/machinery/time'
import { containerShouldRestart, mayRestartAll } from '../../api/workloads/container-restart'
import type { Micros } from '../../sim/time'
import type { User } from '../../userland/files/user'
import type { ContainerStatus } from '../runtime/cri'
import type { ResizeStatus } from './allocation-manager'
import { statusTotals } from './containers/pod-resources'
import { terminationMessage } from './containers/termination-message'
import {
  endWaitingContainers,
  inferHistory,
  reportedContainer,
  reportedLastState,
} from './lost-container'
import {
  addressesOf,
  containersOf,
  ephemeralContainersOf,
  initContainersOf,
  isSidecar,
  type KubeletPod,
  latestContainer,
  previousContainer,
  restartsAfter,
  sandboxOf,
} from './pod-view'
import { isResizing } from './resize'
import {
  removedStatus,
  restartingAllReason,
  restartingCondition,
  shouldRestartAll,
} from './restart-all'

export interface StatusContext {
  /** The node's IP addresses, one per IP family. */
  readonly hostIps: readonly string[]
  /** The runtime's name, which prefixes container IDs, such as `containerd`. */
  readonly runtime: string
  /** The current wall-clock time, in microseconds. */
  readonly now: Micros
  /**
   * The pod's previous status, from which transition times are carried over. Undefined if there is
   * none.
   */
  readonly previous: PodStatus | undefined
  /**
   * Whether every container has stopped and none will start again, so that the phase must be final.
   */
  readonly terminal: boolean
  /** Forces the phase to Failed. Undefined if the kubelet hasn't failed the pod. */
  readonly failure?: PodFailure
  /** Undefined if the pod isn't being resized. */
  readonly resize?: ResizeStatus
}

/** Why the kubelet failed a pod, such as DeadlineExceeded or Evicted. */
export interface PodFailure {
  readonly reason: string
  readonly message: string
  /** The time that the containers get to stop. Defaults to the pod's own grace period. */
  readonly graceSeconds?: number
  /** Whether the node is at fault, which the condition `DisruptionTarget` reports. */
  readonly isDisruption?: boolean
}

/** The reason of a pod that a node's shutdown ended. It succeeds if its containers exit with 0. */
export const shutdownReason = 'Terminated'
export const rejectionPrefix = 'Pod was rejected: '

/**
 * Returns the status that the kubelet reports for a pod: its `generateAPIPodStatus`. Fields that
 * other components own are undefined.
 */
export function podStatus(view: KubeletPod, context: StatusContext): PodStatus {
  const { pod } = view
  const initContainerStatuses = initContainersOf(pod).map((c) =>
    containerStatus(view, c, true, context),
  )
  const containerStatuses = containersOf(pod).map((c) => containerStatus(view, c, false, context))
  const computed = phaseOf(view, initContainerStatuses, containerStatuses, context.terminal)
  const before = context.previous?.phase
  const wasTerminal = before === 'Succeeded' || before === 'Failed'
  const isCleanShutdown = context.failure?.reason === shutdownReason && computed === 'Succeeded'
  const phase = context.failure && !isCleanShutdown ? 'Failed' : wasTerminal ? before : computed
  const generation = pod.metadata.generation
  const failure = context.failure ?? (wasTerminal ? context.previous : undefined)
  const sandbox = sandboxOf(view.runtime)
  const startTime = context.previous?.startTime ?? formatTime(context.now)
  // The kubelet's `rejectPod` reports no containers, so kubectl shows the pod's reason.
  if (!sandbox && failure?.message?.startsWith(rejectionPrefix)) {
    const { reason, message } = failure
    return { observedGeneration: generation, phase, startTime, reason, message }
  }
  const currentIps = sandbox?.ready ? addressesOf(sandbox).map((ip) => ({ ip })) : []
  const previousIps = wasTerminal || context.terminal ? context.previous?.podIPs : undefined
  const podIPs = currentIps.length > 0 ? currentIps : previousIps
  const { allocatedResources, resources } = statusTotals(pod, phase)
  // A pod that is deleted while it is pending fails only after its conditions have been computed.
  const isCutShort =
    context.terminal &&
    !failure &&
    phaseOf(view, initContainerStatuses, containerStatuses, false) === 'Pending'
  const status = {
    observedGeneration: generation,
    phase,
    conditions: conditionsOf(
      view,
      isCutShort ? 'Pending' : phase,
      initContainerStatuses,
      containerStatuses,
      context,
    ),
    hostIP: context.hostIps[0],
    hostIPs: context.hostIps.map((ip) => ({ ip })),
    startTime,
    containerStatuses,
    reason: failure?.reason,
    message: failure?.message,
    podIP: podIPs?.[0]?.ip,
    podIPs,
    initContainerStatuses: initContainerStatuses.length > 0 ? initContainerStatuses : undefined,
    ephemeralContainerStatuses: ephemeralStatuses(view, context),
    allocatedResources,
    resources: context.resize?.inProgress ? context.previous?.resources : resources,
  }
  return context.terminal && phase === 'Failed' ? endWaitingContainers(status) : status
}

/**
 * Returns the statuses of a pod's ephemeral containers, which have no probes and are never ready.
 * Undefined if it has none.
 */
function ephemeralStatuses(
  view: KubeletPod,
  context: StatusContext,
): readonly ApiContainerStatus[] | undefined {
  const containers = ephemeralContainersOf(view.pod)
  if (containers.length === 0) return undefined
  return containers.map((container) => {
    const { started: _, ...status } = containerStatus(view, container, false, context)
    return { ...status, ready: false }
  })
}

function containerStatus(
  view: KubeletPod,
  container: Container,
  init: boolean,
  context: StatusContext,
): ApiContainerStatus {
  const { pod, runtime } = view
  const status = latestContainer(runtime, container.name)
  if (!status) {
    const reported = reportedContainer(context.previous, container.name)
    if (reported?.state?.terminated && !removedStatus(context.previous, reported)) return reported
    const hasInit = initContainersOf(pod).length > 0
    const lastFailure = pod.metadata.deletionTimestamp
      ? undefined
      : view.waiting.get(container.name)
    const waiting = lastFailure ?? { reason: hasInit ? 'PodInitializing' : 'ContainerCreating' }
    const removed = removedStatus(context.previous, reported)
    const { restartCount, lastState } = removed ?? inferHistory(pod, reported)
    return {
      name: container.name,
      image: container.image ?? '',
      imageID: '',
      ready: false,
      started: false,
      state: removed?.state ?? { waiting: omitEmptyMessage(waiting) },
      restartCount,
      lastState,
      ...(container.volumeMounts && { volumeMounts: container.volumeMounts.map(mountStatus) }),
    }
  }
  const probe = view.probe(status.id)
  const running = status.state === 'running'
  const previous = previousContainer(runtime, status)
  const stateOf = (instance: ContainerStatus) =>
    containerState(instance, terminationMessage(view, container, instance), context.runtime)
  let state = stateOf(status)
  let lastState = previous ? stateOf(previous) : undefined
  if (!previous && status.config.attempt > 0)
    lastState = reportedLastState(reportedContainer(context.previous, container.name), status.id)
  const waiting = view.waiting.get(container.name)
  const restarts = status.state === 'exited' && restartsAfter(pod, container, status.exitCode)
  const isCompletedInit = init && !isSidecar(container) && status.exitCode === 0
  if (waiting && restarts && !isCompletedInit && !context.terminal) {
    lastState = state
    state = { waiting: omitEmptyMessage(waiting) }
  }
  const ready = readyOf(container, init, status, probe.ready && running)
  const isUnresized = context.resize && running && isResizing(pod, container, status)
  const unresized = isUnresized ? reportedContainer(context.previous, container.name) : undefined
  const result: ApiContainerStatus = {
    name: container.name,
    image: status.imageName,
    imageID: status.imageId,
    containerID: `${context.runtime}://${status.id}`,
    ready,
    restartCount: status.config.attempt,
    started: running && probe.started,
    state,
    lastState: lastState ?? {},
    ...resourcesOf(container, unresized),
    ...(status.user && { user: userStatus(status.user) }),
  }
  const { volumeMounts } = container
  return volumeMounts ? addFields(result, { volumeMounts: volumeMounts.map(mountStatus) }) : result
}

function userStatus({ uid, gid, groups }: User): ApiContainerStatus['user'] {
  return { linux: { uid, gid, supplementalGroups: groups } }
}

const noResources = { resources: {} }

/**
 * Returns the resources that are allocated to a container, and those that it runs with. `unresized`
 * is the container's last status if the two differ.
 */
function resourcesOf(
  { resources }: Container,
  unresized: ApiContainerStatus | undefined,
): Partial<ApiContainerStatus> {
  const { requests, limits } = resources ?? {}
  if (unresized) return { allocatedResources: requests, resources: unresized.resources }
  if (!requests && !limits) return noResources
  return {
    ...(requests ? { allocatedResources: requests } : {}),
    resources: { ...(limits ? { limits } : {}), ...(requests ? { requests } : {}) },
  }
}

function mountStatus({ name, mountPath, readOnly }: VolumeMount): VolumeMountStatus {
  if (!readOnly) return { name, mountPath }
  return { name, mountPath, readOnly, recursiveReadOnly: 'Disabled' }
}

function readyOf(
  container: Container,
  init: boolean,
  status: ContainerStatus,
  ready: boolean,
): boolean {
  if (!init || isSidecar(container)) return ready
  return status.state === 'exited' && status.exitCode === 0
}

function omitEmptyMessage(waiting: { reason: string; message?: string }) {
  return waiting.message ? waiting : { reason: waiting.reason }
}

function containerState(status: ContainerStatus, message: string, runtime: string): ContainerState {
  if (status.state === 'created') return { waiting: { reason: 'ContainerCreating' } }
  const startedAt = formatTime(status.startedAt)
  if (status.state === 'running') return { running: { startedAt } }
  const { exitCode, reason } = status
  return {
    terminated: {
      exitCode,
      reason,
      ...(message ? { message } : {}),
      startedAt,
      finishedAt: formatTime(status.finishedAt),
      containerID: `${runtime}://${status.id}`,
    },
  }
}

/** Computes a pod's phase from its container statuses. The kubelet's `getPhase`. */
function phaseOf(
  view: KubeletPod,
  inits: readonly ApiContainerStatus[],
  mains: readonly ApiContainerStatus[],
  terminal: boolean,
): string {
  const { pod } = view
  const sandbox = sandboxOf(view.runtime)
  const hasMainStarted = mains.some((status) => status.containerID !== undefined)
  const containers = initContainersOf(pod)
  for (let i = 0; i < inits.length; i++) {
    const status = inits[i] as ApiContainerStatus
    const container = containers[i] as Container
    const ended = status.state?.terminated ?? status.lastState?.terminated
    if (isSidecar(container)) {
      if (!hasMainStarted && !status.started) return terminal ? terminalPhase(mains) : 'Pending'
      continue
    }
    if (status.state?.terminated?.exitCode === 0) continue
    if (hasMainStarted && sandbox?.ready) continue
    if (ended && !willRestart(pod, container, ended)) return 'Failed'
    if (terminal) return ended ? 'Failed' : terminalPhase(mains)
    return 'Pending'
  }
  let running = 0
  let waiting = 0
  let stopped = 0
  let succeeded = 0
  let restarted = 0
  for (let i = 0; i < mains.length; i++) {
    const { state, lastState } = mains[i] as ApiContainerStatus
    const ended = state?.terminated ?? (state?.waiting ? lastState?.terminated : undefined)
    if (state?.running) running++
    else if (ended) {
      stopped++
      if (ended.exitCode === 0) succeeded++
      if (willRestart(pod, containersOf(pod)[i] as Container, ended)) restarted++
    } else waiting++
  }
  if (terminal && running === 0) return terminalPhase(mains)
  for (let i = 0; i < inits.length; i++) {
    if (inits[i]?.state?.running && isSidecar(containers[i] as Container)) running++
  }
  if (waiting > 0) return 'Pending'
  if (running > 0 || restarted > 0) return 'Running'
  return stopped === succeeded ? 'Succeeded' : 'Failed'
}

function willRestart(pod: Pod, container: Container, ended: ContainerStateTerminated): boolean {
  return (
    ended.reason === restartingAllReason ||
    containerShouldRestart(pod.spec, container, ended.exitCode)
  )
}

function terminalPhase(mains: readonly ApiContainerStatus[]): string {
  const failed = mains.some(({ state, lastState }) => {
    const ended = state?.terminated ?? lastState?.terminated
    return ended === undefined || ended.exitCode !== 0
  })
  return failed ? 'Failed' : 'Succeeded'
}

interface ConditionValue {
  readonly status: 'True' | 'False'
  readonly reason?: string
  readonly message?: string
}

const conditionTrue: ConditionValue = { status: 'True' }

function conditionsOf(
  view: KubeletPod,
  phase: string | undefined,
  inits: readonly ApiContainerStatus[],
  mains: readonly ApiContainerStatus[],
  context: StatusContext,
): PodCondition[] {
  const { pod } = view
  const sandbox = sandboxOf(view.runtime)
  const networked: ConditionValue =
    sandbox?.ready && sandbox.ip !== '' ? conditionTrue : { status: 'False' }
  const containersReady = containersReadyValue(view, phase, inits, mains)
  const toCondition = (type: string, value: ConditionValue) =>
    conditionOf(type, value, pod, context)
  const restarting =
    pod.spec && mayRestartAll(pod.spec)
      ? [toCondition(restartingCondition, restartingValue(view))]
      : []
  const { failure, resize, terminal } = context
  const disruption = failure?.isDisruption
    ? [
        toCondition('DisruptionTarget', {
          status: 'True',
          reason: 'TerminationByKubelet',
          message: failure.message,
        }),
      ]
    : none
  return [
    ...disruption,
    ...(resize && !terminal ? resizeConditions(resize, toCondition) : none),
    toCondition('PodReadyToStartContainers', networked),
    toCondition('Initialized', initializedValue(view, phase, inits, mains)),
    toCondition('Ready', applyReadinessGates(view, containersReady)),
    toCondition('ContainersReady', containersReady),
    toCondition('PodScheduled', conditionTrue),
    ...restarting,
  ]
}

const none: readonly PodCondition[] = []

/** Each resize condition reports the generation of its own resize, and not the pod's latest. */
function resizeConditions(
  { pending, inProgress }: ResizeStatus,
  toCondition: (type: string, value: ConditionValue) => PodCondition,
): readonly PodCondition[] {
  const conditions: PodCondition[] = []
  if (pending) {
    const { reason, message, generation: observedGeneration } = pending
    conditions.push({
      ...toCondition('PodResizePending', { status: 'True', reason, message }),
      observedGeneration,
    })
  }
  if (inProgress) {
    const { error: message, generation: observedGeneration } = inProgress
    const value: ConditionValue = message
      ? { status: 'True', reason: 'Error', message }
      : conditionTrue
    conditions.push({ ...toCondition('PodResizeInProgress', value), observedGeneration })
  }
  return conditions
}

function restartingValue(view: KubeletPod): ConditionValue {
  if (!shouldRestartAll(view)) return { status: 'False' }
  const message = 'container exited with restart policy rule'
  return { status: 'True', reason: 'RestartAllContainersStarted', message }
}

function conditionOf(
  type: string,
  value: ConditionValue,
  pod: Pod,
  { previous, now }: StatusContext,
): PodCondition {
  const { generation: observedGeneration } = pod.metadata
  const { status, reason } = value
  const old = previous?.conditions?.find((condition) => condition.type === type)
  const since = old?.status === status ? old.lastTransitionTime : undefined
  const lastTransitionTime = since ?? formatTime(now)
  if (observedGeneration === undefined) return { type, ...value, lastTransitionTime }
  if (reason === undefined) return { type, observedGeneration, status, lastTransitionTime }
  return { type, observedGeneration, ...value, lastTransitionTime }
}

function initializedValue(
  view: KubeletPod,
  phase: string | undefined,
  inits: readonly ApiContainerStatus[],
  mains: readonly ApiContainerStatus[],
): ConditionValue {
  if (phase === 'Succeeded') return { status: 'True', reason: 'PodCompleted' }
  if (inits.length === 0 || mains.some((status) => status.containerID !== undefined))
    return conditionTrue
  const containers = initContainersOf(view.pod)
  const incomplete = inits.filter((status, i) => {
    if (isSidecar(containers[i] as Container)) return !status.started
    return status.state?.terminated?.exitCode !== 0
  })
  if (incomplete.length === 0) return conditionTrue
  const names = incomplete.map((status) => status.name).join(' ')
  return {
    status: 'False',
    reason: 'ContainersNotInitialized',
    message: `containers with incomplete status: [${names}]`,
  }
}

function containersReadyValue(
  view: KubeletPod,
  phase: string | undefined,
  inits: readonly ApiContainerStatus[],
  mains: readonly ApiContainerStatus[],
): ConditionValue {
  if (phase === 'Succeeded') return { status: 'False', reason: 'PodCompleted' }
  if (phase === 'Failed') return { status: 'False', reason: 'PodFailed' }
  const containers = initContainersOf(view.pod)
  const unready: string[] = []
  for (let i = 0; i < inits.length; i++) {
    const { name, ready } = inits[i] as ApiContainerStatus
    if (!ready && isSidecar(containers[i] as Container)) unready.push(name)
  }
  for (const { name, ready } of mains) if (!ready) unready.push(name)
  if (unready.length === 0) return conditionTrue
  return {
    status: 'False',
    reason: 'ContainersNotReady',
    message: `containers with unready status: [${unready.join(' ')}]`,
  }
}

function applyReadinessGates(view: KubeletPod, containersReady: ConditionValue): ConditionValue {
  if (containersReady.status === 'False') return containersReady
  const { spec, status } = view.pod
  if (!spec?.readinessGates) return conditionTrue
  const messages: string[] = []
  for (const { conditionType } of spec.readinessGates) {
    const condition = status?.conditions?.find((c) => c.type === conditionType)
    if (!condition) {
      messages.push(
        `corresponding condition of pod readiness gate "${conditionType}" does not exist.`,
      )
    } else if (condition.status !== 'True') {
      messages.push(
        `the status of pod readiness gate "${conditionType}" is not "True", but ${condition.status}`,
      )
    }
  }
  if (messages.length === 0) return conditionTrue
  return { status: 'False', reason: 'ReadinessGatesNotReady', message: messages.join(', ') }
}
