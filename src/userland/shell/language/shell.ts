import { type CompoundList, parse, type Statement, type Word, type WordPart } from 'unbash'
import { Future, type Task, wait } from '../../../sim/task'
import { bytesOf } from '../../files/bytes'
import type { UserFiles } from '../../files/file-system'
import type { Process } from '../process'
import { evaluate, type Numbers } from './arithmetic'
import { builtinNamed } from './builtins'
import { runWords } from './command'
import { complainOfSyntax, prefixOf } from './complaint'
import { Fault, Leave } from './control'
import { Descriptors } from './descriptors'
import {
  expandInner,
  expandInto,
  expandParts,
  expandPattern,
  expandText,
  expandWords,
  type Setting,
} from './expand'
import type { Fields } from './fields'
import { Jobs } from './jobs'
import { tracedWord } from './quoting'
import { runNode, runStatements } from './run'
import { readSource, Source } from './source'
import { specialList, specialText } from './special'
import type { SyntaxFault } from './syntax'
import { Traps } from './traps'
import { type Cells, lastPlace, Variables } from './variables'
import { type Dialect, type Message, messageIn } from './words'

export interface ShellFunction {
  readonly body: Statement['command']
  readonly source: Source
  readonly text: string
}

export interface Alias {
  readonly text: string
  /** It holds from the next line on. */
  readonly source: Source
  readonly line: number
}

/** Functions, `eval` and `source` inside each other. */
const depthMax = 1_000
/** What a command costs when no program is started for it. */
const commandSteps = 20

/** All that a shell knows, and what it can do with a piece of its language. */
export class Shell implements Numbers {
  process: Process
  readonly dialect: Dialect
  /** `$0`. */
  name: string
  parameters: readonly string[] = []
  variables = new Variables()
  functions = new Map<string, ShellFunction>()
  aliases = new Map<string, Alias>()
  /** What `complete` was told: by command, its options. */
  completions = new Map<string, string>()
  options = new Set<string>()
  descriptors = new Descriptors()
  jobs = new Jobs()
  traps: Traps
  folders: readonly string[] = []
  /** `$$`: of the shell, not of what it forks. */
  mainPid: number
  startedAt: number
  status = 0
  pipeStatus: readonly string[] = ['0']
  /** It runs a file for `source`. */
  isSourced = false
  lastBackground: number | undefined
  /** Where its commands come from: `-c`, a file, or its input. */
  mode: 'text' | 'file' | 'input' = 'text'
  /** The builtin that runs more commands: `eval`, and a file by its name. */
  running: string | undefined
  /** What was read of its input for the next commands. */
  ahead = ''
  /** What `ulimit` was told. */
  limits = new Map<string, string>()
  /** Open files for `<(…)` in the command that runs. */
  readonly substituted: number[] = []
  /** Somebody types into it. */
  isInteractive = false
  /** Instead of a prompt: told how the last command ended, each time the next one may come. */
  onPrompt: ((status: number) => void) | undefined
  isSubshell = false
  /** Nothing comes after the command that begins now: a program may take the shell's place. */
  isLast = false
  /** Aliases that are being read. */
  expanding = new Set<string>()
  /** Commands whose failure is asked for: `set -e` spares them. */
  tested = 0
  loops = 0
  callers: readonly string[] = []
  depth = 0
  /** Commands inside each other, of whatever kind. */
  nesting = 0
  source = new Source('')
  position = 0
  /** The code of `$(…)`: that of a command that has nothing else. */
  captured: number | undefined
  /** Where `getopts` stands: the word, and the letter in it. */
  optionIndex = 1
  optionAt = 0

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

  /** What a redirection that fails leaves. */
  get faultCode(): number {
    return this.dialect === 'dash' ? 2 : 1
  }

  /** What a parameter that has to be set leaves. */
  get unsetCode(): number {
    if (this.dialect !== 'bash') return 2
    return this.mode === 'text' && !this.options.has('errexit') ? 127 : 1
  }

  // Words

  expandWords(words: readonly Word[]): Task<string[]> {
    return expandWords(this, words)
  }

  expandText(word: Word, isAssigned = false): Task<string> {
    return expandText(this, word, isAssigned)
  }

