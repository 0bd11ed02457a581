import { type Task, wait } from '../../../../../sim/task'
import { type Bytes, bytesOf, textOf } from '../../../../../std/bytes'
import type { Expression } from '../../../../../std/regex/expression'
import type { Process } from '../../../process'
import { LineReader, openQuietly } from '../inputs'
import type { MemoryTracker } from '../memory'
import type { SedAddress, SedCommand, Substitution } from './command'
import type { SedInput } from './input'
import { formatEscapedLine, type SedOutput, type SedOutputFiles } from './output'
import { substitute } from './substitute'

export interface SedSettings {
  readonly isQuiet: boolean
  readonly delimiter: string
  readonly lineWidth: number
}

/**
 * Where execution continues: at a command index, in a new cycle with the next line (`cycle`), in a
 * new cycle with the current pattern space (`restart`), or nowhere (`end`).
 */
type Next = number | 'cycle' | 'restart' | 'end'

/**
 * Runs a sed script on input lines, like `execute.c` in GNU sed. The pattern space, hold space,
 * open ranges and line number carry over from one file to the next.
 */
export class SedInterpreter {
  readonly #process: Process
  readonly #commands: readonly SedCommand[]
  readonly #settings: SedSettings
  readonly #files: SedOutputFiles
  readonly #memory: MemoryTracker
  /**
   * The line number at which each command's address range ends, by command index. 0 if the range is
   * not open.
   */
  readonly #rangeEnds: number[]
  readonly #readFiles = new Map<string, LineReader | undefined>()
  #input!: SedInput
  #output!: SedOutput
  #patternSpace: Bytes = ''
  #holdSpace: Bytes = ''
  #chargedBytes = 0
  #lineNumber = 0
  #hasReplaced = false
  #lastExpression: Expression | undefined
  /**
   * Output of `a`, `r` and `R`, which is written at the end of the cycle or when the next line is
   * read.
   */
  #appendQueue: (() => Task<void>)[] = []
  /** sed's exit code. Undefined until the script runs `q` or `Q`. */
  exitCode: number | undefined

  constructor(
    process: Process,
    commands: readonly SedCommand[],
    {
      settings,
      files,
      memory,
    }: { settings: SedSettings; files: SedOutputFiles; memory: MemoryTracker },
  ) {
    this.#process = process
    this.#commands = commands
    this.#settings = settings
    this.#files = files
    this.#memory = memory
    this.#rangeEnds = commands.map(() => 0)
  }

