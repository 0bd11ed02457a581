import type { Pod } from '../../api/generated/core-v1'
import { Future, firstOf, type Task, wait } from '../../sim/task'
import { type Micros, seconds } from '../../sim/time'
import type { ContainerStatus, Cri } from '../runtime/cri'
import { runHook } from './hooks'
import type { PodContext } from './pod-context'
import { containerNamed, fieldPathOf, initContainersOf, isSidecar, podIpOf } from './pod-view'

/** The minimum time between SIGTERM and SIGKILL, however long the preStop hook took. */
const graceMin: Micros = seconds(2)

/** The state that all containers of one `killContainers` call share. */
interface Killing {
  readonly context: PodContext
  readonly cri: Cri
  readonly pod: Pod
  /** Returns the remaining grace period. */
  readonly left: () => Micros
  readonly message: string | undefined
}

/**
 * Stops containers in parallel, each like the kubelet's `killContainer`: preStop hook, SIGTERM,
 * then SIGKILL after the grace period. A sidecar's SIGTERM waits until the main containers and all
 * later sidecars have exited.
 */
export function* killContainers(
  context: PodContext,
  cri: Cri,
  pod: Pod,
  running: readonly ContainerStatus[],
  graceSeconds: () => number,
  message?: string,
): Task<void> {
  const began = context.env.clock.monotonic()
  const left = () => seconds(graceSeconds()) - (context.env.clock.monotonic() - began)
  const killing: Killing = { context, cri, pod, left, message }
  const sidecars = initContainersOf(pod).filter(isSidecar)
  const isLate = (status: ContainerStatus) => sidecars.some((c) => c.name === status.config.name)
  const ends: Future<void>[] = running
    .filter((status) => !isLate(status))
    .map((status) => context.env.spawn(killOne(killing, status, [])))
  for (const container of [...sidecars].reverse()) {
    const status = running.find((s) => s.config.name === container.name)
    if (status) ends.push(context.env.spawn(killOne(killing, status, [...ends])))
  }
  for (const end of ends) yield* wait(end)
}

function* killOne(
  killing: Killing,
  status: ContainerStatus,
  before: readonly Future<void>[],
): Task<void> {
  const { context, cri, pod, left, message } = killing
  const container = containerNamed(pod, status.config.name)
  const text = message ?? `Stopping container ${status.config.name}`
  const path = container && fieldPathOf(pod, container)
  context.recorder.event(pod, 'Normal', 'Killing', text, path)
  const hook = container?.lifecycle?.preStop
  if (hook && container) {
    const target = { cri, container, status, podIp: podIpOf(cri.pod(status.podUid)) }
    const done = context.env.spawn(runHook(context.env, pod, target, hook))
    yield* inTime(killing, done)
    if (done.done && done.value !== undefined) {
      context.recorder.event(pod, 'Warning', 'FailedPreStopHook', 'PreStopHook failed', path)
    }
  }
  for (const end of before) yield* inTime(killing, end)
  yield* context.runtime.guard(cri.stopContainer(status.id, Math.max(graceMin, left())))
}

/** Waits for a future until the grace period ends or the runtime dies. */
function* inTime({ context, left }: Killing, future: Future<unknown>): Task<void> {
  if (future.done || left() <= 0) return
  const limit = new Future<void>()
  const timer = context.env.clock.after(left(), () => limit.resolve(undefined), 'kubelet.grace')
  yield* context.runtime.guard(firstOf(future, limit as Future<unknown>))
  timer.cancel()
}
