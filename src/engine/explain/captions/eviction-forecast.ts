// Writes the forecast of when the taint eviction controller will delete the pods of NotReady Nodes.
import type { Job } from '../../api/generated/batch-v1'
import type { Pod } from '../../api/generated/core-v1'
import { isReady } from '../../api/machinery/conditions'
import { isReplacedWhileTerminating } from '../../api/machinery/replacement'
import { keyOf } from '../../api/object'
import { isPodActive } from '../../api/workloads/pod-phase'
import { machineId } from '../../lab/diagnosis/diagnosis'
import type { Forecast } from '../../lab/explanations/caption'
import { capitalize, formatCount } from '../../lab/explanations/words'
import { quorumOf } from '../../lab/quorum'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import { type Micros, seconds } from '../../sim/time'
import { evictionTime } from '../diagnosis/pods/eviction'
import type { Context } from './context'
import { itsPods, namesOrCount } from './narrator'

function userPodsOn({ index }: Context, node: string): readonly Pod[] {
  return index
    .podsOn(node)
    .filter((pod) => isPodActive(pod) && !isSystemNamespace(pod.metadata.namespace))
}

/** Whether any worker's Node is Ready. True for a real cluster, whose workers aren't known. */
function hasReadyWorker({ facts, index }: Context): boolean {
  const workers = facts?.hasUntaintedMasters
    ? facts.machinesOf('master', 'worker')
    : facts?.machinesOf('worker')
  return workers?.some((worker) => isReady(index.node(worker))) ?? true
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
  const timeOf = evictionTimes(context, nodes)
  const evictions = nodes.map((node) => ({
    node,
    times: replaceablePods(context, node).flatMap((pod) => timeOf(pod) ?? []),
  }))
  const affected = evictions.filter(({ times }) => times.length > 0).map(({ node }) => node)
  if (affected.length === 0) return undefined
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

/** Returns the lookup of a pod's eviction time. The time is undefined if no eviction is coming. */
function evictionTimes(
  { facts, index }: Context,
  nodes: readonly string[],
): (pod: Pod) => Micros | undefined {
  if (!facts) return (pod) => evictionTime(index.node(pod.spec.nodeName ?? ''), pod, 0)?.at
  // Count only machines that stay down. A recovering one keeps its pods, and one that shuts down stops them first.
  const lost = new Set(
    nodes.filter((node) => facts.diagnose(machineId(node)).entries[0]?.state === 'stuck'),
  )
  const times = new Map<string, Micros>()
  for (const eviction of quorumOf(facts.etcd()).holds ? facts.evictions() : []) {
    if (eviction.type === 'podEviction' && lost.has(eviction.machine))
      times.set(eviction.pod, eviction.at)
  }
  return (pod) => times.get(keyOf(pod))
}
