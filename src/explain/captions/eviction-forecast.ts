// Predicts when the taint eviction controller deletes the pods of NotReady Nodes.
import type { Job } from '../../api/generated/batch-v1'
import type { Pod } from '../../api/generated/core-v1'
import { isReady } from '../../api/machinery/conditions'
import { isPodActive } from '../../api/machinery/pod-phase'
import { isReplacedWhileTerminating } from '../../api/machinery/replacement'
import { noExecuteTaints, toleratedSeconds } from '../../api/machinery/toleration'
import type { Forecast } from '../../lab/explanations/caption'
import { capitalize, formatCount } from '../../lab/explanations/words'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import { type Micros, seconds } from '../../sim/time'
import type { Context } from './context'
import { itsPods, namesOrCount } from './narrator'
import { hasQuorum } from './quorum'

function userPodsOn({ index }: Context, node: string): readonly Pod[] {
  return index
    .podsOn(node)
    .filter((pod) => isPodActive(pod) && !isSystemNamespace(pod.metadata.namespace))
}

/** Whether any worker's Node is Ready. True for a real cluster, whose workers aren't known. */
export function hasReadyWorker({ facts, index }: Context): boolean {
  return facts?.machinesOf('worker').some((worker) => isReady(index.node(worker))) ?? true
}

/** Returns the user's pods on a node that their controllers would replace after an eviction. */
export function replaceablePods(context: Context, node: string): readonly Pod[] {
  const findJob = (key: string) => context.index.get<Job>(`Job ${key}`)
  return userPodsOn(context, node).filter((pod) => isReplacedWhileTerminating(pod, findJob))
}

/**
 * Forecasts the replacement of the pods on `nodes`, for a caption that names `named`. Undefined
 * without a quorum, and until a Node has its NoExecute taint: the node controller adds none if too
 * many Nodes fail at once.
 */
export function evictionForecast(
  context: Context,
  nodes: readonly string[],
  named: readonly string[],
): Forecast | undefined {
  const evictions = nodes.map((node) => ({ node, times: evictionTimes(context, node) }))
  const affected = evictions.filter(({ times }) => times.length > 0).map(({ node }) => node)
  if (affected.length === 0 || (context.facts && !hasQuorum(context.facts))) return undefined
  const times = evictions.flatMap((eviction) => eviction.times)
  const all = affected.flatMap((node) => userPodsOn(context, node)).length
  const share = times.length < all ? `${times.length} of ` : ''
  const pods =
    affected.length === named.length
      ? capitalize(share + itsPods(all, named.length))
      : `${formatCount(times.length, 'pod')} on ${namesOrCount(affected, 'node')}`
  const endMicros = times.reduce((a, b) => Math.min(a, b))
  const isStaggered = times.some((time) => time - endMicros > seconds(1))
  const verb = hasReadyWorker(context) ? 'replaced' : 'evicted'
  return { text: `${pods} will be ${verb}${isStaggered ? ', the first' : ''}`, endMicros }
}

function evictionTimes(context: Context, node: string): readonly Micros[] {
  // The kubelet of a machine that is shutting down may end the pods first.
  if (context.facts?.machine(node)?.power === 'shutting-down') return []
  const taints = noExecuteTaints(context.index.node(node))
  const added = context.timeOf(taints.find(({ timeAdded }) => timeAdded)?.timeAdded)
  if (added === undefined) return []
  // A controller manager that takes over starts the toleration timers again.
  const start = Math.max(added, context.leaders.get('kube-controller-manager')?.tookOverAt ?? 0)
  return replaceablePods(context, node)
    .map((pod) => start + seconds(1) * toleratedSeconds(taints, pod.spec.tolerations))
    .filter(Number.isFinite)
}
