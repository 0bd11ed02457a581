// JSON Schema, drafts 6 to 2020-12, with the messages of santhosh-tekuri/jsonschema, which Helm
// uses. Libraries for JavaScript lack those messages, Go's patterns, and a bound on their work.

import { type Fields, fieldOf, isPlainObject } from '../../../std/plain-object'
import { HelmError } from './error'
import { constraintErrors, display, identityError, listOf, matchesPattern } from './schema-keywords'

export interface SchemaViolation {
  /** A JSON pointer into the values. */
  readonly at: string
  readonly message: string
  readonly causes?: SchemaViolation[]
}

/** References can form a cycle, or double the work at each level. */
const depthMax = 300
const stepsMax = 100_000

const groupMessage = 'validation failed'

const skippedKeywords = [
  'unevaluatedProperties',
  'unevaluatedItems',
  '$dynamicRef',
  'minContains',
  'maxContains',
]

export class SchemaValidator {
  /** The parts of the schema that apply to the values, but weren't checked. */
  readonly skipped = new Set<string>()
  readonly #root: unknown
  /** Up to draft 7, `$ref` hides its siblings, and `format` is more than a comment. */
  readonly #isOldDraft: boolean
  #depth = 0
  #steps = 0

  constructor(root: unknown) {
    this.#root = root
    this.#isOldDraft = String(fieldOf(root, '$schema')).includes('draft-0')
  }

  validate(schema: unknown, value: unknown, at: string): SchemaViolation[] {
    if (!isPlainObject(schema)) return schema === false ? [{ at, message: 'false schema' }] : []
    if (++this.#steps > stepsMax || ++this.#depth > depthMax) {
      throw new HelmError(
        'values.schema.json has a reference cycle or is too complex. Use --skip-schema-validation to ignore it',
      )
    }
    const violations = [...this.#checkKeywords(schema, value, at)]
    this.#depth -= 1
    const [first, second] = violations
    return (!second && first?.message === groupMessage && first.causes) || violations
  }

  /** Like `validate`, but groups several violations under one. */
  #check(schema: unknown, value: unknown, at: string): SchemaViolation[] {
    const causes = this.validate(schema, value, at)
    return causes.length > 1 ? [{ at, message: groupMessage, causes }] : causes
  }

  *#checkKeywords(schema: Fields, value: unknown, at: string): Generator<SchemaViolation> {
    const target = typeof schema.$ref === 'string' ? this.#resolve(schema.$ref) : undefined
    if (target !== undefined && this.#isOldDraft) return yield* this.#check(target, value, at)
    const mismatch = identityError(schema, value)
    if (mismatch) return yield { at, message: mismatch }
    yield* this.#check(target, value, at)
    for (const keyword of skippedKeywords) if (keyword in schema) this.skipped.add(keyword)
    if (this.#isOldDraft && schema.format && typeof value === 'string') this.skipped.add('format')
    for (const message of constraintErrors(schema, value)) yield { at, message }
    if (isPlainObject(value)) yield* this.#checkProperties(schema, value, at)
    if (Array.isArray(value)) yield* this.#checkItems(schema, value, at)
    yield* this.#checkCombinations(schema, value, at)
  }

  /** Follows a JSON pointer into the schema. Any other reference allows every value. */
  #resolve(reference: string): unknown {
    const [start, ...tokens] = reference.split('/')
    if (start !== '#') {
      this.skipped.add(`references to ${reference.split('#')[0] || 'anchors'}`)
      return true
    }
    const target = tokens.reduce<unknown>((parent, token) => {
      const key = unescape(token).replaceAll('~1', '/').replaceAll('~0', '~')
      return Array.isArray(parent) ? parent[Number(key)] : fieldOf(parent, key)
    }, this.#root)
    if (target !== undefined) return target
    throw new HelmError(`json-pointer in "file:///values.schema.json${reference}" not found`)
  }

  *#checkProperties(schema: Fields, object: Fields, at: string): Generator<SchemaViolation> {
    const extra: string[] = []
    for (const [key, value] of Object.entries(object)) {
      const byPattern = Object.entries(schema.patternProperties ?? {})
        .filter(([pattern]) => matchesPattern(pattern, key))
        .map(([, subschema]) => subschema)
      const subschemas: unknown[] = [fieldOf(schema.properties, key) ?? [], byPattern].flat()
      if (subschemas.length === 0) {
        if (schema.additionalProperties === false) extra.push(key)
        else subschemas.push(schema.additionalProperties)
      }
      const pointer = `${at}/${key.replaceAll('~', '~0').replaceAll('/', '~1')}`
      for (const subschema of subschemas) yield* this.#check(subschema, value, pointer)
      yield* this.#check(fieldOf(schema.dependentSchemas ?? schema.dependencies, key), object, at)
      const causes = this.validate(schema.propertyNames, key, '')
      if (causes.length > 0) yield { at, message: `invalid propertyName ${display(key)}`, causes }
    }
    const names = display(...extra)
    if (names) yield { at, message: `additional properties ${names} not allowed` }
  }

  *#checkItems(schema: Fields, items: readonly unknown[], at: string): Generator<SchemaViolation> {
    const leading = listOf(schema.prefixItems ?? schema.items)
    const others = Array.isArray(schema.items) ? schema.additionalItems : schema.items
    yield* items.flatMap((item, i) => this.#check(leading[i] ?? others, item, `${at}/${i}`))
    if (schema.contains === undefined || schema.minContains === 0) return
    const causes = items.flatMap((item, i) => this.#check(schema.contains, item, `${at}/${i}`))
    const message = 'no items match contains schema'
    if (causes.length === items.length) yield { at, message, causes }
  }

  *#checkCombinations(schema: Fields, value: unknown, at: string): Generator<SchemaViolation> {
    const check = (subschema: unknown): SchemaViolation[] => this.#check(subschema, value, at)
    if ('not' in schema && check(schema.not).length === 0) yield { at, message: "'not' failed" }
    for (const keyword of ['allOf', 'anyOf', 'oneOf'].filter((name) => name in schema)) {
      const results = listOf(schema[keyword]).map(check)
      const matched = results.flatMap((causes, index) => (causes.length === 0 ? index : []))
      if (matched.length < (keyword === 'allOf' ? results.length : 1)) {
        const message = `'${keyword}' failed${keyword === 'oneOf' ? ', none matched' : ''}`
        yield { at, message, causes: results.flat() }
      } else if (keyword === 'oneOf' && matched.length > 1) {
        yield { at, message: `'oneOf' failed, subschemas ${matched[0]}, ${matched[1]} matched` }
      }
    }
    if ('if' in schema) yield* check(check(schema.if).length === 0 ? schema.then : schema.else)
  }
}
