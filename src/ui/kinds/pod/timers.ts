import type { Pod } from '#engine/api/generated/core-v1'
import { keyOf } from '#engine/api/object'
import { isPodTerminal } from '#engine/api/workloads/pod-phase'
import type { LabState } from '#engine/lab/state'
import { microsOf, SECOND } from '../../base/time'
import type { LabTimer } from '../kind'
import { podView } from './state'

interface PodTimerContext {
  readonly epochMs: number
  /** The status of each Node's Ready condition, keyed by node name. */
  readonly nodeReady: { readonly [node: string]: string }
}

/**
 * Returns the pods' timers for termination grace periods, crash back-offs and
 * `activeDeadlineSeconds`.
 */
export function podTimers(pods: readonly Pod[], context: PodTimerContext): LabTimer[] {
  const timers: LabTimer[] = []
  for (const pod of pods) {
    const { status, spec } = pod
    const waits = status?.containerStatuses?.some(isBackingOff)
    const initWaits = status?.initContainerStatuses?.some(isBackingOff)
    if (pod.metadata.deletionTimestamp || waits || initWaits) {
      const timer = countdownTimer(pod, context)
      if (timer) timers.push(timer)
    }
    if (spec?.activeDeadlineSeconds === undefined) continue
    const started = microsOf(status?.startTime, context.epochMs)
    if (started !== undefined && !isPodTerminal(pod)) {
      const end = started + spec.activeDeadlineSeconds * SECOND
      const description = `${pod.metadata.name} reaches its activeDeadlineSeconds`
      timers.push(podTimer(pod, 'deadline', { description, start: started, end }))
    }
  }
  return timers
}

function isBackingOff(container: {
  readonly state?: { readonly waiting?: { readonly reason?: string } }
}): boolean {
  return container.state?.waiting?.reason === 'CrashLoopBackOff'
}

function countdownTimer(pod: Pod, { epochMs, nodeReady }: PodTimerContext): LabTimer | undefined {
  const { state, countdown } = podView(pod, { nodeReady: nodeReady[pod.spec?.nodeName ?? ''] })
  if (!countdown) return undefined
  const killed = state === 'terminating'
  const name = pod.metadata.name
  return podTimer(pod, killed ? 'grace' : 'back-off', {
    description: killed ? `${name} is killed unless it has exited` : `the kubelet restarts ${name}`,
    start: (countdown.startMs - epochMs) * 1000,
    end: (countdown.endMs - epochMs) * 1000,
  })
}

interface TimerSpec {
  readonly description: string
  readonly start: number
  readonly end: number
}

/** Builds a timer for a pod from a deadline that is accurate to one second. */
export function podTimer(pod: Pod, id: string, { description, start, end }: TimerSpec): LabTimer {
  const key = keyOf(pod)
  return {
    id: `${id} ${key} ${end}`,
    subject: { kind: 'pod', key },
    description,
    startMicros: start,
    endMicros: end,
    latestMicros: end + SECOND,
  }
}

/** Returns timers for the estimated ends of the image pulls that a pod waits for. */
export function pullTimers(
  { machines }: LabState,
  podsByNode: ReadonlyMap<string, readonly Pod[]>,
): LabTimer[] {
  return machines.flatMap((machine) =>
    (machine.pulls ?? []).flatMap(({ image, startedAt, endsAt }): LabTimer[] => {
      const waiting = podsByNode.get(machine.id)?.find((pod) => waitsForImage(pod, image))
      if (endsAt === undefined || !waiting) return []
      return [
        {
          id: `pull ${machine.id} ${image} ${startedAt}`,
          subject: { kind: 'pod', key: keyOf(waiting) },
          description: `the pull of ${image} on ${machine.id} ends`,
          startMicros: startedAt,
          endMicros: endsAt,
          latestMicros: endsAt,
        },
      ]
    }),
  )
}

function waitsForImage(pod: Pod, image: string): boolean {
  const all = [...(pod.spec?.initContainers ?? []), ...(pod.spec?.containers ?? [])]
  const waits = (pod.status?.containerStatuses ?? []).some((c) => c.state?.waiting)
  return (waits || !pod.status?.containerStatuses) && all.some((c) => isSameImage(c.image, image))
}

/** Compares image references, treating `nginx:1.27` and `docker.io/library/nginx:1.27` as equal. */
function isSameImage(a: string | undefined, b: string): boolean {
  return a !== undefined && (a === b || b.endsWith(`/${a}`) || a.endsWith(`/${b}`))
}
