// Finds why a pod was added, and why a waiting one got a node.
import type { Deployment } from '../../api/generated/apps-v1'
import type { Node, Pod } from '../../api/generated/core-v1'
import { findCondition } from '../../api/machinery/conditions'
import { semanticEqual } from '../../api/machinery/semantic-equal'
import { parseTime } from '../../api/machinery/time'
import { controllerOf } from '../../api/object'
import { isPodActive } from '../../api/workloads/pod-phase'
import { writeOf } from '../../client/causes'
import type { Happening, Reasons } from '../../lab/explanations/effect'
import { namedWaitMin } from '../../lab/explanations/result'
import type { CauseStep } from '../../sim/causes'
import { type Steps, searchCauses, workloadOf } from './cause-search'

/** Returns what made a controller create or delete a pod. */
export function demandOf(step: CauseStep, steps: Steps): Reasons['added'] {
  const found = searchCauses(steps, step, (cause): Reasons['added'] | undefined => {
    if (cause.verb === 'schedule') return 'schedule'
    const write = writeOf(cause)
    if (!write) return undefined
    const kind = cause.object?.kind
    if (kind === 'Node') return 'node'
    // A StatefulSet or a DaemonSet updates a pod by deleting it first.
    const isOwnDeletion = cause.actor === step.actor && cause.verb === 'delete'
    if (kind === 'Pod') return isOwnDeletion ? undefined : 'replacement'
    const [before, after] = [write.before, write.after] as (Deployment | undefined)[]
    if (!after) return 'replacement'
    const isIntermediate = (kind === 'ReplicaSet' || kind === 'Job') && controllerOf(after)
    if (isIntermediate || write.subresource === 'status') return undefined
    if (!before || kind === 'Job') return 'count'
    const isScaling = semanticEqual({ ...before.spec, replicas: 0 }, { ...after.spec, replicas: 0 })
    return isScaling || kind === 'ReplicaSet' ? 'count' : rolloutOrCount(before, after)
  })
  return found ?? 'count'
}

/** Resuming a rollout or moving its partition changes neither template nor replicas, but counts as `template`. */
function rolloutOrCount({ spec: old }: Deployment, { spec }: Deployment): Reasons['added'] {
  const isSameTemplate = semanticEqual(old?.template, spec?.template)
  return isSameTemplate && old?.replicas !== spec?.replicas ? 'count' : 'template'
}

/** Undefined unless the step binds a pod for which the scheduler had found no node. */
export function placementOf(
  pod: Pod,
  step: CauseStep,
  steps: Steps,
): Happening<'placed'> | undefined {
  if (step.verb !== 'bind' || findCondition(pod, 'PodScheduled')?.status !== 'False')
    return undefined
  // The first cause is the pod's creation, and the second what woke the scheduler.
  const waking = steps.step(step.because[1] ?? 0)
  const [reason, detail] = (waking && roomOf(waking, pod)) ?? ['other', '']
  return { type: 'placed', reason, detail }
}

/** Undefined unless an init container has just succeeded, after a long run or a failed one. */
export function initEndOf(before: Pod, after: Pod): Happening<'initialized'> | undefined {
  const ended = after.status.initContainerStatuses?.find(({ state, restartCount }, index) => {
    const run = state?.terminated
    const old = before.status.initContainerStatuses?.[index]?.state?.terminated
    if (run?.exitCode !== 0 || old?.exitCode === 0 || !isPodActive(after)) return false
    const [from = 0, to = 0] = [run.startedAt, run.finishedAt].map((at) => parseTime(at ?? ''))
    return restartCount > 0 || to - from >= namedWaitMin
  })
  return ended && { type: 'initialized', reason: 'finished', detail: ended.name }
}

function roomOf(waking: CauseStep, pod: Pod): readonly [Reasons['placed'], string] | undefined {
  const { before, after } = writeOf(waking) ?? {}
  const { kind, name = '' } = waking.object ?? {}
  if (kind === 'Pod' && before) {
    const gate = (before as Pod).spec.schedulingGates?.[0]?.name
    if (before.metadata.uid === pod.metadata.uid)
      return gate ? ['ungated', gate] : ['podChanged', '']
    return after && isPodActive(after as Pod)
      ? undefined
      : ['podEnded', workloadOf(before as Pod).name]
  }
  if (kind === 'PersistentVolumeClaim' && after) return ['claimChanged', name]
  if (kind !== 'Node' || !after) return undefined
  const [old, node] = [before, after] as [Node | undefined, Node]
  const lifted = old?.spec.taints?.find(
    ({ key }) => !node.spec.taints?.some((one) => one.key === key),
  )
  if (old?.spec.unschedulable || lifted?.key.endsWith('/unschedulable')) return ['uncordoned', name]
  if (waking.actor !== 'user') return ['nodeAdded', name]
  return [lifted ? 'untainted' : 'labelled', name]
}
