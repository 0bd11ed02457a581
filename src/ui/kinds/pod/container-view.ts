import type { Container, ContainerStatus, Pod } from '#engine/api/generated/core-v1'
import { crashLoopExit } from '#engine/api/workloads/container-restart'
import { registryTrouble } from '#engine/lab/commands/registries'
import type { Tone } from '../kind'

/** The display state of one container of a pod. */
export interface ContainerView {
  readonly container: Container
  readonly role: 'init' | 'sidecar' | 'main' | 'ephemeral'
  readonly state: 'waiting' | 'backing-off' | 'running' | 'ready' | 'succeeded' | 'failed'
  readonly tone: Tone
  /** A short label for the container's state, such as `Ready`, `CrashLoopBackOff` or `Error`. */
  readonly word: string
  /** The kubelet's message for a waiting or terminated container. */
  readonly message?: string
  readonly isInCrashLoop: boolean
  readonly ready: boolean
  readonly restarts: number
  /** The timestamp at which the container started. Undefined while it isn't running. */
  readonly startedAt?: string
  readonly exitCode?: number
  /** The runtime's id of the image, with its digest. Undefined or empty until the container has been created. */
  readonly imageID?: string
  /** One status phrase for each probe that the container has. */
  readonly probes: readonly string[]
  /** How the container's previous run ended: its `lastState.terminated`. */
  readonly lastEnd?: {
    readonly reason?: string
    readonly message?: string
    readonly exitCode: number
    readonly finishedAt?: string
  }
}

/**
 * Returns a view of each container of a pod, in start order: init containers, regular containers,
 * then ephemeral containers.
 */
export function containerViews(pod: Pod): readonly ContainerView[] {
  const { spec, status } = pod
  const statuses = [
    ...(status?.initContainerStatuses ?? []),
    ...(status?.containerStatuses ?? []),
    ...(status?.ephemeralContainerStatuses ?? []),
  ]
  const view = (container: Container, role: ContainerView['role']): ContainerView => {
    const containerStatus = statuses.find(({ name }) => name === container.name)
    const isInCrashLoop = !!containerStatus && !!crashLoopExit(pod, containerStatus)
    return {
      container,
      role,
      ...stateOf(containerStatus),
      ...(isInCrashLoop && { state: 'backing-off', tone: 'red' }),
      isInCrashLoop,
      ready: containerStatus?.ready === true,
      restarts: containerStatus?.restartCount ?? 0,
      startedAt: containerStatus?.state?.running?.startedAt,
      exitCode: containerStatus?.state?.terminated?.exitCode,
      imageID: containerStatus?.imageID,
      probes: probeTexts(container, containerStatus),
      lastEnd: containerStatus?.lastState?.terminated,
    }
  }
  return [
    ...(spec?.initContainers ?? []).map((container) =>
      view(container, container.restartPolicy === 'Always' ? 'sidecar' : 'init'),
    ),
    ...(spec?.containers ?? []).map((container) => view(container, 'main')),
    ...(spec?.ephemeralContainers ?? []).map((container) => view(container, 'ephemeral')),
  ]
}

/**
 * Returns the names of a pod's running regular containers, which are the ones that the user can
 * crash.
 */
export function runningContainers(pod: Pod): readonly string[] {
  return containerViews(pod)
    .filter(({ role, startedAt }) => role === 'main' && startedAt !== undefined)
    .map(({ container }) => container.name)
}

/** A container whose image can't be pulled. */
export interface UnpulledContainer {
  readonly container: Container
  /**
   * Whether the registry has the repository but not the tag, which suggests that the tag is wrong.
   */
  readonly isTagMissing: boolean
}

/** Returns the containers of a pod whose image can't be pulled, in start order. */
export function unpulledContainers(pod: Pod): readonly UnpulledContainer[] {
  return containerViews(pod)
    .filter(({ word }) => /^(ErrImagePull|ImagePullBackOff|ErrImageNeverPull)$/.test(word))
    .filter(({ message = '' }) => !registryTrouble(message))
    .map(({ container, message = '' }) => ({
      container,
      isTagMissing: message.endsWith(': not found'),
    }))
}

function probeTexts(
  { startupProbe, readinessProbe, livenessProbe }: Container,
  status: ContainerStatus | undefined,
): readonly string[] {
  const startup = status?.started ? 'startup probe passed' : 'startup probe not passing yet'
  const readiness = status?.ready ? 'readiness probe passing' : 'readiness probe not passing'
  const liveness = status?.state?.running ? 'liveness probe active' : 'liveness probe inactive'
  return [
    ...(startupProbe ? [startup] : []),
    ...(readinessProbe ? [readiness] : []),
    ...(livenessProbe ? [liveness] : []),
  ]
}

function stateOf(
  status: ContainerStatus | undefined,
): Pick<ContainerView, 'state' | 'tone' | 'word' | 'message'> {
  const { running, waiting, terminated } = status?.state ?? {}
  if (running) {
    return status?.ready
      ? { state: 'ready', tone: 'green', word: 'Ready' }
      : { state: 'running', tone: 'blue', word: 'Running' }
  }
  if (terminated) {
    const { exitCode, reason, message } = terminated
    return exitCode === 0
      ? { state: 'succeeded', tone: 'green', word: reason || 'Completed', message }
      : { state: 'failed', tone: 'red', word: reason || 'Error', message }
  }
  const { reason = 'Waiting', message } = waiting ?? {}
  return /BackOff|Err|Invalid/.test(reason)
    ? { state: 'backing-off', tone: 'red', word: reason, message }
    : { state: 'waiting', tone: 'blue', word: reason, message }
}

/**
 * Formats resource requests or limits, such as `100m CPU, 128Mi memory`, or `none` if nothing is
 * set.
 */
export function amountsText(
  amounts: { readonly [resource: string]: string | number } | undefined,
): string {
  const texts = Object.entries(amounts ?? {}).map(
    ([name, value]) => `${value} ${name === 'cpu' ? 'CPU' : name}`,
  )
  return texts.join(', ') || 'none'
}
