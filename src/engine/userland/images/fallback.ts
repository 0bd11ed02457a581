// What a container does when it is asked for something that its image's description doesn't cover.

import { type Task, wait } from '../../sim/task'
import { millis } from '../../sim/time'
import { refusedGap } from '../../std/gap'
import type { FileNode } from '../files/node'
import type { Computer, Fallback, Process, Program } from '../shell/process'
import { type Image, isPartial } from './image'
import { isNearMiss } from './near-miss'
import { kubectl } from './programs/kubectl'
import { bindsLoopback } from './servers/bind-options'
import { assumedGap, printGap, skippedGap } from './servers/gaps'
import { timeUntilStart, withCalls } from './stand-ins/calls'
import { guess } from './stand-ins/guess'
import { guessedPorts, guessedService } from './stand-ins/guessed-service'
import { refuseTyped } from './stand-ins/typed-command'

/** How long a guessed command runs, so that a loop around it doesn't spin. */
const commandTime = millis(20)
/** The directories that are empty in an image, or that the runtime provides. */
const runtimeDirectories = ['/dev', '/proc', '/sys', '/tmp', '/run/secrets', '/var/run/secrets']
/** Matches the paths at which a package may have installed a file. */
const packagePath = /^\/(etc|lib|opt|s?bin|usr|var\/(lib|log|www))\//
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

/** Whether a path differs by one letter, outside its extension, from that of a file in the image. */
function isTypoIn(image: Image, path: string): boolean {
  const segments = path.split('/').filter((segment) => segment !== '' && segment !== '.')
  const name = segments.pop() ?? ''
  const entriesOf = (node: FileNode | undefined) =>
    node?.type === 'folder' ? node.entries : undefined
  const siblings = segments.reduce((all, one) => entriesOf(all?.get(one)), entriesOf(image.files()))
  const extension = /\.\w+$/.exec(name)?.[0] ?? ''
  return [...(siblings ?? [])].some(
    ([other, { type }]) => type === 'file' && other.endsWith(extension) && isNearMiss(name, other),
  )
}

const missingFileGap = (path: string) =>
  refusedGap(
    'operand',
    path,
    'kubarium: this image is only partly simulated, so the real one may have more files.\n',
  )

export interface FallbackContext {
  readonly image: Image
  readonly computer: Pick<Computer, 'program'> & Partial<Computer>
  /** The mount points of ConfigMaps and Secrets, whose files don't come from the image. */
  readonly configDirectories: readonly string[]
}

