// Plans one step of a DaemonSet's rolling update. Upstream's `rollingUpdate` in
// pkg/controller/daemon.
import type { DaemonSet } from '../../../api/generated/apps-v1'
import type { Pod } from '../../../api/generated/core-v1'
import { type IntOrString, scaledValue } from '../../../api/machinery/int-or-string'
import { isPodAvailable } from '../pod-state'
import { type DaemonView, isCurrent, isStaying, placement } from './plan'

/**
 * The next step of a rolling update: the old pods to delete, and the nodes that get a surge pod
 * next to their old pod.
 */
export interface UpdatePlan {
  readonly remove: readonly Pod[]
  readonly create: readonly string[]
}

function scaled(
  ds: DaemonSet,
  bound: 'maxSurge' | 'maxUnavailable',
  total: number,
  fallback: number,
): number {
  const { type, rollingUpdate } = ds.spec.updateStrategy ?? {}
  if (type === 'OnDelete') return 0
  const value: IntOrString = rollingUpdate?.[bound] ?? fallback
  return scaledValue(value, total, 'up') ?? 0
}

/**
 * Whether the DaemonSet's `maxSurge` lets a node run an old and an updated pod at the same time.
 */
export const allowsSurge = (ds: DaemonSet): boolean => scaled(ds, 'maxSurge', 1, 0) > 0

/** The old pod and the updated pod of one node. Either may be missing. */
interface Pair {
  readonly node: string
  readonly old?: Pod
  readonly fresh?: Pod
  /**
   * True if the node has several old pods or several updated pods. `planPlacement` deletes the
   * extra pods first.
   */
  readonly isCrowded: boolean
}

export function planRollingUpdate(view: DaemonView): UpdatePlan {
  const { ds, spec, settled, nodes, pods } = view
  if (!hasOldPods(view)) return nothing
  const wanted = nodes.filter((node) => placement(spec, node).start).map((n) => n.metadata.name)
  const places = new Set([...pods.keys(), ...wanted])
  const pairs = [...places].map((node) => pairOn(view, node))
  const total = settled.pods + wanted.length
  const surge = scaled(ds, 'maxSurge', total, 0)
  if (surge > 0) return replaceBeside(view, pairs, surge, wanted)
  const unavailable = Math.max(1, scaled(ds, 'maxUnavailable', total, 1))
  return { remove: replaceInPlace(view, pairs, unavailable), create: [] }
}

const nothing: UpdatePlan = { remove: [], create: [] }

function hasOldPods({ ds, pods, hash }: DaemonView): boolean {
  for (const here of pods.values()) {
    for (const pod of here) if (isStaying(pod) && !isCurrent(ds, pod, hash)) return true
  }
  return false
}

function pairOn({ ds, pods, hash }: DaemonView, node: string): Pair {
  const staying = (pods.get(node) ?? []).filter(isStaying)
  const fresh = staying.filter((pod) => isCurrent(ds, pod, hash))
  const old = staying.filter((pod) => !isCurrent(ds, pod, hash))
  return { node, old: old[0], fresh: fresh[0], isCrowded: fresh.length > 1 || old.length > 1 }
}

/**
 * Returns the old pods to delete in an update without surge; `planPlacement` then creates their
 * replacements. Unavailable pods are all deleted, and available pods only while at most
 * `maxUnavailable` nodes are left without an available pod.
 */
function replaceInPlace(
  { ds, settled, wall }: DaemonView,
  pairs: readonly Pair[],
  maxUnavailable: number,
): readonly Pod[] {
  const isAvailable = (pod: Pod) => isPodAvailable(pod, ds.spec.minReadySeconds ?? 0, wall)
  const broken: Pod[] = []
  const candidates: Pod[] = []
  let unavailable = settled.pods - settled.ready
  for (const { old, fresh, isCrowded } of pairs) {
    if (isCrowded || Boolean(old) === Boolean(fresh)) unavailable++
    else if (fresh) unavailable += isAvailable(fresh) ? 0 : 1
    else if (old && isAvailable(old)) candidates.push(old)
    else if (old) {
      broken.push(old)
      unavailable++
    }
  }
  return [...broken, ...candidates.slice(0, Math.max(0, maxUnavailable - unavailable))]
}

/**
 * Plans an update with surge: creates updated pods next to old ones, at most `maxSurge` at a time,
 * and deletes an old pod once its replacement is available. Nodes whose old pod is unavailable
 * don't wait for `maxSurge`.
 */
function replaceBeside(
  { ds, settled, wall }: DaemonView,
  pairs: readonly Pair[],
  maxSurge: number,
  wanted: readonly string[],
): UpdatePlan {
  const isAvailable = (pod: Pod) => isPodAvailable(pod, ds.spec.minReadySeconds ?? 0, wall)
  const runs = new Set(wanted)
  const remove: Pod[] = []
  const misplaced: Pod[] = []
  const broken: string[] = []
  const candidates: string[] = []
  let surging = 0
  let available = settled.ready
  for (const { node, old, fresh, isCrowded } of pairs) {
    if (isCrowded) {
      surging++
      continue
    }
    const serving = old ?? fresh
    if (serving && isAvailable(serving)) available++
    if (!old) continue
    if (fresh) {
      if (isAvailable(fresh)) remove.push(old)
      else surging++
    } else if (!runs.has(node)) (isAvailable(old) ? misplaced : remove).push(old)
    else (isAvailable(old) ? candidates : broken).push(node)
  }
  // Old pods on nodes that are no longer eligible are deleted only when enough other pods are
  // available.
  remove.push(...misplaced.slice(0, Math.max(0, available - settled.pods - wanted.length)))
  const room = Math.max(0, maxSurge - surging)
  return { remove, create: [...broken, ...candidates.slice(0, room)] }
}
