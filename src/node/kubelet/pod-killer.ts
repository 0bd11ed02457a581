import type { Pod } from '../../api/generated/core-v1'
import { Future, firstOf, type Task, wait } from '../../sim/task'
import { type Micros, seconds } from '../../sim/time'
import type { ContainerStatus, Cri } from '../runtime/cri'
import { runHook } from './hooks'
import type { PodContext } from './pod-context'
import { containerNamed, fieldPathOf, initContainersOf, isSidecar, podIpOf } from './pod-view'

/** However long a preStop hook took, SIGTERM gets this much. */
const graceMin: Micros = seconds(2)

/** What a killing is about: how long it may take in all, and what is told of it. */
interface Killing {
  readonly context: PodContext
  readonly cri: Cri
  readonly pod: Pod
  /** What is left of the grace. */
  readonly left: () => Micros
  readonly message: string | undefined
}

/**
 * Stops containers, all at once: preStop, SIGTERM, SIGKILL after the grace. Only SIGTERM waits for a
 * sidecar until the main containers are gone, and the sidecars that started after it.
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

/** Waits for something as long as the grace lasts and the runtime is there. */
function* inTime({ context, left }: Killing, future: Future<unknown>): Task<void> {
  if (future.done || left() <= 0) return
  const limit = new Future<void>()
  const timer = context.env.clock.after(left(), () => limit.resolve(undefined), 'kubelet.grace')
  yield* context.runtime.guard(firstOf(future, limit as Future<unknown>))
  timer.cancel()
}
