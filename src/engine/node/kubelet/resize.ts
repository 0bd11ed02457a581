// In-place pod resize. Follows the kubelet's `computePodResizeAction`.

import type { Container, Pod } from '../../api/generated/core-v1'
import { jsonEqual } from '../../std/json-equal'
import type { ContainerStatus, Cri } from '../runtime/cri'
import { limitsOf, podLimitsOf } from './containers/pod-resources'
import { containersOf, initContainersOf, sandboxOf } from './pod-view'

const resizableFields = ['memoryLimitBytes', 'cpuLimitMillis', 'cpuRequestMillis'] as const

function changedFields(
  pod: Pod,
  container: Container,
  { config }: ContainerStatus,
): readonly string[] {
  const desired = limitsOf(pod, container)
  return resizableFields.filter((name) => desired[name] !== config[name])
}

/** Whether a container runs with other resources than those that are allocated to it. */
export function isResizing(pod: Pod, container: Container, status: ContainerStatus): boolean {
  return changedFields(pod, container, status).length > 0
}

/** Whether a resource has changed for which the container's `resizePolicy` requires a restart. */
export function resizeNeedsRestart(
  pod: Pod,
  container: Container,
  status: ContainerStatus,
): boolean {
  const restarting = container.resizePolicy?.filter(
    (policy) => policy.restartPolicy === 'RestartContainer',
  )
  if (!restarting?.length) return false
  const differs = changedFields(pod, container, status)
  return restarting.some(({ resourceName }) =>
    differs.some((name) => name.startsWith(resourceName)),
  )
}

export interface ResizeOutcome {
  /** Whether all running containers have their allocated resources. */
  readonly isDone: boolean
  /** Why no container was resized. Undefined on success. */
  readonly error?: string
}

interface ContainerResize {
  readonly container: Container
  readonly status: ContainerStatus
}

/** Applies the pod's resources to its cgroup, and to the running containers that need no restart. */
export function resizeInPlace(cri: Cri, pod: Pod): ResizeOutcome {
  const all = [...initContainersOf(pod), ...containersOf(pod)]
  const runtime = cri.pod(pod.metadata.uid ?? '')
  const running = runtime.containers.flatMap((status) => {
    const container = all.find(({ name }) => name === status.config.name)
    return container && status.state === 'running' ? [{ container, status }] : []
  })
  const withoutRestart = running.filter(
    ({ container, status }) => !resizeNeedsRestart(pod, container, status),
  )
  const inPlace = withoutRestart.filter(({ container, status }) =>
    isResizing(pod, container, status),
  )
  const error = validateMemoryLimits(cri, pod, { withoutRestart, inPlace })
  if (error !== undefined) return { isDone: false, error }
  const [sandbox, limits] = [sandboxOf(runtime), podLimitsOf(pod)]
  if (sandbox && !jsonEqual(sandbox.config.limits, limits)) cri.updatePodSandbox(sandbox.id, limits)
  for (const { container, status } of inPlace)
    cri.updateContainer(status.id, limitsOf(pod, container))
  return { isDone: withoutRestart.length === running.length }
}

/**
 * Refuses a memory limit below the current use, which would kill the container. The kubelet's
 * `validateMemoryResizeAction`.
 */
function validateMemoryLimits(
  cri: Cri,
  pod: Pod,
  {
    withoutRestart,
    inPlace,
  }: { readonly [list in 'withoutRestart' | 'inPlace']: readonly ContainerResize[] },
): string | undefined {
  const workingSet = ({ status }: ContainerResize) => cri.containerUsage(status.id).workingSetBytes
  const check = (subject: string, limit: number, used: number) =>
    used >= limit
      ? [`attempting to set ${subject} memory limit (${limit}) below current usage (${used})`]
      : []
  const containerErrors = inPlace.flatMap((resize) => {
    const { memoryLimitBytes = Number.POSITIVE_INFINITY } = limitsOf(pod, resize.container)
    const isUnchanged = memoryLimitBytes === resize.status.config.memoryLimitBytes
    return isUnchanged
      ? []
      : check(`container "${resize.container.name}"`, memoryLimitBytes, workingSet(resize))
  })
  const podLimit = podLimitsOf(pod).memoryLimitBytes ?? Number.POSITIVE_INFINITY
  const podUse = withoutRestart.reduce((sum, resize) => sum + workingSet(resize), 0)
  const errors = [...check('pod', podLimit, podUse), ...containerErrors]
  if (errors.length === 0) return undefined
  return `cannot decrease memory limits: ${errors.length > 1 ? `[${errors.join(', ')}]` : errors[0]}`
}
