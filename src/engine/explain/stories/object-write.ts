// Selects and describes the API writes at which the clock stops when the user steps to the next `objectWrite`.
import { writeOf } from '../../client/causes'
import { formatCount } from '../../lab/explanations/words'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import type { CauseStep } from '../../sim/causes'
import { actorTitle } from './actors'
import { predicateOf } from './clause'
import { labelOf } from './names'
import { describeStep } from './step-clauses'

/** Whether a step writes an object other than a Lease, outside the system namespaces. Events are never recorded. */
export function isObjectWrite(step: CauseStep): boolean {
  const { object } = step
  return (
    writeOf(step) !== undefined && object?.kind !== 'Lease' && !isSystemNamespace(object?.namespace)
  )
}

/** The most writes that `describeWrites` puts into words. It only counts the others. */
const describedMax = 2

/**
 * Describes the writes that etcd committed together. Bookkeeping, such as a status counter, is
 * described only if there is nothing else.
 */
export function describeWrites(steps: readonly CauseStep[]): string {
  const notable = steps.filter((step) => describeStep(step).weight !== 'routine')
  const described = notable.length > 0 ? notable.slice(0, describedMax) : steps.slice(0, 1)
  const sentences = described.map(describeWrite)
  const others = steps.length - described.length
  if (others > 0) sentences.push(`etcd also stored ${formatCount(others, 'other write')}.`)
  return sentences.join(' ')
}

function describeWrite(step: CauseStep): string {
  const clause = describeStep(step)
  const isStatus = clause.weight === 'routine' && writeOf(step)?.subresource === 'status'
  const predicate =
    isStatus && step.object ? `updated the status of ${labelOf(step.object)}` : predicateOf(clause)
  return `${actorTitle(step.actor)} ${predicate}.`
}
