// The `uniq` command of GNU coreutils and busybox.
import type { Task } from '../../../../sim/task'
import type { Bytes } from '../../../../std/bytes'
import { errorText } from '../../../files/errno'
import type { Process } from '../../process'
import { parseProgramFlags } from './flags'
import { LineReader, openInput } from './inputs'
import { parseSizeOption, reportInvalidNumber } from './numbers'

const rules = {
  short: 'cduizf:s:w:',
  gnu: {
    short: 'D',
    long: {
      count: 'c',
      repeated: 'd',
      unique: 'u',
      'all-repeated': 'D',
      'ignore-case': 'i',
      'zero-terminated': 'z',
      'skip-fields': 'f',
      'skip-chars': 's',
      'check-chars': 'w',
    },
  },
  operandsMax: 2,
  usage: '[-cduiz] [-f,s,w N] [FILE [OUTFILE]]',
}

export function* uniq(process: Process): Task<number> {
  const options = yield* parseProgramFlags(process, rules)
  if (typeof options === 'number') return options
  const numbers: { [name: string]: number } = {}
  for (const name of ['f', 's', 'w']) {
    const text = options.value(name)
    const number = text === undefined ? undefined : parseSizeOption(text)
    if (text !== undefined && number === undefined) {
      const description =
        name === 'w' ? 'bytes to compare' : name === 's' ? 'bytes to skip' : 'fields to skip'
      return yield* reportInvalidNumber(process, text, `number of ${description}`)
    }
    if (number !== undefined) numbers[name] = number
  }
  const [name = '-', target] = options.operands
  const input = yield* openInput(process, name, { busybox: "can't open '%'" })
  if (!input) return 1
  const output = target && target !== '-' ? process.files.open(target, 'write') : undefined
  if (output && !output.ok) {
    yield* process.reportError(`${target}: ${errorText(output.error)}`)
    return 1
  }
  const delimiter = options.has('z') ? '\0' : '\n'
  const keyOf = (line: Bytes) => {
    let rest = line
    for (let skipped = 0; skipped < (numbers.f ?? 0) && rest !== ''; skipped++) {
      rest = rest.replace(/^[ \t]*[^ \t]*/, '')
    }
    const key = rest.slice(numbers.s ?? 0).slice(0, numbers.w)
    return options.has('i') ? key.toLowerCase() : key
  }
  const write = function* (line: Bytes, count: number): Task<void> {
    if (options.has('d') && count < 2) return
    if (options.has('u') && count > 1) return
    const text = `${options.has('c') ? `${String(count).padStart(7)} ` : ''}${line}${delimiter}`
    if (output) output.value.write(text)
    else yield* process.write(text)
  }
  const lines = new LineReader(process, input, delimiter)
  let first: Bytes | undefined
  let key = ''
  let count = 0
  for (let line = yield* lines.next(); line !== undefined; line = yield* lines.next()) {
    const next = keyOf(line)
    if (first !== undefined && next === key) {
      // `-D` prints every duplicate. A group's first line is printed when its second line arrives.
      if (options.has('D'))
        yield* process.write((count === 1 ? first + delimiter : '') + line + delimiter)
      count++
      continue
    }
    if (first !== undefined && !options.has('D')) yield* write(first, count)
    first = line
    key = next
    count = 1
  }
  if (first !== undefined && !options.has('D')) yield* write(first, count)
  return 0
}
