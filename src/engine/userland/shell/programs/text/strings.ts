// The `strings` command of GNU binutils and busybox.
import type { Task } from '../../../../sim/task'
import type { Process } from '../../process'
import { parseProgramFlags } from './flags'
import { openInput } from './inputs'
import { parseSizeOption, reportInvalidNumber } from './numbers'

const rules = {
  short: 'afn:ot:',
  long: { all: 'a', 'print-file-name': 'f', bytes: 'n', radix: 't' },
  redundant: 'a',
  usage: '[-fo] [-t o|d|x] [-n LEN] [FILE]...',
}
const radixes: { readonly [letter: string]: number } = { o: 8, d: 10, x: 16 }

export function* strings(process: Process): Task<number> {
  const args = process.args
    .slice(1)
    .map((word) => (/^-\d+$/.test(word) ? `-n${word.slice(1)}` : word))
  const options = yield* parseProgramFlags(process, rules, args)
  if (typeof options === 'number') return options
  const lengthMin = parseSizeOption(options.value('n') ?? '4')
  if (!lengthMin)
    return yield* reportInvalidNumber(process, options.value('n') as string, 'string length')
  const radix = radixes[options.value('t') ?? (options.has('o') ? 'o' : '')]
  let code = 0
  for (const name of options.operands.length > 0 ? options.operands : ['-']) {
    const input = yield* openInput(process, name)
    if (!input) {
      code = 1
      continue
    }
    const namePrefix = options.has('f') ? `${name === '-' ? '{standard input}' : name}: ` : ''
    let run = ''
    let at = 0
    const flush = function* (): Task<void> {
      if (run.length >= lengthMin) {
        const offset = radix ? `${(at - run.length).toString(radix).padStart(7)} ` : ''
        yield* process.write(`${namePrefix}${offset}${run}\n`)
      }
      run = ''
    }
    for (let chunk = yield* input.read(); chunk !== ''; chunk = yield* input.read()) {
      for (const [piece] of chunk.matchAll(/[\t\x20-\x7e]+|[^\t\x20-\x7e]+/g)) {
        if (/^[\t\x20-\x7e]/.test(piece)) run += piece
        else yield* flush()
        at += piece.length
      }
    }
    yield* flush()
  }
  return code
}
