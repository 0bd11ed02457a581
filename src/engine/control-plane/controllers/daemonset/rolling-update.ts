// Plans one step of a DaemonSet's rolling update. Upstream's `rollingUpdate` in
// pkg/controller/daemon.
import type { DaemonSet } from '../../../api/generated/apps-v1'
import type { Pod } from '../../../api/generated/core-v1'
import { placement } from '../../../api/workloads/daemon-placement'
import { daemonFenceposts } from '../../../api/workloads/fenceposts'
import { isPodAvailable } from '../pod-state'
import { type DaemonView, isNotDeleted, isPodUpdated } from './plan'

/**
 * The next step of a rolling update: the old pods to delete, and the nodes that get a surge pod
 * next to their old pod.
 */
export interface UpdatePlan {
  readonly remove: readonly Pod[]
  readonly create: readonly string[]
}

/**
 * Whether the DaemonSet's `maxSurge` lets a node run an old and an updated pod at the same time.
 */
export const allowsSurge = (ds: DaemonSet): boolean => daemonFenceposts(ds, 1).surge > 0

/** The old pod and the updated pod of one node. Either may be missing. */
interface NodePods {
  readonly node: string
  readonly old?: Pod
  readonly updated?: Pod
  /**
   * True if the node has several old pods or several updated pods. `planPlacement` deletes the
   * extra pods first.
   */
  readonly hasDuplicates: boolean
}

export function planRollingUpdate(view: DaemonView): UpdatePlan {
  const { ds, spec, settled, nodes, pods } = view
  if (!hasOldPods(view)) return emptyPlan
  const eligibleNodes = nodes
    .filter((node) => placement(spec, node).shouldRun)
    .map((n) => n.metadata.name)
  const nodeNames = new Set([...pods.keys(), ...eligibleNodes])
  const pairs = [...nodeNames].map((node) => podsOnNode(view, node))
  const total = settled.pods + eligibleNodes.length
  const { surge, unavailable } = daemonFenceposts(ds, total)
  if (surge > 0) return planWithSurge(view, pairs, surge, eligibleNodes)
  return { remove: planWithoutSurge(view, pairs, unavailable), create: [] }
}

const emptyPlan: UpdatePlan = { remove: [], create: [] }

function hasOldPods({ ds, pods, hash }: DaemonView): boolean {
  for (const nodePods of pods.values()) {
    for (const pod of nodePods) if (isNotDeleted(pod) && !isPodUpdated(ds, pod, hash)) return true
  }
  return false
}

function podsOnNode({ ds, pods, hash }: DaemonView, node: string): NodePods {
  const live = (pods.get(node) ?? []).filter(isNotDeleted)
  const updated = live.filter((pod) => isPodUpdated(ds, pod, hash))
  const old = live.filter((pod) => !isPodUpdated(ds, pod, hash))
  return {
    node,
    old: old[0],
    updated: updated[0],
    hasDuplicates: updated.length > 1 || old.length > 1,
  }
}

/**
 * Returns the old pods to delete in an update without surge; `planPlacement` then creates their
 * replacements. Unavailable pods are all deleted, and available pods only while at most
 * `maxUnavailable` nodes are left without an available pod.
 */
function planWithoutSurge(
  { ds, settled, wall }: DaemonView,
  pairs: readonly NodePods[],
  maxUnavailable: number,
): readonly Pod[] {
  const isAvailable = (pod: Pod) => isPodAvailable(pod, ds.spec.minReadySeconds ?? 0, wall)
  const unhealthy: Pod[] = []
  const candidates: Pod[] = []
  let unavailable = settled.pods - settled.ready
  for (const { old, updated, hasDuplicates } of pairs) {
    if (hasDuplicates || Boolean(old) === Boolean(updated)) unavailable++
    else if (updated) unavailable += isAvailable(updated) ? 0 : 1
    else if (old && isAvailable(old)) candidates.push(old)
    else if (old) {
      unhealthy.push(old)
      unavailable++
    }
  }
  return [...unhealthy, ...candidates.slice(0, Math.max(0, maxUnavailable - unavailable))]
}

/**
 * Plans an update with surge: creates updated pods next to old ones, at most `maxSurge` at a time,
 * and deletes an old pod once its replacement is available. Nodes whose old pod is unavailable
 * don't wait for `maxSurge`.
 */
function planWithSurge(
  { ds, settled, wall }: DaemonView,
  pairs: readonly NodePods[],
  maxSurge: number,
  eligibleNodes: readonly string[],
): UpdatePlan {
  const isAvailable = (pod: Pod) => isPodAvailable(pod, ds.spec.minReadySeconds ?? 0, wall)
  const eligible = new Set(eligibleNodes)
  const remove: Pod[] = []
  const misplaced: Pod[] = []
  const unhealthy: string[] = []
  const candidates: string[] = []
  let surging = 0
  let available = settled.ready
  for (const { node, old, updated, hasDuplicates } of pairs) {
    if (hasDuplicates) {
      surging++
      continue
    }
    const serving = old ?? updated
    if (serving && isAvailable(serving)) available++
    if (!old) continue
    if (updated) {
      if (isAvailable(updated)) remove.push(old)
      else surging++
    } else if (!eligible.has(node)) (isAvailable(old) ? misplaced : remove).push(old)
    else (isAvailable(old) ? candidates : unhealthy).push(node)
  }
  // Old pods on nodes that are no longer eligible are deleted only when enough other pods are
  // available.
  remove.push(...misplaced.slice(0, Math.max(0, available - settled.pods - eligibleNodes.length)))
  const surgeLeft = Math.max(0, maxSurge - surging)
  return { remove, create: [...unhealthy, ...candidates.slice(0, surgeLeft)] }
}