  expandPattern(word: Word): Task<string> {
    return expandPattern(this, word)
  }

  expandParts(parts: readonly WordPart[]): Task<string> {
    return expandParts(this, parts)
  }

  expandInner(text: string): Task<string> {
    return expandInner(this, text)
  }

  expandInto(word: Word, fields: Fields, setting: Setting): Task<void> {
    return expandInto(this, word, fields, setting)
  }

  /** `~`, `~root`, `~+`. */
  homeOf(user: string): string | undefined {
    if (user === '') return this.variables.text('HOME')
    if (user === '+' && this.dialect === 'bash') return this.variables.text('PWD')
    if (user === '-' && this.dialect === 'bash') return this.variables.text('OLDPWD')
    const users = this.files.read('/etc/passwd')
    const line = users.ok && users.value.split('\n').find((entry) => entry.startsWith(`${user}:`))
    return line ? line.split(':')[5] : undefined
  }

  /** The words of a text, as if it stood in a command. */
  *expandQuoted(text: string): Task<readonly string[]> {
    const command = parse(`x ${text}`).commands[0]?.command
    if (command?.type !== 'Command') return [text]
    return yield* this.expandWords(command.args.filter((word) => word.type === 'Word'))
  }

  // Variables

  cell(name: string, key: string | undefined): string | undefined {
    const special = specialText(this, name)
    if (special !== undefined) return special
    if (key === undefined) return this.variables.text(name)
    const listed = specialList(this, name)
    if (listed) return listed[Number(key)]
    const value = this.variables.find(name)?.value
    if (!(value instanceof Map)) return key === '0' ? value : undefined
    return value.get(key)
  }

  isSet(name: string): boolean {
    const [, array, key] = /^(\w+)\[(.*)\]$/.exec(name) ?? []
    return this.cell(array ?? name, key) !== undefined
  }

  listed(name: string): readonly string[] | undefined {
    return specialList(this, name)
  }

  *keyOf(name: string, index: Word | undefined): Task<string | undefined> {
    if (!index) return undefined
    if (index.text === '@' || index.text === '*') return index.text
    if (this.variables.find(name)?.isAssociative) return yield* this.expandText(index)
    return this.#place(name, yield* this.calculate(index.text))
  }

