// Evaluates ValidatingAdmissionPolicies: the `dispatcher` and `validator` of apiserver's
// `admission/plugin/policy/validating`.
import type {
  ValidatingAdmissionPolicy,
  ValidatingAdmissionPolicyBinding,
} from '../../generated/admissionregistration-v1'
import type { AdmissionAttributes } from '../../kinds/admission/attributes'
import {
  type AdmissionContext,
  type AdmissionRejection,
  reject,
  type Waiting,
} from '../../kinds/admission/context'
import { convertAttributes } from '../../kinds/admission/matching'
import { type AdmissionVerdict, allowed, forbid } from '../../kinds/admission/plugin'
import type { AdmissionEntry } from '../../request-trace'
import { OUT_OF_BUDGET_MESSAGE } from '../meter'
import { usableMessage } from '../program'
import { type AdmissionInput, matchConditions, PolicyEvaluator } from './evaluator'
import { findInvocations, type PolicyConfiguration, type PolicyInvocation } from './invocations'

type Policies = PolicyConfiguration<ValidatingAdmissionPolicy, ValidatingAdmissionPolicyBinding>

interface PolicyFailure {
  readonly message: string
  /** The Status reason. Undefined means `Invalid`. */
  readonly reason?: string | undefined
  /** The index of the validation that failed. Undefined for other failures. */
  readonly expressionIndex?: number
  /** True if the policy could not be evaluated, so that its `failurePolicy` applies. */
  readonly isError?: true
  /** True if the request is denied whatever the binding's `validationActions` are. */
  readonly ignoresActions?: true
}

const annotationLengthMax = 10 * 1024

const CODES = new Map(
  Object.entries({ Forbidden: 403, Unauthorized: 401, RequestEntityTooLarge: 413 }),
)

/** Evaluates every policy that applies, adds the warnings, and returns the first denial. */
export function* validateWithPolicies(
  configuration: Policies,
  attributes: AdmissionAttributes,
  context: AdmissionContext,
): Waiting<AdmissionVerdict> {
  let denial: AdmissionRejection | undefined
  for (const invocation of yield* findInvocations(configuration, attributes, context)) {
    const { policy, binding } = invocation
    const failures = yield* failuresOf(invocation, attributes, context)
    if (!failures) continue
    const { name } = policy.metadata
    const actions = binding?.spec?.validationActions ?? []
    const subject = `ValidatingAdmissionPolicy '${name}'${binding ? ` with binding '${binding.metadata.name}'` : ''}`
    let outcome: AdmissionEntry['outcome'] = 'allowed'
    for (const failure of failures) {
      if (failure.isError && policy.spec?.failurePolicy === 'Ignore') {
        if (outcome === 'allowed') outcome = 'ignored'
        continue
      }
      if (!failure.ignoresActions && actions.includes('Audit')) {
        const { message, expressionIndex = 0 } = failure
        const source = { policy: name, binding: binding?.metadata.name, expressionIndex }
        const value = JSON.stringify([{ message, ...source, validationActions: actions }])
        context.trace?.annotate('validation.policy.admission.k8s.io/validation_failure', value)
      }
      if (failure.ignoresActions || actions.includes('Deny')) {
        denial ??= deny(attributes, `${subject} denied request: ${failure.message}`, failure.reason)
        outcome = 'denied'
      } else if (actions.includes('Warn')) {
        context.warn(`Validation failed for ${subject}: ${failure.message}`)
        outcome = 'warned'
      }
    }
    const message = failures[0]?.message
    context.trace?.addAdmission({ phase: 'validating', type: 'policy', name, outcome, message })
  }
  return denial ?? allowed
}

/** Undefined if a match condition excludes the request. */
function* failuresOf(
  invocation: PolicyInvocation<ValidatingAdmissionPolicy, unknown>,
  requested: AdmissionAttributes,
  context: AdmissionContext,
): Waiting<readonly PolicyFailure[] | undefined> {
  const misconfigured = (message: string): PolicyFailure[] => [
    { message, isError: true, ignoresActions: true },
  ]
  if (invocation.error !== undefined) return misconfigured(invocation.error)
  const { policy, resource, params } = invocation
  const converted = yield* convertAttributes(requested, resource, context)
  if (!converted.ok) {
    return misconfigured(
      `failed to configure binding: failed to convert object version: ${converted.status.message}`,
    )
  }
  const input = { requested, versioned: converted.attributes, params }
  const spec = policy.spec ?? {}
  const match = matchConditions(spec, input, context)
  if (typeof match === 'string') return [{ message: match, isError: true }]
  return match ? evaluatePolicy(policy, input, context) : undefined
}

function evaluatePolicy(
  { metadata, spec = {} }: ValidatingAdmissionPolicy,
  input: AdmissionInput,
  context: AdmissionContext,
): readonly PolicyFailure[] {
  const evaluator = new PolicyEvaluator(spec, input, context)
  const failures: PolicyFailure[] = []
  for (const [expressionIndex, validation] of (spec.validations ?? []).entries()) {
    const { expression, message, messageExpression, reason } = validation
    const { value, error } = evaluator.evaluate(expression, 'validation')
    if (error !== undefined) failures.push({ message: error, isError: true, expressionIndex })
    else if (value !== true) {
      const computed = messageExpression
        ? evaluator.evaluate(messageExpression, 'message').value
        : null
      const fallback = message?.trim() || `failed expression: ${expression.trim()}`
      failures.push({ message: usableMessage(computed) ?? fallback, reason, expressionIndex })
    }
  }
  const annotator = new PolicyEvaluator(spec, input, context)
  for (const { key, valueExpression } of spec.auditAnnotations ?? []) {
    const { value, error } = annotator.evaluate(valueExpression, 'auditAnnotation')
    const text = typeof value === 'string' && value.trim().slice(0, annotationLengthMax)
    if (text) context.trace?.annotate(`${metadata.name}/${key}`, text)
    if (error !== undefined) failures.push({ message: error, isError: true, ignoresActions: true })
  }
  const isOutOfBudget = evaluator.isOutOfBudget || annotator.isOutOfBudget
  return isOutOfBudget ? [{ message: OUT_OF_BUDGET_MESSAGE, isError: true }] : failures
}

function deny(
  attributes: AdmissionAttributes,
  message: string,
  reason = 'Invalid',
): AdmissionRejection {
  const { status } = forbid(attributes, message)
  const details = { ...status.details, causes: [{ message }] }
  return reject({ ...status, reason, details, code: CODES.get(reason) ?? 422 })
}
