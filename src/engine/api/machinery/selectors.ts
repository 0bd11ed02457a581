// Label selectors and field selectors: apimachinery's `labels` and `fields` packages.

import { compareText, goQuote } from '../../std/go-text'
import type { LabelSelector } from '../generated/meta-v1'
import { type LabelToken, tokenizeLabelSelector } from './label-lexer'
import { isQualifiedName, isValidLabelValue } from './names'

export type Labels = { readonly [key: string]: string }

/** One condition of a label selector. `gt` and `lt` compare integers. */
export interface LabelRequirement {
  readonly key: string
  readonly operator: 'in' | 'notin' | 'exists' | '!' | '=' | '==' | '!=' | 'gt' | 'lt'
  readonly values: readonly string[]
}

/**
 * A parsed label selector: all requirements must match, so an empty list selects everything.
 * Callers use `undefined` for a selector that selects nothing.
 */
export type Requirements = readonly LabelRequirement[]

export type SelectorResult<T> =
  { readonly ok: true; readonly selector: T } | { readonly ok: false; readonly error: string }

class SelectorError {
  readonly message: string
  constructor(message: string) {
    this.message = message
  }
}

function tryParse<T>(parse: () => T): SelectorResult<T> {
  try {
    return { ok: true, selector: parse() }
  } catch (error) {
    if (error instanceof SelectorError) return { ok: false, error: error.message }
    throw error
  }
}

/**
 * Parses a label selector such as `a=b,c!=d,e in (f,g),h notin (i),j,!k,l>1`, with the error
 * messages of `labels.Parse`.
 */
export function parseLabelSelector(text: string): SelectorResult<Requirements> {
  return tryParse(() => new LabelParser(tokenizeLabelSelector(text)).parse())
}

class LabelParser {
  readonly #tokens: readonly LabelToken[]
  #position = 0

  constructor(tokens: readonly LabelToken[]) {
    this.#tokens = tokens
  }

  parse(): LabelRequirement[] {
    const requirements: LabelRequirement[] = []
    for (;;) {
      const token = this.#peek()
      if (token.kind === 'end') return requirements
      if (token.kind !== 'identifier' && token.kind !== '!') {
        throw new SelectorError(
          `found '${token.text}', expected: !, identifier, or 'end of string'`,
        )
      }
      requirements.push(this.#parseRequirement())
      const next = this.#take()
      if (next.kind === 'end') return requirements
      if (next.kind !== ',') {
        throw new SelectorError(`found '${next.text}', expected: ',' or 'end of string'`)
      }
      const after = this.#peek()
      if (after.kind !== 'identifier' && after.kind !== '!') {
        throw new SelectorError(`found '${after.text}', expected: identifier after ','`)
      }
    }
  }

  /**
   * The next token, in a position where a key or a value is expected. In that position `in` and
   * `notin` are identifiers.
   */
  #peek(): LabelToken {
    const token = this.#tokens[this.#position] ?? { kind: 'end', text: '' }
    if (token.kind === 'in' || token.kind === 'notin') {
      return { kind: 'identifier', text: token.text }
    }
    return token
  }

