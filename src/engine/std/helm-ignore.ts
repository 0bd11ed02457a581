// The rules of a `.helmignore` file: Helm's `ignore` package.
import { globMatcher, type TextTest } from './regex/glob'

/** Go's `filepath.Match`: a glob whose wildcards don't match a slash. */
export function pathMatcher(pattern: string): TextTest {
  const matches = globMatcher(pattern)
  const depth = pattern.split('/').length
  return (path) => path.split('/').length === depth && matches(path)
}

type IgnoreRule = (path: string, isDirectory: boolean) => boolean

/**
 * Unlike in `.gitignore`, `!PATTERN` ignores everything that doesn't match. Undefined if a rule has
 * `**`, which Helm refuses.
 */
export function parseIgnoreRules(text: string): readonly IgnoreRule[] | undefined {
  const lines = text.split('\n').map((line) => line.trim())
  const rules = [...lines.filter((line) => /^[^#]/.test(line)), 'templates/.?*']
  if (rules.some((rule) => rule.includes('**'))) return undefined
  return rules.map((rule) => {
    const pattern = rule.replace(/^!|\/$/g, '')
    const matches = pathMatcher(pattern.replace(/^\//, ''))
    return (path, isDirectory) => {
      const subject = pattern.includes('/') ? path : path.slice(path.lastIndexOf('/') + 1)
      return ((isDirectory || !rule.endsWith('/')) && matches(subject)) !== rule.startsWith('!')
    }
  })
}
