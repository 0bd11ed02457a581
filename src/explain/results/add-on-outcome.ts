// What came of new workloads in a system namespace, which have neither entries nor effects.
import { isReady } from '../../api/machinery/conditions'
import { isPodActive } from '../../api/machinery/pod-phase'
import type { Diagnosis } from '../../lab/diagnosis/diagnosis'
import { formatCount, pluralize } from '../../lab/explanations/words'
import { namesOrCount } from '../captions/narrator'
import type { Facts } from '../diagnosis/facts'
import type { ActionGroup } from './action-group'
import { repairOutcome } from './change-outcomes'
import { isAddOn } from './changes'
import type { Outcome } from './outcome'

/** Undefined unless the action has created such a workload. */
export function addOnOutcome(
  group: ActionGroup,
  diagnosis: Diagnosis,
  { objects }: Facts,
): Outcome | undefined {
  const workloads = group
    .changesBy('created')
    .filter(isAddOn)
    .map(({ object }) => object)
  if (!workloads[0]) return undefined
  const names = namesOrCount(
    workloads.map(({ metadata }) => metadata.name),
    'add-on',
  )
  const pods = workloads.flatMap((one) => objects.podsOf(one)).filter(isPodActive)
  const ready = pods.filter((pod) => isReady(pod)).length
  const namespaces = [...new Set(workloads.map(({ metadata }) => metadata.namespace ?? ''))]
  return {
    type: 'installed',
    headline: `${names} ${pluralize(workloads.length, 'was')} installed.`,
    counts: [
      pods[0] &&
        `${workloads[1] ? 'They have' : 'It has'} ${ready} of ${formatCount(pods.length, 'pod')} ready in ${namesOrCount(namespaces, 'namespace')}.`,
    ],
    details: repairOutcome(group, diagnosis)?.details ?? [],
    tone: ready > 0 && ready === pods.length ? 'good' : 'plain',
  }
}
