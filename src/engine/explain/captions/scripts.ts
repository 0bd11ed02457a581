import { refusalOf, writeOf } from '../../client/causes'
import type { CauseStep } from '../../sim/causes'
import { type Micros, minutes } from '../../sim/time'
import { predicateOf } from '../stories/clause'
import { countOf } from '../stories/names'
import { outcomeText, requestText } from '../stories/refusal-clauses'
import { describeStep } from '../stories/step-clauses'
import type { Context } from './context'
import { subjectOf } from './narrator'

/** Longer than a work queue's longest backoff, so that no retry gets a caption. */
const retryWindow: Micros = minutes(17)
const updateWindow: Micros = minutes(1)

/** Adds the caption for a step of a user's script that no narrator has reported. */
export function narrateScriptStep(context: Context, step: CauseStep): void {
  if (context.mutedSteps.has(step.id) || step.verb === 'timeout') return
  const write = writeOf(step)
  if (!write) {
    narrateFailure(context, step)
    return
  }
  const { actor, verb, object, decision } = step
  const clause = describeStep(step)
  const { topic, kind, text, plural, omitsDecision } = clause
  const isUpdate = kind !== 'Lease' && (verb === 'update' || verb === 'patch')
  if (isUpdate && context.repeatsWithin(`${actor} ${text}`, updateWindow)) return
  const owner = omitsDecision ? undefined : decision?.reconciled
  const purpose = owner && verb === 'create' ? ` for ${owner.kind} ${owner.name}` : ''
  const key = `${actor} ${plural ? topic : text}${purpose}`
  context.group(key, `${object?.namespace}/${object?.name}`, ({ length }) => ({
    tone: 'plain',
    reason: 'Controller',
    text: `${actor} ${predicateOf(clause, length > 1 ? plural?.(countOf(length, kind)) : text)}${purpose}.`,
    subjects: write.after ? [subjectOf(write.after)] : [],
    namespace: step.pod?.namespace,
    isMinor: write.subresource === 'status',
  }))
}

/** A refusal usually fails the reconcile too, so a pod's failures share one caption. */
function narrateFailure(context: Context, step: CauseStep): void {
  const { actor, pod } = step
  if (!pod || context.repeatsWithin(`script ${pod.namespace}/${pod.name}`, retryWindow)) return
  const refusal = refusalOf(step)
  const action = refusal
    ? `tried to ${requestText(step, refusal)}. ${outcomeText(refusal)}`
    : predicateOf(describeStep(step))
  context.add({
    tone: 'bad',
    reason: refusal?.status.reason ?? 'Failed',
    mark: 'failure',
    isUndiagnosed: true,
    text: `${actor} ${action}.`,
    subjects: [{ ...pod, apiVersion: 'v1' }],
    namespace: pod.namespace,
  })
}
