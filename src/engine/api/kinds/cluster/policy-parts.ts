// The defaults and checks that both kinds of admission policy and their bindings share
// (`pkg/apis/admissionregistration/validation`).
import type {
  MatchResources,
  ParamKind,
  ParamRef,
  ValidatingAdmissionPolicySpec,
  Variable,
} from '../../generated/admissionregistration-v1'
import {
  duplicate,
  type FieldError,
  forbidden,
  invalid,
  Path,
  required,
} from '../../machinery/field'
import { isDNS1035Label, isDNS1123Subdomain } from '../../machinery/names'
import { checkLabelSelector, checkOptionalOneOf, nameIsPathSegment, reportInvalid } from '../checks'
import { fillUnset, mapField, mapItems } from '../copy-on-write'
import { validateMatchConditions } from './match-conditions'
import { validateRule } from './webhooks'

export const SPEC = Path.of('spec')

export function matchDefaults(match: MatchResources): MatchResources {
  let next = fillUnset(match, {
    matchPolicy: 'Equivalent',
    namespaceSelector: {},
    objectSelector: {},
  })
  for (const field of ['resourceRules', 'excludeResourceRules'] as const) {
    next = mapField(next, field, (rules) =>
      mapItems(rules, (rule) => fillUnset(rule, { scope: '*' })),
    )
  }
  return next
}

/** Validates the fields that validating and mutating policies have in common. */
export function validatePolicySpec(
  spec: ValidatingAdmissionPolicySpec,
  errors: FieldError[],
): void {
  const { failurePolicy, paramKind, matchConstraints, matchConditions, variables = [] } = spec
  checkOptionalOneOf(failurePolicy, ['Fail', 'Ignore'], SPEC.child('failurePolicy'), errors)
  if (paramKind) validateParamKind(paramKind, errors)
  const at = SPEC.child('matchConstraints')
  if (matchConstraints) validateMatch(matchConstraints, at, errors)
  else errors.push(required(at))
  if (matchConstraints && !matchConstraints.resourceRules?.length) {
    errors.push(required(at.child('resourceRules')))
  }
  validateMatchConditions(matchConditions, SPEC.child('matchConditions'), errors)
  for (const [i, variable] of variables.entries()) {
    validateVariable(variable, SPEC.child('variables').index(i), errors)
  }
}

function validateParamKind({ apiVersion, kind }: ParamKind, errors: FieldError[]): void {
  const path = SPEC.child('paramKind')
  const at = path.child('apiVersion')
  const [version = '', group = '', extra] = apiVersion?.split('/').reverse() ?? []
  const report = (to: Path, value: string, messages: readonly string[]): void => {
    if (messages.length > 0) errors.push(invalid(to, value, messages.join(',')))
  }
  if (!apiVersion) errors.push(required(at))
  else if (extra !== undefined)
    report(at, apiVersion, [`unexpected GroupVersion string: ${apiVersion}`])
  else {
    if (group) report(at, group, isDNS1123Subdomain(group))
    if (version) report(at, version, isDNS1035Label(version))
    else report(at, apiVersion, ['version must be specified'])
  }
  if (!kind) errors.push(required(path.child('kind')))
  else if (isDNS1035Label(kind.toLowerCase()).length > 0) {
    const detail = `may have mixed case, but should otherwise match: ${isDNS1035Label(kind.toLowerCase()).join(',')}`
    errors.push(invalid(path.child('kind'), kind, detail))
  }
}

const RESERVED =
  /^(true|false|null|in|as|break|const|continue|else|for|function|if|import|let|loop|package|namespace|return|var|void|while)$/

function validateVariable({ name, expression }: Variable, path: Path, errors: FieldError[]): void {
  if (!name?.trim()) errors.push(required(path.child('name'), 'name is not specified'))
  else if (!/^[a-z_]\w*$/i.test(name) || RESERVED.test(name)) {
    errors.push(invalid(path.child('name'), name, 'must be a valid CEL identifier'))
  }
  if (!expression?.trim())
    errors.push(required(path.child('expression'), 'expression is not specified'))
}

interface BindingSpec {
  readonly policyName?: string
  readonly paramRef?: ParamRef
  readonly matchResources?: MatchResources
}

/** Validates the fields that both kinds of binding have in common. */
export function validateBindingSpec(
  { policyName, paramRef, matchResources }: BindingSpec,
  errors: FieldError[],
): void {
  const at = SPEC.child('policyName')
  if (policyName) reportInvalid(isDNS1123Subdomain(policyName), policyName, at, errors)
  else errors.push(required(at))
  if (paramRef) validateParamRef(paramRef, errors)
  if (matchResources) validateMatch(matchResources, SPEC.child('matchResources'), errors)
}

function validateParamRef(
  { name, selector, parameterNotFoundAction }: ParamRef,
  errors: FieldError[],
): void {
  const path = SPEC.child('paramRef')
  const exclusive = 'name and selector are mutually exclusive'
  if (name) reportInvalid(nameIsPathSegment(name, false), name, path.child('name'), errors)
  if (name && selector) errors.push(forbidden(path.child('name'), exclusive))
  checkLabelSelector(selector, path.child('selector'), errors)
  if (name && selector) errors.push(forbidden(path.child('selector'), exclusive))
  if (!name && !selector) errors.push(required(path, 'one of name or selector must be specified'))
  const at = path.child('parameterNotFoundAction')
  if (parameterNotFoundAction)
    checkOptionalOneOf(parameterNotFoundAction, ['Deny', 'Allow'], at, errors)
  else errors.push(required(at))
}

function validateMatch(match: MatchResources, path: Path, errors: FieldError[]): void {
  checkOptionalOneOf(match.matchPolicy, ['Equivalent', 'Exact'], path.child('matchPolicy'), errors)
  checkLabelSelector(match.namespaceSelector, path.child('namespaceSelector'), errors)
  checkLabelSelector(match.objectSelector, path.child('objectSelector'), errors)
  for (const field of ['resourceRules', 'excludeResourceRules'] as const) {
    for (const [i, rule] of (match[field] ?? []).entries()) {
      const at = path.child(field).index(i)
      const seen = new Set<string>()
      for (const [j, name] of (rule.resourceNames ?? []).entries()) {
        const nameAt = at.child('resourceNames').index(j)
        reportInvalid(nameIsPathSegment(name, false), name, nameAt, errors)
        if (seen.has(name)) errors.push(duplicate(nameAt, name))
        seen.add(name)
      }
      validateRule(rule, at, errors)
    }
  }
}
