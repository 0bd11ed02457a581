// jq's regular expression and code point builtins.

import { bytesOf, textOf } from '../../../../../std/bytes'
import { BadExpression, Expression, type Match } from '../../../../../std/regex/expression'
import { describeValue, isArray, JqError, type JqObject, type Json, typeOf } from './json'

/**
 * Returns the match objects of jq's `match`, or a boolean if `isTest` is true, like upstream's
 * `f_match`.
 */
export function matchRegex(input: Json, pattern: Json, flags: Json, isTest: Json): Json {
  if (typeof input !== 'string') {
    throw new JqError(`${describeValue(input)} cannot be matched, as it is not a string`)
  }
  const [source = null, modifiers = null] = isArray(pattern) ? pattern : [pattern, flags]
  if (typeof source !== 'string') {
    throw new JqError(
      flags === null || isArray(pattern)
        ? `${typeOf(source)} not a string or array`
        : `${describeValue(source)} cannot be matched, as it is not a string`,
    )
  }
  if (modifiers !== null && typeof modifiers !== 'string')
    throw new JqError(`${describeValue(modifiers)} is not a string`)
  const invalidModifiers = modifiers?.replace(/[gimnpslx]/g, '')
  if (invalidModifiers) throw new JqError(`${modifiers} is not a valid modifier string`)
  const expression = compileRegex(source, modifiers ?? '')
  const bytes = bytesOf(input)
  if (isTest === true) return expression.test(bytes)
  const found: Json[] = []
  let at = 0
  while (at <= bytes.length) {
    const match = expression.search(bytes, at)
    if (!match) break
    found.push(toMatchObject(bytes, match, expression))
    if (!modifiers?.includes('g')) break
    const [start, end] = match as unknown as readonly [number, number]
    at = end > start ? end : end + widthAt(bytes, end)
  }
  return found
}

const widthAt = (bytes: string, index: number) =>
  /^[\xc0-\xff]?[\x80-\xbf]*/.exec(bytes.slice(index, index + 4))?.[0].length || 1

function compileRegex(source: string, flags: string): Expression {
  const fullSource = flags.includes('x') ? `(?x)${source}` : source
  try {
    const ignoreCase = flags.includes('i')
    return new Expression(fullSource, {
      kind: 'perl',
      ignoreCase,
      isMultiline: true,
      dotAll: /[mp]/.test(flags),
    })
  } catch (error) {
    if (!(error instanceof BadExpression)) throw error
    const isUnclosed = error.message === 'missing closing parenthesis'
    const message = isUnclosed ? 'end pattern with unmatched parenthesis' : error.message
    throw new JqError(`Regex failure: ${message}`)
  }
}

/** Returns the length of a UTF-8 byte string in code points. */
const lengthOf = (bytes: string) => bytes.replace(/[\x80-\xbf]/g, '').length

function toMatchObject(bytes: string, match: Match, expression: Expression): JqObject {
  const groupEntries = (number: number): [string, Json][] => {
    const [start = -1, end = -1] = match.slice(number * 2)
    const isMatched = start >= 0 && end >= 0
    const text = bytes.slice(start, end)
    if (!isMatched)
      return [
        ['offset', -1],
        ['string', null],
        ['length', 0],
      ]
    return [
      ['offset', lengthOf(bytes.slice(0, start))],
      ['length', lengthOf(text)],
      ['string', textOf(text)],
    ]
  }
  const captures = Array.from({ length: expression.groups }, (_, i): Json => {
    return new Map([...groupEntries(i + 1), ['name', expression.names.get(i + 1) ?? null]])
  })
  return new Map<string, Json>([...groupEntries(0), ['captures', captures]])
}

export function explode(input: Json): Json {
  if (typeof input !== 'string') throw new JqError(`${describeValue(input)} cannot be exploded`)
  return Array.from(input, (one) => one.codePointAt(0) as number)
}

export function implode(input: Json): Json {
  if (!isArray(input))
    throw new JqError(`${describeValue(input)} cannot be imploded, must be an array of codepoints`)
  return input
    .map((code) => {
      if (typeof code !== 'number') {
        throw new JqError(
          `${describeValue(code)} can't be imploded, unicode codepoint needs to be numeric`,
        )
      }
      const isValid = code >= 0 && code <= 0x10ffff && !(code >= 0xd800 && code < 0xe000)
      return String.fromCodePoint(isValid ? Math.trunc(code) : 0xfffd)
    })
    .join('')
}

/**
 * Applies the replacements that jq's `sub` and `gsub` have collected. The replacement filter can
 * yield several strings for each match, and `which` is the index of the string to use.
 */
export function applyReplacements(input: Json, edits: Json = [], which: Json = 0): Json {
  const characters = [...(input as string)]
  let text = ''
  let copied = 0
  for (const edit of edits as readonly JqObject[]) {
    const replacement = (edit.get('put') as readonly Json[])[which as number]
    if (replacement === undefined) continue
    if (typeof replacement !== 'string')
      throw new JqError(`${describeValue(text)} and ${describeValue(replacement)} cannot be added`)
    text += characters.slice(copied, edit.get('from') as number).join('') + replacement
    copied = edit.get('to') as number
  }
  return text + characters.slice(copied).join('')
}
