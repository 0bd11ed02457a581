// The streams of exec and attach sessions: stdin, stdout and stderr, or a terminal.
import { Future, type Task, wait } from '../../sim/task'
import type { Bytes } from '../../userland/files/bytes'
import type { Terminal } from '../../userland/shell/process'
import type { ProcessTable } from '../../userland/shell/process-table'
import { type Input, noInput, type Output } from '../../userland/shell/streams'
import { TerminalLine } from '../../userland/shell/terminal-line'
import type { ExecSession } from './cri'

type Listener = NonNullable<ExecSession['onOutput']>
export type StreamName = 'stdout' | 'stderr'

/** The destination of a process's stdout and stderr, such as a container's log or a client. */
export interface Screen {
  show(stream: StreamName, bytes: Bytes): void
  /**
   * Returns a future that the writing process must wait for after `emit`. Undefined if it may
   * continue.
   */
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

/**
 * The stdin that a client sends to a process. It is buffered without limit until the process reads
 * it.
 */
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

/**
 * The standard streams of a process that a client can attach to: either a terminal, or stdin,
 * stdout and stderr.
 */
export class OpenStreams {
  readonly #processes: () => ProcessTable
  readonly #feed: Feed | undefined
  readonly #terminal: TerminalLine | undefined
  readonly #screen: Screen
  #isAlone = false
  /** Resolves when the client resumes the output. Undefined unless the output is paused. */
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

  /** Sets the terminal's initial foreground process group. */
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

  /**
   * Returns an output stream that behaves like a pipe: writes fail after the client has
   * disconnected.
   */
  #outputTo(stream: StreamName): Output {
    const output = new ScreenOutput(this.#screen, stream)
    return { write: (bytes) => this.#write(output, bytes) }
  }

  *#write(output: Output, bytes: Bytes): Task<boolean> {
    if (this.#resumed) yield* wait(this.#resumed)
    return !this.#isAlone && (yield* output.write(bytes))
  }

  /**
   * Handles the client's disconnect: closes stdin and the outputs, and sends SIGHUP to a terminal's
   * foreground process group.
   */
  hangUp(): void {
    this.#isAlone = true
    this.setPaused(false)
    this.#feed?.close()
    if (!this.#terminal) return
    this.#terminal.close()
    this.#processes().signalGroup(this.#terminal.foreground, 'HUP')
  }
}

/** The client's handle on an exec or attach session. Output is buffered until `onOutput` is set. */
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
