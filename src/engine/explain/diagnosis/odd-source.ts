// Blames a broken reference's target instead of the reference, if several references agree on another value.

import { traitsOf } from '../../lab/diagnosis/causes'
import type { Source, Verdict } from '../../lab/diagnosis/diagnosis'
import { jsonEqual } from '../../std/json-equal'
import type { LinkedField } from '../references/agreements'
import { findOddOnesOut, type OddOneOut } from '../references/odd-one-out'
import type { DiagnosisContext } from './context'
import { fieldSource, nameOf } from './verdict'
import { workloadsOf } from './workloads/workload-list'

/** The kinds, besides the workloads, that refer to objects in their namespace or are referred to. */
const kinds = `Service Ingress HTTPRoute GRPCRoute Gateway ConfigMap Secret PersistentVolumeClaim
ServiceAccount NetworkPolicy PodDisruptionBudget HorizontalPodAutoscaler Role RoleBinding`.split(
  /\s+/,
)

function oddOnesIn(context: DiagnosisContext, namespace: string): readonly OddOneOut[] {
  const objects = [
    ...context.once(workloadsOf),
    ...kinds.flatMap((one) => context.objects.list(one)),
  ]
  return findOddOnesOut(objects.filter(({ metadata }) => metadata.namespace === namespace))
}

const isWithin = ({ object, path }: LinkedField, source: Source) =>
  source.type === 'object' &&
  jsonEqual(nameOf(object), source.object) &&
  source.field.every((key, index) => key === path[index])

/** Blames the odd one out, such as the name of the Secret `logn` if two workloads both refer to `login`. */
export function withOddSource<T extends Verdict>(context: DiagnosisContext, verdict: T): T {
  const { state, cause, source, via } = verdict
  if (state !== 'stuck' || via || source?.type !== 'object') return verdict
  if (!traitsOf(cause).isDisagreement) return verdict
  const odd = context
    .once(oddOnesIn, source.object.namespace)
    .find(({ others }) => others.some((field) => isWithin(field, source)))
  if (!odd) return verdict
  const { field, value, expected, others } = odd
  const owner = `${field.object.kind} ${field.object.metadata.name}`
  const isName = field.path.join('.') === 'metadata.name'
  const place = isName ? `the name of ${owner}` : `${value} in ${owner}`
  return {
    ...verdict,
    source: fieldSource(field.object, field.path),
    oddValue: { place, expected, count: others.length },
  }
}
