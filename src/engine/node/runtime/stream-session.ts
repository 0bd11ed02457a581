// The streams of exec and attach sessions: stdin, stdout and stderr, or a terminal.
import { Future, type Task, wait } from '../../sim/task'
import type { Bytes } from '../../std/bytes'
import type { Terminal } from '../../userland/shell/process'
import type { ProcessTable } from '../../userland/shell/process-table'
import { type Input, noInput, type Output } from '../../userland/shell/streams'
import { TerminalLine } from '../../userland/shell/terminal-line'
import type { ExecSession } from './cri'

type OutputListener = NonNullable<ExecSession['onOutput']>
export type StreamName = 'stdout' | 'stderr'

/** The destination of a process's stdout and stderr, such as a container's log or a client. */
export interface OutputSink {
  emit(stream: StreamName, bytes: Bytes): void
  /**
   * Returns a future that the writing process must wait for after `emit`. Undefined if it may
   * continue.
   */
  throttle?(bytes: Bytes): Future<void> | undefined
  /** Whether the sink is a container's log. */
  readonly isLog?: boolean
}

/** The stdout or stderr of a process without a terminal. */
export class SinkOutput implements Output {
  readonly #sink: OutputSink
  readonly #stream: StreamName

  constructor(sink: OutputSink, stream: StreamName) {
    this.#sink = sink
    this.#stream = stream
  }

  get isLog(): boolean {
    return this.#sink.isLog === true
  }

  *write(bytes: Bytes): Task<boolean> {
    this.#sink.emit(this.#stream, bytes)
    const throttled = this.#sink.throttle?.(bytes)
    if (throttled) yield* wait(throttled)
    return true
  }
}

/**
 * The stdin that a client sends to a process. It is buffered without limit until the process reads
 * it.
 */
class StdinBuffer implements Input {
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
export class AttachableStreams {
  readonly #processes: () => ProcessTable
  readonly #stdin: StdinBuffer | undefined
  readonly #terminal: TerminalLine | undefined
  readonly #sink: OutputSink
  #isHungUp = false
  /** Resolves when the client resumes the output. Undefined unless the output is paused. */
  #resumed: Future<void> | undefined

  constructor(
    kind: { readonly stdin?: boolean; readonly tty?: boolean },
    processes: () => ProcessTable,
    sink: OutputSink,
  ) {
    this.#processes = processes
    this.#sink = sink
    if (kind.tty) {
      this.#terminal = new TerminalLine(
        (bytes) => sink.emit('stdout', bytes),
        (group, signal) => processes().signalGroup(group, signal),
        {
          hasEcho: true,
          throttle: (bytes) => this.#resumed ?? processes().current?.busyWriting(bytes),
        },
      )
    } else if (kind.stdin) this.#stdin = new StdinBuffer()
  }

  get input(): Input {
    return this.#terminal ?? this.#stdin ?? noInput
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
  setForeground(group: number): void {
    if (this.#terminal) this.#terminal.foreground = group
  }

  write(bytes: Bytes): void {
    if (this.#terminal) this.#terminal.type(bytes)
    else this.#stdin?.push(bytes)
  }

  closeInput(): void {
    this.#stdin?.close()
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
    const output = new SinkOutput(this.#sink, stream)
    return { write: (bytes) => this.#write(output, bytes) }
  }

  *#write(output: Output, bytes: Bytes): Task<boolean> {
    if (this.#resumed) yield* wait(this.#resumed)
    return !this.#isHungUp && (yield* output.write(bytes))
  }

  /**
   * Handles the client's disconnect: closes stdin and the outputs, and sends SIGHUP to a terminal's
   * foreground process group.
   */
  hangUp(): void {
    this.#isHungUp = true
    this.setPaused(false)
    this.#stdin?.close()
    if (!this.#terminal) return
    this.#terminal.close()
    this.#processes().signalGroup(this.#terminal.foreground, 'HUP')
  }
}

/** The client's handle on an exec or attach session. Output is buffered until `onOutput` is set. */
export class StreamSession implements ExecSession {
  readonly exited = new Future<number>()
  readonly #streams: () => AttachableStreams | undefined
  readonly #onDisconnect: () => void
  readonly #onInput: (() => void) | undefined
  #listener: OutputListener | undefined
  #buffered: [StreamName, Bytes][] = []

  constructor(
    streams: () => AttachableStreams | undefined,
    onDisconnect: () => void,
    onInput?: () => void,
  ) {
    this.#streams = streams
    this.#onDisconnect = onDisconnect
    this.#onInput = onInput
  }

  get onOutput(): OutputListener | undefined {
    return this.#listener
  }

  set onOutput(listener: OutputListener | undefined) {
    this.#listener = listener
    if (!listener) return
    for (const [stream, bytes] of this.#buffered.splice(0)) listener(stream, bytes)
  }

  emit(stream: StreamName, bytes: Bytes): void {
    if (this.#listener) this.#listener(stream, bytes)
    else this.#buffered.push([stream, bytes])
  }

  write(bytes: Bytes): void {
    this.#onInput?.()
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
    this.#onDisconnect()
  }
}
