// Sprig's `regex.go`, with the rules of Go's `regexp` for repeated matches.
import { type Bytes, losslessTextOf } from '../../../../std/bytes'
import { spend, spendOnText } from '../../../../std/go-template/limits'
import { type Functions, func } from '../../../../std/go-template/signature'
import { fail } from '../../../../std/go-template/syntax'
import { type GoValue, stringBytes } from '../../../../std/go-template/values'
import type { Expression, Match } from '../../../../std/regex/expression'
import { quoteMeta } from '../../../../std/regex/glob'
import { compileGoRegexp } from '../../../../std/regex/go-regexp'
import { nilSlice, stringList } from '../values'
import { withMustVariants } from './must'

/** The steps for starting a search, and the most that one search may take. */
const searchSteps = 10
const searchStepsMax = 20_000_000

/** Returns Go's error message for an invalid pattern. */
export function compileRegexp(pattern: string): Expression | string {
  spend(pattern.length * searchSteps)
  const regexp = compileGoRegexp(pattern)
  if (typeof regexp !== 'string') spend(regexp.size * 4)
  return regexp
}

/** Returns up to `count` matches, or all if it is negative. */
function findAll(regexp: Expression, bytes: Bytes, count: number): Match[] {
  const matches: Match[] = []
  for (let from = 0; from <= bytes.length && matches.length !== count;) {
    const { match, steps } = regexp.searchWithin(bytes, from, searchStepsMax)
    spend(searchSteps + steps)
    if (!match) break
    const [start = 0, end = 0] = match
    // An empty match directly after another match doesn't count.
    if (end !== matches.at(-1)?.[1]) matches.push(match)
    from = end > start ? end : end + 1
    while ((bytes.charCodeAt(from) & 0xc0) === 0x80) from++
  }
  return matches
}

export const hasMatch = (regexp: Expression, text: string): boolean =>
  findAll(regexp, stringBytes(text), 1).length > 0

function compile(pattern: string): Expression {
  const regexp = compileRegexp(pattern)
  return typeof regexp === 'string' ? fail(`regexp: Compile(\`${pattern}\`): ${regexp}`) : regexp
}

export const regexpFunctions: Functions = {
  ...withMustVariants({
    regexFind: func('string string', (pattern, text) => find(pattern, text, 1)[0] ?? ''),
    regexFindAll: func('string string int', find),
    regexReplaceAll: func('string string string', replaceAll),
    regexReplaceAllLiteral: func('string string string', (pattern, text, replacement) =>
      replaceAll(pattern, text, replacement.split('$').join('$$')),
    ),
    regexSplit: func('string string int', splitAtMatches),
  }),
  regexMatch: func('string string', (pattern, text) => {
    const regexp = compileRegexp(pattern)
    return typeof regexp !== 'string' && hasMatch(regexp, text)
  }),
  mustRegexMatch: func('string string', (pattern, text) => hasMatch(compile(pattern), text)),
  regexQuoteMeta: func('string', (text) => {
    spend(text.length * 2)
    return quoteMeta(text)
  }),
}

function find(pattern: string, text: string, count: number): readonly GoValue[] {
  const bytes = stringBytes(text)
  const parts = findAll(compile(pattern), bytes, count).map(([start, end]) =>
    bytes.slice(start, end),
  )
  return parts.length > 0 ? stringList(parts.map(losslessTextOf)) : nilSlice
}

function replaceAll(pattern: string, text: string, replacement: string): string {
  const [regexp, bytes, template] = [compile(pattern), stringBytes(text), stringBytes(replacement)]
  const groups = new Map([...regexp.names].map(([number, name]) => [name, number]))
  let result = ''
  let end = 0
  for (const match of findAll(regexp, bytes, -1)) {
    spend(template.length)
    result += bytes.slice(end, match[0])
    result += template.replace(/\$(?:\$|(\w+)|\{(\w+)\})/g, (_, plain, braced) => {
      const name: string | undefined = plain ?? braced
      if (name === undefined) return '$'
      const index = 2 * (groups.get(name) ?? Number(name))
      const group = bytes.slice(match[index] ?? 0, match[index + 1] ?? 0)
      spendOnText(group.length)
      return group
    })
    end = match[1] as number
  }
  return losslessTextOf(result + bytes.slice(end))
}

function splitAtMatches(pattern: string, text: string, count: number): GoValue {
  if (count === 0) return nilSlice
  if (pattern !== '' && text === '') return stringList([''])
  const bytes = stringBytes(text)
  const parts: Bytes[] = []
  let last: Match = [0, 0]
  for (const match of findAll(compile(pattern), bytes, count)) {
    if (parts.length === count - 1) break
    if (match[1] !== 0) parts.push(bytes.slice(last[1], match[0]))
    last = match
  }
  if (last[0] !== bytes.length) parts.push(bytes.slice(last[1]))
  return stringList(parts.map(losslessTextOf))
}
