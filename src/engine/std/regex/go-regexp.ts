import { BadExpression, Expression } from './expression'

const patternCacheMax = 256
/**
 * Compiled patterns by source, at most `patternCacheMax`. Matching a DNS name takes 6 µs with it,
 * and 69 µs without.
 */
const patternCache = new Map<string, Expression | string>()

/** Go's `regexp.Compile`. Returns Go's error message for an invalid pattern. */
export function compileGoRegexp(pattern: string): Expression | string {
  const cached = patternCache.get(pattern)
  if (cached !== undefined) return cached
  const compiled = Expression.compile(pattern, { kind: 're2' })
  const result = compiled instanceof BadExpression ? describeError(pattern, compiled) : compiled
  if (patternCache.size >= patternCacheMax) patternCache.clear()
  patternCache.set(pattern, result)
  return result
}

/** Go quotes the part of the pattern that is wrong. For most errors that is the whole pattern. */
function describeError(pattern: string, { message }: BadExpression): string {
  const part = offendingParts.get(message)?.exec(pattern)?.[1] ?? pattern
  return `error parsing regexp: ${message}: \`${part}\``
}

const offendingParts = new Map<string, RegExp>([
  ['missing closing ]', /(\[[^[]*)$/],
  ['missing argument to repetition operator', /(?:^|[(|])([*+?])/],
  ['invalid nested repetition operator', /([*+?][*+])/],
  ['invalid repeat count', /(\{\d+,\d+\}|\{\d{4,},?\})/],
  ['invalid escape sequence', /(\\[1-9ceghijklmoquyEFGHIJKLMNORTUVXYZ])/],
  ['invalid or unsupported Perl syntax', /(\(\?[^:P<imsU])/],
  ['trailing backslash at end of expression', /()$/],
])
