import type { Node, Pod } from '../../../api/generated/core-v1'
import { parseTime } from '../../../api/machinery/time'
import { noExecuteTaints, toleratedSeconds } from '../../../api/workloads/toleration'
import { type Micros, seconds } from '../../../sim/time'

/**
 * Returns when a pod's toleration of its Node's NoExecute taints began, and when it ends. This is for
 * a real cluster, whose controller publishes no deadlines. Undefined if the pod isn't going to be
 * evicted, or if no taint has a time, as those that users add don't.
 */
export function evictionTime(
  node: Node | undefined,
  pod: Pod,
  epochMs: number,
): { readonly since: Micros; readonly at: Micros } | undefined {
  const taints = noExecuteTaints(node)
  const added = taints.flatMap(({ timeAdded }) => (timeAdded && parseTime(timeAdded)) || [])
  const since = Math.min(...added) - epochMs * 1000
  const at = since + toleratedSeconds(taints, pod.spec?.tolerations) * seconds(1)
  return Number.isFinite(at) && !pod.metadata.deletionTimestamp ? { since, at } : undefined
}
