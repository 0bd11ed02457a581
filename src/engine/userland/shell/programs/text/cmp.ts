// The `cmp` command of GNU diffutils and busybox.
import { type Task, wait } from '../../../../sim/task'
import type { Bytes } from '../../../../std/bytes'
import { reportUsageError } from '../../options'
import type { Process } from '../../process'
import type { Input } from '../../streams'
import { parseProgramFlags } from './flags'
import { openInput } from './inputs'
import { parseSizeOption, reportInvalidNumber } from './numbers'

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
  const options = yield* parseProgramFlags(process, rules)
  if (typeof options === 'number') return options
  const [first, second = '-', ...skips] = options.operands
  const isGnu = process.style === 'gnu'
  if (first === undefined)
    return yield* reportUsageError(process, rules, "missing operand after 'cmp'")
  const left = yield* openInput(process, first)
  if (!left) return 2
  const right = yield* openInput(process, second)
  if (!right) return 2
  const limit = parseSizeOption(options.value('n') ?? String(Number.MAX_SAFE_INTEGER))
  if (limit === undefined) {
    return yield* reportInvalidNumber(process, options.value('n') as string, '--bytes value')
  }
  const [skipLeft = '0', skipRight = skipLeft] = (options.value('i') ?? '').split(':')
  const streams = [
    new ByteReader(left, parseSizeOption(skips[0] ?? skipLeft) ?? 0),
    new ByteReader(right, parseSizeOption(skips[1] ?? skipRight) ?? 0),
  ] as const
  let line = 1
  let code = 0
  for (let at = 1; at <= limit; at++) {
    const leftByte = yield* streams[0].next()
    const rightByte = yield* streams[1].next()
    if (leftByte === '' && rightByte === '') return code
    if (leftByte === '' || rightByte === '') {
      const where = options.has('l') ? '' : at - 1 === 0 ? '' : `, in line ${line}`
      const after = at === 1 ? ' which is empty' : ` after byte ${at - 1}${where}`
      const shorterFile = leftByte === '' ? first : second
      if (!options.has('s'))
        yield* process.reportError(`EOF on ${shorterFile}${isGnu ? after : ''}`)
      return 1
    }
    if (leftByte !== rightByte) {
      code = 1
      if (options.has('s')) return code
      const octals = [octal(leftByte), octal(rightByte)]
      if (!options.has('l')) {
        const bytes = ` is ${octals[0]} ${leftByte} ${octals[1]} ${rightByte}`
        const tail = options.has('b') ? bytes : ''
        yield* process.print(`${first} ${second} differ: char ${at}, line ${line}${tail}\n`)
        return code
      }
      yield* process.print(`${at} ${octals.join(' ')}\n`)
    }
    if (leftByte === '\n') line++
    const pause = process.busy()
    if (pause) yield* wait(pause)
  }
  return code
}

const octal = (byte: string) => byte.charCodeAt(0).toString(8).padStart(3)

/**
 * Reads an input one byte at a time, after skipping `skip` bytes. `next` returns `''` at the end.
 */
class ByteReader {
  readonly #input: Input
  #chunk: Bytes = ''
  #at: number

  constructor(input: Input, skip: number) {
    this.#input = input
    this.#at = skip
  }

  *next(): Task<string> {
    while (this.#at >= this.#chunk.length) {
      this.#at -= this.#chunk.length
      this.#chunk = yield* this.#input.read()
      if (this.#chunk === '') return ''
    }
    return this.#chunk[this.#at++] as string
  }
}