  #take(): LabelToken {
    const token = this.#peek()
    this.#position += 1
    return token
  }

  #parseRequirement(): LabelRequirement {
    try {
      return this.#parseKeyAndCondition()
    } catch (error) {
      if (!(error instanceof SelectorError)) throw error
      throw new SelectorError(`unable to parse requirement: ${error.message}`)
    }
  }

  #parseKeyAndCondition(): LabelRequirement {
    let token = this.#take()
    const isNegated = token.kind === '!'
    if (isNegated) token = this.#take()
    if (token.kind !== 'identifier') {
      throw new SelectorError(`found '${token.text}', expected: identifier`)
    }
    const key = token.text
    validateKey(key)
    if (isNegated) return { key, operator: '!', values: [] }
    const next = this.#peek()
    if (next.kind === 'end' || next.kind === ',') return { key, operator: 'exists', values: [] }
    const operator = this.#parseOperator()
    const values =
      operator === 'in' || operator === 'notin' ? this.#parseValues() : [this.#parseValue()]
    return validateRequirement({ key, operator, values: [...new Set(values)].sort() })
  }

  #parseOperator(): LabelRequirement['operator'] {
    const token = this.#tokens[this.#position]!
    this.#position += 1
    switch (token.kind) {
      case 'in':
      case 'notin':
      case '=':
      case '==':
      case '!=':
        return token.kind
      case '>':
        return 'gt'
      case '<':
        return 'lt'
      default:
        throw new SelectorError(`found '${token.text}', expected: in, notin, =, ==, !=, gt, lt`)
    }
  }

  #parseValue(): string {
    const token = this.#peek()
    if (token.kind === 'end' || token.kind === ',') return ''
    this.#position += 1
    if (token.kind === 'identifier') return token.text
    throw new SelectorError(`found '${token.text}', expected: identifier`)
  }

  #parseValues(): string[] {
    const open = this.#take()
    if (open.kind !== '(') throw new SelectorError(`found '${open.text}' expected: '('`)
    if (this.#peek().kind === ')') {
      this.#position += 1
      return []
    }
    const values: string[] = []
    let expectsValue = true
    for (;;) {
      const token = this.#take()
      if (token.kind === 'identifier' && expectsValue) {
        values.push(token.text)
        expectsValue = false
      } else if (token.kind === ',') {
        if (expectsValue) values.push('')
        expectsValue = true
      } else if (token.kind === ')') {
        if (expectsValue) values.push('')
        return values
      } else {
        const expected = expectsValue ? "',', or identifier" : "',' or ')'"
        throw new SelectorError(`found '${token.text}', expected: ${expected}`)
      }
    }
  }
}

function validateKey(key: string): void {
  const errors = isQualifiedName(key)
  if (errors.length > 0) {
    throw new SelectorError(`<nil>: Invalid value: ${goQuote(key)}: ${errors.join('; ')}`)
  }
}

function validateRequirement(requirement: LabelRequirement): LabelRequirement {
  const { key, operator, values } = requirement
  if ((operator === 'in' || operator === 'notin') && values.length === 0) {
    throw new SelectorError(
      "values: Invalid value: []: for 'in', 'notin' operators, values set can't be empty",
    )
  }
  for (const [i, value] of values.entries()) {
    if ((operator === 'gt' || operator === 'lt') && !/^[+-]?\d+$/.test(value)) {
      throw new SelectorError(
        `values[${i}]: Invalid value: ${goQuote(value)}: ` +
          "for 'Gt', 'Lt' operators, the value must be an integer",
      )
    }
    const errors = isValidLabelValue(value)
    if (errors.length > 0) {
      throw new SelectorError(
        `values[${i}][${key}]: Invalid value: ${goQuote(value)}: ${errors.join('; ')}`,
      )
    }
  }
  return requirement
}

/** Whether labels match every requirement. An absent key matches `!=`, `notin` and `!`. */
export function matchesLabels(requirements: Requirements, labels: Labels | undefined): boolean {
  for (const requirement of requirements) {
    if (!matchesRequirement(requirement, labels)) return false
  }
  return true
}

function matchesRequirement(requirement: LabelRequirement, labels: Labels | undefined): boolean {
  const { key, values } = requirement
  const value = labels !== undefined && Object.hasOwn(labels, key) ? labels[key] : undefined
  switch (requirement.operator) {
    case 'in':
    case '=':
    case '==':
      return value !== undefined && values.includes(value)
    case 'notin':
    case '!=':
      return value === undefined || !values.includes(value)
    case 'exists':
      return value !== undefined
    case '!':
      return value === undefined
    case 'gt':
      return value !== undefined && /^[+-]?\d+$/.test(value) && Number(value) > Number(values[0])
    case 'lt':
      return value !== undefined && /^[+-]?\d+$/.test(value) && Number(value) < Number(values[0])
  }
}

