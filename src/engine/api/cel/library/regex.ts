// `matches`, and Kubernetes' `library.Regex`.
import { bytesOf, textOf } from '../../../std/bytes'
import type { Match } from '../../../std/regex/expression'
import { compileGoRegexp } from '../../../std/regex/go-regexp'
import type { CostMeter } from '../meter'
import { fail } from '../values'
import { type Costs, define, type Overload, traversal } from './overload'

/** The cost of matching a string against a pattern, from their lengths. */
export const matchCost = (text: number, pattern: number): number =>
  traversal(text + 1) * Math.ceil(pattern * 0.25)

const FINDS: Costs = { cost: matchCost, resultSize: (text) => text.size }

export const regexes = (): readonly Overload[] => [
  define('(string) matches(string) bool', matches, { cost: matchCost }),
  define('matches(string, string) bool', matches, { cost: matchCost, estimate: () => 1 }),
  define(
    '(string) find(string) string',
    ([a, b], meter) => findAll([a, b, 1n], meter)[0] ?? '',
    FINDS,
  ),
  define('(string) findAll(string) list<string>', findAll, FINDS),
  define('(string) findAll(string, int) list<string>', findAll, FINDS),
]

/** The work of compiling one instruction of a pattern, in the meter's steps. */
const compileSteps = 2

/**
 * Returns a function that searches `bytes`. A short pattern such as `(a{99}){99}` can be a large
 * program, so the meter also counts the matcher's real work.
 */
function searcher(pattern: string, meter: CostMeter, errorPrefix = '') {
  const regex = compileGoRegexp(pattern)
  if (typeof regex === 'string') {
    meter.chargeSteps(compileSteps * pattern.length)
    return fail(errorPrefix + regex)
  }
  meter.chargeCompilation(pattern, compileSteps * regex.size)
  return (bytes: string, from: number): Match | undefined => {
    const { match, steps } = regex.searchWithin(bytes, from, meter.stepsLeft)
    meter.chargeSteps(steps)
    return match
  }
}

function matches([text, pattern]: readonly [string, string], meter: CostMeter): boolean {
  return searcher(pattern, meter)(bytesOf(text), 0) !== undefined
}

/** Go's `Regexp.FindAllString`. */
function findAll(args: readonly [string, string, bigint?], meter: CostMeter): string[] {
  const [text, pattern, limit = -1n] = args
  const search = searcher(pattern, meter, 'Illegal regex: ')
  const bytes = bytesOf(text)
  const found: string[] = []
  for (let from = 0, previousEnd = -1; from <= bytes.length && found.length !== Number(limit);) {
    const [start, end] = search(bytes, from) ?? []
    if (start === undefined || end === undefined) break
    if (end !== previousEnd) found.push(textOf(bytes.slice(start, end)))
    previousEnd = end
    from = end > start ? end : end + 1
    while ((bytes.charCodeAt(from) & 0xc0) === 0x80) from++
  }
  return found
}
