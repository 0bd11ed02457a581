// The `cmp` command of GNU diffutils and busybox.
import { type Task, wait } from '../../../../sim/task'
import type { Bytes } from '../../../files/bytes'
import { reportUsageError } from '../../options'
import type { Process } from '../../process'
import type { Input } from '../../streams'
import { readFlags } from './flags'
import { notNumber, sizeOf } from './numbers'
import { openInput } from './sources'

const rules = {
  short: 'lsn:',
  gnu: {
    short: 'bi:',
    long: {
      verbose: 'l',
      quiet: 's',
      silent: 's',
      bytes: 'n',
      'print-bytes': 'b',
      'ignore-initial': 'i',
    },
  },
  usage: '[-ls] [-n NUM] FILE1 [FILE2 [SKIP1 [SKIP2]]]',
  usageExitCodes: { gnu: 2 },
}

export function* cmp(process: Process): Task<number> {
  const options = yield* readFlags(process, rules)
  if (typeof options === 'number') return options
  const [first, second = '-', ...skips] = options.operands
  const isGnu = process.style === 'gnu'
  if (first === undefined)
    return yield* reportUsageError(process, rules, "missing operand after 'cmp'")
  const left = yield* openInput(process, first)
  if (!left) return 2
  const right = yield* openInput(process, second)
  if (!right) return 2
  const limit = sizeOf(options.value('n') ?? String(Number.MAX_SAFE_INTEGER))
  if (limit === undefined) {
    return yield* notNumber(process, options.value('n') as string, '--bytes value')
  }
  const [skipLeft = '0', skipRight = skipLeft] = (options.value('i') ?? '').split(':')
  const streams = [
    new ByteReader(left, sizeOf(skips[0] ?? skipLeft) ?? 0),
    new ByteReader(right, sizeOf(skips[1] ?? skipRight) ?? 0),
  ] as const
  let line = 1
  let code = 0
  for (let at = 1; at <= limit; at++) {
    const one = yield* streams[0].next()
    const other = yield* streams[1].next()
    if (one === '' && other === '') return code
    if (one === '' || other === '') {
      const where = options.has('l') ? '' : at - 1 === 0 ? '' : `, in line ${line}`
      const after = at === 1 ? ' which is empty' : ` after byte ${at - 1}${where}`
      const short = one === '' ? first : second
      if (!options.has('s')) yield* process.reportError(`EOF on ${short}${isGnu ? after : ''}`)
      return 1
    }
    if (one !== other) {
      code = 1
      if (options.has('s')) return code
      const shown = [octal(one), octal(other)]
      if (!options.has('l')) {
        const bytes = ` is ${shown[0]} ${one} ${shown[1]} ${other}`
        const tail = options.has('b') ? bytes : ''
        yield* process.print(`${first} ${second} differ: char ${at}, line ${line}${tail}\n`)
        return code
      }
      yield* process.print(`${at} ${shown.join(' ')}\n`)
    }
    if (one === '\n') line++
    const rest = process.busy()
    if (rest) yield* wait(rest)
  }
  return code
}

const octal = (byte: string) => byte.charCodeAt(0).toString(8).padStart(3)

/**
 * Reads an input one byte at a time, after skipping `skip` bytes. `next` returns `''` at the end.
 */
class ByteReader {
  readonly #input: Input
  #part: Bytes = ''
  #at: number

  constructor(input: Input, skip: number) {
    this.#input = input
    this.#at = skip
  }

  *next(): Task<string> {
    while (this.#at >= this.#part.length) {
      this.#at -= this.#part.length
      this.#part = yield* this.#input.read()
      if (this.#part === '') return ''
    }
    return this.#part[this.#at++] as string
  }
}
