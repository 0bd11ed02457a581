// A StatefulSet can't create a pod while another pod has its name, and reports no Event about that.

import type { StatefulSet } from '../../../api/generated/apps-v1'
import type { Pod } from '../../../api/generated/core-v1'
import { selectorMatches } from '../../../api/machinery/selectors'
import { controllerOf } from '../../../api/object'
import type { Verdict } from '../../../lab/diagnosis/diagnosis'
import { WORKLOAD_TYPES } from '../../references/pod-template'
import type { DiagnosisContext } from '../context'
import { examinePod } from '../pods/pods'
import { fieldSource, stuck, worst } from '../verdict'

/** Undefined unless a pod that the set can't adopt has one of the names that it needs. */
export function takenNameVerdict(context: DiagnosisContext, set: StatefulSet): Verdict | undefined {
  const { metadata, spec } = set
  const first = spec.ordinals?.start ?? 0
  const hasNeededName = (pod: Pod) => {
    const [, prefix, digits] = /^(.*)-(0|[1-9]\d*)$/.exec(pod.metadata.name) ?? []
    const index = Number(digits) - first
    return prefix === metadata.name && index >= 0 && index < (spec.replicas ?? 1)
  }
  const strangers = context.objects
    .listIn<Pod>('Pod', metadata.namespace)
    .filter((pod) => controllerOf(pod)?.uid !== metadata.uid && hasNeededName(pod))
  return worst(strangers.map((pod) => strangerVerdict(context, set, pod)))
}

function strangerVerdict(
  context: DiagnosisContext,
  set: StatefulSet,
  pod: Pod,
): Verdict | undefined {
  const { name, labels, deletionTimestamp } = pod.metadata
  if (deletionTimestamp) {
    const { verdict } = examinePod(context, pod)
    return /^(held|stopping)$/.test(verdict.cause?.type ?? '') ? verdict : undefined
  }
  const owner = controllerOf(pod)
  if (!owner) {
    if (selectorMatches(set.spec.selector, labels)) return undefined
    return stuck({ type: 'nameTaken', pod: name }, fieldSource(pod, ['metadata', 'labels']))
  }
  // The garbage collector deletes the pods of an earlier set with the same name.
  if (WORKLOAD_TYPES.includes(owner.kind) && !context.objects.controllerOf(pod)) return undefined
  const source = fieldSource(pod, ['metadata', 'ownerReferences'])
  return stuck({ type: 'nameTaken', pod: name, owner: `${owner.kind} ${owner.name}` }, source)
}
