import type { KubeObject } from '../../api/object'
import { deletionSteps } from './deletion-steps'
import { eventSteps } from './event-steps'
import { compareSteps, type InferredStep, timeTolerance } from './inferred-step'
import type { ObservationIndex } from './observations'
import { statusSteps } from './status-steps'
import { changeSteps, combineScalings, creationStep } from './write-steps'

/** Returns an object's steps from all of its traces: its creation first, and the rest in order. */
export function collectSteps(object: KubeObject, index: ObservationIndex): readonly InferredStep[] {
  const traces = [
    ...changeSteps(object, index),
    ...eventSteps(object, index.eventsOf(object)),
    ...index.versionsOf(object).flatMap(statusSteps),
    ...deletionSteps(object, index),
  ]
  const distinct = merge(traces, (a, b) => (isSameHappening(a, b) ? a : undefined))
  // A ReplicaSet's scalings within one second are merged, because their order and their pods can't be told apart.
  const steps = merge(distinct, (a, b) =>
    a.replicas && a.type === b.type && a.time === b.time ? combineScalings(a, b) : undefined,
  )
  return [creationStep(object, index), ...steps.sort(compareSteps)]
}

/** Merges each step into the first earlier one for which `combine` has a result. */
function merge(
  steps: readonly InferredStep[],
  combine: (earlier: InferredStep, step: InferredStep) => InferredStep | undefined,
): InferredStep[] {
  const merged: InferredStep[] = []
  for (const step of steps) {
    const position = merged.findIndex((earlier) => combine(earlier, step))
    const combined = merged[position] && combine(merged[position], step)
    if (!combined) merged.push(step)
    else merged[position] = { ...combined, evidence: [...combined.evidence, ...step.evidence] }
  }
  return merged
}

/** Whether two steps are traces of one happening, such as an Event and a condition. */
function isSameHappening(a: InferredStep, b: InferredStep): boolean {
  if (a.type !== b.type || a.variant !== b.variant || (a.write && b.write)) return false
  const isSameWork = a.replicas ? a.replicas.to === b.replicas?.to : a.text === b.text
  return isSameWork && (a.type === 'bind' || Math.abs(a.time - b.time) <= timeTolerance)
}
