import type { Pod } from '../../../api/generated/core-v1'
import { keyOf } from '../../../api/object'
import type { Source } from '../../session/derive'
import type { Session } from '../../session/session'
import type { LabTimer } from '../kind'
import { podName } from './names'
import { podTimer } from './timers'

/** The maximum number of pods whose pull back-off is queried. Further pods get no timer. */
const ASKED_MAX = 50

interface Known {
  readonly pod: Pod
  /**
   * The timer for the pod's next pull. Undefined until the lab responds, or if it reports no
   * back-off.
   */
  readonly timer?: LabTimer
}

/**
 * Tracks when kubelets will retry failed image pulls. The API doesn't expose that, so this inspects
 * each pod in ImagePullBackOff through the lab channel, again whenever the pod changes.
 */
export function followPullBackOffs(session: Session): Source & { get(): readonly LabTimer[] } {
  const { pods } = session.cluster
  const listeners = new Set<() => void>()
  const known = new Map<string, Known>()
  let version = 0
  const changed = () => {
    version += 1
    for (const listener of [...listeners]) listener()
  }
  const ask = async (key: string, pod: Pod) => {
    const { namespace = 'default', name } = pod.metadata
    const found = await session.engine.lab
      .inspect({ kind: 'pod', namespace, name })
      .catch(() => undefined)
    if (found?.kind !== 'pod' || known.get(key)?.pod !== pod) return
    const ends = found.containers.flatMap((c) => c.backOffUntil ?? [])
    const start = session.lab.get()?.time ?? 0
    if (ends.length === 0) return
    const what = `the kubelet tries again to pull the image of ${podName(pod)}`
    const timer = podTimer(pod, 'pull', { what, start, end: Math.min(...ends) })
    known.set(key, { pod, timer })
    changed()
  }
  const look = () => {
    const waiting = pods.all().filter(waitsForPull).slice(0, ASKED_MAX)
    const keys = new Set(waiting.map(keyOf))
    for (const key of [...known.keys()]) {
      if (keys.has(key)) continue
      known.delete(key)
      changed()
    }
    for (const pod of waiting) {
      const key = keyOf(pod)
      const before = known.get(key)
      if (before?.pod === pod) continue
      known.set(key, { pod, timer: before?.timer })
      void ask(key, pod)
    }
  }
  pods.subscribe(look)
  return {
    get: () => [...known.values()].flatMap(({ timer }) => timer ?? []),
    get version() {
      return version
    },
    subscribe(listener) {
      listeners.add(listener)
      return () => listeners.delete(listener)
    },
  }
}

/**
 * Returns whether any container of a pod is in ImagePullBackOff. This runs for every pod on every
 * change, so it avoids allocations.
 */
function waitsForPull({ status }: Pod): boolean {
  const held =
    status?.containerStatuses?.some(isHeld) || status?.initContainerStatuses?.some(isHeld)
  return held === true
}

function isHeld(container: {
  readonly state?: { readonly waiting?: { readonly reason?: string } }
}): boolean {
  return container.state?.waiting?.reason === 'ImagePullBackOff'
}
