import type { Container } from '../../api/generated/core-v1'
import type { ContainerStatus, SandboxStatus } from '../runtime/cri'
import {
  containersOf,
  ephemeralContainersOf,
  initContainersOf,
  isSidecar,
  type KubeletPod,
  latestContainer,
  restartPolicyOf,
  restartsAfter,
  restartsAfterKill,
  sandboxOf,
} from './pod-view'
import { resizeNeedsRestart } from './resize'

export interface ContainerKill {
  readonly container: Container
  readonly status: ContainerStatus
  readonly message: string
  /**
   * Why the container is killed. `definition` means that its image changed, or that a resize
   * requires a restart.
   */
  readonly cause: 'liveness' | 'startup' | 'definition'
}

/** The actions that one sync of a pod must take. If all are empty, the pod needs no work. */
export interface PodActions {
  /** The attempt number of the sandbox to create. Undefined if no new sandbox is needed. */
  readonly createSandbox: number | undefined
  /**
   * Whether the pod has finished, so that all remaining containers must be stopped, including
   * sidecars.
   */
  readonly killPod: boolean
  readonly kill: readonly ContainerKill[]
  /** The containers to start, one at a time and in this order. */
  readonly start: readonly Container[]
}

const noActions: PodActions = { createSandbox: undefined, killPod: false, kill: [], start: [] }

/**
 * The kubelet's `computePodActions`. The sandbox comes first, then ephemeral containers, then init
 * containers in order (a sidecar only needs to have started), then the main containers. Containers
 * that failed a probe are killed, and exited containers restart according to the restart policy.
 */
export function computePodActions(view: KubeletPod): PodActions {
  const sandbox = sandboxOf(view.runtime)
  if (!sandbox?.ready) return planWithoutSandbox(view, sandbox)
  if (hasFailedInit(view) || isFinished(view)) return { ...noActions, killPod: true }
  const plan: Plan = { createSandbox: undefined, killPod: false, kill: [], start: [] }
  for (const container of ephemeralContainersOf(view.pod)) {
    if (!latestContainer(view.runtime, container.name)) plan.start.push(container)
  }
  const initialized = planInit(view, sandbox, plan)
  if (initialized) {
    for (const container of containersOf(view.pod)) planMain(view, sandbox, container, plan)
  }
  return plan
}

function planWithoutSandbox(view: KubeletPod, last: SandboxStatus | undefined): PodActions {
  const { pod } = view
  if (isFinished(view) || hasFailedInit(view)) return { ...noActions, killPod: last !== undefined }
  if (last && restartPolicyOf(pod) === 'Never' && anyStarted(view)) {
    return { ...noActions, killPod: true }
  }
  const createSandbox = last ? last.config.attempt + 1 : 0
  return { createSandbox, killPod: false, kill: [], start: [] }
}

function anyStarted(view: KubeletPod): boolean {
  return containersOf(view.pod).some((c) => latestContainer(view.runtime, c.name) !== undefined)
}

/** Whether all main containers have exited and none will restart. */
export function isFinished(view: KubeletPod): boolean {
  const containers = containersOf(view.pod)
  return containers.every((container) => {
    const status = latestContainer(view.runtime, container.name)
    return status?.state === 'exited' && !restartsAfter(view.pod, container, status.exitCode)
  })
}

/** Whether an init container has failed and will not be restarted. */
function hasFailedInit(view: KubeletPod): boolean {
  return initContainersOf(view.pod).some((container) => {
    if (isSidecar(container)) return false
    const status = latestContainer(view.runtime, container.name)
    const failed = status?.state === 'exited' && status.exitCode !== 0
    return failed && !restartsAfter(view.pod, container, status.exitCode)
  })
}

interface Plan extends PodActions {
  readonly kill: ContainerKill[]
  readonly start: Container[]
}

/**
 * Adds the actions for init containers to the plan. Returns true if the main containers may run.
 */
function planInit(view: KubeletPod, sandbox: SandboxStatus, plan: Plan): boolean {
  const { runtime } = view
  const hasMainStarted = containersOf(view.pod).some(
    (c) => latestContainer(runtime, c.name, sandbox.id) !== undefined,
  )
  for (const container of initContainersOf(view.pod)) {
    const status = latestContainer(runtime, container.name, sandbox.id)
    if (isSidecar(container)) {
      if (status?.state === 'running') {
        planKill(view, container, status, plan)
        if (!hasMainStarted && !view.probe(status.id).started) return false
      } else if (status?.state !== 'created') {
        plan.start.push(container)
        if (!hasMainStarted) return false
      }
      continue
    }
    if (hasMainStarted) continue
    if (status?.state === 'exited' && status.exitCode === 0) continue
    // A running init container is left to finish, even if its image has changed.
    if (!status || status.state === 'exited') plan.start.push(container)
    return false
  }
  return true
}

function planMain(
  view: KubeletPod,
  sandbox: SandboxStatus,
  container: Container,
  plan: Plan,
): void {
  const status = latestContainer(view.runtime, container.name)
  if (status?.sandboxId === sandbox.id && status.state === 'running') {
    planKill(view, container, status, plan)
    return
  }
  const isDone = status?.state === 'exited' && !restartsAfter(view.pod, container, status.exitCode)
  if (!isDone && status?.state !== 'running') plan.start.push(container)
}

/**
 * Plans to kill a running container that has changed or failed a probe. The same sync starts it
 * again, so its exit code doesn't matter. A changed container restarts under any restart policy.
 */
function planKill(
  view: KubeletPod,
  container: Container,
  status: ContainerStatus,
  plan: Plan,
): void {
  const kill = (cause: ContainerKill['cause'], reason: string, restarts: boolean) => {
    plan.kill.push({ container, status, cause, message: `Container ${container.name} ${reason}` })
    if (restarts) plan.start.push(container)
  }
  const { unhealthy } = view.probe(status.id)
  if (status.config.image !== (container.image ?? '')) {
    kill('definition', 'definition changed, will be restarted', true)
  } else if (resizeNeedsRestart(view.pod, container, status)) {
    kill('definition', 'resize requires restart', true)
  } else if (unhealthy) {
    const restarts = restartsAfterKill(view.pod, container)
    kill(unhealthy, `failed ${unhealthy} probe${restarts ? ', will be restarted' : ''}`, restarts)
  }
}
