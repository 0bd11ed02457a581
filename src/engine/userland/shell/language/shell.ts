import { type CompoundList, parse, type Statement, type Word, type WordPart } from 'unbash'
import { Future, type Task, wait } from '../../../sim/task'
import { bytesOf } from '../../../std/bytes'
import type { UserFiles } from '../../files/file-system'
import type { Process } from '../process'
import { type ArithmeticScope, evaluate } from './arithmetic'
import { builtinNamed } from './builtins'
import { runWords } from './command'
import { ShellError, ShellExit } from './control'
import { Descriptors } from './descriptors'
import { errorPrefix, reportSyntaxError } from './errors'
import {
  type ExpansionContext,
  expandHereText,
  expandInto,
  expandParts,
  expandPattern,
  expandText,
  expandWords,
} from './expand'
import type { FieldBuilder } from './fields'
import { emptyHistory } from './history'
import { Jobs } from './jobs'
import { type Dialect, formatShellMessage, type ShellMessage } from './messages'
import { quoteForTrace } from './quoting'
import { runNode, runStatements } from './run'
import { parseSource, ShellSource } from './source'
import { specialArray, specialParameter } from './special'
import type { ShellSyntaxError } from './syntax'
import { Traps } from './traps'
import { type ArrayElements, highestIndex, ShellVariables } from './variables'

export interface ShellFunction {
  readonly body: Statement['command']
  readonly source: ShellSource
  readonly text: string
}

export interface Alias {
  readonly text: string
  /**
   * The script that defined the alias. Within that script, the alias applies only to lines after
   * `line`.
   */
  readonly source: ShellSource
  readonly line: number
}

/** The nesting limit for functions, `eval` and `source`. */
const depthMax = 1_000
/** The CPU cost of one command in steps, not counting any program that it starts. */
const commandSteps = 20

/**
 * The state of a shell (POSIX's shell execution environment), with the operations that expand words
 * and run commands.
 */
export class Shell implements ArithmeticScope {
  process: Process
  readonly dialect: Dialect
  /** The shell's name, `$0`. */
  name: string
  parameters: readonly string[] = []
  variables = new ShellVariables()
  functions = new Map<string, ShellFunction>()
  aliases = new Map<string, Alias>()
  /** The options registered with `complete`, by command name. */
  completions = new Map<string, string>()
  options = new Set<string>()
  history = emptyHistory
  descriptors = new Descriptors()
  jobs = new Jobs()
  traps: Traps
  directoryStack: readonly string[] = []
  /** The value of `$$`: the PID of the main shell, even in a subshell. */
  mainPid: number
  startedAt: number
  status = 0
  /** Whether this subshell of ash or dash runs the text of `((…))` as a command. */
  isArithmetic = false
  pipeStatus: readonly string[] = ['0']
  /** Whether the shell is running a file for `source`. */
  isSourced = false
  lastBackground: number | undefined
  /**
   * Where the shell's commands come from: the argument of `-c`, a script file, or standard input.
   */
  mode: 'text' | 'file' | 'input' = 'text'
  /**
   * The name that error messages add for nested commands: `eval`, or the path of a sourced file.
   * Undefined outside both.
   */
  nestedName: string | undefined
  /** Input that the shell has read beyond the current line, buffered for its next commands. */
  readAhead = ''
  /** The limits set with `ulimit`, by option letter. */
  limits = new Map<string, string>()
  /** The file descriptors of the current command's process substitutions, `<(…)`. */
  readonly substitutionDescriptors: number[] = []
  /** Whether the shell reads commands that a user types. */
  isInteractive = false
  /**
   * If set, called with the last exit code instead of printing a prompt, whenever the shell is
   * ready for a command.
   */
  onPrompt: ((status: number) => void) | undefined
  isSubshell = false
  /**
   * Whether the command about to start is the shell's last, so that a program can replace the
   * shell.
   */
  isLast = false
  /** The aliases currently being expanded, which must not expand recursively. */
  expandingAliases = new Set<string>()
  /** How many enclosing commands use the current one as a condition. `set -e` applies only at 0. */
  conditionDepth = 0
  loops = 0
  callers: readonly string[] = []
  depth = 0
  /** The number of shell commands that are currently running nested inside each other. */
  nesting = 0
  source = new ShellSource('')
  position = 0
  /**
   * The exit code of the current command's last `$(…)`, which becomes the exit code of a command
   * without a name. Undefined if none has run.
   */
  substitutionStatus: number | undefined
  /**
   * The position of `getopts`: the index of the argument, and in `optionOffset` the character
   * within it.
   */
  optionIndex = 1
  optionOffset = 0

  constructor(process: Process, dialect: Dialect) {
    this.process = process
    this.dialect = dialect
    this.name = process.args[0] ?? dialect
    this.mainPid = process.pid
    this.startedAt = process.computer.now()
    this.traps = new Traps(this)
  }

  get files(): UserFiles {
    return this.process.files
  }

  get separators(): string {
    return this.variables.text('IFS') ?? ' \t\n'
  }

  get line(): number {
    return this.source.lineAt(this.position)
  }

