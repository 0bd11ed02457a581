import type { UserFiles } from '../../files/file-system'
import type { Field } from './fields'
import { ends, patternOf } from './pattern'
import type { Shell } from './shell'

/**
 * Pathname expansion: returns the paths that match a field. Without a match, returns the field
 * itself, or nothing under `nullglob`.
 */
export function pathsOf({ dialect, files, options }: Shell, field: Field): readonly string[] {
  const paths = matchingPaths(files, field.pattern, dialect !== 'bash')
  return paths.length > 0 || options.has('nullglob') ? paths : [field.text]
}

/**
 * Returns the paths that match a pattern. With `matchesDots`, `.*` also matches `.` and `..`, as in
 * every shell but bash.
 */
function matchingPaths(files: UserFiles, pattern: string, hasDots: boolean): readonly string[] {
  const steps = pattern.split('/')
  let found: readonly string[] = ['']
  for (const [position, step] of steps.entries()) {
    const isLast = position === steps.length - 1
    const end = isLast ? '' : '/'
    if (!isWild(step)) {
      const name = step.replace(/\\(.)/g, '$1')
      found = found.map((path) => path + name + end)
      continue
    }
    found = found.flatMap((path) => {
      const names = namesIn(files, path, step)
      const shown = hasDots ? names : names.filter((name) => name !== '.' && name !== '..')
      return shown.map((name) => path + name + end)
    })
  }
  return found.filter((path) => files.stat(path, false).ok)
}

function namesIn(files: UserFiles, folder: string, pattern: string): readonly string[] {
  const listed = files.list(folder === '' ? '.' : folder)
  if (!listed.ok) return []
  const parsed = patternOf(pattern)
  const showsHidden = /^\\?\./.test(pattern)
  const names = showsHidden ? ['.', '..', ...listed.value] : listed.value
  return names.filter(
    (name) => (showsHidden || !name.startsWith('.')) && ends(parsed, name).at(-1) === name.length,
  )
}

function isWild(step: string): boolean {
  return /[*?[]|[+@!]\(/.test(step.replace(/\\./g, ''))
}