  #place(name: string, given: bigint): string {
    if (given >= 0n) return String(given)
    const value = this.variables.find(name)?.value
    const last = value instanceof Map ? lastPlace(value) : 0
    const place = last + 1 + Number(given)
    if (place < 0) throw new Fault(`${name}: bad array subscript`, 1, true)
    return String(place)
  }

  /** Gives a variable its value, as far as it may change. */
  assign(name: string, key: string | undefined, text: string, isAdded = false): void {
    const variable = this.variables.own(name)
    if (variable.isReadOnly) throw this.fault('readOnly', name, this.dialect === 'bash' ? 1 : 2)
    if (this.options.has('allexport')) variable.isExported = true
    const old = (key === undefined ? this.variables.text(name) : this.cell(name, key)) ?? ''
    let next = text
    if (variable.isInteger) next = String(evaluate(this, isAdded ? `${old || 0}+(${text})` : text))
    else if (isAdded) next = old + text
    if (variable.letters === 'upper') next = next.toUpperCase()
    if (variable.letters === 'lower') next = next.toLowerCase()
    if (!this.variables.hold(next.length - old.length)) throw this.fault('tooLarge', name, 2)
    if (key === undefined && !(variable.value instanceof Map)) {
      variable.value = next
      return
    }
    const cells: Cells = variable.value instanceof Map ? variable.value : new Map()
    if (typeof variable.value === 'string') cells.set('0', variable.value)
    cells.set(key ?? '0', next)
    variable.value = cells
  }

  // Numbers

  *calculate(text: string): Task<bigint> {
    return evaluate(this, yield* this.expandInner(text))
  }

  valueOf(name: string, key: string | undefined): string | undefined {
    const text = this.cell(name, this.#keyInNumber(name, key))
    if (text === undefined && this.options.has('nounset')) {
      throw this.fault('unset', name, this.unsetCode)
    }
    return text
  }

  #keyInNumber(name: string, key: string | undefined): string | undefined {
    if (key === undefined || this.variables.find(name)?.isAssociative) return key
    return this.#place(name, evaluate(this, key))
  }

  // Running

  runNode(node: Statement['command'] | CompoundList): Task<number> {
    return runNode(this, node)
  }

  /** A builtin or a program, by its words. */
  runWords(words: readonly string[]): Task<number> {
    return runWords(this, words, { skipsFunctions: true })
  }

  hasBuiltin(name: string): boolean {
    return builtinNamed(this, name) !== undefined
  }

  run(statements: readonly Statement[]): Task<number> {
    return runStatements(this, statements)
  }

  /** Runs a text that is no file: what `eval` got, a trap. */
  *runText(source: Source): Task<number> {
    const { statements, fault } = readSource(source, this.dialect)
    return yield* this.within(source, () => this.#runRead(statements, fault))
  }

  *#runRead(statements: readonly Statement[], fault: SyntaxFault | undefined): Task<number> {
    const code = statements.length > 0 ? yield* this.run(statements) : 0
    if (!fault) return code
    yield* complainOfSyntax(this, this.source, fault)
    if (this.dialect === 'bash' || this.isInteractive) return 2
    throw new Leave(2)
  }

  /** A command has failed, and nobody asked whether it would. */
  *failed(code: number): Task<void> {
    yield* this.traps.runOnFailure()
    if (this.options.has('errexit')) throw new Leave(code)
  }

  /** What `set -x` prints before a command runs. */
  *trace(words: readonly string[], quotes = true): Task<void> {
    if (!this.options.has('xtrace')) return
    const isPlain = !quotes || this.dialect === 'dash'
    const shown = isPlain ? words : words.map((word) => tracedWord(this.dialect, word))
    const sign = yield* this.expandInner(this.variables.text('PS4') ?? '+ ')
    yield* this.printError(`${sign}${shown.join(' ')}\n`)
  }

  /** Runs something as part of another text: a function, what `eval` got. */
  *within(source: Source, run: () => Task<number>): Task<number> {
    const before = { source: this.source, position: this.position }
    if (this.depth >= depthMax) throw this.fault('tooDeep', String(depthMax), 2)
    this.depth++
    this.source = source
    try {
      return yield* run()
    } catch (thrown) {
      if (thrown instanceof Fault) thrown.speaker ??= prefixOf(this, thrown.builtin)
      throw thrown
    } finally {
      this.depth--
      this.source = before.source
      this.position = before.position
    }
  }

  /** To be asked before each command. */
  *pause(): Task<void> {
    const rest = this.process.busy(commandSteps)
    if (rest) yield* wait(rest)
    yield* this.traps.runPending()
  }

  /** A shell that has sent itself a deadly signal does nothing more. */
  *survive(): Task<void> {
    const { computer, pid } = this.process
    if (computer.processes.find(pid)?.endedBy) yield* wait(new Future<void>())
    yield* this.traps.runPending()
  }

  *rest(steps: number): Task<void> {
    const rest = this.process.busy(steps)
    if (rest) yield* wait(rest)
  }

  /** For a child that goes on with all that the shell knows. */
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
      descriptors: this.descriptors.copy(),
      folders: this.folders,
      mainPid: this.mainPid,
      startedAt: this.startedAt,
      status: this.status,
      pipeStatus: this.pipeStatus,
      lastBackground: this.lastBackground,
      isSubshell: true,
      tested: this.tested,
      callers: this.callers,
      mode: this.mode,
      running: this.running,
      isSourced: this.isSourced,
      source: this.source,
      position: this.position,
    })
    copy.traps = this.traps.copyFor(copy)
    return copy
  }

  // Words for people

  fault(message: Message, subject: string, code: number): Fault {
    const isMild = code === 1 && !message.startsWith('unset')
    return new Fault(messageIn(this.dialect, message, subject), code, isMild)
  }

  *complain(text: string, builtin?: string): Task<void> {
    yield* this.printError(`${prefixOf(this, builtin)}${text}\n`)
  }

  *printError(text: string): Task<void> {
    yield* this.descriptors.standard().errors.write(bytesOf(text))
  }
}
