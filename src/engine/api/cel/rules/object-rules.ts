// Validates a custom object against its `x-kubernetes-validations`: apiextensions' `cel.Validator`.

import { goJson } from '../../../std/go-text'
import { jsonEqual } from '../../../std/json-equal'
import { fieldOf } from '../../../std/plain-object'
import { itemsOf, propertyOf } from '../../custom-resources/schema-parts'
import { rootField } from '../../custom-resources/schema-validation'
import type { ValidationRule } from '../../generated/apiextensions-v1'
import {
  duplicate,
  type FieldError,
  fieldErrorText,
  forbidden,
  invalid,
  OMITTED,
  Path,
  required,
} from '../../machinery/field'
import type { Activation } from '../interpreter'
import { fromJson } from '../json-values'
import { COST_BUDGET, COST_LIMIT_MESSAGE, OUT_OF_BUDGET_MESSAGE } from '../meter'
import { type CelProgram, usableMessage } from '../program'
import { type CelSchema, valuesOf } from '../schema-types'
import { Optional, type Value } from '../values'
import { type CompiledRule, compileRules } from './compile-rules'
import { resolveFieldPath } from './field-path'
import { hasRules, rulesOf } from './has-rules'

export interface RuleResults {
  readonly errors: readonly FieldError[]
  /**
   * The failed rules that ratcheting tolerates, because the update leaves their value as it was.
   */
  readonly warnings: readonly string[]
}

/** A value of the object. */
interface Node {
  readonly path: Path
  readonly schema: CelSchema
  readonly value: unknown
  /** The value in the stored object. Undefined if there is none, or it can't be correlated. */
  readonly old?: unknown
  /** Undefined for the object itself, and for a default. */
  readonly parent?: Node
  /** Undefined until a failed rule needs it. */
  isUnchanged?: boolean
}

/** Evaluates all rules of an `openAPIV3Schema`. `old` is undefined for a new object. */
export function evaluateRules(schema: CelSchema, value: unknown, old?: unknown): RuleResults {
  const validator = new Validator()
  validator.visit({ path: Path.root, schema, value, old })
  return validator
}

/** Evaluates the rules of schema nodes against their defaults, within one cost budget. */
export function defaultErrors(
  nodes: readonly { readonly path: Path; readonly schema: CelSchema }[],
): readonly FieldError[] {
  const validator = new Validator()
  for (const { path, schema } of nodes) {
    validator.visit({ path: path.child('default'), schema, value: schema.default })
  }
  return validator.errors
}

class Validator implements RuleResults {
  readonly errors: FieldError[] = []
  readonly warnings: string[] = []
  /** The remaining cost budget. Negative once no further rule may run. */
  #budget = COST_BUDGET

