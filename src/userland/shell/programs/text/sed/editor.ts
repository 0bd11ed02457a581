import { type Task, wait } from '../../../../../sim/task'
import { type Bytes, bytesOf, textOf } from '../../../../files/bytes'
import type { Expression } from '../../../../regex/expression'
import type { Process } from '../../../process'
import type { Memory } from '../memory'
import { Lines, openQuietly } from '../sources'
import type { Address, Command, Substitution } from './command'
import type { SedInput } from './input'
import { type SedOutput, visibleLine, type WrittenFiles } from './output'
import { substitute } from './substitute'

export interface Setting {
  readonly isQuiet: boolean
  readonly mark: string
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
export class Editor {
  readonly #process: Process
  readonly #commands: readonly Command[]
  readonly #setting: Setting
  readonly #files: WrittenFiles
  readonly #memory: Memory
  /**
   * The line number at which each command's address range ends, by command index. 0 if the range is
   * not open.
   */
  readonly #ranges: number[]
  readonly #readFiles = new Map<string, Lines | undefined>()
  #input!: SedInput
  #output!: SedOutput
  #pattern: Bytes = ''
  #hold: Bytes = ''
  #held = 0
  #number = 0
  #hasReplaced = false
  #last: Expression | undefined
  /**
   * Output of `a`, `r` and `R`, which is written at the end of the cycle or when the next line is
   * read.
   */
  #queue: (() => Task<void>)[] = []
  /** sed's exit code. Undefined until the script runs `q` or `Q`. */
  exitCode: number | undefined

  constructor(
    process: Process,
    commands: readonly Command[],
    { setting, files, memory }: { setting: Setting; files: WrittenFiles; memory: Memory },
  ) {
    this.#process = process
    this.#commands = commands
    this.#setting = setting
    this.#files = files
    this.#memory = memory
    this.#ranges = commands.map(() => 0)
  }

