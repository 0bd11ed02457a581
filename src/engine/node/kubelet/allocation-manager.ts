import type { Container, Pod, ResourceRequirements } from '../../api/generated/core-v1'
import { semanticEqual } from '../../api/machinery/semantic-equal'
import { withAmountsOf } from '../../api/workloads/pod-resize'
import { explain } from '../../client/decisions'
import type { EventRecorder } from '../../client/event-recorder'
import { type EventCause, mergeCauses } from '../../sim/causes'
import type { ProcessEnv } from '../../sim/process'
import { type AdmitRejection, checkResize, footprintOf, type OtherPod } from './admission'
import { reportedContainer } from './lost-container'
import { containerNamed, containersOf, initContainersOf } from './pod-view'

/** A pod worker, as the allocation manager uses it. */
export interface ResizablePod extends OtherPod {
  readonly uid: string
  /** The pod with the resources that are allocated to it. */
  readonly pod: Pod
  /** Replaces `pod` with one that has new resources, and wakes the worker. */
  allocate(pod: Pod): void
  wake(): void
}

/** The state behind a pod's conditions `PodResizePending` and `PodResizeInProgress`. */
export interface ResizeStatus {
  readonly pending?: (AdmitRejection & { readonly generation: number }) | undefined
  /** `error` is why the allocated resources couldn't be applied to the containers. */
  readonly inProgress?: { readonly generation: number; readonly error?: string } | undefined
}

interface PendingResize {
  readonly worker: ResizablePod
  readonly desired: Pod
  /** The write that asked for the resize. */
  readonly cause: EventCause
}

interface AllocationHost {
  readonly env: ProcessEnv
  readonly recorder: EventRecorder
  readonly allocatable: () => { readonly [name: string]: string | number }
  /** Returns all pod workers. Undefined until the kubelet has listed its pods. */
  readonly pods: () => readonly ResizablePod[] | undefined
}

/**
 * Grants the resizes that fit on the node, and retries the others when room appears. The kubelet's
 * allocation manager.
 */
export class AllocationManager {
  readonly #host: AllocationHost
  /** The resizes that aren't granted, by pod UID, oldest first. */
  readonly #pending = new Map<string, PendingResize>()
  readonly #statuses = new Map<string, ResizeStatus>()

  constructor(host: AllocationHost) {
    this.#host = host
  }

  /** Undefined if the pod isn't being resized. */
  status(uid: string): ResizeStatus | undefined {
    return this.#statuses.get(uid)
  }

  /**
   * Returns an updated pod with the resources that are allocated to it, and queues a resize if its
   * spec asks for others. The caller then calls `retryPending`.
   */
  onPodUpdate(worker: ResizablePod, desired: Pod): Pod {
    const isSameSpec = desired.metadata.generation === worker.pod.metadata.generation
    if (isSameSpec && !this.#pending.has(worker.uid)) return desired
    return this.#keepAllocation(worker, desired, worker.pod)
  }

  /** Like `onPodUpdate`, for a pod that an earlier kubelet process may have started. */
  onPodAdd(worker: ResizablePod, pod: Pod): Pod {
    const mayBeResized = (pod.metadata.generation ?? 1) > 1 && pod.status?.phase === 'Running'
    return mayBeResized ? this.#keepAllocation(worker, pod, reportedAllocation(pod)) : pod
  }

  #keepAllocation(worker: ResizablePod, desired: Pod, current: Pod): Pod {
    const before = this.#pending.get(worker.uid)
    const isSameSpec = desired.metadata.generation === current.metadata.generation
    const allocated = withResources(
      desired,
      current.spec.resources,
      (name) => containerNamed(current, name)?.resources,
    )
    if (semanticEqual(summaryOf(allocated), summaryOf(desired))) {
      this.#pending.delete(worker.uid)
      this.#update(worker.uid, { pending: undefined })
      return desired
    }
    const cause = before && isSameSpec ? before.cause : this.#host.env.causes.current
    this.#pending.set(worker.uid, { worker, desired, cause })
    return allocated
  }

