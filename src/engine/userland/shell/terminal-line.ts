import { Future, type Task, wait } from '../../sim/task'
import type { Bytes } from '../../std/bytes'
import type { Terminal } from './process'
import type { Signal } from './signals'
import type { Input, Output } from './streams'

const interrupts: { readonly [key: string]: Signal } = {
  '\x03': 'INT',
  '\x1c': 'QUIT',
  '\x1a': 'TSTP',
}
const endOfInput = '\x04'
const erases = new Set(['\x7f', '\b'])
const erasesLine = '\x15'
const controls = /[^\t\n\x20-\x7e\x80-\xff]/g

interface TerminalOptions {
  /** Whether the terminal echoes typed input. False if the client already shows it. */
  readonly hasEcho: boolean
  readonly onRead?: (bytes: Bytes, isRaw: boolean) => void
  readonly onMode?: (isRaw: boolean) => void
  /**
   * Returns the future that a process must wait for after writing the bytes. Undefined if it can
   * continue at once.
   */
  readonly throttle: (bytes: Bytes) => Future<void> | undefined
}

/**
 * A terminal's line discipline, like Linux's `n_tty`: input is echoed, can be erased, and is read a
 * line at a time, unless a program has switched to raw mode.
 */
export class TerminalLine implements Terminal, Input, Output {
  columns = 80
  rows = 24
  foreground = 0
  onCommand?: (line: string | undefined) => void
  #isRaw = false
  readonly #options: TerminalOptions
  #readers = 0
  readonly #show: (bytes: Bytes) => void
  readonly #signal: (group: number, signal: Signal) => void
  #line = ''
  /** The input that no process has read yet: complete lines or, in raw mode, single keys. */
  #typed = ''
  #pendingEofs = 0
  #isClosed = false
  #filled = new Future<void>()

  constructor(
    show: (bytes: Bytes) => void,
    signal: (group: number, signal: Signal) => void,
    options: TerminalOptions,
  ) {
    this.#show = show
    this.#signal = signal
    this.#options = options
  }

  get isRaw(): boolean {
    return this.#isRaw
  }

  set isRaw(isRaw: boolean) {
    if (isRaw === this.#isRaw) return
    this.#isRaw = isRaw
    this.#options.onMode?.(isRaw)
  }

  /** Whether a process is blocked reading the terminal, with no input available. */
  get isWaiting(): boolean {
    return this.#readers > 0 && this.#typed === ''
  }

  type(bytes: Bytes): void {
    if (this.isRaw) this.#enqueue(bytes)
    else for (const key of bytes) this.#handleKey(key)
  }

  resize(columns: number, rows: number): void {
    this.columns = columns
    this.rows = rows
    this.#signal(this.foreground, 'WINCH')
  }

  /** Closes the terminal's input, so that readers get end of file. */
  close(): void {
    this.#isClosed = true
    this.#filled.resolve()
  }

  *read(max = Number.POSITIVE_INFINITY): Task<Bytes> {
    while (this.#typed === '' && this.#pendingEofs === 0 && !this.#isClosed) {
      if (this.#filled.done) this.#filled = new Future()
      this.#readers++
      try {
        yield* wait(this.#filled)
      } finally {
        this.#readers--
      }
    }
    if (this.#typed === '') {
      this.#pendingEofs = Math.max(0, this.#pendingEofs - 1)
      return ''
    }
    const end = this.isRaw ? max : Math.min(max, this.#typed.indexOf('\n') + 1 || max)
    const part = this.#typed.slice(0, end)
    this.#typed = this.#typed.slice(end)
    this.#options.onRead?.(part, this.isRaw)
    return part
  }

  *write(bytes: Bytes): Task<boolean> {
    this.#show(this.isRaw ? bytes : bytes.replaceAll('\n', '\r\n'))
    const throttled = this.#options.throttle(bytes)
    if (throttled) yield* wait(throttled)
    return true
  }

  #handleKey(typed: string): void {
    const key = typed === '\r' ? '\n' : typed
    const signal = interrupts[key]
    if (signal) {
      this.#line = ''
      this.#echo(key)
      this.#signal(this.foreground, signal)
    } else if (key === endOfInput) this.#handleEof()
    else if (erases.has(key)) this.#erase(1)
    else if (key === erasesLine) this.#erase(this.#line.length)
    else {
      this.#line += key
      this.#echo(key)
      if (key === '\n') this.#flush()
    }
  }

  #handleEof(): void {
    if (this.#line !== '') this.#flush()
    else {
      this.#pendingEofs++
      this.#filled.resolve()
    }
  }

  #flush(): void {
    const line = this.#line
    this.#line = ''
    this.#enqueue(line)
  }

  #enqueue(bytes: Bytes): void {
    this.#typed += bytes
    this.#filled.resolve()
  }

  #erase(count: number): void {
    const erased = Math.min(count, this.#line.length)
    this.#line = this.#line.slice(0, this.#line.length - erased)
    if (this.#options.hasEcho) this.#show('\b \b'.repeat(erased))
  }

  /** Echoes a key. Control characters are shown in caret notation, such as `^C`. */
  #echo(key: string): void {
    if (!this.#options.hasEcho) return
    const echoed = key.replace(controls, (one) => `^${String.fromCharCode(one.charCodeAt(0) ^ 64)}`)
    this.#show(echoed === '\n' ? '\r\n' : echoed)
  }
}
