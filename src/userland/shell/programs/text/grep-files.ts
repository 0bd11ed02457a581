import type { UserFiles } from '../../../files/file-system'
import { Expression } from '../../../regex/expression'

interface Chosen {
  /** Whether links within folders are followed. */
  readonly follows: boolean
  readonly include: readonly Expression[]
  readonly exclude: readonly Expression[]
  readonly excludedFolders: readonly Expression[]
}

/** File after file in the folders that are named, and in theirs. */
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
    // What is no file is passed over, but for what was named.
    if (depth > 0 && !(found.ok && found.value.type === 'file')) return
    const isIncluded = chosen.include.length === 0 || fits(chosen.include, base)
    if (path === '-' || (isIncluded && !fits(chosen.exclude, base))) yield path
    return
  }
  if (fits(chosen.excludedFolders, base) || depth > depthMax) return
  const listed = files.list(path)
  // Who may not read a folder is told so when it is opened as a file.
  if (!listed.ok) yield path
  else {
    for (const name of listed.value) {
      yield* below(files, `${path.replace(/\/+$/, '')}/${name}`, chosen, depth + 1)
    }
  }
}

/** Links may lead in a circle. */
const depthMax = 40

const fits = (expressions: readonly Expression[], name: string) =>
  expressions.some((expression) => expression.test(name))

/** `*.txt` as an expression for whole names. */
export function globs(patterns: readonly string[]): Expression[] {
  return patterns.map((pattern) => {
    const source = pattern.replace(/\[!|[.+(){}^$|\\]|\*|\?/g, (one) => {
      if (one === '[!') return '[^'
      return one === '*' ? '.*' : one === '?' ? '.' : `\\${one}`
    })
    return new Expression(source, { kind: 'extended', whole: 'line' })
  })
}
