import type { TimerSetting } from '../../api/deadline'
import type { Pod } from '../../api/generated/core-v1'
import { Future, firstOf, type Task, wait } from '../../sim/task'
import { type Micros, seconds } from '../../sim/time'
import type { ContainerStatus, Cri } from '../runtime/cri'
import { runHook } from './containers/hooks'
import type { PodContext } from './pod-context'
import { recordPodAction } from './pod-steps'
import { containerNamed, fieldPathOf, initContainersOf, isSidecar, podIpOf } from './pod-view'

/** The minimum time between SIGTERM and SIGKILL, however long the preStop hook took. */
const minimumGracePeriod: Micros = seconds(2)

/** The state that all containers of one `killContainers` call share. */
interface KillContext {
  readonly context: PodContext
  readonly cri: Cri
  readonly pod: Pod
  /** Returns the remaining grace period. */
  readonly remainingGrace: () => Micros
  readonly graceTimer: () => TimerSetting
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
  const startedAt = context.env.clock.monotonic()
  const remainingGrace = () => seconds(graceSeconds()) - (context.env.clock.monotonic() - startedAt)
  const graceTimer = () => {
    const isFromSpec = graceSeconds() === pod.spec?.terminationGracePeriodSeconds
    const field = isFromSpec ? 'terminationGracePeriodSeconds' : 'deletionGracePeriodSeconds'
    return { setting: `${field}: ${graceSeconds()}`, at: startedAt + seconds(graceSeconds()) }
  }
  const kill: KillContext = { context, cri, pod, remainingGrace, graceTimer, message }
  const sidecars = initContainersOf(pod).filter(isSidecar)
  const isSidecarStatus = (status: ContainerStatus) =>
    sidecars.some((c) => c.name === status.config.name)
  const exits: Future<void>[] = running
    .filter((status) => !isSidecarStatus(status))
    .map((status) => context.env.spawn(killContainer(kill, status, [])))
  for (const container of [...sidecars].reverse()) {
    const status = running.find((s) => s.config.name === container.name)
    if (status) exits.push(context.env.spawn(killContainer(kill, status, [...exits])))
  }
  for (const exit of exits) yield* wait(exit)
}

function* killContainer(
  kill: KillContext,
  status: ContainerStatus,
  predecessors: readonly Future<void>[],
): Task<void> {
  const { context, cri, pod, remainingGrace, message } = kill
  const container = containerNamed(pod, status.config.name)
  const text = message ?? `Stopping container ${status.config.name}`
  const path = container && fieldPathOf(pod, container)
  context.recorder.event(pod, 'Normal', 'Killing', text, path)
  const hook = container?.lifecycle?.preStop
  context.env.causes.current = recordPodAction(context.env, pod, {
    verb: 'stop',
    text: `began to stop {container}, with ${hook ? 'its preStop hook and then ' : ''}SIGTERM`,
    container: container ?? status.config,
  })
  const timerKey = `${status.podUid}/${status.config.name}`
  if (hook && container) {
    context.stopTimers.set(timerKey, () => ({ setting: 'preStop' }))
    const target = { cri, container, status, podIp: podIpOf(cri.pod(status.podUid)) }
    const done = context.env.spawn(runHook(context.env, pod, target, hook))
    // A hook that outlasts the grace period fails when its container is killed.
    done.onDone((error) => {
      if (error === undefined) return
      context.recorder.event(pod, 'Warning', 'FailedPreStopHook', 'PreStopHook failed', path)
    })
    yield* waitWithinGrace(kill, done)
  }
  context.stopTimers.set(timerKey, kill.graceTimer)
  for (const exit of predecessors) yield* waitWithinGrace(kill, exit)
  yield* context.runtime.guard(
    cri.stopContainer(status.id, Math.max(minimumGracePeriod, remainingGrace())),
  )
  context.stopTimers.delete(timerKey)
}

/**
 * Waits until `future` resolves, the pod's termination grace period ends, or the container runtime
 * dies.
 */
function* waitWithinGrace(
  { context, remainingGrace }: KillContext,
  future: Future<unknown>,
): Task<void> {
  if (future.done || remainingGrace() <= 0) return
  const limit = new Future<void>()
  const timer = context.env.clock.after(
    remainingGrace(),
    () => limit.resolve(undefined),
    'kubelet.grace',
  )
  yield* context.runtime.guard(firstOf(future, limit as Future<unknown>))
  timer.cancel()
}
