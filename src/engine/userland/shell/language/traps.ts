import { Future, type Task } from '../../../sim/task'
import { type Signal, signalNumbers } from '../signals'
import { Interrupted } from './control'
import type { Shell } from './shell'
import { ShellSource } from './source'

/** A shell's traps: the commands that it runs on exit, on a failed command and on signals. */
export class Traps {
  readonly #shell: Shell
  readonly #actions = new Map<string, string>()
  #pending: Signal[] = []
  #isInterrupted = false
  #isRunning = false
  #next = new Future<Signal>()

  constructor(shell: Shell) {
    this.#shell = shell
  }

  /** Copies the traps for a subshell, which inherits only those that ignore a signal. */
  copyFor(shell: Shell): Traps {
    const copy = new Traps(shell)
    for (const [name, action] of this.#actions) if (action === '') copy.#actions.set(name, '')
    return copy
  }

  get all(): readonly (readonly [name: string, action: string])[] {
    const order = (name: string) => signalNumbers[name as Signal] ?? (name === 'EXIT' ? 0 : 99)
    return [...this.#actions].sort(([a], [b]) => order(a) - order(b))
  }

  /** Sets a trap. An undefined action removes it, and `''` ignores the signal. */
  set(name: string, action: string | undefined): void {
    if (action === undefined) this.#actions.delete(name)
    else this.#actions.set(name, action)
    if (!(name in signalNumbers)) return
    const signal = name as Signal
    if (action === undefined) this.#restoreDefault(signal)
    else this.#shell.process.handle(signal, action === '' ? 'ignore' : () => this.#catch(signal))
  }

  /**
   * Installs an interactive shell's signal handling: Ctrl+C and similar signals stop its commands,
   * not the shell.
   */
  becomeInteractive(): void {
    for (const signal of ['INT', 'TERM', 'QUIT', 'TSTP'] as const) this.#restoreDefault(signal)
  }

  /**
   * Installs the handler with which a shell that runs a script exits on Ctrl+C. Only PID 1 needs it,
   * because Linux gives no default action to its signals.
   */
  catchInterruptAsInit(): void {
    if (this.#shell.process.pid === 1) this.#restoreDefault('INT')
  }

  #restoreDefault(signal: Signal): void {
    const { process, isInteractive } = this.#shell
    const isCaught = isInteractive
      ? ['INT', 'TERM', 'QUIT', 'TSTP'].includes(signal)
      : signal === 'INT' && process.pid === 1
    if (!isCaught) {
      process.handle(signal, undefined)
    } else if (signal !== 'INT') {
      // Use an empty handler rather than ignoring the signal, because commands would inherit an
      // ignored signal.
      process.handle(signal, () => {})
    } else {
      process.handle(signal, () => {
        this.#isInterrupted = true
        this.#wake(signal)
      })
    }
  }

  #catch(signal: Signal): void {
    this.#pending.push(signal)
    this.#wake(signal)
  }

  #wake(signal: Signal): void {
    this.#next.resolve(signal)
  }

  /** Resolves with the next signal that the shell catches. Supports only one waiter at a time. */
  nextSignal(): Future<Signal> {
    this.#next = new Future()
    return this.#next
  }

  get isPending(): boolean {
    return this.#pending.length > 0 || this.#isInterrupted
  }

  *runPending(): Task<void> {
    if (this.#isInterrupted) {
      this.#isInterrupted = false
      throw new Interrupted()
    }
    while (this.#pending.length > 0 && !this.#isRunning) {
      const signal = this.#pending.shift() as Signal
      yield* this.#run(signal)
    }
  }

  /** Runs the ERR trap after a failed command. */
  *runErrTrap(): Task<void> {
    if (this.#actions.has('ERR') && !this.#isRunning) yield* this.#run('ERR')
  }

  /** Runs the EXIT trap, and returns the shell's exit code. */
  *runExitTrap(code: number): Task<number> {
    const action = this.#actions.get('EXIT')
    if (!action) return code
    this.#actions.delete('EXIT')
    this.#shell.status = code
    this.#shell.conditionDepth = 0
    this.#shell.depth = 0
    yield* this.#shell.runText(new ShellSource(action))
    return code
  }

  *#run(name: string): Task<void> {
    const action = this.#actions.get(name)
    if (!action) return
    const shell = this.#shell
    const { status } = shell
    this.#isRunning = name === 'ERR'
    try {
      yield* shell.runText(new ShellSource(action))
    } finally {
      this.#isRunning = false
    }
    shell.status = status
  }
}
