// The strategies of admission policies and their bindings
// (`pkg/apis/admissionregistration/validation`).
import type {
  AuditAnnotation,
  MatchResources,
  MutatingAdmissionPolicy,
  MutatingAdmissionPolicyBinding,
  Mutation,
  ValidatingAdmissionPolicy,
  ValidatingAdmissionPolicyBinding,
  Validation,
} from '../../generated/admissionregistration-v1'
import {
  duplicate,
  type FieldError,
  invalid,
  notSupported,
  type Path,
  required,
} from '../../machinery/field'
import { checkOptionalOneOf, checkQualifiedName } from '../checks'
import { fillUnset, mapField } from '../copy-on-write'
import { type KindStrategy, strategyOf } from '../strategy'
import { matchDefaults, SPEC, validateBindingSpec, validatePolicySpec } from './policy-parts'

const ACTIONS = ['Audit', 'Deny', 'Warn']
const REASONS = ['Forbidden', 'Invalid', 'RequestEntityTooLarge']
const auditAnnotationsMax = 20
const valueExpressionLengthMax = 5 * 1024

const CLUSTER_SCOPED = { namespaced: false, hasGeneration: true, allowUnconditionalUpdate: false }

export const validatingPolicyStrategy: KindStrategy<ValidatingAdmissionPolicy> =
  strategyOf<ValidatingAdmissionPolicy>({
    ...CLUSTER_SCOPED,
    hasStatus: true,
    defaults: (object) =>
      mapField(object, 'spec', (spec) =>
        mapField(fillUnset(spec, { failurePolicy: 'Fail' }), 'matchConstraints', matchDefaults),
      ),
    validate({ metadata, spec = {} }, errors) {
      const { validations = [], auditAnnotations = [] } = spec
      validatePolicySpec(spec, errors)
      if (validations.length === 0 && auditAnnotations.length === 0) {
        const detail = 'validations or auditAnnotations must contain at least one item'
        errors.push(required(SPEC.child('validations'), detail))
        errors.push(required(SPEC.child('auditAnnotations'), detail))
      }
      for (const [i, validation] of validations.entries()) {
        validateValidation(validation, SPEC.child('validations').index(i), errors)
      }
      validateAuditAnnotations(auditAnnotations, metadata.name, errors)
    },
    compileExpressions: ({ spec = {} }, cel) => cel().compileErrors(spec, SPEC),
  })

function validateValidation(validation: Validation, path: Path, errors: FieldError[]): void {
  const { expression, message, messageExpression, reason } = validation
  if (!expression?.trim())
    errors.push(required(path.child('expression'), 'expression is not specified'))
  if (messageExpression && !messageExpression.trim()) {
    errors.push(
      invalid(path.child('messageExpression'), messageExpression, 'must be non-empty if specified'),
    )
  }
  if (message && !message.trim()) {
    errors.push(invalid(path.child('message'), message, 'must be non-empty if specified'))
  } else if (message && /[\r\n]/.test(message.trim())) {
    errors.push(invalid(path.child('message'), message, 'must not contain line breaks'))
  }
  checkOptionalOneOf(reason, REASONS, path.child('reason'), errors)
}

function validateAuditAnnotations(
  annotations: readonly AuditAnnotation[],
  policyName: string,
  errors: FieldError[],
): void {
  const path = SPEC.child('auditAnnotations')
  if (annotations.length > auditAnnotationsMax) {
    errors.push(
      invalid(path, annotations, `must not have more than ${auditAnnotationsMax} auditAnnotations`),
    )
  }
  const keys = new Set<string>()
  for (const [i, { key = '', valueExpression = '' }] of annotations.entries()) {
    const at = path.index(i)
    checkQualifiedName(`${policyName}/${key}`, at.child('key'), errors)
    const { length } = valueExpression.trim()
    if (length === 0)
      errors.push(required(at.child('valueExpression'), 'valueExpression is not specified'))
    else if (length > valueExpressionLengthMax) {
      errors.push(
        required(
          at.child('valueExpression'),
          `must not exceed ${valueExpressionLengthMax} bytes in length`,
        ),
      )
    }
    if (keys.has(key)) errors.push(duplicate(at.child('key'), key))
    keys.add(key)
  }
}

