import type { Word, WordPart } from 'unbash'
import type { Task } from '../../../sim/task'
import type { Shell } from './shell'

const metacharacters = /[.*+?^${}()|[\]\\/]/g

/**
 * Expands the right operand of `=~` to a regular expression, in which quoted characters match
 * literally.
 */
export function* expandRegex(shell: Shell, word: Word): Task<string> {
  if (!word.parts) return word.text
  let expression = ''
  for (const part of word.parts) {
    if (part.type === 'Literal') expression += part.text
    else if (
      part.type === 'Glob' ||
      part.type === 'ExtendedGlob' ||
      part.type === 'BraceExpansion'
    ) {
      expression += part.text
    } else {
      const text = yield* shell.expandParts([part])
      expression += isQuoted(part) ? text.replace(metacharacters, '\\$&') : text
    }
  }
  return expression
}

function isQuoted({ type }: WordPart): boolean {
  return ['SingleQuoted', 'DoubleQuoted', 'AnsiCQuoted', 'LocaleString'].includes(type)
}
