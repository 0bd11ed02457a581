// jq's destructuring patterns, as in `. as [$a, {b: $c}]`.
import { isArray, JqError, type Json, typeOf } from './json'
import { getKey } from './paths'
import { findBinding, type JqScope } from './scope'
import type { JqPattern, Node } from './syntax'

/** Returns the variables that a destructuring pattern binds, each with its `$`. */
export function patternVariables(pattern: JqPattern): string[] {
  if (pattern.is === 'variable') return [`$${pattern.name}`]
  if (pattern.is === 'array') return pattern.items.flatMap(patternVariables)
  return pattern.entries.flatMap(({ variable, value }) => [
    ...(variable === undefined ? [] : [`$${variable}`]),
    ...(value ? patternVariables(value) : []),
  ])
}

/** Destructures `value`, and returns `scope` extended with the pattern's variables. */
export function bindPattern(
  pattern: JqPattern,
  value: Json,
  scope: JqScope | undefined,
): JqScope | undefined {
  if (pattern.is === 'variable') return { name: `$${pattern.name}`, value, next: scope }
  let extended = scope
  if (pattern.is === 'array') {
    if (value !== null && !isArray(value)) {
      throw new JqError(`Cannot index ${typeOf(value)} with number`)
    }
    for (const [i, item] of pattern.items.entries())
      extended = bindPattern(item, getKey(value, i), extended)
    return extended
  }
  for (const { variable, key, value: part } of pattern.entries) {
    const name = evaluateKey(key, extended)
    if (typeof name !== 'string') {
      throw new JqError(`Cannot index ${typeOf(value)} with ${typeOf(name)}`)
    }
    const found = getKey(value, name)
    if (variable !== undefined) extended = { name: `$${variable}`, value: found, next: extended }
    if (part) extended = bindPattern(part, found, extended)
  }
  return extended
}

/** Evaluates a key in an object pattern. Only constants and variables are supported. */
function evaluateKey(key: Node, scope: JqScope | undefined): Json {
  if (key.is === 'value') return key.value
  if (key.is === 'variable') return findBinding(scope, `$${key.name}`)?.value ?? null
  throw new JqError('Object keys must be strings')
}