  visit(node: Node): void {
    const { path, schema, value, old } = node
    if (value === null || value === undefined || this.#budget < 0 || !hasRules(schema)) return
    if (rulesOf(schema).length > 0) this.#evaluateRules(node)
    if (Array.isArray(value)) {
      const items = itemsOf(schema)
      if (!hasRules(items)) return
      const oldItem = correlate(schema, old)
      for (const [i, item] of value.entries()) {
        this.visit({
          path: path.index(i),
          schema: items,
          value: item,
          old: oldItem(item),
          parent: node,
        })
      }
    } else if (typeof value === 'object') {
      for (const [key, field] of Object.entries(value)) {
        const property = propertyOf(schema, key)
        const inner = property ?? valuesOf(schema)
        if (!inner) continue
        const at = property ? path.child(key) : path.key(key)
        this.visit({ path: at, schema: inner, value: field, old: fieldOf(old, key), parent: node })
      }
    }
  }

  #evaluateRules(node: Node): void {
    const { schema, rules } = compileRules(node.schema, node.path === Path.root)
    let self: Value | undefined
    let oldSelf: Value | undefined
    const hasOld = node.old !== undefined && node.old !== null
    for (const compiled of rules) {
      const { rule, program } = compiled
      if (this.#budget < 0) return
      if (typeof program === 'string') this.#reject(node, `rule compile error: ${program}`)
      else if (hasOld || rule.optionalOldSelf || !program.variables.has('oldSelf')) {
        this.#evaluateRule({ ...compiled, program }, node, (name) => {
          self ??= fromJson(node.value, schema)
          if (name === 'self') return self
          if (hasOld) oldSelf ??= fromJson(node.old, schema)
          return rule.optionalOldSelf ? new Optional(oldSelf) : oldSelf
        })
      }
    }
  }

  #evaluateRule(
    compiled: CompiledRule & { program: CelProgram },
    node: Node,
    activation: Activation,
  ): void {
    const { rule, program, message } = compiled
    const { value, error, cost } = program.evaluate(activation)
    this.#budget -= cost
    const name = (rule.message || rule.rule).trim()
    if (this.#budget < 0) this.#reject(node, OUT_OF_BUDGET_MESSAGE)
    else if (error === COST_LIMIT_MESSAGE) {
      this.#budget = -1
      this.#reject(
        node,
        `'${error}': no further validation rules will be run due to call cost exceeds limit for rule: ${name}`,
      )
    } else if (error?.startsWith('no such overload')) {
      this.#reject(
        node,
        `'${error}': call arguments did not match a supported operator, function or macro signature for rule: ${name}`,
      )
    } else if (error !== undefined) this.#reject(node, `${error} evaluating rule: ${name}`)
    else if (value !== true) {
      const evaluated = typeof message === 'object' ? message.evaluate(activation) : undefined
      this.#budget -= evaluated?.cost ?? 0
      if (this.#budget < 0) {
        this.#reject(
          node,
          'messageExpression evaluation failed due to running out of cost budget, no further validation rules will be run',
        )
        return
      }
      const detail =
        usableMessage(evaluated?.value) ?? (rule.message ? name : `failed rule: ${name}`)
      const failure = ruleFailure(rule, node, detail)
      if (program.variables.has('oldSelf') || !isUnchanged(node)) this.errors.push(failure)
      else this.warnings.push(fieldErrorText(failure))
    }
  }

  #reject({ path, schema }: Node, detail: string): void {
    this.errors.push(invalid(path.toString() || rootField, schema.type ?? '', detail))
  }
}

/** Returns a function that finds an item's counterpart in the old list. Only map lists have any. */
function correlate(schema: CelSchema, old: unknown): (item: unknown) => unknown {
  if (schema['x-kubernetes-list-type'] !== 'map' || !Array.isArray(old)) return () => undefined
  const keyOf = (item: unknown): string =>
    goJson(schema['x-kubernetes-list-map-keys']?.map((key) => fieldOf(item, key) ?? null))
  const items = new Map(old.map((item) => [keyOf(item), item]))
  return (item) => items.get(keyOf(item))
}

/** Whether an update leaves a value as it was. The items of an atomic list follow their list. */
function isUnchanged(node: Node): boolean {
  const { value, old, parent } = node
  node.isUnchanged ??=
    old === undefined ? parent !== undefined && isUnchanged(parent) : jsonEqual(value, old)
  return node.isUnchanged
}

function ruleFailure(
  { reason, fieldPath }: ValidationRule,
  node: Node,
  detail: string,
): FieldError {
  const relative = fieldPath ? resolveFieldPath(fieldPath, node.schema)?.toString() : undefined
  const path = [node.path.toString(), relative].filter(Boolean).join('.') || rootField
  const value = typeof node.value === 'object' ? OMITTED : node.value
  if (reason === 'FieldValueForbidden') return forbidden(path, detail)
  if (reason === 'FieldValueRequired') return required(path, detail)
  return reason === 'FieldValueDuplicate' ? duplicate(path, value) : invalid(path, value, detail)
}
