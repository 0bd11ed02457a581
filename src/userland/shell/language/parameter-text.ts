import type { ParameterOperation } from 'unbash'
import { ends, matches, newBudget, type Pattern, patternOf, reversed } from './pattern'
import { quotedFor } from './quoting'

interface Operands {
  readonly pattern: string
  readonly replacement: string
}

/**
 * Applies a string operation of parameter expansion to one value: `${x%…}`, `${x/…/…}`, `${x^^}` or
 * `${x@Q}`.
 */
export function changed(text: string, operation: ParameterOperation, operands: Operands): string {
  const { pattern, replacement } = operands
  switch (operation.type) {
    case 'Remove':
      return removed(text, operation.operator, patternOf(pattern))
    case 'Replace':
      return replaced(text, operation.operator, patternOf(pattern), replacement)
    case 'CaseModification':
      return recased(text, operation.operator, pattern || '?')
    case 'Transform':
      return transformed(text, operation.operand.value)
    default:
      return text
  }
}

function removed(text: string, operator: string, pattern: Pattern): string {
  const isLongest = operator.length === 2
  if (operator.startsWith('#')) {
    const found = ends(pattern, text)
    return text.slice(isLongest ? found.at(-1) : found[0])
  }
  const backwards = [...text].reverse().join('')
  const found = ends(reversed(pattern), backwards)
  const length = isLongest ? found.at(-1) : found[0]
  return length === undefined ? text : text.slice(0, text.length - length)
}

function replaced(text: string, operator: string, pattern: Pattern, replacement: string): string {
  if (pattern.length === 0) return text
  const budget = newBudget()
  if (operator === '/%') {
    for (let at = 0; at <= text.length; at++) {
      if (ends(pattern, text, at, budget).at(-1) === text.length)
        return text.slice(0, at) + replacement
    }
    return text
  }
  let done = ''
  let at = 0
  while (at < text.length) {
    const end = ends(pattern, text, at, budget).at(-1)
    if (end !== undefined && end > at) {
      done += replacement
      at = end
      if (operator !== '//') break
    } else if (operator === '/#') break
    else done += text[at++]
  }
  return done + text.slice(at)
}

function recased(text: string, operator: string, pattern: string): string {
  const isUpper = operator.startsWith('^')
  const change = (letter: string) => {
    if (!matches(pattern, letter)) return letter
    return isUpper ? letter.toUpperCase() : letter.toLowerCase()
  }
  if (operator.length === 2) return [...text].map(change).join('')
  return text === '' ? text : change(text.charAt(0)) + text.slice(1)
}

function transformed(text: string, operator: string): string {
  if (operator === 'Q') return quotedFor('bash', text, true)
  if (operator === 'U') return text.toUpperCase()
  if (operator === 'u') return text.charAt(0).toUpperCase() + text.slice(1)
  if (operator === 'L') return text.toLowerCase()
  return text
}
