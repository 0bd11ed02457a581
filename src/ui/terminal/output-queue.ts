/** The part of xterm's `Terminal` that receives output. */
interface Screen {
  write(data: string | Uint8Array, onParsed: () => void): void
}

interface Size {
  readonly bytes: number
  readonly lines: number
}

interface Chunk extends Size {
  readonly data: string | Uint8Array
}

export const SCROLLBACK_LINES = 10_000
/**
 * The maximum backlog of terminal output: enough to fill the scrollback and a large screen. Any
 * earlier output would scroll out of the buffer.
 */
const FULL_BUFFER: Size = { lines: SCROLLBACK_LINES + 200, bytes: 200 * SCROLLBACK_LINES }
/**
 * The size of one write. xterm parses a write without yielding, so this bounds how long it can
 * block the page.
 */
const CHUNK_BYTES = 4 * 1024
const NEWLINE = 0x0a
/**
 * The ASCII CAN character. It aborts an escape sequence that was cut off when output was dropped.
 */
const CANCEL = '\x18'

/**
 * Feeds output to xterm only as fast as xterm parses it. The simulation never waits for the screen,
 * because a run must not depend on its speed; output that would scroll out of reach is skipped.
 */
export class OutputQueue {
  readonly #screen: Screen
  readonly #onDrained: () => void
  readonly #chunks: Chunk[] = []
  #bytes = 0
  #lines = 0
  #backlogMax = FULL_BUFFER
  #hasDropped = false
  #isWriting = false

  constructor(screen: Screen, onDrained: () => void) {
    this.#screen = screen
    this.#onDrained = onDrained
  }

  /** Whether the screen shows all output that was written to the queue. */
  get isDrained(): boolean {
    return !this.#isWriting
  }

  write(data: string | Uint8Array): void {
    if (typeof data === 'string') this.#push({ data, bytes: data.length, lines: 0 })
    else {
      for (let index = 0; index < data.length; index += CHUNK_BYTES) {
        const part = data.subarray(index, index + CHUNK_BYTES)
        this.#push({ data: part, bytes: part.length, lines: countLines(part) })
      }
    }
    this.#keepLast(this.#backlogMax)
    if (!this.#isWriting) this.#writeNext()
  }

  /**
   * Discards pending output, as a terminal does on Ctrl+C, including output that arrives before
   * xterm has caught up. Keeps the last few kilobytes, which may contain the prompt.
   */
  discard(): void {
    if (!this.#isWriting) return
    this.#backlogMax = { ...FULL_BUFFER, bytes: CHUNK_BYTES }
    this.#keepLast(this.#backlogMax)
  }

  #push(chunk: Chunk): void {
    this.#chunks.push(chunk)
    this.#bytes += chunk.bytes
    this.#lines += chunk.lines
  }

  #shift(): Chunk | undefined {
    const chunk = this.#chunks.shift()
    this.#bytes -= chunk?.bytes ?? 0
    this.#lines -= chunk?.lines ?? 0
    return chunk
  }

  /**
   * Drops the oldest chunks as long as the remaining chunks still hold the given number of bytes or
   * of lines.
   */
  #keepLast({ bytes, lines }: Size): void {
    for (let oldest = this.#chunks[0]; oldest; oldest = this.#chunks[0]) {
      if (this.#bytes - oldest.bytes < bytes && this.#lines - oldest.lines < lines) return
      this.#shift()
      this.#hasDropped = true
    }
  }

  #writeNext(): void {
    const data = this.#hasDropped ? CANCEL : this.#shift()?.data
    this.#hasDropped = false
    this.#isWriting = data !== undefined
    if (data === undefined) {
      this.#backlogMax = FULL_BUFFER
      this.#onDrained()
    } else this.#screen.write(data, () => this.#writeNext())
  }
}

function countLines(bytes: Uint8Array): number {
  let lines = 0
  for (let index = 0; index < bytes.length; index += 1) if (bytes[index] === NEWLINE) lines += 1
  return lines
}
