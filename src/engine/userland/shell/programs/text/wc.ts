// The `wc` command of GNU coreutils and busybox.
import type { Task } from '../../../../sim/task'
import { type Bytes, textOf } from '../../../../std/bytes'
import type { Process } from '../../process'
import type { Input } from '../../streams'
import { parseProgramFlags } from './flags'
import { openInput } from './inputs'

const rules = {
  short: 'lwmcL',
  gnu: { long: { lines: 'l', words: 'w', chars: 'm', bytes: 'c', 'max-line-length': 'L' } },
  usage: '[-cmlwL] [FILE]...',
}

/** wc's counts, in the order in which they are printed regardless of the order of the options. */
const kinds = ['l', 'w', 'm', 'c', 'L'] as const
type Counts = { [kind in (typeof kinds)[number]]: number }

export function* wc(process: Process): Task<number> {
  const options = yield* parseProgramFlags(process, rules)
  if (typeof options === 'number') return options
  const requested = kinds.filter((kind) => options.has(kind))
  const columns = requested.length > 0 ? requested : (['l', 'w', 'c'] as const)
  const names = options.operands
  const rows: { counts: Counts; name: string }[] = []
  const total: Counts = { l: 0, w: 0, m: 0, c: 0, L: 0 }
  let code = 0
  let isSizeKnown = names.length > 0
  for (const name of names.length > 0 ? names : ['-']) {
    const isDirectory = process.files.stat(name).ok && !process.files.read(name).ok
    const input = yield* openInput(process, name)
    if (!input) code = 1
    if (!input && !isDirectory) continue
    if (name === '-' || isDirectory) isSizeKnown = false
    const counts = input ? yield* count(input) : { l: 0, w: 0, m: 0, c: 0, L: 0 }
    rows.push({ counts, name: names.length > 0 ? name : '' })
    for (const kind of kinds) total[kind] += counts[kind]
    total.L = Math.max(total.L - counts.L, counts.L)
  }
  if (names.length > 1) rows.push({ counts: total, name: 'total' })
  const isSingleCount = names.length < 2 && columns.length === 1
  const defaultWidth = process.style === 'busybox' ? 9 : isSizeKnown ? String(total.c).length : 7
  const width = isSingleCount ? 1 : defaultWidth
  for (const { counts, name } of rows) {
    const cells = columns.map((kind) => String(counts[kind]).padStart(width))
    yield* process.print(`${[...cells, ...(name ? [name] : [])].join(' ')}\n`)
  }
  return code
}

function* count(input: Input): Task<Counts> {
  const counts: Counts = { l: 0, w: 0, m: 0, c: 0, L: 0 }
  let isInWord = false
  let column = 0
  for (let chunk: Bytes = yield* input.read(); chunk !== ''; chunk = yield* input.read()) {
    counts.c += chunk.length
    counts.m += chunk.replace(/[\x80-\xbf]/g, '').length
    const words = chunk.match(/[^\s\xa0]+/g)?.length ?? 0
    const continuesWord = isInWord && !/^\s/.test(chunk)
    counts.w += words - (continuesWord ? 1 : 0)
    isInWord = !/\s$/.test(chunk)
    const lines = chunk.split('\n')
    counts.l += lines.length - 1
    for (const [i, line] of lines.entries()) {
      column = (i === 0 ? column : 0) + textOf(line).length
      counts.L = Math.max(counts.L, column)
    }
  }
  return counts
}
