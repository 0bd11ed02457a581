import type { Pod } from '../../../api/generated/core-v1'
import { keyOf } from '../../../api/object'
import type { ObjectTable } from '../../session/objects/table'
import { type Derived, derive } from '../../session/sources/derive'
import type { PodTroubleCounts } from '../cluster/status'
import { isSystemNamespace } from '../objects/system-namespaces'
import { workloadKeyOf } from '../workloads/hues'
import { podView } from './state'

export type Trouble = keyof PodTroubleCounts

export interface PodTroubles {
  readonly counts: PodTroubleCounts
  /**
   * The most severe pod problem of each Deployment or other owner that has one, keyed by
   * `namespace/name`.
   */
  readonly owners: { readonly [owner: string]: Trouble }
}

interface TroubledPod {
  /** The pod's problem, or `queued` if the scheduler hasn't decided about the pod yet. */
  readonly trouble: Trouble | 'queued'
  readonly owner: string
}

/**
 * The summary of pod problems for each pod table. All subscribers share it, so that it is computed
 * once.
 */
const troublesByPodTable = new WeakMap<ObjectTable<Pod>, Derived<PodTroubles>>()
const TROUBLES_BY_SEVERITY: readonly Trouble[] = ['failing', 'failed', 'waiting']

/**
 * Derives the counts and owners of failing, failed and unschedulable pods. Each update classifies
 * only the pods that changed.
 */
export function podTroubles(pods: ObjectTable<Pod>): Derived<PodTroubles> {
  const source = troublesByPodTable.get(pods) ?? followPods(pods)
  troublesByPodTable.set(pods, source)
  return source
}

function followPods(pods: ObjectTable<Pod>): Derived<PodTroubles> {
  const found = new Map<string, TroubledPod>()
  let lastVersion = -1
  return derive([pods], () => {
    const changed = lastVersion < 0 ? undefined : pods.changedSince(lastVersion)
    lastVersion = pods.version
    if (!changed) found.clear()
    for (const key of changed ?? pods.all().map(keyOf)) {
      const pod = pods.get(key)
      const trouble = pod && troubleOf(pod)
      if (trouble) found.set(key, { trouble, owner: workloadKeyOf(pod) })
      else found.delete(key)
    }
    return summarize([...found.values()])
  })
}

function summarize(found: readonly TroubledPod[]): PodTroubles {
  const counts = { failing: 0, failed: 0, waiting: 0 }
  const owners: { [owner: string]: Trouble } = {}
  let queued = 0
  for (const { trouble, owner } of found) {
    if (trouble === 'queued') {
      queued += 1
      continue
    }
    counts[trouble] += 1
    const before = owners[owner] ?? trouble
    owners[owner] =
      TROUBLES_BY_SEVERITY.indexOf(trouble) < TROUBLES_BY_SEVERITY.indexOf(before)
        ? trouble
        : before
  }
  // Once one pod is rejected, count all that are Pending, as the waiting area and kubectl do.
  if (counts.waiting > 0) counts.waiting += queued
  return { counts, owners }
}

/**
 * Classifies a pod's problem. Undefined for healthy pods and system pods. Ignores node readiness,
 * because a lost node is reported once rather than for each of its pods.
 */
function troubleOf(pod: Pod): TroubledPod['trouble'] | undefined {
  if (isSystemNamespace(pod.metadata.namespace)) return undefined
  const { state, word, restarts } = podView(pod, { nodeReady: 'True' })
  // A deleted pod fails if its container exits with an error code at the stop signal.
  if (state === 'failed') return pod.metadata.deletionTimestamp ? undefined : 'failed'
  if (state === 'backing-off' || (state === 'running' && restarts > 0)) return 'failing'
  if (state !== 'unscheduled') return undefined
  return word === 'Pending' ? 'queued' : 'waiting'
}
