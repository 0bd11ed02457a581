// Finds the workloads of a cluster, and which of them visits use.
import type { HorizontalPodAutoscaler } from '../../api/generated/autoscaling-v2'
import type { Pod } from '../../api/generated/core-v1'
import type { PodDisruptionBudget } from '../../api/generated/policy-v1'
import { isPodTerminal } from '../../api/machinery/pod-phase'
import { selectorMatches } from '../../api/machinery/selectors'
import { callsAnnotation } from '../../lab/calls/annotation'
import { isStandIn } from '../../lab/calls/stand-in-images'
import type { TrafficResponse } from '../../lab/commands/commands'
import { callsAround, type Hop } from '../../lab/traffic/hops'
import type { RequestCount } from '../../lab/traffic/requests'
import { groupBy } from '../../std/group-by'
import { nameOf, type Workload, type WorkloadId } from '../report'
import { type AppObjects, workloadIdOf } from './app-objects'

interface Evidence {
  /** The visits of the working app. Their hops leave out the optional calls. */
  readonly successes: readonly TrafficResponse[]
  readonly counts: readonly RequestCount[]
  /** In the copy of a real cluster, every program is a stand-in. */
  readonly isCopy: boolean
}

interface Usage {
  readonly use: Workload['use']
  readonly ports: Set<number>
  guess: string | undefined
}

export function findWorkloads(objects: AppObjects, evidence: Evidence): readonly Workload[] {
  const usages = findUsages(objects, evidence)
  const autoscalers = objects.table<HorizontalPodAutoscaler>('HorizontalPodAutoscaler').all()
  const budgets = objects.table<PodDisruptionBudget>('PodDisruptionBudget').all()
  const running = objects.pods.all().filter((pod) => pod.spec.nodeName && !isPodTerminal(pod))
  return [...groupBy(running, workloadIdOf)].map(([id, pods]): Workload => {
    const [namespace = '', kind = '', name = ''] = id.split('/')
    const { use = 'unused', ports = [], guess } = usages.get(id) ?? {}
    const isNear = ({ metadata }: HorizontalPodAutoscaler | PodDisruptionBudget) =>
      metadata.namespace === namespace
    return {
      id,
      kind,
      namespace,
      name,
      object: use === 'unused' ? undefined : objects.table(kind).get(`${namespace}/${name}`),
      pods: pods.map(({ metadata, spec }) => ({ name: metadata.name, node: spec.nodeName ?? '' })),
      use,
      guess,
      ports: [...ports],
      hasAutoscaler: autoscalers.some(
        (one) => isNear(one) && one.spec.scaleTargetRef.name === name,
      ),
      hasBudget: budgets.some(
        (one) => isNear(one) && selectorMatches(one.spec.selector, pods[0]?.metadata.labels),
      ),
    }
  })
}

function findUsages(objects: AppObjects, { successes, counts, isCopy }: Evidence) {
  const usages = new Map<WorkloadId, Usage>()
  const idOf = (key = '') => {
    const pod = objects.pods.get(key)
    return pod && workloadIdOf(pod)
  }
  const guessOf = (caller: Pod | undefined, host: string, adjective = '') => {
    if (!caller || caller.metadata.annotations?.[callsAnnotation] !== undefined) return undefined
    if (!isCopy && !caller.spec.containers.some(isStandIn)) return undefined
    return `The ${adjective}call from ${nameOf(workloadIdOf(caller))} to ${host} is guessed from its configuration.`
  }
  const guessAt = (hops: readonly Hop[], index: number) =>
    callsAround(hops, index)
      .map((at) => hops[at])
      .map((call) => call?.type === 'call' && guessOf(objects.pods.get(call.pod), call.host))
      .findLast(Boolean) || undefined

  for (const { hops = [] } of successes) {
    for (const [index, hop] of hops.entries()) {
      const id = (hop.type === 'server' || hop.type === 'rule') && idOf(hop.pod)
      if (!id) continue
      const guess = guessAt(hops, index)
      const usage = usages.get(id) ?? { use: 'required', ports: new Set(), guess }
      if (!guess) usage.guess = undefined
      if (hop.type === 'server') usage.ports.add(hop.port)
      usages.set(id, usage)
    }
  }
  // A Map's iterator also visits what the loop adds.
  for (const caller of usages.keys()) {
    for (const { route } of counts) {
      const from = route.caller.replace(/^pod\//, '')
      const id = idOf(route.pod)
      if (!id || usages.has(id) || idOf(from) !== caller) continue
      const guess = guessOf(objects.pods.get(from), nameOf(id), 'optional ')
      usages.set(id, { use: 'optional', ports: new Set(), guess })
    }
  }
  return usages
}