  *edit(input: SedInput, output: SedOutput): Task<void> {
    this.#input = input
    this.#output = output
    let next: Next = 'cycle'
    while (this.exitCode === undefined) {
      if (next !== 'restart') {
        const line = yield* input.next()
        if (line === undefined) return
        this.#patternSpace = line
        this.#lineNumber++
        this.#hasReplaced = false
      }
      next = 0
      while (typeof next === 'number' && next < this.#commands.length) {
        const pause = this.#process.busy(
          stepsPerCommand + (this.#patternSpace.length >> bytesPerStepLog2),
        )
        if (pause) yield* wait(pause)
        next = yield* this.#step(next)
      }
      const shouldPrint = typeof next === 'number' && !this.#settings.isQuiet
      if (shouldPrint) yield* output.line(this.#patternSpace, input.isTerminated)
      yield* this.#flush()
      if (next === 'end') return
    }
  }

  *#flush(): Task<void> {
    for (const write of this.#appendQueue.splice(0)) yield* write()
    const size = this.#patternSpace.length + this.#holdSpace.length
    if (size !== this.#chargedBytes) yield* this.#memory.charge(size - this.#chargedBytes)
    this.#chargedBytes = size
  }

  *#step(index: number): Task<Next> {
    const command = this.#commands[index] as SedCommand
    const isSelected = (yield* this.#matchesAddresses(index, command)) !== command.isNegated
    if (!isSelected) return command.name === '{' ? command.target : index + 1
    switch (command.name) {
      case 'b':
        return command.target
      case 't':
      case 'T': {
        const hasReplaced = this.#hasReplaced
        this.#hasReplaced = false
        return hasReplaced === (command.name === 't') ? command.target : index + 1
      }
      case 'd':
        return 'cycle'
      case 'D': {
        const end = this.#patternSpace.indexOf('\n')
        if (end < 0) return 'cycle'
        this.#patternSpace = this.#patternSpace.slice(end + 1)
        return 'restart'
      }
      case 'c': {
        const isDone = !command.second || command.isNegated || this.#rangeEnds[index] === 0
        if (isDone) yield* this.#output.text(bytesOf(command.text))
        return 'cycle'
      }
      case 'q':
      case 'Q':
        this.exitCode = Number(command.text)
        return command.name === 'q' ? this.#commands.length : 'end'
      case 'n':
      case 'N':
        return yield* this.#nextLine(command.name, index)
      default:
        yield* this.#runSimpleCommand(command)
        return index + 1
    }
  }

  *#nextLine(name: 'n' | 'N', at: number): Task<Next> {
    const isLast = yield* this.#input.isLast()
    // At the end of the input, `n` and `N` end the script, and the pattern space is printed as
    // usual.
    if (isLast) return this.#commands.length
    if (name === 'n' && !this.#settings.isQuiet) yield* this.#output.line(this.#patternSpace)
    yield* this.#flush()
    const line = (yield* this.#input.next()) as Bytes
    this.#patternSpace = name === 'n' ? line : `${this.#patternSpace}\n${line}`
    this.#lineNumber++
    if (name === 'n' || this.#process.style === 'gnu') this.#hasReplaced = false
    return at + 1
  }

  *#runSimpleCommand(command: SedCommand): Task<void> {
    const { name, text } = command
    const output = this.#output
    switch (name) {
      case '=':
        return yield* output.text(`${this.#lineNumber}\n`)
      case 'a':
        this.#appendQueue.push(() => output.text(bytesOf(text)))
        return
      case 'i':
        return yield* output.text(bytesOf(text))
      case 'F':
        return yield* output.text(bytesOf(`${this.#input.name}\n`))
      case 'g':
        this.#patternSpace = this.#holdSpace
        return
      case 'G':
        this.#patternSpace += `\n${this.#holdSpace}`
        return yield* this.#enforceSpaceLimit()
      case 'h':
        this.#holdSpace = this.#patternSpace
        return
      case 'H':
        this.#holdSpace += `\n${this.#patternSpace}`
        return yield* this.#enforceSpaceLimit()
      case 'x':
        ;[this.#patternSpace, this.#holdSpace] = [this.#holdSpace, this.#patternSpace]
        return
      case 'z':
        this.#patternSpace = ''
        return
      case 'l': {
        const width = text === '' ? this.#settings.lineWidth : Number(text)
        return yield* output.text(formatEscapedLine(this.#patternSpace, width))
      }
      case 'p':
        return yield* output.line(this.#patternSpace)
      case 'P':
        return yield* output.line(this.#firstLine())
      case 'r':
      case 'R':
        this.#appendQueue.push(() => this.#appendFile(name, text))
        return
      case 's':
        return yield* this.#substitute(command.substitution as Substitution)
      case 'w':
        return yield* this.#files.find(text)?.line(this.#patternSpace) ?? noop()
      case 'W':
        return yield* this.#files.find(text)?.line(this.#firstLine()) ?? noop()
      case 'y':
        this.#patternSpace = bytesOf(
          [...textOf(this.#patternSpace)].map((item) => command.map?.get(item) ?? item).join(''),
        )
    }
  }

  #firstLine(): Bytes {
    const end = this.#patternSpace.indexOf('\n')
    return end < 0 ? this.#patternSpace : this.#patternSpace.slice(0, end)
  }

  /**
   * Charges memory whenever the pattern and hold spaces double in size, and clears both at
   * `spaceMax`.
   */
  *#enforceSpaceLimit(): Task<void> {
    const size = this.#patternSpace.length + this.#holdSpace.length
    if (size < this.#chargedBytes * 2 || size < spaceMin) return
    yield* this.#memory.charge(size - this.#chargedBytes)
    this.#chargedBytes = size
    if (size < spaceMax) return
    yield* this.#process.reportError('memory exhausted')
    this.#patternSpace = ''
    this.#holdSpace = ''
  }

  *#substitute(substitution: Substitution): Task<void> {
    const expression = substitution.expression ?? this.#lastExpression
    if (!expression) return
    this.#lastExpression = expression
    const changed = substitute(this.#patternSpace, substitution, expression)
    if (changed === undefined) return
    this.#patternSpace = changed
    this.#hasReplaced = true
    if (substitution.isPrinted) yield* this.#output.line(changed)
    if (substitution.file) yield* this.#files.find(substitution.file)?.line(changed) ?? noop()
  }

  /**
   * Writes a whole file (`r`) or its next line (`R`) to the output. A missing file counts as empty.
   */
  *#appendFile(name: 'r' | 'R', path: string): Task<void> {
    const existing = this.#readFiles.get(path)
    const opened = existing ?? openQuietly(this.#process, path === '/dev/stdin' ? '-' : path)
    if (typeof opened === 'string') return
    if (name === 'r' && this.#process.style === 'gnu' && !(opened instanceof LineReader)) {
      for (let chunk = yield* opened.read(); chunk !== ''; chunk = yield* opened.read()) {
        yield* this.#output.text(chunk)
      }
      return
    }
    const lines = opened instanceof LineReader ? opened : new LineReader(this.#process, opened)
    if (name === 'R') this.#readFiles.set(path, lines)
    for (let line = yield* lines.next(); line !== undefined; line = yield* lines.next()) {
      yield* this.#output.line(line)
      if (name === 'R') return
    }
  }

  *#matchesAddresses(index: number, { first, second }: SedCommand): Task<boolean> {
    if (!first) return true
    if (!second) return yield* this.#matchesAddress(first)
    const end = this.#rangeEnds[index] as number
    if (end > 0) {
      const isOver =
        second.is === 'match' || second.is === 'last'
          ? yield* this.#matchesAddress(second)
          : this.#lineNumber >= end
      if (isOver) this.#rangeEnds[index] = 0
      // `n` or `N` can skip past the range's last line. The current line is then outside the range.
      return !(second.is === 'line' && this.#lineNumber > end)
    }
    const isFromStart = first.is === 'line' && first.line === 0 && this.#lineNumber === 1
    if (!isFromStart && !(yield* this.#matchesAddress(first))) return false
    const until = rangeEnd(second, this.#lineNumber)
    if (isFromStart && (yield* this.#matchesAddress(second))) return true
    this.#rangeEnds[index] = until > this.#lineNumber ? until : 0
    return true
  }

  *#matchesAddress(address: SedAddress): Task<boolean> {
    switch (address.is) {
      case 'line':
        return this.#lineNumber === address.line
      case 'last':
        return yield* this.#input.isLast()
      case 'step': {
        const { first, step } = address
        if (step === 0) return this.#lineNumber === first
        return this.#lineNumber >= first && (this.#lineNumber - first) % step === 0
      }
      case 'match': {
        const expression = address.expression ?? this.#lastExpression
        this.#lastExpression = expression
        return expression?.test(this.#patternSpace) ?? false
      }
      default:
        return false
    }
  }
}

const stepsPerCommand = 4
/** The base-2 logarithm of the number of pattern space bytes that sed scans per CPU step. */
const bytesPerStepLog2 = 3
const spaceMin = 1 << 16
const spaceMax = 1 << 28

function* noop(): Task<void> {}

/**
 * Returns the last line of a range that starts at line `start`. Infinity if the second address is a
 * regex or `$`.
 */
function rangeEnd(second: SedAddress, start: number): number {
  if (second.is === 'line') return second.line
  if (second.is === 'lines after') return start + second.lines
  if (second.is === 'step')
    return second.step > 0 ? (Math.floor(start / second.step) + 1) * second.step : 0
  return Number.POSITIVE_INFINITY
}
