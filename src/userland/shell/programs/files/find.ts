// `find`, in the variants of busybox and GNU findutils.
import { type Task, wait } from '../../../../sim/task'
import { errorText } from '../../../files/errno'
import type { OptionRules } from '../../options'
import { reportUsageError } from '../../options'
import type { Process } from '../../process'
import { parseExpression } from './find-expression'
import type { Found, Search } from './find-search'
import { baseName, joined } from './paths'

const rules: OptionRules = { short: '', usage: '[-HL] [PATH]... [OPTIONS] [ACTIONS]' }

export function* find(process: Process): Task<number> {
  const isGnu = process.style === 'gnu'
  const args = process.args.slice(1)
  let follows: 'all' | 'operands' | undefined
  while (/^-[HLP]$/.test(args[0] ?? '')) {
    follows = { '-L': 'all' as const, '-H': 'operands' as const }[args.shift() as string]
  }
  if (isGnu && args.includes('--help')) {
    yield* process.print('Usage: find [-H] [-L] [-P] [path...] [expression]\n')
    return 0
  }
  const end = args.findIndex((word) => /^(-.|[!(])/.test(word))
  const paths = end < 0 ? args : args.slice(0, end)
  const search = parseExpression(process, end < 0 ? [] : args.slice(end))
  if (typeof search === 'string') {
    yield* process.reportError(search)
    return search.startsWith('unrecognized:') ? yield* reportUsageError(process, rules) : 1
  }
  const walk = new Walk(process, search, follows === 'all' || search.follows)
  for (const path of paths.length > 0 ? paths : ['.']) {
    yield* walk.visit(path, 0, follows !== undefined)
    if (search.isOver) break
  }
  for (const finish of search.finishers) if (!(yield* finish())) walk.code = 1
  return walk.code
}

class Walk {
  readonly #process: Process
  readonly #search: Search
  readonly #follows: boolean
  code = 0

  constructor(process: Process, search: Search, follows: boolean) {
    this.#process = process
    this.#search = search
    this.#follows = follows
  }

  *visit(path: string, depth: number, follow: boolean): Task<void> {
    const rest = this.#process.busy()
    if (rest) yield* wait(rest)
    const { files } = this.#process
    const search = this.#search
    const target = files.stat(path, follow || this.#follows)
    const there = target.ok ? target : files.stat(path, false)
    if (!there.ok) {
      yield* this.#fail(path, errorText(there.error))
      return
    }
    const found: Found = { path, name: baseName(path), node: there.value, depth, isPruned: false }
    const isAsked = depth >= search.depthMin && depth <= search.depthMax
    if (isAsked && !search.isDeepFirst) yield* search.test(found)
    if (
      found.node.type === 'folder' &&
      !found.isPruned &&
      depth < search.depthMax &&
      !search.isOver
    ) {
      const names = files.list(path)
      if (!names.ok) yield* this.#fail(path, errorText(names.error))
      for (const name of names.ok ? names.value : []) {
        yield* this.visit(joined(path, name), depth + 1, false)
        if (search.isOver) return
      }
    }
    if (isAsked && search.isDeepFirst) yield* search.test(found)
  }

  *#fail(path: string, why: string): Task<void> {
    this.code = 1
    yield* this.#process.reportError(
      `${this.#process.style === 'gnu' ? `'${path}'` : path}: ${why}`,
    )
  }
}
