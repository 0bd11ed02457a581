import { Future, type Task, wait } from '../../sim/task'
import type { Bytes } from '../../userland/files/bytes'
import type { Terminal } from '../../userland/shell/process'
import type { ProcessTable } from '../../userland/shell/process-table'
import { type Input, noInput, type Output } from '../../userland/shell/streams'
import { TerminalLine } from '../../userland/shell/terminal-line'
import type { ExecSession } from './cri'

type Listener = NonNullable<ExecSession['onOutput']>
export type StreamName = 'stdout' | 'stderr'

/** Where the bytes of a process go. */
export interface Screen {
  show(stream: StreamName, bytes: Bytes): void
  /** Returns what the writing process must wait for after `show`. Undefined if nothing. */
  throttle?(bytes: Bytes): Future<void> | undefined
}

/** The stdout or stderr of a process without a terminal. */
export class ScreenOutput implements Output {
  readonly #screen: Screen
  readonly #stream: StreamName

  constructor(screen: Screen, stream: StreamName) {
    this.#screen = screen
    this.#stream = stream
  }

  *write(bytes: Bytes): Task<boolean> {
    this.#screen.show(this.#stream, bytes)
    const throttled = this.#screen.throttle?.(bytes)
    if (throttled) yield* wait(throttled)
    return true
  }
}

/** Input from outside: it waits for whoever reads, however much it is. */
class Feed implements Input {
  #bytes: Bytes = ''
  #isClosed = false
  #filled = new Future<void>()

  push(bytes: Bytes): void {
    this.#bytes += bytes
    if (bytes !== '') this.#filled.resolve()
  }

  close(): void {
    this.#isClosed = true
    this.#filled.resolve()
  }

  *read(max = Number.POSITIVE_INFINITY): Task<Bytes> {
    while (this.#bytes === '' && !this.#isClosed) {
      if (this.#filled.done) this.#filled = new Future()
      yield* wait(this.#filled)
    }
    const part = this.#bytes.slice(0, max)
    this.#bytes = this.#bytes.slice(max)
    return part
  }
}

/** The streams of a process that somebody outside may hold: a terminal, or an input and two outputs. */
export class OpenStreams {
  readonly #processes: () => ProcessTable
  readonly #feed: Feed | undefined
  readonly #terminal: TerminalLine | undefined
  readonly #screen: Screen
  #isAlone = false
  /** Resolves when the client resumes the output. Undefined unless it is paused. */
  #resumed: Future<void> | undefined

  constructor(
    kind: { readonly stdin?: boolean; readonly tty?: boolean },
    processes: () => ProcessTable,
    screen: Screen,
  ) {
    this.#processes = processes
    this.#screen = screen
    if (kind.tty) {
      this.#terminal = new TerminalLine(
        (bytes) => screen.show('stdout', bytes),
        (group, signal) => processes().signalGroup(group, signal),
        {
          hasEcho: true,
          throttle: (bytes) => this.#resumed ?? processes().current?.busyWriting(bytes),
        },
      )
    } else if (kind.stdin) this.#feed = new Feed()
  }

  get input(): Input {
    return this.#terminal ?? this.#feed ?? noInput
  }

  get output(): Output {
    return this.#terminal ?? this.#outputTo('stdout')
  }

  get errors(): Output {
    return this.#terminal ?? this.#outputTo('stderr')
  }

  get terminal(): Terminal | undefined {
    return this.#terminal
  }

  /** The process that gets the keys first. */
  begin(group: number): void {
    if (this.#terminal) this.#terminal.foreground = group
  }

  write(bytes: Bytes): void {
    if (this.#terminal) this.#terminal.type(bytes)
    else this.#feed?.push(bytes)
  }

  closeInput(): void {
    this.#feed?.close()
  }

  resize(columns: number, rows: number): void {
    this.#terminal?.resize(columns, rows)
  }

  /** Makes writing processes wait while the client's receive buffer is full. */
  setPaused(isPaused: boolean): void {
    const resumed = this.#resumed
    this.#resumed = isPaused ? (resumed ?? new Future()) : undefined
    if (!isPaused) resumed?.resolve()
  }

  /** A pipe that ends with whoever reads it. */
  #outputTo(stream: StreamName): Output {
    const output = new ScreenOutput(this.#screen, stream)
    return { write: (bytes) => this.#write(output, bytes) }
  }

  *#write(output: Output, bytes: Bytes): Task<boolean> {
    if (this.#resumed) yield* wait(this.#resumed)
    return !this.#isAlone && (yield* output.write(bytes))
  }

  /** Whoever was at the other end is gone. */
  hangUp(): void {
    this.#isAlone = true
    this.setPaused(false)
    this.#feed?.close()
    if (!this.#terminal) return
    this.#terminal.close()
    this.#processes().signalGroup(this.#terminal.foreground, 'HUP')
  }
}

/** What a client holds. Output waits for the first who listens. */
export class OpenSession implements ExecSession {
  readonly exited = new Future<number>()
  readonly #streams: () => OpenStreams | undefined
  readonly #leave: () => void
  #listener: Listener | undefined
  #early: [StreamName, Bytes][] = []

  constructor(streams: () => OpenStreams | undefined, leave: () => void) {
    this.#streams = streams
    this.#leave = leave
  }

  get onOutput(): Listener | undefined {
    return this.#listener
  }

  set onOutput(listener: Listener | undefined) {
    this.#listener = listener
    if (!listener) return
    for (const [stream, bytes] of this.#early.splice(0)) listener(stream, bytes)
  }

  show(stream: StreamName, bytes: Bytes): void {
    if (this.#listener) this.#listener(stream, bytes)
    else this.#early.push([stream, bytes])
  }

  write(bytes: Bytes): void {
    this.#streams()?.write(bytes)
  }

  closeInput(): void {
    this.#streams()?.closeInput()
  }

  resize(columns: number, rows: number): void {
    this.#streams()?.resize(columns, rows)
  }

  setPaused(isPaused: boolean): void {
    this.#streams()?.setPaused(isPaused)
  }

  kill(): void {
    this.#listener = () => {}
    this.#leave()
  }
}
