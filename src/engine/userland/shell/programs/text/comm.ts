import type { Task } from '../../../../sim/task'
import type { Bytes } from '../../../../std/bytes'
import { reportUsageError } from '../../options'
import type { Process } from '../../process'
import { parseProgramFlags } from './flags'
import { LineReader, openInput } from './inputs'

const rules = {
  short: '123z',
  long: { 'output-delimiter': ':', total: '', 'check-order': '', 'nocheck-order': '' },
  ignored: 'z check-order',
  usage: '[-123] FILE1 FILE2',
}

/**
 * The `comm` command of GNU coreutils and busybox. Compares two sorted files and prints three
 * columns: lines only in the first, only in the second, and in both.
 */
export function* comm(process: Process): Task<number> {
  const options = yield* parseProgramFlags(process, rules)
  if (typeof options === 'number') return options
  const { operands } = options
  if (operands.length < 2) {
    const after = operands.length > 0 ? ` after '${operands[0]}'` : ''
    return yield* reportUsageError(process, rules, `missing operand${after}`)
  }
  if (operands.length > 2)
    return yield* reportUsageError(process, rules, `extra operand '${operands[2]}'`)
  const files: LineReader[] = []
  for (const name of operands) {
    const input = yield* openInput(process, name)
    if (!input) return 1
    files.push(new LineReader(process, input))
  }
  const [first, second] = files as [LineReader, LineReader]
  const delimiter = options.value('output-delimiter') ?? '\t'
  const counts = [0, 0, 0]
  const write = function* (column: 1 | 2 | 3, line: Bytes): Task<void> {
    counts[column - 1] = (counts[column - 1] ?? 0) + 1
    if (options.has(String(column))) return
    const before = ['1', '2', '3'].filter((other) => Number(other) < column && !options.has(other))
    yield* process.write(`${delimiter.repeat(before.length)}${line}\n`)
  }
  let isOrdered = true
  const next = function* (lines: LineReader, last: Bytes, number: number): Task<Bytes | undefined> {
    const line = yield* lines.next()
    if (line !== undefined && line < last && isOrdered && !options.has('nocheck-order')) {
      isOrdered = false
      yield* process.reportError(`file ${number} is not in sorted order`)
    }
    return line
  }
  let left = yield* first.next()
  let right = yield* second.next()
  while (left !== undefined || right !== undefined) {
    if (left !== undefined && left === right) {
      yield* write(3, left)
      left = yield* next(first, left, 1)
      right = yield* next(second, right, 2)
    } else if (right === undefined || (left !== undefined && left < right)) {
      yield* write(1, left as Bytes)
      left = yield* next(first, left as Bytes, 1)
    } else {
      yield* write(2, right)
      right = yield* next(second, right, 2)
    }
  }
  if (options.has('total')) yield* process.print(`${[...counts, 'total'].join(delimiter)}\n`)
  if (!isOrdered) yield* process.reportError('input is not in sorted order')
  return isOrdered ? 0 : 1
}
