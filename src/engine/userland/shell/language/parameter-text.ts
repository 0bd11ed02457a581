import type { ParameterOperation } from 'unbash'
import {
  matchEnds,
  matches,
  newBudget,
  type Pattern,
  parsePattern,
  reversePattern,
} from './pattern'
import { quoteForShell } from './quoting'

interface Operands {
  readonly pattern: string
  readonly replacement: string
}

/**
 * Applies a string operation of parameter expansion to one value: `${x%…}`, `${x/…/…}`, `${x^^}` or
 * `${x@Q}`.
 */
export function applyStringOperation(
  text: string,
  operation: ParameterOperation,
  operands: Operands,
): string {
  const { pattern, replacement } = operands
  switch (operation.type) {
    case 'Remove':
      return removeMatch(text, operation.operator, parsePattern(pattern))
    case 'Replace':
      return replaceMatches(text, operation.operator, parsePattern(pattern), replacement)
    case 'CaseModification':
      return changeCase(text, operation.operator, pattern || '?')
    case 'Transform':
      return transform(text, operation.operand.value)
    default:
      return text
  }
}

function removeMatch(text: string, operator: string, pattern: Pattern): string {
  const isLongest = operator.length === 2
  if (operator.startsWith('#')) {
    const found = matchEnds(pattern, text)
    return text.slice(isLongest ? found.at(-1) : found[0])
  }
  const backwards = [...text].reverse().join('')
  const found = matchEnds(reversePattern(pattern), backwards)
  const length = isLongest ? found.at(-1) : found[0]
  return length === undefined ? text : text.slice(0, text.length - length)
}

function replaceMatches(
  text: string,
  operator: string,
  pattern: Pattern,
  replacement: string,
): string {
  if (pattern.length === 0) return text
  const budget = newBudget()
  if (operator === '/%') {
    for (let index = 0; index <= text.length; index++) {
      if (matchEnds(pattern, text, index, budget).at(-1) === text.length)
        return text.slice(0, index) + replacement
    }
    return text
  }
  let result = ''
  let index = 0
  while (index < text.length) {
    const end = matchEnds(pattern, text, index, budget).at(-1)
    if (end !== undefined && end > index) {
      result += replacement
      index = end
      if (operator !== '//') break
    } else if (operator === '/#') break
    else result += text[index++]
  }
  return result + text.slice(index)
}

function changeCase(text: string, operator: string, pattern: string): string {
  const isUpper = operator.startsWith('^')
  const change = (character: string) => {
    if (!matches(pattern, character)) return character
    return isUpper ? character.toUpperCase() : character.toLowerCase()
  }
  if (operator.length === 2) return [...text].map(change).join('')
  return text === '' ? text : change(text.charAt(0)) + text.slice(1)
}

function transform(text: string, operator: string): string {
  if (operator === 'Q') return quoteForShell('bash', text, true)
  if (operator === 'U') return text.toUpperCase()
  if (operator === 'u') return text.charAt(0).toUpperCase() + text.slice(1)
  if (operator === 'L') return text.toLowerCase()
  return text
}
