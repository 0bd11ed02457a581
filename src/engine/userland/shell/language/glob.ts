import type { UserFiles } from '../../files/file-system'
import type { ShellField } from './fields'
import { matchEnds, parsePattern } from './pattern'
import type { Shell } from './shell'

/**
 * Pathname expansion: returns the paths that match a field. Without a match, returns the field
 * itself, or nothing under `nullglob`.
 */
export function expandPathnames(
  { dialect, files, options }: Shell,
  field: ShellField,
): readonly string[] {
  const paths = matchingPaths(files, field.pattern, dialect !== 'bash')
  return paths.length > 0 || options.has('nullglob') ? paths : [field.text]
}

/**
 * Returns the paths that match a pattern. With `matchesDots`, `.*` also matches `.` and `..`, as in
 * every shell but bash.
 */
export function matchingPaths(
  files: UserFiles,
  pattern: string,
  matchesDots: boolean,
): readonly string[] {
  const segments = pattern.split('/')
  let found: readonly string[] = ['']
  for (const [position, segment] of segments.entries()) {
    const isLast = position === segments.length - 1
    const end = isLast ? '' : '/'
    if (!hasWildcard(segment)) {
      const name = segment.replace(/\\(.)/g, '$1')
      found = found.map((path) => path + name + end)
      continue
    }
    found = found.flatMap((path) => {
      const names = namesIn(files, path, segment)
      const visible = matchesDots ? names : names.filter((name) => name !== '.' && name !== '..')
      return visible.map((name) => path + name + end)
    })
  }
  return found.filter((path) => files.stat(path, false).ok)
}

function namesIn(files: UserFiles, directory: string, pattern: string): readonly string[] {
  const listed = files.list(directory === '' ? '.' : directory)
  if (!listed.ok) return []
  const parsed = parsePattern(pattern)
  const showsHidden = /^\\?\./.test(pattern)
  const names = showsHidden ? ['.', '..', ...listed.value] : listed.value
  return names.filter(
    (name) =>
      (showsHidden || !name.startsWith('.')) && matchEnds(parsed, name).at(-1) === name.length,
  )
}

function hasWildcard(segment: string): boolean {
  return /[*?[]|[+@!]\(/.test(segment.replace(/\\./g, ''))
}