/** The guesses of one container. A complete image guesses only what its unsimulated programs do. */
export class ImageFallback implements Fallback {
  readonly #context: FallbackContext
  /** The container's init process, which isn't PID 1 if the pod shares its PID namespace. */
  initPid = 1
  /** How often the container has needed a program or a file that the description lacks. */
  missCount = 0
  /** The value of `missCount` when one of the image's own programs last failed. */
  #missCountAtFailure = 0
  /** The start script's latest guessed command, which may be its server. Undefined if it has none. */
  #scriptGuess: Process | undefined
  #hasOverriddenProbe = false
  #hasPackages = false
  /** The latest file that wasn't found but may exist in the real image, and its reader. */
  #missingFile: { readonly path: string; readonly pid: number | undefined } | undefined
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
    return (process) => this.#runAssumed(process, name, program)
  }

  guessPath(name: string): string | undefined {
    const { image, computer } = this.#context
    if (!image.guess || this.isShellKnown || !computer.program(name)) return undefined
    computer.recordGap?.(assumedGap('program', name, `this image has ${name}`))
    return `/usr/bin/${name}`
  }

  *#runAssumed(process: Process, name: string, program: Program): Task<number> {
    yield* printGap(process, assumedGap('program', name, `this image has ${name}`))
    const code = yield* program(process)
    this.noteExit({ program, pid: process.pid }, code)
    return code
  }

  noteMissingFile(path: string): boolean {
    const mayExist = this.#mayExist(path)
    if (mayExist) this.missCount++
    if (mayExist || (this.#hasPackages && packagePath.test(path))) {
      const { files, processes } = this.#context.computer
      const isOnVolume = files?.mounts.some(({ at }) => at !== '' && path.startsWith(`${at}/`))
      if (!isOnVolume) this.#missingFile = { path, pid: processes?.current?.pid }
    }
    return mayExist
  }

  isExec(process: Process): boolean {
    return process.pid !== this.initPid && !this.#isPartOfScript(process)
  }

  notePackage(): void {
    this.#hasPackages = true
  }

  notePlaceholderResponse(): void {
    this.missCount++
  }

  /** Records a process's exit. If a described program fails, earlier misses excuse nothing. */
  noteExit({ program, pid }: { program: Program; pid: number }, code: number): void {
    const path = this.#missingFile?.pid === pid ? this.#missingFile.path : undefined
    if (path) this.#missingFile = undefined
    if (code === 0) return
    if (this.#isDescribed(program)) this.#missCountAtFailure = this.missCount
    else if (path && code < signalCodeBase) this.#context.computer.recordGap?.(missingFileGap(path))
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
    const { image, computer } = this.#context
    const mayMiss = this.isPartial || image.built || computer.declared?.isBatch
    if (!mayMiss || this.#isDescribed(program) || program === this.unknownProgram) return undefined
    if (code > signalCodeBase || failsUnconditionally(args)) return undefined
    const isCausedByMiss = code === 0 ? this.#scriptGuess && !isTask : this.#hasMissSince(0)
    if (!isCausedByMiss) return undefined
    const command = this.#scriptGuess
    return function* (process) {
      const outcome = isTask ? 'succeeds' : 'keeps running'
      const assumption = `the command ${outcome} with the real image's files`
      const gap = assumedGap('program', args[0] ?? '', assumption)
      yield* printGap(process, { ...gap, skippedWork: 'a file that it needs' })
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
    missCountBefore: number,
    isServerGuessed: boolean,
  ): string | undefined {
    if (failsUnconditionally(command)) return undefined
    const isUnknowable = isServerGuessed && !this.#context.image.isUserDescribed
    if (!isUnknowable && !this.#hasMissSince(missCountBefore)) return undefined
    if (this.#hasOverriddenProbe) return ''
    this.#hasOverriddenProbe = true
    const assumption = "the container's probes and hooks succeed with the real image"
    return this.#context.computer.recordGap?.(assumedGap('program', command.join(' '), assumption))
  }

  /** Returns the line for a user whose command may have failed only in the simulation, or ''. */
  explainFailure(missCountBefore: number): string {
    if (!this.isPartial || !this.#hasMissSince(missCountBefore)) return ''
    return missingFileGap('').notice
  }

  #isDescribed(program: Program): boolean {
    return (
      program === kubectl || Object.values(this.#context.image.programs ?? {}).includes(program)
    )
  }

  #hasMissSince(missCountBefore: number): boolean {
    return this.missCount > Math.max(missCountBefore, this.#missCountAtFailure)
  }

  #mayExist(path: string): boolean {
    const contains = (directory: string) => path.startsWith(`${directory}/`)
    const { image, configDirectories } = this.#context
    if (!this.isPartial || (image.built && isTypoIn(image, path))) return false
    return !runtimeDirectories.some(contains) && !configDirectories.some(contains)
  }

  *#runCommand(process: Process): Task<number> {
    if (process.isTyped) return yield* refuseTyped(process)
    this.missCount++
    if ((this.isPartial || this.#context.image.built) && this.#isPartOfScript(process)) {
      if (!this.#scriptGuess) this.#openPorts(process)
      this.#scriptGuess = process
    }
    const [name = ''] = process.args
    yield* printGap(process, skippedGap('program', name, `${name} succeeds. It isn't simulated`))
    yield* wait(process.computer.sleep(commandTime))
    yield* this.#endEndlessWait(process)
    return 0
  }

  /** Ends a Job's or an init container's script that polls a guessed command for its output. */
  *#endEndlessWait(process: Process): Task<void> {
    const { computer, args } = process
    const line = args.join(' ')
    const count = line === this.#lastGuess.line ? this.#lastGuess.count + 1 : 1
    this.#lastGuess = { line, count }
    if (count < repeatedGuessesMax || !computer.declared?.isBatch) return
    const init = computer.processes.find(this.initPid)
    if (!init?.args.some((arg) => outputLoop.test(arg))) return
    const assumption = `the script succeeds with the real output of ${args[0]}`
    yield* printGap(process, assumedGap('program', line, assumption))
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
    const [name = ''] = args
    computer.recordGuessedProgram?.(assumedGap('program', name, `${name} opens the pod's ports`))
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
