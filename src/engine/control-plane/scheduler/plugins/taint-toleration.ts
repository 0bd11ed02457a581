import type { Pod, Taint } from '../../../api/generated/core-v1'
import { tolerates } from '../../../api/workloads/toleration'
import { normalizeScoresReversed, type Rejection, type SchedulerPlugin } from '../framework'

/** The taint effects that prevent scheduling. */
const hardEffects: readonly string[] = ['NoSchedule', 'NoExecute']
const softEffects: readonly string[] = ['PreferNoSchedule']

function countUntolerated(pod: Pod, taints: readonly Taint[], effects: readonly string[]): number {
  let count = 0
  for (const taint of taints) {
    if (!effects.includes(taint.effect)) continue
    if (!pod.spec.tolerations?.some((toleration) => tolerates(toleration, taint))) count++
  }
  return count
}

/** Whether a pod tolerates all of a node's `NoSchedule` and `NoExecute` taints. */
export function toleratesNode(pod: Pod, taints: readonly Taint[] | undefined): boolean {
  return !taints || countUntolerated(pod, taints, hardEffects) === 0
}

const rejection: Rejection = {
  plugin: 'TaintToleration',
  reasons: ['node(s) had untolerated taint(s)'],
  unresolvable: true,
}

/**
 * kube-scheduler's TaintToleration plugin. Rejects nodes with untolerated `NoSchedule` or
 * `NoExecute` taints, and prefers nodes with fewer untolerated `PreferNoSchedule` taints.
 */
export const taintToleration: SchedulerPlugin = {
  name: 'TaintToleration',
  weight: 3,
  events: ['NodeAdd', 'NodeTaint'],
  filterStep: ({ pod }) => ({
    reject: ({ taints }) => (toleratesNode(pod, taints) ? undefined : rejection),
  }),
  scoreStep: ({ pod }) => ({
    score: ({ taints }) => (taints ? countUntolerated(pod, taints, softEffects) : 0),
    normalize: normalizeScoresReversed,
  }),
  queueingHint: ({ pod }, change) =>
    !('node' in change) || toleratesNode(pod, change.node.spec.taints),
}
