import type { ConnectionFrame } from '../../../client/connection'
import type { ProcessEnv, Timer } from '../../../sim/process'
import { type Micros, millis } from '../../../sim/time'

/** Output that is written within this time after a frame is held for the next frame. */
const batchInterval: Micros = millis(5)

/**
 * Sends exec and attach output to a client. The first write goes out immediately; a continuous
 * stream is batched into few frames.
 */
export class OutputBatcher {
  readonly #env: ProcessEnv
  readonly #send: (frame: ConnectionFrame) => void
  /** The unsent output, in write order. Consecutive writes to the same channel are merged. */
  #pending: { channel: number; bytes: string }[] = []
  #timer: Timer | undefined

  constructor(env: ProcessEnv, send: (frame: ConnectionFrame) => void) {
    this.#env = env
    this.#send = send
  }

  /** Whether all output has been sent. */
  get isFlushed(): boolean {
    return this.#pending.length === 0
  }

  write(channel: number, bytes: string): void {
    const last = this.#pending.at(-1)
    if (last?.channel === channel) last.bytes += bytes
    else this.#pending.push({ channel, bytes })
    if (!this.#timer) this.flush()
  }

  flush(): void {
    this.#timer?.cancel()
    this.#timer = undefined
    if (this.#pending.length === 0) return
    for (const { channel, bytes } of this.#pending.splice(0)) {
      this.#send({ type: 'bytes', channel, bytes })
    }
    this.#timer = this.#env.clock.after(batchInterval, () => this.flush(), 'kubelet.output')
  }
}
