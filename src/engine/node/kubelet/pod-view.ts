import type { Container, Pod } from '../../api/generated/core-v1'
import { containerShouldRestart } from '../../api/workloads/container-restart'
import type { ContainerStatus, LogLine, PodRuntimeStatus, SandboxStatus } from '../runtime/cri'

/**
 * The results of one container's probes, which the kubelet tracks in addition to the runtime's
 * status.
 */
export interface ProbeState {
  /** Whether the startup probe has succeeded, or the container has none. */
  readonly started: boolean
  readonly ready: boolean
  /**
   * The liveness or startup probe that reached its failure threshold, so that the container must be
   * killed. Undefined if neither has.
   */
  readonly unhealthy: 'liveness' | 'startup' | undefined
}

/** The reason and message of a container's `waiting` state. */
export interface WaitingReason {
  readonly reason: string
  readonly message: string
}

/**
 * A read-only view of one pod on this node: the input of the pure functions that compute its
 * actions and status.
 */
export interface KubeletPod {
  readonly pod: Pod
  readonly runtime: PodRuntimeStatus
  readonly probe: (containerId: string) => ProbeState
  /** Why the last start of each container failed, by container name. */
  readonly waiting: ReadonlyMap<string, WaitingReason>
  /** Returns a container's log lines, oldest first. Undefined if it has no log. */
  readonly log?: (containerId: string) => readonly LogLine[] | undefined
}

export function isSidecar(container: Container): boolean {
  return container.restartPolicy === 'Always'
}

export function restartPolicyOf(pod: Pod): string {
  return pod.spec?.restartPolicy ?? 'Always'
}

export function initContainersOf(pod: Pod): readonly Container[] {
  return pod.spec?.initContainers ?? []
}

export function containersOf(pod: Pod): readonly Container[] {
  return pod.spec?.containers ?? []
}

const noContainers: readonly Container[] = []

/**
 * Returns the pod's ephemeral containers, which run once and don't affect its phase or readiness.
 */
export function ephemeralContainersOf(pod: Pod): readonly Container[] {
  return pod.spec?.ephemeralContainers ?? noContainers
}

/** Finds a regular, init or ephemeral container of the pod by name. */
export function containerNamed(pod: Pod, name: string): Container | undefined {
  for (const list of [containersOf(pod), initContainersOf(pod), ephemeralContainersOf(pod)]) {
    const found = list.find((container) => container.name === name)
    if (found) return found
  }
  return undefined
}

/** Returns the pod's current sandbox, which is its newest. Undefined if it has none. */
export function sandboxOf(runtime: PodRuntimeStatus): SandboxStatus | undefined {
  return runtime.sandboxes.at(-1)
}

/** Returns a sandbox's IP addresses, one per IP family; none if the sandbox has stopped. */
export function addressesOf({ ip, secondIp }: SandboxStatus): readonly string[] {
  if (ip === '') return []
  return secondIp ? [ip, secondIp] : [ip]
}

/** Returns the pod's primary IP address; empty if it has no running sandbox. */
export function podIpOf(runtime: PodRuntimeStatus): string {
  return sandboxOf(runtime)?.ip ?? ''
}

/** Returns the `fieldPath` by which events refer to a container, such as `spec.containers{web}`. */
export function fieldPathOf(pod: Pod, container: Container): string {
  const isNamed = ({ name }: Container) => name === container.name
  if (initContainersOf(pod).some(isNamed)) return `spec.initContainers{${container.name}}`
  const list = ephemeralContainersOf(pod).some(isNamed) ? 'ephemeralContainers' : 'containers'
  return `spec.${list}{${container.name}}`
}

/** Returns the newest instance of the named container, in the given sandbox or else in any. */
export function latestContainer(
  runtime: PodRuntimeStatus,
  name: string,
  sandboxId?: string,
): ContainerStatus | undefined {
  for (let i = runtime.containers.length - 1; i >= 0; i--) {
    const status = runtime.containers[i] as ContainerStatus
    if (status.config.name !== name) continue
    if (sandboxId === undefined || status.sandboxId === sandboxId) return status
  }
  return undefined
}

/** Returns the newest exited instance of a container that precedes the given instance. */
export function previousContainer(
  runtime: PodRuntimeStatus,
  status: ContainerStatus,
): ContainerStatus | undefined {
  let found: ContainerStatus | undefined
  for (const other of runtime.containers) {
    if (other.config.name !== status.config.name || other.id === status.id) continue
    if (other.config.attempt < status.config.attempt && other.state === 'exited') found = other
  }
  return found
}

/**
 * Whether a container that exited with this code is restarted. The kubelet's
 * `ShouldContainerBeRestarted`.
 */
export function restartsAfter(pod: Pod, container: Container, exitCode: number): boolean {
  return (
    pod.metadata.deletionTimestamp === undefined &&
    containerShouldRestart(pod.spec, container, exitCode)
  )
}

/**
 * Whether a container that is killed for a failed probe will restart. It has no exit code yet, so
 * only restart policies apply, not restart rules.
 */
export function restartsAfterKill(pod: Pod, container: Container): boolean {
  return (container.restartPolicy ?? restartPolicyOf(pod)) !== 'Never'
}
