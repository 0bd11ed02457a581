// The `tail` command of GNU coreutils and busybox.
import { type Task, wait } from '../../../../sim/task'
import { seconds } from '../../../../sim/time'
import type { Bytes } from '../../../files/bytes'
import type { Options } from '../../getopt'
import { keepRunning, type Process } from '../../process'
import type { Input } from '../../streams'
import { parseProgramFlags } from './flags'
import { FollowedFile } from './followed-file'
import { withMemoryTracker } from './memory'
import { parseSizeOption, reportInvalidNumber } from './numbers'
import { cannotOpen, Lines, openInput } from './sources'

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
  usage: '[OPTIONS] [FILE]...',
}

interface Part {
  readonly unit: 'n' | 'c'
  readonly count: number
  /**
   * True for a count such as `+5`, which starts at that line or byte and does not count from the
   * end.
   */
  readonly isFrom: boolean
  readonly mark: string
}

export const tail = withMemoryTracker(function* tail(process, memory) {
  const options = yield* parseProgramFlags(process, rules, oldCount(process.args.slice(1)))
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
  const mark = options.has('z') ? '\0' : '\n'
  const part: Part = { unit, count, isFrom: text.startsWith('+'), mark }
  const isNamed = options.has('F') || options.value('follow') === 'name'
  const isFollowing = isNamed || options.has('f') || options.has('follow')
  const names = options.operands.length > 0 ? options.operands : ['-']
  const titles = new Titles(options, names.length)
  const followed: FollowedFile[] = []
  let code = 0
  for (const name of names) {
    const input = yield* openInput(process, name, cannotOpen)
    if (!input) code = 1
    else {
      yield* process.print(titles.before(name))
      yield* memory.charge(yield* printEnd(process, input, part))
    }
    if (name !== '-' && (input || isNamed)) followed.push(new FollowedFile(process, name, isNamed))
  }
  const isGnu = process.style === 'gnu'
  if (followed.length === 0 && code && (isFollowing || !isGnu)) {
    yield* process.reportError(isGnu ? 'no files remaining' : 'no files')
  }
  if (!isFollowing || followed.length === 0) return code
  // Files that never grow need no polling. `tail -f /dev/null` is a common way to keep a container
  // running.
  if (followed.every((file) => file.isIdle)) return keepRunning
  const pause = Number(options.value('s') ?? 1)
  if (!(pause >= 0))
    return yield* reportInvalidNumber(process, options.value('s') as string, 'number of seconds')
  const interval = Math.min(Math.max(seconds(pause), intervalMin), intervalMax)
  for (;;) {
    yield* wait(process.computer.sleep(interval))
    for (const file of followed) {
      const { notice, bytes } = file.poll()
      if (notice) yield* process.reportError(notice)
      if (bytes !== '') yield* process.write(titles.before(file.name) + bytes)
    }
  }
})

const intervalMin = seconds(0.01)
const intervalMax = seconds(86_400)

/** Rewrites a leading legacy count, such as `-5`, `+5` or `-5f`, to regular options. */
function oldCount(args: readonly string[]): readonly string[] {
  const [, sign, count, unit, follow] = /^([-+])(\d+)([cln]?)(f?)$/.exec(args[0] ?? '') ?? []
  if (!count) return args
  const value = `-${unit === 'c' ? 'c' : 'n'}${sign === '+' ? '+' : ''}${count}`
  return [value, ...(follow ? ['-f'] : []), ...args.slice(1)]
}

/**
 * Produces the `==> name <==` header that tail prints whenever its output switches to another file.
 */
class Titles {
  readonly #isShown: boolean
  #last: string | undefined

  constructor(options: Options, files: number) {
    this.#isShown = options.has('v') || (files > 1 && !options.has('q'))
  }

  before(name: string): string {
    if (!this.#isShown || name === this.#last) return ''
    const gap = this.#last === undefined ? '' : '\n'
    this.#last = name
    return `${gap}==> ${name === '-' ? 'standard input' : name} <==\n`
  }
}

/** Prints the selected part of an input. Returns the number of bytes that it had to buffer. */
function* printEnd(process: Process, input: Input, part: Part): Task<number> {
  const { unit, count, isFrom, mark } = part
  if (unit === 'c') {
    let rest = ''
    let skipped = isFrom ? Math.max(0, count - 1) : 0
    for (let more = yield* input.read(); more !== ''; more = yield* input.read()) {
      const passed = Math.min(skipped, more.length)
      skipped -= passed
      if (isFrom) yield* process.write(more.slice(passed))
      else rest = lastOf(rest + more, count)
    }
    yield* process.write(rest)
    return rest.length
  }
  const lines = new Lines(process, input, mark)
  let kept: Bytes[] = []
  let number = 0
  for (let line = yield* lines.next(); line !== undefined; line = yield* lines.next()) {
    const whole = line + (lines.isWhole ? mark : '')
    if (isFrom) {
      if (++number >= count) yield* process.write(whole)
      continue
    }
    kept.push(whole)
    if (kept.length > count * 2 + 100) kept = kept.slice(-count)
  }
  const end = count === 0 ? '' : kept.slice(-count).join('')
  yield* process.write(end)
  return end.length
}

const lastOf = (bytes: Bytes, count: number) => (count === 0 ? '' : bytes.slice(-count))
