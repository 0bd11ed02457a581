// The `xargs` command of GNU findutils and busybox.
import type { Task } from '../../../../../sim/task'
import { firstOf, wait } from '../../../../../sim/task'
import { startChild } from '../../../child'
import type { Options } from '../../../getopt'
import { reportUsageError } from '../../../options'
import type { Process } from '../../../process'
import type { UnixProcess } from '../../../running-process'
import { noInput } from '../../../streams'
import { type ProgramFlags, parseProgramFlags } from '../flags'
import { cannotOpen, openInput } from '../inputs'
import { parseSizeOption } from '../numbers'
import { UnmatchedQuote, XargsItemReader } from './xargs-items'

const flags: ProgramFlags = {
  short: '+a:e::i::n:prs:tx0E:I:P:',
  long: { 'no-run-if-empty': 'r' },
  gnu: {
    short: 'd:L:l::',
    long: {
      null: '0',
      'arg-file': 'a',
      delimiter: 'd',
      'max-args': 'n',
      'max-lines': 'L',
      'max-procs': 'P',
      'max-chars': 's',
      replace: 'i',
      verbose: 't',
      exit: 'x',
    },
  },
  ignored: 'l',
  redundant: 'x',
  usage: '[OPTIONS] [PROG ARGS]',
}

/** The maximum length of a command line that xargs builds. */
const charactersMax = 131_072

export function* xargs(process: Process): Task<number> {
  const options = yield* parseProgramFlags(process, flags)
  if (typeof options === 'number') return options
  const limits = yield* parseLimits(process, options)
  if (typeof limits === 'number') return limits
  const name = options.value('a') ?? '-'
  const input = yield* openInput(process, name, cannotOpen)
  if (!input) return 1
  const isByLine = options.has('I') || options.has('i')
  const delimiter = options.has('0') || options.value('d') === '' ? '\0' : options.value('d')
  const words = new XargsItemReader(process, input, {
    mark: delimiter?.replace(
      /^\\([nt0])$/,
      (_, letter: string) => ({ n: '\n', t: '\t' })[letter] ?? '\0',
    ),
    isByLine,
    end: options.value('E') ?? (options.value('e') || undefined),
  })
  const placeholder = options.value('I') ?? (options.value('i') || '{}')
  const command = options.operands.length > 0 ? options.operands : ['echo']
  const runner = new CommandRunner(process, limits.processes, options.has('t') || options.has('p'))
  try {
    let isFirst = true
    while (runner.shouldContinue) {
      const taken = yield* takeItems(words, isByLine ? { ...limits, words: 1 } : limits, command)
      const isEmpty = taken.length === 0
      // With empty input the command still runs once, unless `-r` or `-I` is set.
      if (isEmpty && (!isFirst || options.has('r') || isByLine)) break
      const commandLine = isByLine
        ? command.map((word) => word.replaceAll(placeholder, () => taken[0] as string))
        : [...command, ...taken]
      yield* runner.run(commandLine)
      if (isEmpty) break
      isFirst = false
    }
  } catch (error) {
    if (!(error instanceof UnmatchedQuote)) throw error
    const hint = '; by default quotes are special to xargs unless you use the -0 option'
    const isGnu = process.style === 'gnu'
    yield* process.reportError(`unmatched ${error.message} quote${isGnu ? hint : ''}`)
    yield* runner.waitForAll()
    return 1
  }
  return yield* runner.waitForAll()
}

interface Limits {
  readonly words: number
  readonly lines: number
  readonly characters: number
  readonly processes: number
}

/** Parses `-n`, `-L`, `-s` and `-P`. Returns an exit code instead after printing an error. */
function* parseLimits(process: Process, options: Options): Task<Limits | number> {
  const found: { [name: string]: number } = {}
  for (const name of ['n', 'L', 's', 'P']) {
    const text = options.value(name)
    if (text === undefined) continue
    const number = parseSizeOption(text)
    if (number === undefined || (number === 0 && name !== 'P')) {
      const isGnu = process.style === 'gnu'
      const tooSmall = isGnu
        ? `value 0 for -${name} option should be >= 1`
        : 'number 0 is not in 1..2147483647 range'
      const invalid = isGnu
        ? `invalid number "${text}" for -${name} option`
        : `invalid number '${text}'`
      const message = number === 0 ? tooSmall : invalid
      if (isGnu) return yield* reportUsageError(process, flags, message)
      yield* process.reportError(message)
      return 1
    }
    found[name] = number
  }
  return {
    words: found.n ?? Number.POSITIVE_INFINITY,
    lines: found.L ?? Number.POSITIVE_INFINITY,
    characters: Math.min(found.s ?? charactersMax, charactersMax),
    processes: found.P === 0 ? Number.POSITIVE_INFINITY : (found.P ?? 1),
  }
}

/** Reads as many items as the limits allow for the next command. */
function* takeItems(
  words: XargsItemReader,
  limits: Limits,
  command: readonly string[],
): Task<string[]> {
  const taken: string[] = []
  let charactersLeft = limits.characters - command.join(' ').length - 1
  let lines = 0
  while (taken.length < limits.words && lines < limits.lines) {
    const word = yield* words.peek()
    if (!word || (word.text.length + 1 > charactersLeft && taken.length > 0)) break
    words.advance()
    taken.push(word.text)
    charactersLeft -= word.text.length + 1
    if (word.isLast) lines++
  }
  return taken
}

/** Runs xargs' commands, up to `-P` at a time, and determines xargs' exit code. */
class CommandRunner {
  readonly #process: Process
  readonly #processesMax: number
  readonly #isVerbose: boolean
  #running: { readonly child: UnixProcess; readonly name: string }[] = []
  #code = 0
  shouldContinue = true

  constructor(process: Process, processesMax: number, isVerbose: boolean) {
    this.#process = process
    this.#processesMax = processesMax
    this.#isVerbose = isVerbose
  }

  *run(command: readonly string[]): Task<void> {
    if (this.#isVerbose) yield* this.#process.errors.write(`${command.join(' ')}\n`)
    const child = startChild(this.#process, command, { input: noInput })
    const name = command[0] as string
    if (!('exited' in child)) {
      yield* this.#process.reportError(`${name}: ${child.why}`)
      this.#code = child.code
      this.shouldContinue = false
      return
    }
    this.#running.push({ child, name })
    while (this.#running.length >= this.#processesMax) yield* this.#waitForAny()
  }

  *waitForAll(): Task<number> {
    while (this.#running.length > 0) yield* this.#waitForAny()
    return this.#code
  }

  *#waitForAny(): Task<void> {
    yield* wait(firstOf(...this.#running.map(({ child }) => child.exited)))
    const ended = this.#running.filter(({ child }) => child.exited.done)
    this.#running = this.#running.filter(({ child }) => !child.exited.done)
    for (const { child, name } of ended) yield* this.#recordExit(child.exited.value as number, name)
  }

  *#recordExit(code: number, name: string): Task<void> {
    const isGnu = this.#process.style === 'gnu'
    if (code === 255) {
      yield* this.#process.reportError(`${name}: exited with status 255; aborting`)
    } else if (code > 128) {
      const signal = `terminated by signal ${code - 128}`
      yield* this.#process.reportError(isGnu ? `${name}: ${signal}` : `'${name}' ${signal}`)
    }
    if (code === 0 || !this.shouldContinue) return
    this.#code = code === 255 ? 124 : code > 128 ? 125 : 123
    if (code > 128) this.shouldContinue = false
  }
}