  *edit(input: SedInput, output: SedOutput): Task<void> {
    this.#input = input
    this.#output = output
    let next: Next = 'cycle'
    while (this.exitCode === undefined) {
      if (next !== 'restart') {
        const line = yield* input.next()
        if (line === undefined) return
        this.#pattern = line
        this.#number++
        this.#hasReplaced = false
      }
      next = 0
      while (typeof next === 'number' && next < this.#commands.length) {
        const rest = this.#process.busy(stepsOfCommand + (this.#pattern.length >> bytesOfStep))
        if (rest) yield* wait(rest)
        next = yield* this.#step(next)
      }
      const isShown = typeof next === 'number' && !this.#setting.isQuiet
      if (isShown) yield* output.line(this.#pattern, input.isWhole)
      yield* this.#flush()
      if (next === 'end') return
    }
  }

  *#flush(): Task<void> {
    for (const write of this.#queue.splice(0)) yield* write()
    const size = this.#pattern.length + this.#hold.length
    if (size !== this.#held) yield* this.#memory.hold(size - this.#held)
    this.#held = size
  }

  *#step(at: number): Task<Next> {
    const command = this.#commands[at] as Command
    const isChosen = (yield* this.#isChosen(at, command)) !== command.isNegated
    if (!isChosen) return command.name === '{' ? command.target : at + 1
    switch (command.name) {
      case 'b':
        return command.target
      case 't':
      case 'T': {
        const hasReplaced = this.#hasReplaced
        this.#hasReplaced = false
        return hasReplaced === (command.name === 't') ? command.target : at + 1
      }
      case 'd':
        return 'cycle'
      case 'D': {
        const end = this.#pattern.indexOf('\n')
        if (end < 0) return 'cycle'
        this.#pattern = this.#pattern.slice(end + 1)
        return 'restart'
      }
      case 'c': {
        const isDone = !command.second || command.isNegated || this.#ranges[at] === 0
        if (isDone) yield* this.#output.text(bytesOf(command.text))
        return 'cycle'
      }
      case 'q':
      case 'Q':
        this.exitCode = Number(command.text)
        return command.name === 'q' ? this.#commands.length : 'end'
      case 'n':
      case 'N':
        return yield* this.#nextLine(command.name, at)
      default:
        yield* this.#change(command)
        return at + 1
    }
  }

  *#nextLine(name: 'n' | 'N', at: number): Task<Next> {
    const isLast = yield* this.#input.isLast()
    // At the end of the input, `n` and `N` end the script, and the pattern space is printed as
    // usual.
    if (isLast) return this.#commands.length
    if (name === 'n' && !this.#setting.isQuiet) yield* this.#output.line(this.#pattern)
    yield* this.#flush()
    const line = (yield* this.#input.next()) as Bytes
    this.#pattern = name === 'n' ? line : `${this.#pattern}\n${line}`
    this.#number++
    if (name === 'n' || this.#process.style === 'gnu') this.#hasReplaced = false
    return at + 1
  }

  *#change(command: Command): Task<void> {
    const { name, text } = command
    const output = this.#output
    switch (name) {
      case '=':
        return yield* output.text(`${this.#number}\n`)
      case 'a':
        this.#queue.push(() => output.text(bytesOf(text)))
        return
      case 'i':
        return yield* output.text(bytesOf(text))
      case 'F':
        return yield* output.text(bytesOf(`${this.#input.name}\n`))
      case 'g':
        this.#pattern = this.#hold
        return
      case 'G':
        this.#pattern += `\n${this.#hold}`
        return yield* this.#keepSmall()
      case 'h':
        this.#hold = this.#pattern
        return
      case 'H':
        this.#hold += `\n${this.#pattern}`
        return yield* this.#keepSmall()
      case 'x':
        ;[this.#pattern, this.#hold] = [this.#hold, this.#pattern]
        return
      case 'z':
        this.#pattern = ''
        return
      case 'l': {
        const width = text === '' ? this.#setting.lineWidth : Number(text)
        return yield* output.text(visibleLine(this.#pattern, width))
      }
      case 'p':
        return yield* output.line(this.#pattern)
      case 'P':
        return yield* output.line(this.#firstLine())
      case 'r':
      case 'R':
        this.#queue.push(() => this.#insert(name, text))
        return
      case 's':
        return yield* this.#substitute(command.substitution as Substitution)
      case 'w':
        return yield* this.#files.find(text)?.line(this.#pattern) ?? nothing()
      case 'W':
        return yield* this.#files.find(text)?.line(this.#firstLine()) ?? nothing()
      case 'y':
        this.#pattern = bytesOf(
          [...textOf(this.#pattern)].map((one) => command.map?.get(one) ?? one).join(''),
        )
    }
  }

  #firstLine(): Bytes {
    const end = this.#pattern.indexOf('\n')
    return end < 0 ? this.#pattern : this.#pattern.slice(0, end)
  }

  /**
   * Charges memory whenever the pattern and hold spaces double in size, and clears both at
   * `spaceMax`.
   */
  *#keepSmall(): Task<void> {
    const size = this.#pattern.length + this.#hold.length
    if (size < this.#held * 2 || size < spaceMin) return
    yield* this.#memory.hold(size - this.#held)
    this.#held = size
    if (size < spaceMax) return
    yield* this.#process.reportError('memory exhausted')
    this.#pattern = ''
    this.#hold = ''
  }

  *#substitute(substitution: Substitution): Task<void> {
    const expression = substitution.expression ?? this.#last
    if (!expression) return
    this.#last = expression
    const changed = substitute(this.#pattern, substitution, expression)
    if (changed === undefined) return
    this.#pattern = changed
    this.#hasReplaced = true
    if (substitution.isPrinted) yield* this.#output.line(changed)
    if (substitution.file) yield* this.#files.find(substitution.file)?.line(changed) ?? nothing()
  }

  /**
   * Writes a whole file (`r`) or its next line (`R`) to the output. A missing file counts as empty.
   */
  *#insert(name: 'r' | 'R', path: string): Task<void> {
    const known = this.#readFiles.get(path)
    const opened = known ?? openQuietly(this.#process, path === '/dev/stdin' ? '-' : path)
    if (typeof opened === 'string') return
    if (name === 'r' && this.#process.style === 'gnu' && !(opened instanceof Lines)) {
      for (let part = yield* opened.read(); part !== ''; part = yield* opened.read()) {
        yield* this.#output.text(part)
      }
      return
    }
    const lines = opened instanceof Lines ? opened : new Lines(this.#process, opened)
    if (name === 'R') this.#readFiles.set(path, lines)
    for (let line = yield* lines.next(); line !== undefined; line = yield* lines.next()) {
      yield* this.#output.line(line)
      if (name === 'R') return
    }
  }

  *#isChosen(at: number, { first, second }: Command): Task<boolean> {
    if (!first) return true
    if (!second) return yield* this.#fits(first)
    const end = this.#ranges[at] as number
    if (end > 0) {
      const isOver =
        second.is === 'match' || second.is === 'last'
          ? yield* this.#fits(second)
          : this.#number >= end
      if (isOver) this.#ranges[at] = 0
      // `n` or `N` can skip past the range's last line. The current line is then outside the range.
      return !(second.is === 'line' && this.#number > end)
    }
    const isFromStart = first.is === 'line' && first.line === 0 && this.#number === 1
    if (!isFromStart && !(yield* this.#fits(first))) return false
    const until = endOf(second, this.#number)
    if (isFromStart && (yield* this.#fits(second))) return true
    this.#ranges[at] = until > this.#number ? until : 0
    return true
  }

  *#fits(address: Address): Task<boolean> {
    switch (address.is) {
      case 'line':
        return this.#number === address.line
      case 'last':
        return yield* this.#input.isLast()
      case 'step': {
        const { first, step } = address
        if (step === 0) return this.#number === first
        return this.#number >= first && (this.#number - first) % step === 0
      }
      case 'match': {
        const expression = address.expression ?? this.#last
        this.#last = expression
        return expression?.test(this.#pattern) ?? false
      }
      default:
        return false
    }
  }
}

const stepsOfCommand = 4
/** Scanning 2 to this power bytes of the pattern space costs one CPU step. */
const bytesOfStep = 3
const spaceMin = 1 << 16
const spaceMax = 1 << 28

function* nothing(): Task<void> {}

/**
 * Returns the last line of a range that starts at line `start`. Infinity if the second address is a
 * regex or `$`.
 */
function endOf(second: Address, begin: number): number {
  if (second.is === 'line') return second.line
  if (second.is === 'lines after') return begin + second.lines
  if (second.is === 'step')
    return second.step > 0 ? (Math.floor(begin / second.step) + 1) * second.step : 0
  return Number.POSITIVE_INFINITY
}
