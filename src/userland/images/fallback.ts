// What a container does when it is asked for something that its image's description doesn't cover.
import { type Task, wait } from '../../sim/task'
import { millis } from '../../sim/time'
import type { Computer, Fallback, Process, Program } from '../shell/process'
import { type Image, isPartial } from './image'
import { bindsLoopback } from './servers/bind-options'
import { timeUntilStart, withCalls } from './servers/calls'
import { guess } from './servers/guess'
import { guessedPorts, guessedService, guessNotice } from './servers/guessed-service'

/** How long a guessed command runs, so that a loop around it doesn't spin. */
const commandTime = millis(20)
/** The directories that are empty in an image, or that the runtime provides. */
const runtimeDirectories = ['/dev', '/proc', '/sys', '/tmp', '/run/secrets', '/var/run/secrets']
/** Matches the last statement of a script that fails whatever the image contains. */
const constantFailure = /^((\/usr)?(\/bin\/)?false|exit [1-9]\d*)$/
/** Matches the start of a loop whose condition reads a command's output. */
const outputLoop = /\b(until|while)\b[^;\n]*(\| *(grep|jq)|\$\()/
/** After this many guesses of one command line, such a loop counts as waiting for real output. */
const repeatedGuessesMax = 10
/** Exit codes above this one report a signal. */
const signalCodeBase = 128

/** Whether a command can only fail, as exercises write it: `false`, or `sh -c 'work; exit 1'`. */
function failsUnconditionally(args: readonly string[]): boolean {
  const statements = (args.at(-1) ?? '').split(/[;\n]/).filter((text) => text.trim() !== '')
  const last = statements.pop()?.trim() ?? ''
  return constantFailure.test(last) && !statements.some((text) => /\b(exit|exec)\b/.test(text))
}

export interface FallbackContext {
  readonly image: Image
  readonly computer: Pick<Computer, 'program' | 'declared'>
  /** The mount points of ConfigMaps and Secrets, whose files don't come from the image. */
  readonly configDirectories: readonly string[]
}

/** The guesses of one container. A complete image guesses only what its unsimulated programs do. */
export class ImageFallback implements Fallback {
  readonly #context: FallbackContext
  /** The container's init process, which isn't PID 1 if the pod shares its PID namespace. */
  initPid = 1
  /** How often the container has needed a program or a file that the description lacks. */
  gapCount = 0
  /** The value of `gapCount` when one of the image's own programs last failed. */
  #gapCountAtFailure = 0
  /** The start script's latest guessed command, which may be its server. Undefined if it has none. */
  #scriptGuess: Process | undefined
  #hasOverriddenProbe = false
  /** The command line that was guessed last, and how many times in a row. */
  #lastGuess = { line: '', count: 0 }

  constructor(context: FallbackContext) {
    this.#context = context
  }

  get isPartial(): boolean {
    return isPartial(this.#context.image)
  }

  get isShellKnown(): boolean {
    return this.#context.image.system !== undefined
  }

  /** Stands in for a program: as the generic server in the init process, else as a command. */
  readonly unknownProgram: Program = (process) =>
    process.pid === this.initPid ? guess(process) : this.#runCommand(process)

  /** Stands in for a program that ends by itself. */
  readonly unknownCommand: Program = (process) => this.#runCommand(process)

  missingProgram(path: string): Program | undefined {
    // A name with white space is a command line that the manifest didn't split.
    if (!/^\S+$/.test(path) || !this.#mayExist(path)) return undefined
    const name = path.slice(path.lastIndexOf('/') + 1)
    const program = this.#context.computer.program(name)
    if (!program) return this.unknownProgram
    return function* (process) {
      yield* process.errors.write(guessNotice(`this image has ${name}`))
      return yield* program(process)
    }
  }

  noteMissingFile(path: string): boolean {
    const mayExist = this.#mayExist(path)
    if (mayExist) this.gapCount++
    return mayExist
  }

  notePlaceholderResponse(): void {
    this.gapCount++
  }

  /** Records a process's exit. If a described program fails, earlier gaps excuse nothing. */
  noteExit(program: Program, code: number): void {
    if (code !== 0 && this.#isDescribed(program)) this.#gapCountAtFailure = this.gapCount
  }

  /**
   * Returns the program that takes over when the init process has exited: a start script may have
   * failed for lack of a file, or have ended because its server was guessed to be a command.
   * Undefined if the exit stands.
   */
  successorOf(
    { program, args }: { readonly program: Program; readonly args: readonly string[] },
    code: number,
    isTask = false,
  ): Program | undefined {
    // Even in a complete image, a Job's script may need the output file of a guessed command.
    const mayHaveGap = this.isPartial || this.#context.computer.declared?.isBatch
    if (!mayHaveGap || this.#isDescribed(program) || program === this.unknownProgram)
      return undefined
    if (code > signalCodeBase || failsUnconditionally(args)) return undefined
    const isCausedByGap = code === 0 ? this.#scriptGuess && !isTask : this.#hasGapSince(0)
    if (!isCausedByGap) return undefined
    const command = this.#scriptGuess
    return function* (process) {
      const outcome = isTask ? 'succeeds' : 'keeps running'
      yield* process.errors.write(guessNotice(`the command ${outcome} with the real image's files`))
      return yield* guess(process, command)
    }
  }

  /**
   * Decides whether a probe or a hook that has failed counts as a success, because it needed more
   * than the description has. Returns the text to log, which is empty after the first time.
   * Undefined if the failure stands.
   */
  overrideProbe(
    command: readonly string[],
    gapCountBefore: number,
    isServerGuessed: boolean,
  ): string | undefined {
    if (failsUnconditionally(command)) return undefined
    const isUnknowable = isServerGuessed && !this.#context.image.isUserDescribed
    if (!isUnknowable && !this.#hasGapSince(gapCountBefore)) return undefined
    if (this.#hasOverriddenProbe) return ''
    this.#hasOverriddenProbe = true
    return guessNotice("the container's probes and hooks succeed with the real image")
  }

  /** Returns the line for a user whose command may have failed only in the simulation, or ''. */
  explainFailure(gapCountBefore: number): string {
    if (!this.isPartial || !this.#hasGapSince(gapCountBefore)) return ''
    return 'kubarium: this image is only partly simulated, so the real one may have more files.\n'
  }

  #isDescribed(program: Program): boolean {
    return Object.values(this.#context.image.programs ?? {}).includes(program)
  }

  #hasGapSince(gapCountBefore: number): boolean {
    return this.gapCount > Math.max(gapCountBefore, this.#gapCountAtFailure)
  }

  #mayExist(path: string): boolean {
    const contains = (directory: string) => path.startsWith(`${directory}/`)
    const { configDirectories } = this.#context
    return this.isPartial && !runtimeDirectories.some(contains) && !configDirectories.some(contains)
  }

  *#runCommand(process: Process): Task<number> {
    this.gapCount++
    if (this.isPartial && this.#isPartOfScript(process)) {
      if (!this.#scriptGuess) this.#openPorts(process)
      this.#scriptGuess = process
    }
    yield* process.errors.write(guessNotice(`${process.args[0]} succeeds. It isn't simulated`))
    yield* wait(process.computer.sleep(commandTime))
    yield* this.#endEndlessWait(process)
    return 0
  }

  /** Ends a Job's or an init container's script that polls a guessed command for its output. */
  *#endEndlessWait({ computer, args, errors }: Process): Task<void> {
    const line = args.join(' ')
    const count = line === this.#lastGuess.line ? this.#lastGuess.count + 1 : 1
    this.#lastGuess = { line, count }
    if (count < repeatedGuessesMax || !computer.declared?.isBatch) return
    const init = computer.processes.find(this.initPid)
    if (!init?.args.some((arg) => outputLoop.test(arg))) return
    yield* errors.write(guessNotice(`the script succeeds with the real output of ${args[0]}`))
    init.exit(0)
  }

  #isPartOfScript({ computer, pid }: Process): boolean {
    // In the container of a cluster component, an exec has the init process's PID.
    if (pid === this.initPid) return false
    let ancestor = computer.processes.find(pid)
    while (ancestor && ancestor.pid !== this.initPid)
      ancestor = computer.processes.find(ancestor.parent)
    return ancestor !== undefined
  }

  /** Opens the pod's ports for a script, which may have started its server in the background. */
  #openPorts(process: Process): void {
    const { computer, args } = process
    computer.noteGuess?.()
    const named = guessedPorts(computer, args)
    const others = named.length > 0 ? (computer.declared?.servicePorts ?? []) : []
    for (const port of new Set([...named, ...others])) {
      const isLoopbackOnly = bindsLoopback(process, port)
      const service = { ...guessedService(computer, port), isPreemptible: true, isLoopbackOnly }
      const open = () => computer.network.listen(port, this.initPid, withCalls(computer, service))
      const delay = timeUntilStart(computer)
      if (delay > 0) computer.sleep(delay).onDone(open)
      else open()
    }
  }
}
