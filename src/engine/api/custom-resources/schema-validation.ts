// Validates a value against a CRD's OpenAPI schema: kube-openapi's `SchemaValidator`, wrapped in
// apiextensions-apiserver's `RatchetingSchemaValidator`.

import { goQuote } from '../../std/go-text'
import { jsonEqual } from '../../std/json-equal'
import { type Fields, fieldOf, isPlainObject } from '../../std/plain-object'
import type { JSONSchemaProps } from '../generated/apiextensions-v1'
import { type FieldError, invalid, required, tooMany } from '../machinery/field'
import { listItemKey } from './list-types'
import { enumErrors, numberErrors, stringErrors, typeErrors, violation } from './scalar-validation'
import { childPath, fieldSchemaOf, itemsOf, propertyOf } from './schema-parts'

/** How Go prints the path of an error that concerns the whole object. */
export const rootField = '<nil>'

/**
 * The most work that validating one value may take. One schema applied to one value costs about 1.
 * The limit is Kubarium's: `anyOf` and patterns multiply the work, and validation never yields.
 */
const costMax = 2_000_000
/** The characters of text, or pairs of a text's and a pattern's characters, that cost 1. */
const charactersPerCost = 64
const errorCost = 20

class CostExceeded {}

export interface ValidatedValue {
  readonly value: unknown
  /** The value before an update. Its errors are ignored where it is unchanged (ratcheting). */
  readonly old?: unknown
  /** The value's path in the errors' `field`. The messages' paths are relative to it. */
  readonly field?: string
}

export function validateValue(schema: JSONSchemaProps, subject: ValidatedValue): FieldError[] {
  const { value, old, field = '' } = subject
  let errors: readonly FieldError[]
  try {
    errors = new Validator().validate(schema, { value, old, path: '' })
  } catch (error) {
    if (!(error instanceof CostExceeded)) throw error
    errors = [invalid('', '', 'validation against the schema exceeds the cost limit of Kubarium')]
  }
  return errors.map((error) => ({
    ...error,
    field: (error.field === '' ? field : childPath(field, error.field)) || rootField,
  }))
}

interface Node {
  readonly value: unknown
  /** Undefined if the value is new, or can't be correlated with an old one. */
  readonly old: unknown
  readonly path: string
}

class Validator {
  #cost = 0

  validate(schema: JSONSchemaProps, node: Node): readonly FieldError[] {
    const { value, old, path } = node
    if (value === old) return []
    this.#charge(1 + (schema.enum?.length ?? 0) / 8 + (schema.required?.length ?? 0) / 8)
    const errors = [
      ...typeErrors(schema, value, path),
      ...(value === null ? [] : this.#validateJunctors(schema, node)),
      ...this.#validateContent(schema, node),
      ...enumErrors(schema, value, path),
    ]
    if (errors.length === 0) return errors
    this.#charge(errorCost)
    return jsonEqual(value, old) ? [] : errors
  }

  #charge(cost: number): void {
    this.#cost += cost
    if (this.#cost > costMax) throw new CostExceeded()
  }

  #validateContent(schema: JSONSchemaProps, node: Node): readonly FieldError[] {
    const { value, path } = node
    if (typeof value === 'number') return numberErrors(schema, value, path)
    if (Array.isArray(value)) return this.#validateList(schema, value, node)
    if (isPlainObject(value)) return this.#validateObject(schema, value, node)
    if (typeof value !== 'string') return []
    this.#charge((value.length * (schema.pattern?.length ?? 1)) / charactersPerCost)
    return stringErrors(schema, value, path)
  }

  #validateList(schema: JSONSchemaProps, list: readonly unknown[], node: Node): FieldError[] {
    const { path } = node
    const items = itemsOf(schema)
    const oldItemOf = correlateItems(schema, node.old)
    const errors = items
      ? list.flatMap((value, i) =>
          this.validate(items, { value, old: oldItemOf(value), path: `${path}[${i}]` }),
        )
      : []
    const { minItems = 0, maxItems = list.length } = schema
    if (list.length < minItems) {
      errors.push(violation(path, list.length, `should have at least ${minItems} items`))
    }
    if (list.length > maxItems) errors.push(tooMany(path, list.length, maxItems))
    return errors
  }

  #validateObject(schema: JSONSchemaProps, fields: Fields, { old, path }: Node): FieldError[] {
    const names = Object.keys(fields).filter((name) => fields[name] !== undefined)
    this.#charge(names.length / 2)
    const { minProperties = 0, maxProperties = names.length } = schema
    const size: FieldError[] = []
    if (names.length < minProperties) {
      size.push(violation(path, names.length, `should have at least ${minProperties} properties`))
    }
    if (names.length > maxProperties) size.push(tooMany(path, names.length, maxProperties))
    const isClosed = (schema.additionalProperties as unknown) === false
    const content = names.sort().flatMap((name) => {
      if (isClosed && !propertyOf(schema, name)) {
        return [invalid(path, name, `${path}.${name} in body is a forbidden property`)]
      }
      const inner = fieldSchemaOf(schema, name)
      const node = { value: fields[name], old: fieldOf(old, name), path: childPath(path, name) }
      return inner ? this.validate(inner, node) : []
    })
    const missing = (schema.required ?? []).filter((name) => fieldOf(fields, name) === undefined)
    return [...size, ...content, ...missing.map((name) => required(childPath(path, name)))]
  }

  /** Validates `anyOf`, `oneOf`, `allOf` and `not`. */
  #validateJunctors(schema: JSONSchemaProps, node: Node): readonly FieldError[] {
    const { anyOf = [], oneOf = [], allOf = [], not } = schema
    if (anyOf.length + oneOf.length + allOf.length === 0 && !not) return []
    const check = (nested: JSONSchemaProps) => this.validate(nested, { ...node, old: undefined })
    const failure = (rule: string) => invalid('', '', `${goQuote(node.path)} must ${rule}`)
    const countValid = (results: readonly (readonly FieldError[])[]) =>
      results.filter((errors) => errors.length === 0).length
    const errors: (FieldError | readonly FieldError[])[] = []
    const [any, one, all] = [anyOf.map(check), oneOf.map(check), allOf.map(check)]
    if (any.length > 0 && countValid(any) === 0) {
      errors.push(failure('validate at least one schema (anyOf)'), any[0] ?? [])
    }
    if (one.length > 0 && countValid(one) !== 1) {
      const count = countValid(one)
      const found = count === 0 ? 'none valid' : `${count} valid alternatives`
      errors.push(failure(`validate one and only one schema (oneOf). Found ${found}`))
      if (count === 0) errors.push(one[0] ?? [])
    }
    if (countValid(all) < all.length) {
      const none = countValid(all) === 0 ? '. None validated' : ''
      errors.push(all.flat(), failure(`validate all the schemas (allOf)${none}`))
    }
    if (not && check(not).length === 0) errors.push(failure('not validate the schema (not)'))
    return errors.flat()
  }
}

/** Returns the lookup of an item's old value. Only the items of a `map` list have an identity. */
function correlateItems(schema: JSONSchemaProps, old: unknown): (item: unknown) => unknown {
  if (schema['x-kubernetes-list-type'] !== 'map' || !Array.isArray(old)) return () => undefined
  const keyOf = (item: unknown) => JSON.stringify(listItemKey(schema, item))
  const byKey = new Map(old.map((item) => [keyOf(item), item]))
  return (item) => byKey.get(keyOf(item))
}
