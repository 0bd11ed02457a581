// Describes the steps of a controller script that the user wrote. Even its routine writes get rows in Explain.
import type { Lease } from '../../api/generated/coordination-v1'
import { type Write, writeOf } from '../../client/causes'
import type { CauseStep } from '../../sim/causes'
import type { Clause } from './clause'
import { labelOf, shortenMessage, shortenPodNames } from './names'

const messageStartLength = 200

/** Rewords `clause`, which was written for a built-in component, for a step of the user's controller script. */
export function describeScriptStep(step: CauseStep, clause: Clause): Clause {
  const { verb, object, pod, decision } = step
  if (!object || !pod) return clause
  const label = labelOf(object)
  const reconciled = decision?.reconciled
  const omitsDecision = reconciled?.kind === object.kind && reconciled.name === object.name
  const base = { ...clause, omitsDecision, weight: undefined }
  const reworded = { ...base, machine: undefined, effect: undefined }
  if (verb === 'reconcileFailed') {
    const text = `${step.text} ${label}: “${shortenMessage(`${step.detail}`, messageStartLength)}”`
    return { ...reworded, kind: 'object', text, isRetried: true }
  }
  if (verb === 'bind') return { ...base, plural: (counted) => `chose nodes for ${counted}` }
  if (verb === 'timeout') return { ...base, text: shortenPodNames(clause.text) }
  const write = writeOf(step)
  if (!write) return base
  if (object.kind === 'Lease' && !reconciled) {
    const isHeld = (write.after as Lease | undefined)?.spec?.holderIdentity
    const action = isHeld ? `acquired ${label}, and became active` : `released ${label}`
    return { ...reworded, topic: `${step.id}`, text: `in ${labelOf(pod)} ${action}` }
  }
  const action = updateAction(write, clause)
  if (!action) return base
  const plural = (counted: string) => `${action} ${counted}`
  return { ...reworded, topic: `${object.kind} ${action}`, text: plural(label), plural }
}

/** Returns the words before the object's name, such as `updated the status of`. Undefined to keep the clause's text. */
function updateAction(
  { before, after, subresource }: Write,
  { weight }: Clause,
): string | undefined {
  if (!before) return undefined
  const [old = [], present = []] = [before.metadata.finalizers, after?.metadata.finalizers]
  if (!after)
    return old.length > 0
      ? 'removed the last finalizer, which completed the deletion of'
      : undefined
  if (weight !== 'routine') return undefined
  const added = present.find((name) => !old.includes(name))
  if (added) return `added the finalizer ${added} to`
  const removed = old.find((name) => !present.includes(name))
  if (removed) return `removed the finalizer ${removed} from`
  return subresource === 'status' ? 'updated the status of' : 'updated'
}
