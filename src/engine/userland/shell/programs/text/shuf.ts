// The `shuf` command of GNU coreutils and busybox.
import type { Task } from '../../../../sim/task'
import { bytesOf } from '../../../../std/bytes'
import { reportUsageError } from '../../options'
import type { Process } from '../../process'
import { parseProgramFlags } from './flags'
import { LineReader, openInput } from './inputs'
import { type MemoryTracker, withMemoryTracker } from './memory'
import { parseSizeOption, reportInvalidNumber } from './numbers'

const rules = {
  short: 'ei:n:o:z',
  gnu: {
    short: 'r',
    long: {
      echo: 'e',
      'input-range': 'i',
      'head-count': 'n',
      output: 'o',
      repeat: 'r',
      'zero-terminated': 'z',
    },
  },
  usage: '[-n NUM] [-o FILE] [-z] [FILE | -e [ARG...] | -i L-H]',
}

export const shuf = withMemoryTracker(function* shuf(process, memory) {
  const options = yield* parseProgramFlags(process, rules)
  if (typeof options === 'number') return options
  const text = options.value('n')
  const count = text === undefined ? Number.POSITIVE_INFINITY : parseSizeOption(text)
  if (count === undefined) return yield* reportInvalidNumber(process, text as string, 'line count')
  const range = options.value('i')
  const [, first, last] = /^(\d+)-(\d+)$/.exec(range ?? '') ?? []
  if (range !== undefined && (first === undefined || Number(last) < Number(first) - 1)) {
    return yield* reportInvalidNumber(process, range, 'input range')
  }
  const [name = '-', second] = options.operands
  const extra = range === undefined ? second : options.operands[0]
  const isEcho = options.has('e')
  if (extra !== undefined && !isEcho) {
    return yield* reportUsageError(process, rules, `extra operand '${extra}'`)
  }
  const delimiter = options.has('z') ? '\0' : '\n'
  let lines: string[] | undefined
  if (isEcho) lines = options.operands.map(bytesOf)
  else if (range === undefined) lines = yield* readLines(process, memory, { name, mark: delimiter })
  if (!lines && range === undefined) return 1
  const from = Number(first)
  const length = lines?.length ?? Number(last) - from + 1
  /**
   * The swaps of a sparse Fisher-Yates shuffle: the index of the line at each position that has
   * changed.
   */
  const moved = new Map<number, number>()
  const target = options.value('o')
  const output = target === undefined ? undefined : process.files.open(target, 'write')
  for (let i = 0; i < count && (i < length || options.has('r')) && length > 0; i++) {
    const other = options.has('r') ? random(process, length) : i + random(process, length - i)
    const picked = moved.get(other) ?? other
    if (!options.has('r')) {
      moved.set(other, moved.get(i) ?? i)
      yield* memory.charge(1)
    }
    const line = (lines ? lines[picked] : String(from + picked)) + delimiter
    if (output?.ok) output.value.write(line)
    else yield* process.write(line)
  }
  return 0
})

const random = (process: Process, bound: number) => process.computer.random(bound)

function* readLines(
  process: Process,
  memory: MemoryTracker,
  { name, mark: delimiter }: { name: string; mark: string },
): Task<string[] | undefined> {
  const input = yield* openInput(process, name)
  if (!input) return undefined
  const reader = new LineReader(process, input, delimiter)
  const lines: string[] = []
  for (let line = yield* reader.next(); line !== undefined; line = yield* reader.next()) {
    lines.push(line)
    yield* memory.charge(line.length)
  }
  return lines
}
