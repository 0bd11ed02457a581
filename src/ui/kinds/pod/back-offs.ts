import type { ContainerStatus, Pod } from '#engine/api/generated/core-v1'
import { isReady } from '#engine/api/machinery/conditions'
import { keyOf } from '#engine/api/object'
import { crashLoopExit } from '#engine/api/workloads/container-restart'
import { containerStatusesOf } from '#engine/api/workloads/pod-containers'
import type { Session } from '../../session/owners/session'
import { perSession } from '../../session/owners/stores'
import type { Derived } from '../../session/sources/derive'
import { MutableSource } from '../../session/sources/mutable-source'
import type { LabTimer } from '../kind'
import { podTimer } from './timers'

/** The maximum number of pods whose back-off is queried. Further pods get no timer. */
const TRACKED_MAX = 50

interface TrackedPod {
  readonly pod: Pod
  /**
   * The timer for the pod's next try. Undefined until the lab responds, or if it reports no
   * back-off.
   */
  readonly timer?: LabTimer
}

/**
 * Tracks when kubelets will retry failed image pulls, and restart containers whose status has no
 * back-off yet. The API doesn't expose that, so this inspects each such pod through the lab channel,
 * again whenever the pod changes.
 */
export const backOffsOf = perSession(trackBackOffs)

function trackBackOffs(session: Session): Derived<readonly LabTimer[]> {
  const { pods } = session.cluster
  const timers = new MutableSource<readonly LabTimer[]>([])
  const tracked = new Map<string, TrackedPod>()
  const notify = () => timers.set([...tracked.values()].flatMap(({ timer }) => timer ?? []))
  const fetchBackOff = async (key: string, pod: Pod) => {
    const { namespace = 'default', name } = pod.metadata
    const found = await session.engine.lab
      .inspect({ kind: 'pod', namespace, name })
      .catch(() => undefined)
    if (found?.kind !== 'pod' || tracked.get(key)?.pod !== pod) return
    const ends = found.containers.flatMap((c) => c.backOffUntil ?? [])
    const start = session.lab.get()?.time ?? 0
    if (ends.length === 0) return
    const [id, description] = containerStatusesOf(pod).some(waitsForPull)
      ? ['pull', `the kubelet tries again to get the image of ${name}`]
      : ['back-off', `the kubelet restarts ${name}`]
    const timer = podTimer(pod, id, { description, start, end: Math.min(...ends) })
    tracked.set(key, { pod, timer })
    notify()
  }
  const sync = () => {
    const waiting = pods.all().filter(hasHiddenBackOff).slice(0, TRACKED_MAX)
    const keys = new Set(waiting.map(keyOf))
    for (const key of [...tracked.keys()]) {
      if (keys.has(key)) continue
      tracked.delete(key)
      notify()
    }
    for (const pod of waiting) {
      const key = keyOf(pod)
      const before = tracked.get(key)
      if (before?.pod === pod) continue
      tracked.set(key, { pod, timer: before?.timer })
      void fetchBackOff(key, pod)
    }
  }
  pods.subscribe(sync)
  sync()
  return timers
}

/** This runs for every pod on every change, so it returns early for those that are ready. */
function hasHiddenBackOff(pod: Pod): boolean {
  if (isReady(pod)) return false
  return containerStatusesOf(pod).some(
    (one) => waitsForPull(one) || (one.state?.terminated && crashLoopExit(pod, one)),
  )
}

const waitsForPull = ({ state }: ContainerStatus): boolean =>
  state?.waiting?.reason === 'ImagePullBackOff' || state?.waiting?.reason === 'ErrImagePull'