  /** The exit code of a failed redirection. */
  get redirectErrorCode(): number {
    return this.dialect === 'dash' ? 2 : 1
  }

  /** The shell's exit code when it expands an unset parameter under `set -u` or in `${x?}`. */
  get unsetCode(): number {
    if (this.dialect !== 'bash') return 2
    return this.mode === 'text' && !this.options.has('errexit') ? 127 : 1
  }

  expandWords(words: readonly Word[]): Task<string[]> {
    return expandWords(this, words)
  }

  expandText(word: Word, isAssignment = false): Task<string> {
    return expandText(this, word, isAssignment)
  }

  expandPattern(word: Word): Task<string> {
    return expandPattern(this, word)
  }

  expandParts(parts: readonly WordPart[]): Task<string> {
    return expandParts(this, parts)
  }

  expandHereText(text: string): Task<string> {
    return expandHereText(this, text)
  }

  expandInto(word: Word, fields: FieldBuilder, context: ExpansionContext): Task<void> {
    return expandInto(this, word, fields, context)
  }

  /** Returns the directory that `~`, `~root` or `~+` expands to. Undefined if it is unknown. */
  homeOf(user: string): string | undefined {
    if (user === '') return this.variables.text('HOME')
    if (user === '+' && this.dialect === 'bash') return this.variables.text('PWD')
    if (user === '-' && this.dialect === 'bash') return this.variables.text('OLDPWD')
    const users = this.files.read('/etc/passwd')
    const line = users.ok && users.value.split('\n').find((entry) => entry.startsWith(`${user}:`))
    return line ? line.split(':')[5] : undefined
  }

  /** Parses a string as the arguments of a command, and expands them. */
  *expandAsArguments(text: string): Task<readonly string[]> {
    const command = parse(`x ${text}`).commands[0]?.command
    if (command?.type !== 'Command') return [text]
    return yield* this.expandWords(command.args.filter((word) => word.type === 'Word'))
  }

  getValue(name: string, key: string | undefined): string | undefined {
    const special = specialParameter(this, name)
    if (special !== undefined && (key ?? '0') === '0') return special
    if (key === undefined) return this.variables.text(name)
    const specialElements = specialArray(this, name)
    if (specialElements) return specialElements[Number(key)]
    const value = this.variables.find(name)?.value
    if (!(value instanceof Map)) return key === '0' ? value : undefined
    return value.get(key)
  }

  isSet(name: string): boolean {
    const [, array, key] = /^(\w+)\[(.*)\]$/.exec(name) ?? []
    return this.getValue(array ?? name, key) !== undefined
  }

  getSpecialArray(name: string): readonly string[] | undefined {
    return specialArray(this, name)
  }

  *keyOf(name: string, index: Word | undefined): Task<string | undefined> {
    if (!index) return undefined
    if (index.text === '@' || index.text === '*') return index.text
    if (this.variables.find(name)?.isAssociative) return yield* this.expandText(index)
    return this.#resolveIndex(name, yield* this.calculate(index.text))
  }

