// Finds a rollout that is stuck because old pods use the room or quota that a new pod needs, and none may stop first.

import type { Deployment } from '../../../api/generated/apps-v1'
import type { Node, Pod, ResourceQuota } from '../../../api/generated/core-v1'
import { mustQuantity, quantityMilliValue } from '../../../api/machinery/quantity'
import { selectorMatches } from '../../../api/machinery/selectors'
import { fenceposts } from '../../../api/workloads/fenceposts'
import { requestsOf, roomOn, takenPorts, totalRequests } from '../../../api/workloads/node-room'
import { isPodActive } from '../../../api/workloads/pod-phase'
import { podAmounts } from '../../../api/workloads/pod-resources'
import type { Verdict } from '../../../lab/diagnosis/diagnosis'
import type { RolloutObstacle } from '../../../lab/diagnosis/scheduling-causes'
import type { DiagnosisContext } from '../context'
import { stateTaint, suitableNodes } from '../pods/node-fit'
import { fieldSource } from '../verdict'
import { boundOf, exceededQuota } from './refusals'

/** Blames `maxUnavailable` instead of a new pod, if the rollout could finish by stopping an old pod first. */
export function unlessBlockedByOldPods(
  context: DiagnosisContext,
  verdict: Verdict,
  { deployment, old }: { readonly deployment: Deployment; readonly old: readonly Pod[] },
): Verdict {
  if (verdict.state !== 'stuck' || verdict.via || fenceposts(deployment).unavailable > 0)
    return verdict
  const { strategy, replicas = 1 } = deployment.spec
  const placed = context.objects
    .podsOf(deployment)
    .filter((pod) => isPodActive(pod) && pod.spec.nodeName)
  if (strategy?.type === 'Recreate' || placed.length < replicas) return verdict
  const pending = context.objects.get<Pod>('Pod', verdict.pod ?? '')
  const type = verdict.cause?.type ?? ''
  const obstacle =
    type === 'quotaExceeded'
      ? quotaObstacle(context, verdict.message ?? '', old)
      : pending &&
        /^(unschedulable|tooLittle|tainted)$/.test(type) &&
        nodeObstacle(context, pending, old)
  if (!obstacle) return verdict
  const source = fieldSource(deployment, ['spec', 'strategy', 'rollingUpdate', 'maxUnavailable'])
  return { ...verdict, cause: { type: 'oldPodsInTheWay', obstacle }, source }
}

const milli = (amount: string | number = 0): number => quantityMilliValue(mustQuantity(amount))

/** Undefined unless the quota would admit every new pod, from the first to the last, if an old pod stopped first. */
function quotaObstacle(
  { objects }: DiagnosisContext,
  message: string,
  old: readonly Pod[],
): RolloutObstacle | undefined {
  const { name, requested } = exceededQuota(message)
  const quota = objects.get<ResourceQuota>('ResourceQuota', `${old[0]?.metadata.namespace}/${name}`)
  // The old pods may be outside a quota's scope.
  if (!quota || quota.spec?.scopes || quota.spec?.scopeSelector) return undefined
  const fits = requested.every(([key, needs]) => {
    const [bound, resource] = boundOf(key)
    const free = milli(quota.spec?.hard?.[key]) - milli(quota.status?.used?.[key])
    const growths = old.map(({ spec }) => {
      const amount = key.endsWith('pods') ? mustQuantity(1) : podAmounts(spec, bound).get(resource)
      return milli(needs) - (amount ? quantityMilliValue(amount) : 0)
    })
    return [...growths, growths.reduce((sum, one) => sum + one)].every((one) => one <= free)
  })
  return fits ? 'quota' : undefined
}

/** Returns how the old pods keep a new pod off their nodes. Undefined unless replacing each in place would work. */
function nodeObstacle(
  context: DiagnosisContext,
  pod: Pod,
  old: readonly Pod[],
): RolloutObstacle | undefined {
  const { affinity, topologySpreadConstraints, resourceClaims } = pod.spec
  const hasUncheckedRule =
    affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ||
    topologySpreadConstraints?.some((one) => one.whenUnsatisfiable === 'DoNotSchedule') ||
    resourceClaims
  if (hasUncheckedRule) return undefined
  const usable = suitableNodes(context, pod).filter((node) => !stateTaint(node, pod))
  const present = context.objects
    .list<Pod>('Pod')
    .filter((one) => isPodActive(one) && one.spec.nodeName)
  const replaced = new Set(old)
  const final = present.map((one) =>
    replaced.has(one) ? { ...pod, spec: { ...pod.spec, nodeName: one.spec.nodeName } } : one,
  )
  let obstacle: RolloutObstacle | undefined
  for (const [name, one] of new Map(old.map((each) => [each.spec.nodeName, each]))) {
    const node = usable.find(({ metadata }) => metadata.name === name)
    if (!node) return undefined
    const beside = (others: readonly Pod[]) => obstacleOn(context, node, { pod, others })
    const index = present.indexOf(one)
    if ([present, final].some((pods) => beside(pods.toSpliced(index, 1)))) return undefined
    obstacle ??= beside(present)
  }
  return obstacle
}

/** Undefined if a pod fits on a node. `others` are the pods of all nodes. */
function obstacleOn(
  context: DiagnosisContext,
  node: Node,
  { pod, others }: { readonly pod: Pod; readonly others: readonly Pod[] },
): RolloutObstacle | undefined {
  const neighbors = others.filter(({ spec }) => spec.nodeName === node.metadata.name)
  if (takenPorts(pod, neighbors).length > 0) return 'port'
  const usage = totalRequests(neighbors)
  for (const [resource, requested] of requestsOf(pod)) {
    if (requested > roomOn(node, usage, resource).free) return 'room'
  }
  const isRepelled = others.some((other) =>
    [...repellingKeys(pod, other), ...repellingKeys(other, pod)].some((key) => {
      const domain = node.metadata.labels?.[key]
      return (
        domain !== undefined &&
        context.node(other.spec.nodeName ?? '')?.metadata.labels?.[key] === domain
      )
    }),
  )
  return isRepelled ? 'antiAffinity' : undefined
}

/** Returns the topology keys of a pod's anti-affinity to another. A term that selects namespaces matches them all. */
function repellingKeys({ metadata, spec }: Pod, other: Pod): readonly string[] {
  const isNear = metadata.namespace === other.metadata.namespace
  return (spec.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [])
    .filter(({ namespaces, namespaceSelector }) => isNear || namespaces || namespaceSelector)
    .filter(({ labelSelector }) => selectorMatches(labelSelector, other.metadata.labels))
    .map(({ topologyKey }) => topologyKey)
}