export const validatingPolicyBindingStrategy: KindStrategy<ValidatingAdmissionPolicyBinding> =
  strategyOf<ValidatingAdmissionPolicyBinding>({
    ...CLUSTER_SCOPED,
    defaults: (object) =>
      mapField(object, 'spec', (spec) => mapField(spec, 'matchResources', matchDefaults)),
    validate({ spec = {} }, errors) {
      validateBindingSpec(spec, errors)
      const actions = spec.validationActions ?? []
      const at = SPEC.child('validationActions')
      actions.forEach((action, i) => {
        checkOptionalOneOf(action, ACTIONS, at.index(i), errors)
        if (actions.indexOf(action) < i) errors.push(duplicate(at.index(i), action))
      })
      if (actions.includes('Deny') && actions.includes('Warn')) {
        const detail =
          'must not contain both Deny and Warn (repeating the same validation failure information in the API response and headers serves no purpose)'
        errors.push(invalid(at, actions, detail))
      }
      if (actions.length === 0)
        errors.push(required(at, 'at least one validation action is required'))
    },
  })

export const mutatingPolicyStrategy: KindStrategy<MutatingAdmissionPolicy> =
  strategyOf<MutatingAdmissionPolicy>({
    ...CLUSTER_SCOPED,
    defaults: (object) =>
      mapField(object, 'spec', (spec) =>
        mapField(fillUnset(spec, { failurePolicy: 'Fail' }), 'matchConstraints', matchDefaults),
      ),
    validate({ spec = {} }, errors) {
      const { mutations = [], reinvocationPolicy, matchConstraints } = spec
      validatePolicySpec(spec, errors)
      forbidDelete(matchConstraints, SPEC.child('matchConstraints'), errors)
      if (mutations.length === 0) {
        errors.push(required(SPEC.child('mutations'), 'mutations must contain at least one item'))
      }
      for (const [i, mutation] of mutations.entries()) {
        validateMutation(mutation, SPEC.child('mutations').index(i), errors)
      }
      const at = SPEC.child('reinvocationPolicy')
      if (reinvocationPolicy)
        checkOptionalOneOf(reinvocationPolicy, ['IfNeeded', 'Never'], at, errors)
      else errors.push(required(at))
    },
    compileExpressions: ({ spec = {} }, cel) => cel().compileErrors(spec, SPEC),
  })

/** A DELETE has no object to mutate. */
function forbidDelete(match: MatchResources | undefined, path: Path, errors: FieldError[]): void {
  if (!match?.resourceRules?.some(({ operations }) => operations?.includes('DELETE'))) return
  const at = path.child('resourceRules', 'operations')
  errors.push(notSupported(at, 'DELETE', ['*', 'CONNECT', 'CREATE', 'UPDATE']))
}

const PATCH_FIELDS = { ApplyConfiguration: 'applyConfiguration', JSONPatch: 'jsonPatch' } as const

function validateMutation(mutation: Mutation, path: Path, errors: FieldError[]): void {
  const { patchType } = mutation
  if (!patchType) errors.push(required(path.child('patchType')))
  else checkOptionalOneOf(patchType, Object.keys(PATCH_FIELDS), path.child('patchType'), errors)
  if (!Object.hasOwn(PATCH_FIELDS, patchType)) return
  for (const [type, field] of Object.entries(PATCH_FIELDS)) {
    const [patch, at] = [mutation[field], path.child(field)]
    if (type !== patchType) {
      if (patch)
        errors.push(
          invalid(at, `{${field}}`, `must not be specified when patchType is ${patchType}`),
        )
    } else if (!patch) errors.push(required(at, `must be specified when patchType is ${type}`))
    else if (!patch.expression?.trim()) errors.push(required(at.child('expression')))
  }
}

export const mutatingPolicyBindingStrategy: KindStrategy<MutatingAdmissionPolicyBinding> =
  strategyOf<MutatingAdmissionPolicyBinding>({
    ...CLUSTER_SCOPED,
    defaults: (object) =>
      mapField(object, 'spec', (spec) => mapField(spec, 'matchResources', matchDefaults)),
    validate({ spec = {} }, errors) {
      validateBindingSpec(spec, errors)
      forbidDelete(spec.matchResources, SPEC.child('matchResources'), errors)
    },
  })
