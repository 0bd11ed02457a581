import type { Task } from '../../../../sim/task'
import type { Bytes } from '../../../../std/bytes'
import { reportUsageError } from '../../options'
import type { Process } from '../../process'
import { parseProgramFlags } from './flags'
import { LineReader, openInput } from './inputs'

const rules = {
  short: 'a:e:ij:o:t:v:1:2:z',
  long: { 'ignore-case': 'i', header: '', 'check-order': '', 'nocheck-order': '' },
  ignored: 'z check-order',
  usage: '[OPTION]... FILE1 FILE2',
}

type Row = readonly Bytes[]

/** GNU coreutils' `join`: merges the lines of two sorted files that have the same join field. */
export function* join(process: Process): Task<number> {
  const options = yield* parseProgramFlags(process, rules)
  if (typeof options === 'number') return options
  const [first, second, extra] = options.operands
  if (second === undefined) {
    const after = first === undefined ? '' : ` after '${first}'`
    return yield* reportUsageError(process, rules, `missing operand${after}`)
  }
  if (extra !== undefined)
    return yield* reportUsageError(process, rules, `extra operand '${extra}'`)
  const fields = [options.value('1'), options.value('2')].map(
    (item) => item ?? options.value('j') ?? '1',
  )
  const unpaired = [...options.values('a'), ...options.values('v')]
  const invalidNumber =
    fields.find((field) => !/^[1-9]\d*$/.test(field)) ?? unpaired.find((n) => !/^[12]$/.test(n))
  if (invalidNumber !== undefined) {
    yield* process.reportError(`invalid field number: '${invalidNumber}'`)
    return 1
  }
  const layout = options.value('o')?.split(/[, ]/)
  const invalidSpec = layout?.find((part) => !/^(0|[12]\.[1-9]\d*|auto)$/.test(part))
  if (invalidSpec !== undefined) {
    const what = /^\d+\./.test(invalidSpec) ? 'file number in field spec' : 'field specifier'
    yield* process.reportError(`invalid ${what}: '${invalidSpec}'`)
    return 1
  }
  const separator = options.value('t')
  const empty = options.value('e') ?? ''
  const keys = fields.map((field) => Number(field) - 1) as [number, number]
  const keyOf = (row: Row, side: 0 | 1) => {
    const key = row[keys[side]] ?? ''
    return options.has('i') ? key.toLowerCase() : key
  }
  const print = function* (left: Row | undefined, right: Row | undefined): Task<void> {
    const rows = [left, right]
    const key = left ? left[keys[0]] : right?.[keys[1]]
    const picked =
      layout && layout[0] !== 'auto'
        ? layout.map((part) => {
            if (part === '0') return key || empty
            const [side, field] = part.split('.').map(Number) as [number, number]
            return rows[side - 1]?.[field - 1] || empty
          })
        : [key ?? '', ...rows.flatMap((row, side) => row?.filter((_, i) => i !== keys[side]) ?? [])]
    yield* process.write(`${picked.join(separator ?? ' ')}\n`)
  }
  const sides: JoinInput[] = []
  for (const [i, name] of [first as string, second].entries()) {
    const input = yield* openInput(process, name)
    if (!input) return 1
    const split = (line: Bytes) =>
      separator ? line.split(separator) : line.replace(/^[ \t]+/, '').split(/[ \t]+/)
    sides.push(
      new JoinInput(new LineReader(process, input), split, (row) => keyOf(row, i as 0 | 1)),
    )
  }
  const [left, right] = sides as [JoinInput, JoinInput]
  const printsUnpaired = (side: string) => unpaired.includes(side)
  yield* left.next()
  yield* right.next()
  if (options.has('header')) {
    yield* print(left.group[0], right.group[0])
    yield* left.next()
    yield* right.next()
  }
  while (left.group.length > 0 || right.group.length > 0) {
    const isLeft = right.group.length === 0 || (left.group.length > 0 && left.key < right.key)
    if (left.group.length > 0 && left.key === right.key && right.group.length > 0) {
      if (!options.has('v')) {
        for (const row of left.group) for (const other of right.group) yield* print(row, other)
      }
      yield* left.next()
      yield* right.next()
    } else if (isLeft) {
      if (printsUnpaired('1')) for (const row of left.group) yield* print(row, undefined)
      yield* left.next()
    } else {
      if (printsUnpaired('2')) for (const row of right.group) yield* print(undefined, row)
      yield* right.next()
    }
  }
  if (options.has('nocheck-order')) return 0
  const names = [first, second]
  let code = 0
  for (const [i, { unsorted }] of sides.entries()) {
    if (!unsorted) continue
    yield* process.reportError(`${names[i]}:${unsorted.at}: is not sorted: ${unsorted.line}`)
    code = 1
  }
  if (code) yield* process.reportError('input is not in sorted order')
  return code
}

/**
 * One input file of `join`. Each call to `next` loads the next group of rows that have the same
 * key.
 */
class JoinInput {
  readonly #lines: LineReader
  readonly #split: (line: Bytes) => Row
  readonly #keyOf: (row: Row) => string
  #lookahead: Row | undefined
  #count = 0
  group: Row[] = []
  key = ''
  /**
   * The first line that is out of order, with its line number. Undefined while the file is sorted.
   */
  unsorted: { readonly at: number; readonly line: Bytes } | undefined

  constructor(lines: LineReader, split: (line: Bytes) => Row, keyOf: (row: Row) => string) {
    this.#lines = lines
    this.#split = split
    this.#keyOf = keyOf
  }

  *next(): Task<void> {
    this.group = this.#lookahead ? [this.#lookahead] : []
    this.#lookahead = undefined
    if (this.group[0]) this.key = this.#keyOf(this.group[0])
    for (;;) {
      const line = yield* this.#lines.next()
      if (line === undefined) return
      this.#count++
      const row = this.#split(line)
      const key = this.#keyOf(row)
      if (this.group.length === 0) this.key = key
      else if (key !== this.key) {
        if (key < this.key) this.unsorted ??= { at: this.#count, line }
        this.#lookahead = row
        return
      }
      this.group.push(row)
    }
  }
}
