// Validates the `x-kubernetes-validations` of a CRD when it is written: the CEL parts of
// apiextensions' `validateCustomResourceDefinitionOpenAPISchema`.

import { BODY_LENGTH_MAX } from '../../../std/json'
import { itemsOf } from '../../custom-resources/schema-parts'
import type { ValidationRule } from '../../generated/apiextensions-v1'
import { checkOptionalOneOf } from '../../kinds/checks'
import { type FieldError, forbidden, invalid, type Path, required } from '../../machinery/field'
import { type CelSchema, type SchemaType, valuesOf } from '../schema-types'
import { type CompiledRule, compileRules } from './compile-rules'
import { resolveFieldPath } from './field-path'
import { hasRules, rulesOf } from './has-rules'
import { defaultErrors } from './object-rules'

/** The limits on the estimated cost of one expression and of a whole schema. */
const ruleCostMax = 10_000_000
const schemaCostMax = 100_000_000

const REASONS = [
  'FieldValueDuplicate',
  'FieldValueForbidden',
  'FieldValueInvalid',
  'FieldValueRequired',
]

/** A schema node's place in its CRD. */
interface Location {
  readonly path: Path
  readonly isRoot: boolean
  /** How many values of the node one object can hold. Undefined if the schema doesn't bound it. */
  readonly cardinality: number | undefined
  /** The enclosing list whose items have no old counterpart. Undefined if there is none. */
  readonly uncorrelatable: Path | undefined
}

interface Findings {
  /** Errors in the rules' other fields. Upstream reports only these, if there are any. */
  readonly fieldErrors: FieldError[]
  readonly errors: FieldError[]
  readonly costs: { readonly path: Path; readonly cost: number }[]
  /** The nodes that have a default, and rules on it or inside it. */
  readonly defaults: { readonly path: Path; readonly schema: CelSchema }[]
}

/** Returns the errors in all rules of an `openAPIV3Schema`, whose own path is `path`. */
export function validateSchemaRules(schema: CelSchema, path: Path): readonly FieldError[] {
  const findings: Findings = { fieldErrors: [], errors: [], costs: [], defaults: [] }
  const root = { path, isRoot: true, cardinality: 1, uncorrelatable: undefined }
  visit(schema, root, findings)
  const { fieldErrors, errors, costs } = findings
  if (fieldErrors.length > 0) return fieldErrors
  const total = costs.reduce((sum, { cost }) => sum + cost, 0)
  if (total <= schemaCostMax) return errors.length > 0 ? errors : defaultErrors(findings.defaults)
  const expensive = costs.filter(({ cost }) => cost >= schemaCostMax / 100)
  for (const { path: at } of expensive.sort((a, b) => b.cost - a.cost).slice(0, 4)) {
    const detail =
      'contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema'
    errors.push(forbidden(at, detail))
  }
  const name = 'x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema'
  return [...errors, forbidden(path, costMessage(name, total / schemaCostMax))]
}

function visit(schema: CelSchema | undefined, at: Location, findings: Findings): void {
  if (!hasRules(schema)) return
  const { path, cardinality } = at
  const inside = (child: Path, count: number | undefined): Location => ({
    ...at,
    path: child,
    isRoot: false,
    cardinality: count === undefined || cardinality === undefined ? undefined : count * cardinality,
  })
  const values = inside(path.child('additionalProperties'), schema.maxProperties)
  // Upstream doesn't validate the defaults inside a map.
  visit(valuesOf(schema), values, { ...findings, defaults: [] })
  for (const [name, property] of Object.entries(schema.properties ?? {})) {
    visit(property, inside(path.child('properties').key(name), 1), findings)
  }
  const isMapList = schema['x-kubernetes-list-type'] === 'map'
  const uncorrelatable = at.uncorrelatable ?? (isMapList ? undefined : path)
  visit(
    itemsOf(schema),
    { ...inside(path.child('items'), schema.maxItems), uncorrelatable },
    findings,
  )
  if (rulesOf(schema).length > 0) checkNode(schema, at, findings)
  if (schema.default !== undefined) findings.defaults.push({ path, schema })
}

