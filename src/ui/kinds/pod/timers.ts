import type { Node, Pod, Taint, Toleration } from '../../../api/generated/core-v1'
import { readyCondition } from '../../../api/machinery/conditions'
import { keyOf } from '../../../api/object'
import type { LabState } from '../../../lab/state'
import { microsOf } from '../../base/time'
import type { LabTimer } from '../kind'
import { podName } from './names'
import { hasEnded } from './phase'
import { podView } from './state'

const SECOND = 1_000_000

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
    if (started !== undefined && !hasEnded(pod)) {
      const end = started + spec.activeDeadlineSeconds * SECOND
      const description = `${podName(pod)} reaches its activeDeadlineSeconds`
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
  const { countdown } = podView(pod, { nodeReady: nodeReady[pod.spec?.nodeName ?? ''] })
  if (!countdown) return undefined
  const killed = countdown.label === 'Killed'
  const name = podName(pod)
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

/**
 * Returns timers for the pods on NoExecute-tainted nodes, which are evicted when their
 * `tolerationSeconds` expire.
 */
export function evictionTimers(
  nodes: readonly Node[],
  podsByNode: ReadonlyMap<string, readonly Pod[]>,
  epochMs: number,
): LabTimer[] {
  const timers: LabTimer[] = []
  for (const node of nodes) {
    const taints = node.spec?.taints?.filter((taint) => taint.effect === 'NoExecute') ?? []
    // Only the taints that a controller adds have a time.
    const start = Math.min(...taints.flatMap(({ timeAdded }) => microsOf(timeAdded, epochMs) ?? []))
    if (!Number.isFinite(start)) continue
    for (const pod of podsByNode.get(node.metadata.name) ?? []) {
      if (pod.metadata.deletionTimestamp) continue
      const seconds = toleratedSeconds(pod.spec?.tolerations ?? [], taints)
      if (seconds === undefined) continue
      const description = `${podName(pod)} is evicted from ${node.metadata.name}`
      timers.push(
        podTimer(pod, 'toleration', { description, start, end: start + seconds * SECOND }),
      )
    }
  }
  return timers
}

/**
 * The delay between a Node becoming NotReady and getting its NoExecute taint: one node monitor
 * period.
 */
const TAINT_DELAY = 5 * SECOND

/**
 * Returns timers for the unreachable Nodes that are about to get the NoExecute taint that evicts
 * their pods. Nodes that share a zone with another such Node get none, because the zone's eviction
 * rate decides their times.
 */
export function taintTimers(nodes: readonly Node[], epochMs: number): LabTimer[] {
  const zoneOf = ({ metadata }: Node) => metadata.labels?.['topology.kubernetes.io/zone']
  const waiting = nodes.filter(
    (node) =>
      readyCondition(node)?.status === 'Unknown' &&
      !node.spec?.taints?.some(
        ({ key, effect }) => key === 'node.kubernetes.io/unreachable' && effect === 'NoExecute',
      ),
  )
  return waiting.flatMap((node): LabTimer[] => {
    const { name } = node.metadata
    if (waiting.some((other) => other !== node && zoneOf(other) === zoneOf(node))) return []
    const start = microsOf(readyCondition(node)?.lastTransitionTime, epochMs)
    if (start === undefined) return []
    const end = start + TAINT_DELAY
    return [
      {
        id: `taint ${name} ${end}`,
        subject: { kind: 'machine', key: name },
        description: `${name} gets the taint that evicts its pods`,
        startMicros: start,
        endMicros: end,
        latestMicros: end + 2 * SECOND,
      },
    ]
  })
}

/**
 * Returns how many seconds a pod tolerates these taints, based on the taint eviction controller's
 * `getMinTolerationTime`. Undefined if it tolerates them forever, or doesn't tolerate one of them.
 */
export function toleratedSeconds(
  tolerations: readonly Toleration[],
  taints: readonly Taint[],
): number | undefined {
  let shortest: number | undefined
  for (const taint of taints) {
    const used = tolerations.find((toleration) => tolerates(toleration, taint))
    if (!used) return undefined
    const seconds = used.tolerationSeconds
    if (seconds !== undefined) shortest = Math.min(shortest ?? seconds, Math.max(0, seconds))
  }
  return shortest
}

function tolerates(toleration: Toleration, taint: Taint): boolean {
  if (toleration.effect && toleration.effect !== taint.effect) return false
  if (toleration.key && toleration.key !== taint.key) return false
  return toleration.operator === 'Exists' || (toleration.value ?? '') === (taint.value ?? '')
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