  /** Tries all pending resizes: first those that free resources, then by priority and QoS class. */
  retryPending(): void {
    const workers = this.#pending.size > 0 ? this.#host.pods() : undefined
    if (!workers) return
    const { causes } = this.#host.env
    for (const resize of [...this.#pending.values()].sort(byUrgency)) {
      if (!resize.worker.isActive) this.#forget(resize.worker.uid)
      else
        causes.within(mergeCauses(causes.current, resize.cause), () => this.#try(resize, workers))
    }
  }

  #try({ worker, desired }: PendingResize, workers: readonly ResizablePod[]): void {
    const { env, recorder, allocatable } = this.#host
    const { uid } = worker
    const { generation = 0 } = desired.metadata
    const others = workers.filter((other) => other !== worker)
    const rejection = checkResize(allocatable(), footprintOf(desired), others)
    if (!rejection) {
      this.#pending.delete(uid)
      this.#update(uid, { pending: undefined, inProgress: { generation } })
      recorder.event(
        desired,
        'Normal',
        'ResizeStarted',
        resizeMessage('started', desired, { generation }),
      )
      worker.allocate(desired)
      return
    }
    const { reason, message } = rejection
    const before = this.status(uid)?.pending
    if (semanticEqual(before, { ...rejection, generation })) return
    this.#update(uid, { pending: { ...rejection, generation } })
    if (before?.reason !== reason || before.generation !== generation) {
      const text = resizeMessage(reason, desired, { generation, error: message })
      recorder.event(desired, 'Warning', `Resize${reason}`, text)
    }
    env.causes.current = explain("found no room for the pod's new requests", env.causes.current)
    worker.wake()
  }

  /** Ends a resize whose resources all running containers now have. */
  complete({ uid, pod }: ResizablePod): void {
    const inProgress = this.status(uid)?.inProgress
    if (!inProgress) return
    this.#update(uid, { inProgress: undefined })
    const message = resizeMessage('completed', pod, { generation: inProgress.generation })
    this.#host.recorder.event(pod, 'Normal', 'ResizeCompleted', message)
  }

  /** Reports that the allocated resources can't be applied yet. */
  fail({ uid, pod }: ResizablePod, error: string): void {
    const before = this.status(uid)?.inProgress
    if (!before || before.error === error) return
    const inProgress = { generation: before.generation, error }
    this.#update(uid, { inProgress })
    this.#host.recorder.event(
      pod,
      'Warning',
      'ResizeError',
      resizeMessage('error', pod, inProgress),
    )
  }

  /** Handles the end of a pod, whose resources other pods may be waiting for. */
  release(uid: string): void {
    this.#forget(uid)
    this.retryPending()
  }

  #forget(uid: string): void {
    this.#pending.delete(uid)
    this.#statuses.delete(uid)
  }

  #update(uid: string, change: ResizeStatus): void {
    const status = { ...this.status(uid), ...change }
    if (status.pending ?? status.inProgress) this.#statuses.set(uid, status)
    else this.#statuses.delete(uid)
  }
}

/**
 * Returns a pod with the resources that its status reports. They take the place of the checkpoint
 * from which a restarted kubelet learns what it had allocated.
 */
function reportedAllocation(pod: Pod): Pod {
  const { resources: desired, overhead } = pod.spec
  // The totals of a pod with overhead aren't comparable to its spec.
  const totals = overhead ? undefined : pod.status?.resources
  const podLevel = desired && {
    limits: withAmountsOf(desired.limits, totals?.limits),
    requests: withAmountsOf(desired.requests, totals?.requests),
  }
  return withResources(pod, podLevel, (name) => {
    const { resources } = containerNamed(pod, name) ?? {}
    const reported = reportedContainer(pod.status, name)?.resources
    return reported
      ? { ...resources, limits: reported.limits, requests: reported.requests }
      : resources
  })
}

function withResources(
  pod: Pod,
  resources: ResourceRequirements | undefined,
  resourcesOf: (container: string) => ResourceRequirements | undefined,
): Pod {
  const replace = (container: Container) => ({
    ...container,
    resources: resourcesOf(container.name),
  })
  const { containers, initContainers } = pod.spec
  const lists = {
    containers: containers.map(replace),
    initContainers: initContainers?.map(replace),
  }
  return { ...pod, spec: { ...pod.spec, ...lists, resources } }
}

/** Returns the resources of a pod and its containers, as the resize events list them. */
function summaryOf(pod: Pod): object {
  const list = (containers: readonly Container[]) =>
    containers.map(({ name, resources }) => ({
      name,
      resources: { limits: resources?.limits, requests: resources?.requests },
    }))
  const initContainers = pod.spec.initContainers && list(initContainersOf(pod))
  return { resources: pod.spec.resources, initContainers, containers: list(containersOf(pod)) }
}

function resizeMessage(
  state: string,
  pod: Pod,
  more: { generation: number; error?: string },
): string {
  // Upstream's `podResourceSummary` has no field for pod-level resources.
  return `Pod resize ${state}: ${JSON.stringify({ ...summaryOf(pod), resources: undefined, ...more })}`
}

function byUrgency(a: PendingResize, b: PendingResize): number {
  const grows = ({ worker, desired }: PendingResize) => {
    const [old, next] = [worker.footprint.requests, footprintOf(desired).requests]
    return Number(next.milliCpu > old.milliCpu || next.memory > old.memory)
  }
  const priority = ({ desired }: PendingResize) => desired.spec.priority ?? 0
  const isGuaranteed = ({ desired }: PendingResize) =>
    Number(desired.status?.qosClass === 'Guaranteed')
  return grows(a) - grows(b) || priority(b) - priority(a) || isGuaranteed(b) - isGuaranteed(a)
}
