// Applies MutatingAdmissionPolicies: the `dispatcher` of apiserver's
// `admission/plugin/policy/mutating`.

import { jsonEqual } from '../../../std/json-equal'
import type { MutatingAdmissionPolicy } from '../../generated/admissionregistration-v1'
import { type AdmissionAttributes, withObject } from '../../kinds/admission/attributes'
import {
  type AdmissionContext,
  type AdmissionRejection,
  reject,
  type Waiting,
} from '../../kinds/admission/context'
import { convertAttributes } from '../../kinds/admission/matching'
import { type AdmissionVerdict, forbid, mutated } from '../../kinds/admission/plugin'
import type { Reinvocation } from '../../kinds/admission/reinvocation'
import { semanticEqual } from '../../machinery/semantic-equal'
import { type KubeObject, keyOf } from '../../object'
import { matchConditions, PolicyEvaluator } from './evaluator'
import {
  findInvocations,
  type PolicyInvocation as Invocation,
  type PolicyBinding,
  type PolicyConfiguration,
} from './invocations'
import { applyMutation } from './patches'

type PolicyInvocation = Invocation<MutatingAdmissionPolicy, PolicyBinding>

interface Outcome {
  readonly ok: true
  readonly object: KubeObject
  readonly errors: readonly string[]
}

/** Runs one pass over the policies that apply. The request must have an object. */
export function* mutateWithPolicies(
  policies: PolicyConfiguration<MutatingAdmissionPolicy, PolicyBinding> & {
    readonly reinvocation: Reinvocation
  },
  initial: AdmissionAttributes,
  context: AdmissionContext,
): Waiting<AdmissionVerdict> {
  const tracker = policies.reinvocation.trackerOf('MutatingAdmissionPolicy')
  const denials: { readonly message: string; readonly isInvalid: boolean }[] = []
  let object = initial.object as KubeObject
  let hasRun = false
  tracker.beginPass(object)
  for (const invocation of yield* findInvocations(policies, initial, context)) {
    const { policy, binding } = invocation
    const { name } = policy.metadata
    const params =
      invocation.error === undefined && invocation.params ? keyOf(invocation.params) : ''
    const key = `${name} ${binding?.metadata.name} ${params}`
    if (!tracker.shouldRun(key)) continue
    const outcome = yield* invoke(invocation, withObject(initial, object), context)
    if (!outcome) continue
    const [message] = outcome.ok ? outcome.errors : [outcome.status.message]
    const isIgnored = outcome.ok && policy.spec?.failurePolicy === 'Ignore'
    const after = outcome.ok ? outcome.object : object
    const result = message === undefined ? 'allowed' : isIgnored ? 'ignored' : 'denied'
    const entry = { name, outcome: result, message, before: object, after } as const
    context.trace?.addAdmission({ phase: 'mutating', type: 'policy', ...entry })
    if (!outcome.ok) return outcome
    const subject = binding ? `'${name}' with binding '${binding.metadata.name}'` : `"${name}"`
    for (const error of isIgnored ? [] : outcome.errors) {
      const isInvalid = invocation.error === undefined
      denials.push({ message: `policy ${subject} denied request: ${error}`, isInvalid })
    }
    tracker.recordRun(key, {
      changed: after !== object,
      policy: policy.spec?.reinvocationPolicy ?? '',
    })
    hasRun ||= message === undefined
    object = after
  }
  // As upstream, any mutation counts as a change, so a policy may be reinvoked for its own.
  if (hasRun) tracker.recordRun('', { changed: true })
  tracker.endPass(object)
  const [first] = denials
  if (!first) return mutated(object)
  const { status } = forbid(initial, '')
  const details = { ...status.details, causes: denials.map(({ message }) => ({ message })) }
  return reject({
    ...status,
    message: first.message,
    reason: first.isInvalid ? 'Invalid' : 'Forbidden',
    details,
  })
}

/** Applies one policy's mutations in order. Undefined if a match condition excludes the request. */
function* invoke(
  invocation: PolicyInvocation,
  requested: AdmissionAttributes,
  context: AdmissionContext,
): Waiting<Outcome | AdmissionRejection | undefined> {
  const original = requested.object as KubeObject
  if (invocation.error !== undefined)
    return { ok: true, object: original, errors: [invocation.error] }
  const { policy, resource, params } = invocation
  const spec = policy.spec ?? {}
  const converted = yield* convertAttributes(requested, resource, context)
  if (!converted.ok) return converted
  let versioned = converted.attributes
  const match = matchConditions(spec, { requested, versioned, params }, context)
  if (match !== true)
    return match === false ? undefined : { ok: true, object: original, errors: [match] }
  const errors: string[] = []
  for (const mutation of spec.mutations ?? []) {
    const evaluator = new PolicyEvaluator(spec, { requested, versioned, params }, context)
    const result = applyMutation(mutation, evaluator, versioned)
    if (typeof result === 'string') errors.push(result)
    else if (result.ok) versioned = withObject(versioned, result.object)
    else return result
  }
  const isEqual = resource.custom ? jsonEqual : semanticEqual
  if (isEqual(versioned.object, converted.attributes.object))
    return { ok: true, object: original, errors }
  const back = yield* convertAttributes(
    { ...versioned, oldObject: undefined },
    requested.resource,
    context,
  )
  return back.ok ? { ok: true, object: back.attributes.object as KubeObject, errors } : back
}
