// Explains the StatefulSet controller's steps, for the cause record.
import type { StatefulSet } from '../../../api/generated/apps-v1'
import type { Pod } from '../../../api/generated/core-v1'
import { semanticEqual } from '../../../api/machinery/semantic-equal'
import { isPodTerminal } from '../../../api/workloads/pod-phase'
import { stepObject } from '../../../client/causes'
import {
  explain,
  formatPods,
  laterCause,
  specChangeCause,
  withRule,
  withTrigger,
} from '../../../client/decisions'
import type { Reflector } from '../../../client/reflector'
import type { CauseRecord, EventCause } from '../../../sim/causes'
import { lossCause, podLosses } from '../missing-pods'
import { hasOrdinal, ordinalOf, type StatefulSetStep, type StatefulSetView } from './plan'

/** Returns the write that began the present rolling update, or let it continue. */
function updateCause(record: CauseRecord, set: StatefulSet): EventCause {
  return specChangeCause(
    record,
    set,
    ({ spec }) =>
      !semanticEqual(spec.template, set.spec.template) ||
      !semanticEqual(spec.updateStrategy, set.spec.updateStrategy),
  )
}

/** Explains a step. The pod that it waited for, such as the previous ordinal, is a further cause. */
export function explainStep(
  record: CauseRecord,
  cache: Reflector<Pod>,
  { set, pods }: StatefulSetView,
  step: StatefulSetStep,
): EventCause {
  if (step.type === 'repair') {
    return explain('saw a pod without its name label or one of its claims', record.current)
  }
  const ordinal = step.type === 'create' ? step.ordinal : (ordinalOf(set, step.pod) ?? 0)
  const name = `${set.metadata.name}-${ordinal}`
  const workload = stepObject('StatefulSet', set)
  const lost = () => lossCause(podLosses(record, cache, set), (pod) => pod.metadata.name === name)
  if (step.type === 'delete' && step.isUpdate) {
    const because = withTrigger(record, updateCause(record, set))
    const cause = explain('saw that the next pod in line had an old revision', because)
    return withRule(cause, { kind: 'highestFirst', workload })
  }
  const isWanted = hasOrdinal(set, ordinal)
  if (step.type === 'delete' && isWanted && isPodTerminal(step.pod)) {
    return explain(`saw a pod in the phase ${step.pod.status.phase}`, lost())
  }
  const resized = specChangeCause(record, set, (old) => hasOrdinal(old, ordinal) !== isWanted)
  const counts = `wanted ${formatPods(set.spec.replicas ?? 1)} and saw ${pods.length}`
  if (step.type === 'delete') return explain(counts, withTrigger(record, resized))
  const hasWaited =
    set.spec.podManagementPolicy !== 'Parallel' && ordinal > (set.spec.ordinals?.start ?? 0)
  const saw = hasWaited ? `${counts}, with every lower ordinal ready` : counts
  const decisive = laterCause(resized, lost())
  const cause = explain(saw, withTrigger(record, decisive))
  return decisive === resized && hasWaited ? withRule(cause, { kind: 'inOrder', workload }) : cause
}
