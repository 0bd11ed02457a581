import type { Container, Pod } from '../../api/generated/core-v1'
import { containerShouldRestart } from '../../api/machinery/container-restart'
import type { ContainerStatus, LogLine, PodRuntimeStatus, SandboxStatus } from '../runtime/cri'

/** What the kubelet knows of one container beyond what the runtime tells. */
export interface ProbeState {
  /** The startup probe succeeded, or there is none. */
  readonly started: boolean
  readonly ready: boolean
  /** The liveness or startup probe gave up on this container. */
  readonly unhealthy: 'liveness' | 'startup' | undefined
}

/** Why a container is not there: the waiting state's words. */
export interface WaitingReason {
  readonly reason: string
  readonly message: string
}

/** One pod on this node, as the pure parts see it. */
export interface PodView {
  readonly pod: Pod
  readonly runtime: PodRuntimeStatus
  readonly probe: (containerId: string) => ProbeState
  /** The last failed start of a container, by name. */
  readonly waiting: ReadonlyMap<string, WaitingReason>
  /** What a container has written, oldest first. */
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

const none: readonly Container[] = []

/** Containers for debugging: they are started once, and the pod does not depend on them. */
export function ephemeralContainersOf(pod: Pod): readonly Container[] {
  return pod.spec?.ephemeralContainers ?? none
}

/** Of whatever sort the container is. */
export function containerNamed(pod: Pod, name: string): Container | undefined {
  for (const list of [containersOf(pod), initContainersOf(pod), ephemeralContainersOf(pod)]) {
    const found = list.find((container) => container.name === name)
    if (found) return found
  }
  return undefined
}

/** The sandbox in use: the last one. */
export function sandboxOf(runtime: PodRuntimeStatus): SandboxStatus | undefined {
  return runtime.sandboxes.at(-1)
}

/** Of its pod: one of each family, none when it has ended. */
export function addressesOf({ ip, secondIp }: SandboxStatus): readonly string[] {
  if (ip === '') return []
  return secondIp ? [ip, secondIp] : [ip]
}

/** Empty in the machine's network, and without a sandbox. */
export function podIpOf(runtime: PodRuntimeStatus): string {
  return sandboxOf(runtime)?.ip ?? ''
}

/** `spec.containers{web}`: how events point at a container. */
export function fieldPathOf(pod: Pod, container: Container): string {
  const isNamed = ({ name }: Container) => name === container.name
  if (initContainersOf(pod).some(isNamed)) return `spec.initContainers{${container.name}}`
  const list = ephemeralContainersOf(pod).some(isNamed) ? 'ephemeralContainers' : 'containers'
  return `spec.${list}{${container.name}}`
}

/** The newest container of a name; within one sandbox when given. */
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

/** The newest exited container of a name before another one. */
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

/** Whether an exited container starts again. */
export function restartsAfter(pod: Pod, container: Container, exitCode: number): boolean {
  return (
    pod.metadata.deletionTimestamp === undefined &&
    containerShouldRestart(pod.spec, container, exitCode)
  )
}

/** After a probe has failed there is no exit code yet: policies count, rules do not. */
export function restartsAfterKill(pod: Pod, container: Container): boolean {
  return (container.restartPolicy ?? restartPolicyOf(pod)) !== 'Never'
}
