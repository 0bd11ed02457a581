// The `tail` command of GNU coreutils and busybox.
import { type Task, wait } from '../../../../sim/task'
import { seconds } from '../../../../sim/time'
import type { Bytes } from '../../../../std/bytes'
import type { Options } from '../../getopt'
import { keepRunning, type Process } from '../../process'
import type { Input } from '../../streams'
import { parseProgramFlags } from './flags'
import { FollowedFile } from './followed-file'
import { cannotOpen, LineReader, openInput } from './inputs'
import { withMemoryTracker } from './memory'
import { parseSizeOption, reportInvalidNumber } from './numbers'

const rules = {
  short: 'n:c:fFqvs:',
  gnu: {
    short: 'z',
    long: {
      lines: 'n',
      bytes: 'c',
      follow: '::',
      quiet: 'q',
      silent: 'q',
      verbose: 'v',
      'sleep-interval': 's',
      retry: '',
      pid: ':',
      'zero-terminated': 'z',
    },
  },
  ignored: 'retry pid',
  usage: '[OPTIONS] [FILE]...',
}

interface TailRange {
  readonly unit: 'n' | 'c'
  readonly count: number
  /**
   * True for a count such as `+5`, which starts at that line or byte and does not count from the
   * end.
   */
  readonly isFromStart: boolean
  readonly delimiter: string
}

export const tail = withMemoryTracker(function* tail(process, memory) {
  const options = yield* parseProgramFlags(
    process,
    rules,
    rewriteLegacyCount(process.args.slice(1)),
  )
  if (typeof options === 'number') return options
  const unit = options.last('n', 'c') === 'c' ? 'c' : 'n'
  const text = options.value(unit) ?? '10'
  const count = parseSizeOption(text.replace(/^[-+]/, ''))
  if (count === undefined) {
    return yield* reportInvalidNumber(
      process,
      text,
      `number of ${unit === 'c' ? 'bytes' : 'lines'}`,
    )
  }
  const delimiter = options.has('z') ? '\0' : '\n'
  const range: TailRange = { unit, count, isFromStart: text.startsWith('+'), delimiter }
  const followsName = options.has('F') || options.value('follow') === 'name'
  const isFollowing = followsName || options.has('f') || options.has('follow')
  const names = options.operands.length > 0 ? options.operands : ['-']
  const headers = new FileHeaders(options, names.length)
  const followed: FollowedFile[] = []
  let code = 0
  for (const name of names) {
    const input = yield* openInput(process, name, cannotOpen)
    if (!input) code = 1
    else {
      yield* process.print(headers.before(name))
      yield* memory.charge(yield* printTail(process, input, range))
    }
    if (name !== '-' && (input || followsName))
      followed.push(new FollowedFile(process, name, followsName))
  }
  const isGnu = process.style === 'gnu'
  if (followed.length === 0 && code && (isFollowing || !isGnu)) {
    yield* process.reportError(isGnu ? 'no files remaining' : 'no files')
  }
  if (!isFollowing || followed.length === 0) return code
  // Files that never grow need no polling. `tail -f /dev/null` is a common way to keep a container
  // running.
  if (followed.every((file) => file.isIdle)) return keepRunning
  const sleepSeconds = Number(options.value('s') ?? 1)
  if (!(sleepSeconds >= 0))
    return yield* reportInvalidNumber(process, options.value('s') as string, 'number of seconds')
  const interval = Math.min(Math.max(seconds(sleepSeconds), intervalMin), intervalMax)
  for (;;) {
    yield* wait(process.computer.sleep(interval))
    for (const file of followed) {
      const { notice, bytes } = file.poll()
      if (notice) yield* process.reportError(notice)
      if (bytes !== '') yield* process.write(headers.before(file.name) + bytes)
    }
  }
})

const intervalMin = seconds(0.01)
const intervalMax = seconds(86_400)

/** Rewrites a leading legacy count, such as `-5`, `+5` or `-5f`, to regular options. */
function rewriteLegacyCount(args: readonly string[]): readonly string[] {
  const [, sign, count, unit, follow] = /^([-+])(\d+)([cln]?)(f?)$/.exec(args[0] ?? '') ?? []
  if (!count) return args
  const value = `-${unit === 'c' ? 'c' : 'n'}${sign === '+' ? '+' : ''}${count}`
  return [value, ...(follow ? ['-f'] : []), ...args.slice(1)]
}

/**
 * Produces the `==> name <==` header that tail prints whenever its output switches to another file.
 */
class FileHeaders {
  readonly #isEnabled: boolean
  #last: string | undefined

  constructor(options: Options, files: number) {
    this.#isEnabled = options.has('v') || (files > 1 && !options.has('q'))
  }

  before(name: string): string {
    if (!this.#isEnabled || name === this.#last) return ''
    const gap = this.#last === undefined ? '' : '\n'
    this.#last = name
    return `${gap}==> ${name === '-' ? 'standard input' : name} <==\n`
  }
}

/** Prints the selected part of an input. Returns the number of bytes that it had to buffer. */
function* printTail(process: Process, input: Input, range: TailRange): Task<number> {
  const { unit, count, isFromStart, delimiter } = range
  if (unit === 'c') {
    let buffer = ''
    let toSkip = isFromStart ? Math.max(0, count - 1) : 0
    for (let chunk = yield* input.read(); chunk !== ''; chunk = yield* input.read()) {
      const skippedNow = Math.min(toSkip, chunk.length)
      toSkip -= skippedNow
      if (isFromStart) yield* process.write(chunk.slice(skippedNow))
      else buffer = lastOf(buffer + chunk, count)
    }
    yield* process.write(buffer)
    return buffer.length
  }
  const lines = new LineReader(process, input, delimiter)
  let buffered: Bytes[] = []
  let number = 0
  for (let line = yield* lines.next(); line !== undefined; line = yield* lines.next()) {
    const fullLine = line + (lines.isTerminated ? delimiter : '')
    if (isFromStart) {
      if (++number >= count) yield* process.write(fullLine)
      continue
    }
    buffered.push(fullLine)
    if (buffered.length > count * 2 + 100) buffered = buffered.slice(-count)
  }
  const end = count === 0 ? '' : buffered.slice(-count).join('')
  yield* process.write(end)
  return end.length
}

const lastOf = (bytes: Bytes, count: number) => (count === 0 ? '' : bytes.slice(-count))
