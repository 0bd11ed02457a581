// The outcome of a drain or a deletion. The diagnosis covers neither: no object records that a drain is wanted, and a
// deleted object has no diagnosis entry.

import type { StatefulSet } from '../../api/generated/apps-v1'
import type { Namespace, Node, Pod } from '../../api/generated/core-v1'
import { findCondition } from '../../api/machinery/conditions'
import { controllerOf } from '../../api/object'
import { isPodTerminal } from '../../api/workloads/pod-phase'
import { type Diagnosis, entryOf, machineId } from '../../lab/diagnosis/diagnosis'
import { longText } from '../../lab/diagnosis/text'
import { namedWaitMin } from '../../lab/explanations/result'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import { seconds } from '../../sim/time'
import type { Facts } from '../diagnosis/facts'
import { nameOf } from '../diagnosis/verdict'
import { typeOf } from '../references/object-type'
import type { MaybeStatement } from '../statements/statement'
import type { ActionGroup } from './action-group'
import { type ActionChange, entryId, replicasOf } from './changes'
import { deletedSubjects, subjectOf } from './inputs'
import type { Outcome } from './outcome'
import { clusterWait, containerStop } from './waits'

/** Longer than a drain's pause before it retries a refused eviction. */
const evictionRetryTime = seconds(6)

/** The namespace controller begins to delete a namespace's contents within this time. */
const namespaceDelay = seconds(7)

const nodeOf = ({ object }: ActionChange) => (object as Pod).spec?.nodeName

/** Undefined unless the user has uncordoned a node after evictions from it. */
function undoneDrain(group: ActionGroup, node: string): Outcome | undefined {
  if (group.changes.get(`node/${node}`)?.verb !== 'uncordoned') return undefined
  const pods = group
    .changesBy('evicted')
    .filter((one) => nodeOf(one) === node && !isSystemNamespace(one.object.metadata.namespace))
    .map(subjectOf)
  const type = pods[0] ? 'effect' : 'cause'
  return { type, statements: [{ kind: 'drainUndone', node, pods }], tone: 'plain' }
}

/** Undefined unless the action has cordoned a node, or has evicted pods from one that is cordoned. */
export function drainOutcome(
  group: ActionGroup,
  diagnosis: Diagnosis,
  { objects, now }: Facts,
): Outcome | undefined {
  const cordoned = group.changesBy('cordoned').map(({ object }) => object.metadata.name)
  const node = cordoned.at(-1) ?? group.changesBy('evicted').map(nodeOf).at(-1) ?? ''
  if (!objects.get<Node>('Node', node)?.spec?.unschedulable) return undoneDrain(group, node)
  const removed = group.changesBy('evicted', 'deleted')
  const evicted = removed.filter((one) => nodeOf(one) === node)
  const movableOn = (name: string) =>
    objects
      .podsOn(name)
      .filter(
        (pod) => !isPodTerminal(pod) && !/^(DaemonSet|Node)$/.test(controllerOf(pod)?.kind ?? ''),
      )
  const left = movableOn(node)
  const entry = entryOf(diagnosis, machineId(node))
  if (entry?.cause?.type === 'drainBlocked') {
    const statements = [{ kind: 'fault', entry, text: longText(entry, now) } as const]
    return { type: 'cause', statements, tone: 'warn' }
  }
  const closed = { kind: 'closedToPods', node } as const
  if (!evicted[0]) {
    const stay = left.some(({ metadata }) => !metadata.deletionTimestamp)
    const statements: readonly MaybeStatement[] = [
      { kind: 'cordoned', node },
      closed,
      stay && { kind: 'podsStay', node },
    ]
    return { type: 'noEffect', statements, tone: 'plain' }
  }
  if (left[0]) {
    const isStopping =
      entry?.state === 'ok' && left.some((one) => one.metadata.deletionGracePeriodSeconds)
    const { time, action } = group.step
    const mayRetry = !action?.hasEnded && now < Math.max(time, group.to) + evictionRetryTime
    const opening = { kind: 'notDrained', node, count: left.length } as const
    return {
      type: 'cause',
      opening,
      statements: [],
      tone: 'warn',
      isPending: isStopping || mayRetry,
    }
  }
  // If a PodDisruptionBudget was already blocking the drain, it began before this action, so no duration is given.
  const wasBlocked = entryOf(group.earlier, machineId(node))?.cause?.type === 'drainBlocked'
  const to = Math.max(group.to, ...evicted.map(({ writtenAt }) => writtenAt))
  const last = evicted.reduce((a, b) => (b.writtenAt > a.writtenAt ? b : a))
  const isRetried = last.step.time - evicted[0].step.time > evictionRetryTime / 2
  const isOwn = !isSystemNamespace(last.object.metadata.namespace)
  const rest = isRetried || !isOwn ? clusterWait('stopping', 'for the evictions') : containerStop
  const other = cordoned.find((name) => !removed.map(nodeOf).includes(name) && movableOn(name)[0])
  return {
    type: 'drained',
    opening: { kind: 'drainTook', node, micros: wasBlocked ? undefined : to - group.from },
    ...(!wasBlocked && { period: { from: group.from, to, rest } }),
    statements: [{ kind: 'drained', node }, other && { kind: 'onlyCordoned', node: other }, closed],
    tone: 'good',
  }
}

