import { Expression } from './expression'

export type TextTest = (text: string) => boolean

/** Escapes the metacharacters of Perl-style regular expressions, like Go's `regexp.QuoteMeta`. */
export function quoteMeta(text: string): string {
  return text.replace(/[\\^$.|?*+()[\]{}]/g, '\\$&')
}

/**
 * Compiles a glob with `*`, `?` and `[a-z]` to a predicate on whole strings. A malformed glob
 * matches nothing.
 */
export function globMatcher(pattern: string): TextTest {
  const source = pattern.replace(/\[!|\\?[\s\S]/gu, (token) => {
    if (token === '*') return '.*'
    if (token === '?') return '.'
    if (token === '[!') return '[^'
    return token === '[' || token === ']' ? token : quoteMeta(token.replace(/^\\(?=.)/s, ''))
  })
  return wholeMatcher(source.replaceAll('[\\^', '[^'), false)
}

/** Compiles a pattern for paths, in which only `**` matches a slash. It ignores letter case. */
export function pathMatcher(pattern: string): TextTest {
  const source = pattern.replace(/\*{2,}\/?|\*|[^*]+/g, (token) => {
    if (!token.startsWith('*')) return quoteMeta(token)
    if (token === '*') return '[^/]*'
    return token.endsWith('/') ? '(?:.*/)?' : '.*'
  })
  return wholeMatcher(source, true)
}

/** Compiles a SQL `LIKE` pattern, with `%` and `_`, to a predicate on whole strings. */
export function likeMatcher(pattern: string, ignoreCase: boolean): TextTest {
  return wholeMatcher(quoteMeta(pattern).replaceAll('%', '.*').replaceAll('_', '.'), ignoreCase)
}

function wholeMatcher(source: string, ignoreCase: boolean): TextTest {
  const expression = Expression.compile(source, {
    kind: 're2',
    ignoreCase,
    dotAll: true,
    whole: 'line',
  })
  return (text) => expression instanceof Expression && expression.exec(text) !== undefined
}