const OPERATORS: { readonly [operator: string]: LabelRequirement['operator'] } = {
  In: 'in',
  NotIn: 'notin',
  Exists: 'exists',
  DoesNotExist: '!',
}

/**
 * Converts a LabelSelector to requirements, like `metav1.LabelSelectorAsSelector`. An empty
 * selector selects everything. Undefined, which selects nothing, if the selector is absent or has
 * an unknown operator.
 */
export function selectorRequirements(
  selector: LabelSelector | undefined,
): Requirements | undefined {
  if (selector === undefined || selector === null) return undefined
  const requirements: LabelRequirement[] = []
  for (const [key, value] of Object.entries(selector.matchLabels ?? {})) {
    requirements.push({ key, operator: '=', values: [value] })
  }
  for (const { key, operator, values } of selector.matchExpressions ?? []) {
    const mapped = OPERATORS[operator]
    if (mapped === undefined) return undefined
    requirements.push({ key, operator: mapped, values: values ?? [] })
  }
  return requirements
}

/**
 * Whether a LabelSelector matches these labels. In a hot loop, call `selectorRequirements` once and
 * use `matchesLabels`.
 */
export function selectorMatches(
  selector: LabelSelector | undefined,
  labels: Labels | undefined,
): boolean {
  const requirements = selectorRequirements(selector)
  return requirements !== undefined && matchesLabels(requirements, labels)
}

/**
 * Formats requirements as a selector string, sorted by key as in Go: `app=web,!canary,tier in
 * (a,b)`.
 */
export function formatRequirements(requirements: Requirements): string {
  return [...requirements]
    .sort((a, b) => compareText(a.key, b.key))
    .map(({ key, operator, values }) => {
      switch (operator) {
        case 'exists':
          return key
        case '!':
          return `!${key}`
        case 'in':
        case 'notin':
          return `${key} ${operator} (${[...values].sort().join(',')})`
        case 'gt':
          return `${key}>${values[0]}`
        case 'lt':
          return `${key}<${values[0]}`
        default:
          return `${key}${operator}${values[0]}`
      }
    })
    .join(',')
}

/** One condition of a field selector. */
export interface FieldTerm {
  readonly field: string
  readonly operator: '=' | '!='
  readonly value: string
}

/**
 * Parses a field selector such as `metadata.name=a,status.phase!=Running`. In a value, a backslash
 * escapes a comma, an equals sign or another backslash.
 */
export function parseFieldSelector(text: string): SelectorResult<readonly FieldTerm[]> {
  return tryParse(() => {
    const terms: FieldTerm[] = []
    for (const part of splitTerms(text)) {
      if (part === '') continue
      const match = /^((?:\\.|[^\\=!]|!(?!=))*?)(==|!=|=)(.*)$/s.exec(part)
      if (match === null) {
        throw new SelectorError(`invalid selector: '${text}'; can't understand '${part}'`)
      }
      const [, field = '', operator, value = ''] = match
      terms.push({ field, operator: operator === '!=' ? '!=' : '=', value: unescapeValue(value) })
    }
    return terms
  })
}

function splitTerms(text: string): string[] {
  const terms: string[] = []
  let start = 0
  for (let i = 0; i < text.length; i++) {
    if (text[i] === '\\') i += 1
    else if (text[i] === ',') {
      terms.push(text.slice(start, i))
      start = i + 1
    }
  }
  terms.push(text.slice(start))
  return terms
}

function unescapeValue(value: string): string {
  if (!/[\\,=]/.test(value)) return value
  let out = ''
  for (let i = 0; i < value.length; i++) {
    const char = value[i]!
    if (char === '\\') {
      const next = value[i + 1] ?? ''
      if (next !== '\\' && next !== ',' && next !== '=') {
        throw new SelectorError(`invalid field selector: invalid escape sequence: \\${next}`)
      }
      out += next
      i += 1
    } else if (char === ',' || char === '=') {
      throw new SelectorError(
        `invalid field selector: unescaped character in value: ${char.charCodeAt(0)}`,
      )
    } else out += char
  }
  return out
}