/** Reports that a deleted or scaled-down StatefulSet kept its claims. Checks only the lowest removed ordinal. */
export function keptClaims(
  changes: readonly ActionChange[],
  objects: Facts['objects'],
): MaybeStatement {
  const keeper = changes.find(({ object, verb }) => {
    if (typeOf(object) !== 'StatefulSet') return false
    const { metadata, spec } = object as StatefulSet
    const ordinal = verb === 'scaled' ? replicasOf(object) : 0
    return (spec.volumeClaimTemplates ?? []).some((template) => {
      const name = `${template.metadata?.name}-${metadata.name}-${ordinal}`
      const claim = objects.get('PersistentVolumeClaim', `${metadata.namespace}/${name}`)
      return claim && !claim.metadata.deletionTimestamp
    })
  })
  return keeper && { kind: 'claimsStay', object: subjectOf(keeper) }
}

export function deletionOutcome(
  group: ActionGroup,
  diagnosis: Diagnosis,
  { objects, now }: Facts,
): Outcome | undefined {
  const deleted = group.changesBy('deleted', 'evicted')
  if (!deleted[0]) return undefined
  const held = deleted.find(
    ({ isGone, object }) =>
      !isGone && (typeOf(object) !== 'Pod' || object.metadata.finalizers?.[0]),
  )
  if (held) {
    const isPending = held.object.kind === 'Namespace' && now < held.step.time + namespaceDelay
    return {
      type: 'cause',
      statements: heldStatements(held, diagnosis, objects),
      tone: 'plain',
      isPending,
    }
  }
  const stopping = [...group.pods.keys()]
    .flatMap((key) => objects.get<Pod>('Pod', key) ?? [])
    .filter((pod) => pod.metadata.deletionTimestamp && !isPodTerminal(pod))
  const released = deleted.find(
    ({ before }) => before?.metadata.deletionTimestamp && before.metadata.finalizers?.[0],
  )
  const isBare = ({ object }: ActionChange) => typeOf(object) === 'Pod' && !controllerOf(object)
  const [last] = deleted.filter(isBare).toSorted((a, b) => b.writtenAt - a.writtenAt)
  const isSlow = last?.isGone && last.writtenAt - group.from >= namedWaitMin
  const period = isSlow ? { from: group.from, to: last.writtenAt } : undefined
  const micros = period && period.to - period.from
  return {
    type: 'deleted',
    opening: { kind: 'deleted', objects: deletedSubjects(deleted), micros },
    period,
    statements: [
      stopping[0] && { kind: 'stillStopping', pods: stopping.map(nameOf) },
      released && { kind: 'finalizerRemoved', object: subjectOf(released) },
      keptClaims(deleted, objects),
    ],
    tone: 'plain',
  }
}

/** The kinds on which Kubernetes' own controllers put finalizers. */
const protectedKinds = ['PersistentVolumeClaim', 'Pod', 'Service']

function heldStatements(
  held: ActionChange,
  diagnosis: Diagnosis,
  objects: Facts['objects'],
): readonly MaybeStatement[] {
  const object = subjectOf(held)
  const [finalizer] = held.object.metadata.finalizers ?? []
  // If the object is diagnosed as stuck, the problem line already names the finalizer.
  const isDiagnosed = entryOf(diagnosis, entryId(held.object))?.state === 'stuck'
  const inner = findCondition(held.object as Namespace, 'NamespaceFinalizersRemaining')?.message
  const [, left] = /remaining: (\S+)/.exec(inner ?? '') ?? []
  // The Namespace's condition can be outdated. Built-in finalizers go quickly, so check that an object still has it.
  const isLeft = (name: string) =>
    !name.includes('kubernetes.io/') ||
    protectedKinds.some((kind) =>
      objects.listIn(kind, object.name).some(({ metadata }) => metadata.finalizers?.includes(name)),
    )
  return [
    { kind: 'terminating', objects: [object] },
    finalizer && !isDiagnosed && { kind: 'heldBy', object, finalizer },
    left && isLeft(left) && { kind: 'heldInside', object, finalizer: left },
  ]
}