function checkNode(schema: CelSchema, at: Location, findings: Findings): void {
  const path = at.path.child('x-kubernetes-validations')
  for (const [i, rule] of rulesOf(schema).entries()) {
    findings.fieldErrors.push(...checkRuleFields(rule, schema, path.index(i)))
  }
  if (findings.fieldErrors.length > 0) return
  const { type, rules } = compileRules(schema, at.isRoot)
  if (!type) {
    const detail =
      'internal error: failed to construct type information for x-kubernetes-validations rules: unable to convert structural schema to CEL declarations'
    findings.errors.push({ type: 'InternalError', field: path.toString(), detail })
    return
  }
  for (const [i, rule] of rules.entries()) {
    checkCompiled(rule, { ...at, path: path.index(i), type }, findings)
  }
}

function checkRuleFields(
  rule: ValidationRule,
  schema: CelSchema,
  path: Path,
): readonly FieldError[] {
  const errors: FieldError[] = []
  const { message = '', messageExpression, reason, fieldPath } = rule
  const hasLineBreak = (text: string): boolean => /[\r\n]/.test(text.trim())
  const at = path.child('message')
  if (!rule.rule?.trim()) errors.push(required(path.child('rule'), 'rule is not specified'))
  else if (message && !message.trim())
    errors.push(invalid(at, message, 'must be non-empty if specified'))
  else if (hasLineBreak(message)) errors.push(invalid(at, message, 'must not contain line breaks'))
  else if (hasLineBreak(rule.rule) && !message) {
    errors.push(required(at, 'message must be specified if rule contains line breaks'))
  }
  if (messageExpression && !messageExpression.trim()) {
    const detail = 'messageExpression must be non-empty if specified'
    errors.push(required(path.child('messageExpression'), detail))
  }
  checkOptionalOneOf(reason, REASONS, path.child('reason'), errors)
  if (fieldPath && !resolveFieldPath(fieldPath, schema)) {
    errors.push(invalid(path.child('fieldPath'), fieldPath, 'must be a valid path'))
  }
  return errors
}

function checkCompiled(
  { rule, program, message }: CompiledRule,
  { path, type, cardinality, uncorrelatable }: Location & { readonly type: SchemaType },
  { errors, costs }: Findings,
): void {
  const addCost = (field: 'rule' | 'messageExpression', cost: number): void => {
    costs.push({ path: path.child(field), cost })
    if (cost <= ruleCostMax) return
    errors.push(
      forbidden(path.child(field), costMessage(`estimated ${field} cost`, cost / ruleCostMax)),
    )
  }
  if (typeof program === 'string')
    errors.push(invalid(path.child('rule'), printable(rule), program))
  else {
    const count = cardinality ?? Math.floor(BODY_LENGTH_MAX / (type.minJsonLength + 1))
    addCost('rule', program.estimateCost(type) * count)
  }
  if (typeof message === 'string') {
    errors.push(invalid(path.child('messageExpression'), printable(rule), message))
  } else if (message) addCost('messageExpression', message.estimateCost(type))
  const usesOldSelf = typeof program !== 'string' && program.variables.has('oldSelf')
  if (usesOldSelf && uncorrelatable) {
    const detail = `oldSelf cannot be used on the uncorrelatable portion of the schema within ${uncorrelatable}`
    errors.push(invalid(path.child('rule'), rule.rule, detail))
  } else if (!usesOldSelf && rule.optionalOldSelf !== undefined) {
    const detail = 'may not be set if oldSelf is not used in rule'
    errors.push(invalid(path.child('optionalOldSelf'), rule.optionalOldSelf, detail))
  }
}

/** A rule as errors print it: the JSON of upstream's internal struct, which has no field tags. */
function printable(rule: ValidationRule): unknown {
  return {
    Rule: rule.rule,
    Message: rule.message ?? '',
    MessageExpression: rule.messageExpression ?? '',
    Reason: rule.reason ?? null,
    FieldPath: rule.fieldPath ?? '',
    OptionalOldSelf: rule.optionalOldSelf ?? null,
  }
}

function costMessage(name: string, factor: number): string {
  const times = factor > 100 ? 'more than 100x' : `${factor.toFixed(factor < 1.5 ? 6 : 1)}x`
  const hint =
    'try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared'
  return `${name} exceeds budget by factor of ${times} (${hint})`
}
