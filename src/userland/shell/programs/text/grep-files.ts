import type { UserFiles } from '../../../files/file-system'
import { Expression } from '../../../regex/expression'

interface Chosen {
  /** Whether to follow symbolic links found inside directories (`-R`). */
  readonly follows: boolean
  readonly include: readonly Expression[]
  readonly exclude: readonly Expression[]
  readonly excludedFolders: readonly Expression[]
}

/**
 * Yields the files that a recursive grep searches: the named files, and all files under the named
 * directories.
 */
export function* filesBelow(
  files: UserFiles,
  names: readonly string[],
  chosen: Chosen,
): Generator<string> {
  for (const name of names) yield* below(files, name, chosen, 0)
}

function* below(files: UserFiles, path: string, chosen: Chosen, depth: number): Generator<string> {
  const found = files.stat(path, depth === 0 || chosen.follows)
  const base = path.replace(/\/+$/, '').split('/').at(-1) ?? ''
  if (!found.ok || found.value.type !== 'folder') {
    // Skip anything but regular files, unless it was named on the command line.
    if (depth > 0 && !(found.ok && found.value.type === 'file')) return
    const isIncluded = chosen.include.length === 0 || fits(chosen.include, base)
    if (path === '-' || (isIncluded && !fits(chosen.exclude, base))) yield path
    return
  }
  if (fits(chosen.excludedFolders, base) || depth > depthMax) return
  const listed = files.list(path)
  // Yield an unreadable directory as a file, so that the caller reports the error when opening it.
  if (!listed.ok) yield path
  else {
    for (const name of listed.value) {
      yield* below(files, `${path.replace(/\/+$/, '')}/${name}`, chosen, depth + 1)
    }
  }
}

/** The maximum directory depth, because symbolic links can form a cycle. */
const depthMax = 40

const fits = (expressions: readonly Expression[], name: string) =>
  expressions.some((expression) => expression.test(name))

/** Compiles globs such as `*.txt` to regular expressions that match a whole file name. */
export function globs(patterns: readonly string[]): Expression[] {
  return patterns.map((pattern) => {
    const source = pattern.replace(/\[!|[.+(){}^$|\\]|\*|\?/g, (one) => {
      if (one === '[!') return '[^'
      return one === '*' ? '.*' : one === '?' ? '.' : `\\${one}`
    })
    return new Expression(source, { kind: 'extended', whole: 'line' })
  })
}
