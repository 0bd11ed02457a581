import { Future } from '../sim/task'

/** The size at which a receive buffer becomes full. */
const bufferBytesMax = 2 ** 20
/** The size counted for a message besides its payload, so that tiny messages fill a buffer too. */
const messageOverheadBytes = 64

/**
 * Requests that the sender of a stream pause or resume its output. Plays the role of TCP's receive
 * window.
 */
export interface FlowControl {
  readonly type: 'pause' | 'resume'
}

/**
 * Messages that a program has received and not yet processed, like a socket's receive buffer.
 * Simulated streams have no back pressure of their own, so the program either passes `onFlowControl`
 * on to the sender, or drops messages while the buffer `isFull`.
 */
export class ReceiveBuffer<T> {
  readonly #queue: { readonly message: T; readonly size: number }[] = []
  readonly #onFlowControl: (message: FlowControl) => void
  #reader: Future<T> | undefined
  #bytes = 0
  #isFull = false

  constructor(onFlowControl: (message: FlowControl) => void = () => {}) {
    this.#onFlowControl = onFlowControl
  }

  /** True from when the buffer reaches its limit until half of it is free again. */
  get isFull(): boolean {
    return this.#isFull
  }

  push(message: T, payloadBytes = 0): void {
    const reader = this.#reader
    this.#reader = undefined
    if (reader) {
      reader.resolve(message)
      return
    }
    const size = payloadBytes + messageOverheadBytes
    this.#queue.push({ message, size })
    this.#bytes += size
    if (this.#isFull || this.#bytes < bufferBytesMax) return
    this.#isFull = true
    this.#onFlowControl({ type: 'pause' })
  }

  /**
   * Resolves with the oldest message in the buffer, or with the next to arrive. Only one receive
   * may be pending at a time.
   */
  receive(): Future<T> {
    const received = new Future<T>()
    const oldest = this.#queue.shift()
    if (oldest) received.resolve(oldest.message)
    else this.#reader = received
    this.#bytes -= oldest?.size ?? 0
    if (this.#isFull && this.#bytes < bufferBytesMax / 2) {
      this.#isFull = false
      this.#onFlowControl({ type: 'resume' })
    }
    return received
  }
}
