// The outcome of creating workloads in a system namespace, for which no diagnosis entries or effects exist.
import { isReady } from '../../api/machinery/conditions'
import { isPodActive } from '../../api/workloads/pod-phase'
import type { Diagnosis } from '../../lab/diagnosis/diagnosis'
import type { Facts } from '../diagnosis/facts'
import { nameOf } from '../diagnosis/verdict'
import type { ActionGroup } from './action-group'
import { repairOutcome } from './change-outcomes'
import { isAddOn } from './changes'
import type { Outcome } from './outcome'

/** Undefined unless the action has created a workload in a system namespace. */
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
  const pods = workloads.flatMap((one) => objects.podsOf(one)).filter(isPodActive)
  const ready = pods.filter((pod) => isReady(pod)).length
  const subjects = workloads.map(nameOf)
  return {
    type: 'installed',
    opening: { kind: 'installed', workloads: subjects },
    statements: [
      pods[0] && { kind: 'addOnPods', workloads: subjects, ready, total: pods.length },
      ...(repairOutcome(group, diagnosis)?.statements ?? []),
    ],
    tone: ready > 0 && ready === pods.length ? 'good' : 'plain',
  }
}
