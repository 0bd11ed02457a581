import type { Pod } from '../../api/generated/core-v1'
import { controllerOf } from '../../api/object'
import { writeOf } from '../../client/causes'
import type { CauseRecord, CauseStep, StepObject } from '../../sim/causes'

export type Steps = Pick<CauseRecord, 'step'>

/** The search for an effect's reason goes back at most this many steps. */
const depthMax = 6

/** Walks back through each step's main cause, and returns the first defined result of `read`, or undefined. */
export function searchCauses<T>(
  steps: Steps,
  step: CauseStep,
  read: (cause: CauseStep) => T | undefined,
): T | undefined {
  let cause = steps.step(step.because[0] ?? 0)
  for (let depth = 0; cause && depth < depthMax; depth++) {
    const found = read(cause)
    if (found !== undefined) return found
    cause = steps.step(cause.because[0] ?? 0)
  }
  return undefined
}

/** Returns the owner's deletion that caused a step of the garbage collector. Undefined if it had another cause. */
export function ownerDeletionOf(step: CauseStep, steps: Steps): CauseStep | undefined {
  const cause = steps.step(step.because[0] ?? 0)
  const deleted = cause?.verb === 'delete' ? writeOf(cause)?.before : undefined
  const owners = writeOf(step)?.before?.metadata.ownerReferences
  return owners?.some(({ uid }) => uid === deleted?.metadata.uid) ? cause : undefined
}

/** Returns a pod's workload, such as its Deployment. It reads only the pod, so it works after the owner is gone. */
export function workloadOf(pod: Pod): StepObject {
  const { namespace = '', name, labels } = pod.metadata
  const owner = controllerOf(pod)
  if (!owner || owner.kind === 'Node') return { kind: 'Pod', namespace, name }
  const suffix = `-${labels?.['pod-template-hash']}`
  return owner.name.endsWith(suffix)
    ? { kind: 'Deployment', namespace, name: owner.name.slice(0, -suffix.length) }
    : { kind: owner.kind, namespace, name: owner.name }
}