  #resolveIndex(name: string, subscript: bigint): string {
    if (subscript >= 0n) return String(subscript)
    const value = this.variables.find(name)?.value
    const last = value instanceof Map ? highestIndex(value) : 0
    const index = last + 1 + Number(subscript)
    if (index < 0) throw new ShellError(`${name}: bad array subscript`, 1, true)
    return String(index)
  }

  /**
   * Assigns a variable or an array element, applying the variable's attributes. Throws if it is
   * read-only.
   */
  assign(name: string, key: string | undefined, text: string, isAppend = false): void {
    const variable = this.variables.getOrCreate(name)
    if (variable.isReadOnly) throw this.newError('readOnly', name, this.dialect === 'bash' ? 1 : 2)
    if (this.options.has('allexport')) variable.isExported = true
    const old = (key === undefined ? this.variables.text(name) : this.getValue(name, key)) ?? ''
    let next = text
    if (variable.isInteger) next = String(evaluate(this, isAppend ? `${old || 0}+(${text})` : text))
    else if (isAppend) next = old + text
    if (variable.letterCase === 'upper') next = next.toUpperCase()
    if (variable.letterCase === 'lower') next = next.toLowerCase()
    if (!this.variables.reserve(next.length - old.length)) throw this.newError('tooLarge', name, 2)
    if (key === undefined && !(variable.value instanceof Map)) {
      variable.value = next
      return
    }
    const elements: ArrayElements = variable.value instanceof Map ? variable.value : new Map()
    if (typeof variable.value === 'string') elements.set('0', variable.value)
    elements.set(key ?? '0', next)
    variable.value = elements
  }

  *calculate(text: string): Task<bigint> {
    return evaluate(this, yield* this.expandHereText(text))
  }

  readOperand(name: string, key: string | undefined): string | undefined {
    const text = this.getValue(name, this.#arithmeticKey(name, key))
    if (text === undefined && this.options.has('nounset')) {
      throw this.newError('unset', name, this.unsetCode)
    }
    return text
  }

  #arithmeticKey(name: string, key: string | undefined): string | undefined {
    if (key === undefined || this.variables.find(name)?.isAssociative) return key
    return this.#resolveIndex(name, evaluate(this, key))
  }

  runNode(node: Statement['command'] | CompoundList): Task<number> {
    return runNode(this, node)
  }

  /** Runs already expanded words as a builtin or a program, bypassing shell functions. */
  runWords(words: readonly string[]): Task<number> {
    return runWords(this, words, { skipsFunctions: true })
  }

  hasBuiltin(name: string): boolean {
    return builtinNamed(this, name) !== undefined
  }

  run(statements: readonly Statement[]): Task<number> {
    return runStatements(this, statements)
  }

  /**
   * Parses and runs nested shell code, such as the argument of `eval`, a trap's action or a sourced
   * file.
   */
  *runText(source: ShellSource): Task<number> {
    const { statements, syntaxError } = parseSource(source, this.dialect)
    return yield* this.withSource(source, () => this.#runParsed(statements, syntaxError))
  }

  *#runParsed(
    statements: readonly Statement[],
    syntaxError: ShellSyntaxError | undefined,
  ): Task<number> {
    const code = statements.length > 0 ? yield* this.run(statements) : 0
    if (!syntaxError) return code
    yield* reportSyntaxError(this, this.source, syntaxError)
    if (this.dialect === 'bash' || this.isInteractive) return 2
    throw new ShellExit(2)
  }

  /**
   * Handles a command that failed outside a condition: runs the ERR trap, and exits under `set -e`.
   */
  *handleFailure(code: number): Task<void> {
    yield* this.traps.runErrTrap()
    if (this.options.has('errexit')) throw new ShellExit(code)
  }

  /** Prints a command before it runs, if `set -x` is on. */
  *trace(words: readonly string[], quotes = true): Task<void> {
    if (!this.options.has('xtrace')) return
    const isPlain = !quotes || this.dialect === 'dash'
    const quoted = isPlain ? words : words.map((word) => quoteForTrace(this.dialect, word))
    const ps4 = yield* this.expandHereText(this.variables.text('PS4') ?? '+ ')
    yield* this.printError(`${ps4}${quoted.join(' ')}\n`)
  }

  /**
   * Runs a task with another source as the current one, as for a function body or the argument of
   * `eval`.
   */
  *withSource(source: ShellSource, run: () => Task<number>): Task<number> {
    const before = { source: this.source, position: this.position }
    if (this.depth >= depthMax) throw this.newError('tooDeep', String(depthMax), 2)
    this.depth++
    this.source = source
    try {
      return yield* run()
    } catch (thrown) {
      if (thrown instanceof ShellError) thrown.prefix ??= errorPrefix(this, thrown.builtin)
      throw thrown
    } finally {
      this.depth--
      this.source = before.source
      this.position = before.position
    }
  }

  /** Must be called before each command: charges its CPU cost and runs pending traps. */
  *beforeCommand(): Task<void> {
    const pause = this.process.busy(commandSteps)
    if (pause) yield* wait(pause)
    yield* this.traps.runPending()
  }

  /**
   * Handles signals that the shell may have sent to itself: stops here after a fatal one, and
   * otherwise runs pending traps.
   */
  *checkSignals(): Task<void> {
    const { computer, pid } = this.process
    if (computer.processes.find(pid)?.terminatedBy) yield* wait(new Future<void>())
    yield* this.traps.runPending()
  }

  /** Charges CPU steps to the shell's process, and waits if it has used up its time slice. */
  *consumeCpu(steps: number): Task<void> {
    const pause = this.process.busy(steps)
    if (pause) yield* wait(pause)
  }

  /** Copies the shell's state for a subshell. */
  copy(): Shell {
    const copy = new Shell(this.process, this.dialect)
    Object.assign(copy, {
      name: this.name,
      parameters: this.parameters,
      variables: this.variables.copy(),
      functions: new Map(this.functions),
      aliases: new Map(this.aliases),
      completions: new Map(this.completions),
      options: new Set([...this.options].filter((option) => option !== 'monitor')),
      history: this.history,
      descriptors: this.descriptors.copy(),
      directoryStack: this.directoryStack,
      mainPid: this.mainPid,
      startedAt: this.startedAt,
      status: this.status,
      pipeStatus: this.pipeStatus,
      lastBackground: this.lastBackground,
      isSubshell: true,
      conditionDepth: this.conditionDepth,
      callers: this.callers,
      mode: this.mode,
      nestedName: this.nestedName,
      isSourced: this.isSourced,
      source: this.source,
      position: this.position,
    })
    copy.traps = this.traps.copyFor(copy)
    return copy
  }

  newError(message: ShellMessage, subject: string, code: number): ShellError {
    const isRecoverable = code === 1 && !message.startsWith('unset')
    return new ShellError(formatShellMessage(this.dialect, message, subject), code, isRecoverable)
  }

  *reportError(text: string, builtin?: string): Task<void> {
    yield* this.printError(`${errorPrefix(this, builtin)}${text}\n`)
  }

  *printError(text: string): Task<void> {
    yield* this.descriptors.standard().errors.write(bytesOf(text))
  }
}
