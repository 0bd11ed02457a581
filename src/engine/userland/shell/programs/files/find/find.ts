// `find`, in the variants of busybox and GNU findutils.
import { type Task, wait } from '../../../../../sim/task'
import { errorText } from '../../../../files/errno'
import type { OptionRules } from '../../../options'
import { reportUsageError } from '../../../options'
import type { Process } from '../../../process'
import { baseName, joinPath } from '../paths'
import { parseExpression } from './find-expression'
import type { FindSearch, FoundFile } from './find-search'

const rules: OptionRules = { short: '', usage: '[-HL] [PATH]... [OPTIONS] [ACTIONS]' }

export function* find(process: Process): Task<number> {
  const isGnu = process.style === 'gnu'
  const args = process.args.slice(1)
  let followMode: 'all' | 'operands' | undefined
  while (/^-[HLP]$/.test(args[0] ?? '')) {
    followMode = { '-L': 'all' as const, '-H': 'operands' as const }[args.shift() as string]
  }
  if (isGnu && args.includes('--help')) {
    yield* process.print('Usage: find [-H] [-L] [-P] [path...] [expression]\n')
    return 0
  }
  const end = args.findIndex((arg) => /^(-.|[!(])/.test(arg))
  const paths = end < 0 ? args : args.slice(0, end)
  const search = parseExpression(process, end < 0 ? [] : args.slice(end))
  if (typeof search === 'string') {
    yield* process.reportError(search)
    return search.startsWith('unrecognized:') ? yield* reportUsageError(process, rules) : 1
  }
  const walk = new DirectoryWalk(process, search, followMode === 'all' || search.followsSymlinks)
  for (const path of paths.length > 0 ? paths : ['.']) {
    yield* walk.visit(path, 0, followMode !== undefined)
    if (search.hasQuit) break
  }
  for (const runDeferred of search.deferredCommands) if (!(yield* runDeferred())) walk.code = 1
  return walk.code
}

class DirectoryWalk {
  readonly #process: Process
  readonly #search: FindSearch
  readonly #followsSymlinks: boolean
  code = 0

  constructor(process: Process, search: FindSearch, followsSymlinks: boolean) {
    this.#process = process
    this.#search = search
    this.#followsSymlinks = followsSymlinks
  }

  *visit(path: string, depth: number, follow: boolean): Task<void> {
    const pause = this.#process.busy()
    if (pause) yield* wait(pause)
    const { files } = this.#process
    const search = this.#search
    const target = files.stat(path, follow || this.#followsSymlinks)
    const existing = target.ok ? target : files.stat(path, false)
    if (!existing.ok) {
      yield* this.#fail(path, errorText(existing.error))
      return
    }
    const found: FoundFile = {
      path,
      name: baseName(path),
      node: existing.value,
      depth,
      isPruned: false,
    }
    const isInDepthRange = depth >= search.depthMin && depth <= search.depthMax
    if (isInDepthRange && !search.isDepthFirst) yield* search.test(found)
    if (
      found.node.type === 'folder' &&
      !found.isPruned &&
      depth < search.depthMax &&
      !search.hasQuit
    ) {
      const names = files.list(path)
      if (!names.ok) yield* this.#fail(path, errorText(names.error))
      for (const name of names.ok ? names.value : []) {
        yield* this.visit(joinPath(path, name), depth + 1, false)
        if (search.hasQuit) return
      }
    }
    if (isInDepthRange && search.isDepthFirst) yield* search.test(found)
  }

  *#fail(path: string, reason: string): Task<void> {
    this.code = 1
    yield* this.#process.reportError(
      `${this.#process.style === 'gnu' ? `'${path}'` : path}: ${reason}`,
    )
  }
}
