import type { Connection, ConnectionFrame, ConnectionInput } from '../../client/connection'
import type { Machine } from '../../sim/machine'
import type { ProcessEnv } from '../../sim/process'
import { type Future, type Task, wait } from '../../sim/task'
import { type Micros, millis } from '../../sim/time'
import type { OnFrame, Shells, TerminalRequest } from './shells'

/** How often the console checks the power state of a machine that isn't running. */
export const pollInterval: Micros = millis(250)
const alternateScreen = { enter: '\x1b[?1049h', leave: '\x1b[?1049l' }

/** Where a machine's console runs its shells at present. */
export interface ConsoleTarget {
  readonly shells: Shells
  /** What the user must know before typing. */
  readonly notice: string
  /** Resolves with a message when the machine's session ends. Undefined for the workstation. */
  readonly ended?: Future<string>
}

interface TerminalOptions {
  readonly request: TerminalRequest
  readonly machine: Machine
  readonly onFrame: OnFrame
  connect(): Task<ConsoleTarget>
}

/** A terminal on a machine's console. It gets a new shell whenever the machine stops or starts. */
export class ConsoleTerminal implements Connection {
  readonly #env: ProcessEnv
  readonly #options: TerminalOptions
  /** Undefined between two shells. */
  #shell: Connection | undefined
  readonly #typedAhead: ConnectionInput[] = []
  #size: ConnectionInput | undefined
  #isClosed = false
  /** The state that the shell's programs have put the page in, and must not leave behind. */
  #page: { isRaw?: boolean; isAlternateScreen?: boolean; editId?: number } = {}

  constructor(env: ProcessEnv, options: TerminalOptions) {
    this.#env = env
    this.#options = options
    env.spawn(this.#runShells())
  }

  send(input: ConnectionInput): void {
    if (input.type === 'resize') this.#size = input
    if (this.#shell) this.#shell.send(input)
    else this.#typedAhead.push(input)
  }

  isWaiting(): boolean {
    return this.#isClosed || this.#shell?.isWaiting?.() === true
  }

  *#runShells(): Task<void> {
    const { request, connect } = this.#options
    for (;;) {
      const { shells, notice, ended } = yield* connect()
      this.#print(notice)
      let isCurrent = true
      const shell = shells.open(request, (frame) => isCurrent && this.#forward(frame))
      this.#shell = shell
      if (this.#size) shell.send(this.#size)
      for (const input of this.#typedAhead.splice(0)) shell.send(input)
      const message = yield* ended ? wait(ended) : this.#waitForPower()
      this.#shell = undefined
      // The shell's last output may still be in its `OutputBatcher`.
      yield* wait(this.#env.clock.sleep(pollInterval))
      if (this.#isClosed) return
      isCurrent = false
      if (!ended) shell.send({ type: 'hangUp' })
      this.#resetPage()
      this.#print(`\n${message}`)
    }
  }

  /** Waits until the machine has power, and no program on the workstation would be interrupted. */
  *#waitForPower(): Task<string> {
    const { machine } = this.#options
    while (!this.#isClosed && (machine.power === 'off' || this.#page.isRaw || !this.isWaiting())) {
      yield* wait(this.#env.clock.sleep(pollInterval))
    }
    return `Connecting to ${machine.id}...\n`
  }

  #forward(frame: ConnectionFrame): void {
    if (frame.type === 'done') this.#isClosed = true
    else if (frame.type === 'mode') this.#page.isRaw = frame.isRaw
    else if (frame.type === 'edit') this.#page.editId = frame.edit.id
    else if (frame.type === 'bytes') {
      const entered = frame.bytes.lastIndexOf(alternateScreen.enter)
      const left = frame.bytes.lastIndexOf(alternateScreen.leave)
      if (entered !== left) this.#page.isAlternateScreen = entered > left
    }
    this.#options.onFrame(frame)
  }

  #resetPage(): void {
    const { isRaw, isAlternateScreen, editId } = this.#page
    this.#options.onFrame({ type: 'streams', streams: [] })
    this.#page = {}
    if (isAlternateScreen) this.#print(alternateScreen.leave)
    if (isRaw) this.#options.onFrame({ type: 'mode', isRaw: false })
    if (editId !== undefined) this.#options.onFrame({ type: 'editOver', id: editId })
  }

  #print(text: string): void {
    const bytes = text.replaceAll('\n', '\r\n')
    if (bytes !== '') this.#options.onFrame({ type: 'bytes', channel: 1, bytes })
  }
}
