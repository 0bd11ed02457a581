import { Expression } from '../../../../../std/regex/expression'
import type { UserFiles } from '../../../../files/file-system'

interface FileFilter {
  /** Whether to follow symbolic links found inside directories (`-R`). */
  readonly followsSymlinks: boolean
  readonly include: readonly Expression[]
  readonly exclude: readonly Expression[]
  readonly excludedDirectories: readonly Expression[]
}

/**
 * Yields the files that a recursive grep searches: the named files, and all files under the named
 * directories.
 */
export function* filesToSearch(
  files: UserFiles,
  names: readonly string[],
  filter: FileFilter,
): Generator<string> {
  for (const name of names) yield* walk(files, name, filter, 0)
}

function* walk(
  files: UserFiles,
  path: string,
  filter: FileFilter,
  depth: number,
): Generator<string> {
  const found = files.stat(path, depth === 0 || filter.followsSymlinks)
  const base = path.replace(/\/+$/, '').split('/').at(-1) ?? ''
  if (!found.ok || found.value.type !== 'folder') {
    // Skip anything but regular files, unless it was named on the command line.
    if (depth > 0 && !(found.ok && found.value.type === 'file')) return
    const isIncluded = filter.include.length === 0 || matchesAny(filter.include, base)
    if (path === '-' || (isIncluded && !matchesAny(filter.exclude, base))) yield path
    return
  }
  if (matchesAny(filter.excludedDirectories, base) || depth > depthMax) return
  const listed = files.list(path)
  // Yield an unreadable directory as a file, so that the caller reports the error when opening it.
  if (!listed.ok) yield path
  else {
    for (const name of listed.value) {
      yield* walk(files, `${path.replace(/\/+$/, '')}/${name}`, filter, depth + 1)
    }
  }
}

/** The maximum directory depth, because symbolic links can form a cycle. */
const depthMax = 40

const matchesAny = (expressions: readonly Expression[], name: string) =>
  expressions.some((expression) => expression.test(name))

/** Compiles globs such as `*.txt` to regular expressions that match a whole file name. */
export function compileGlobs(patterns: readonly string[]): Expression[] {
  return patterns.map((pattern) => {
    const source = pattern.replace(/\[!|[.+(){}^$|\\]|\*|\?/g, (one) => {
      if (one === '[!') return '[^'
      return one === '*' ? '.*' : one === '?' ? '.' : `\\${one}`
    })
    return new Expression(source, { kind: 'extended', whole: 'line' })
  })
}
