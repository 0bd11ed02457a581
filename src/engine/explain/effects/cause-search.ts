import type { Pod } from '../../api/generated/core-v1'
import { controllerOf } from '../../api/object'
import { writeOf } from '../../client/causes'
import type { CauseRecord, CauseStep, StepObject } from '../../sim/causes'

export type Steps = Pick<CauseRecord, 'step'>

/** A reason lies at most this many steps before its effect. */
const depthMax = 6

/** Returns the first result of `read` along a step's decisive causes. Undefined if there is none. */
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

/** Returns the deletion of an owner that the garbage collector's step follows. Undefined if none did. */
export function ownerDeletionOf(step: CauseStep, steps: Steps): CauseStep | undefined {
  const cause = steps.step(step.because[0] ?? 0)
  const deleted = cause?.verb === 'delete' ? writeOf(cause)?.before : undefined
  const owners = writeOf(step)?.before?.metadata.ownerReferences
  return owners?.some(({ uid }) => uid === deleted?.metadata.uid) ? cause : undefined
}

/** Returns the object that the user wrote for a pod. It needs no lookup, so the owner may be gone. */
export function workloadOf(pod: Pod): StepObject {
  const { namespace = '', name, labels } = pod.metadata
  const owner = controllerOf(pod)
  if (!owner || owner.kind === 'Node') return { kind: 'Pod', namespace, name }
  const suffix = `-${labels?.['pod-template-hash']}`
  return owner.name.endsWith(suffix)
    ? { kind: 'Deployment', namespace, name: owner.name.slice(0, -suffix.length) }
    : { kind: owner.kind, namespace, name: owner.name }
}
