import type { ConnectionFrame } from '../../client/connection'
import type { ProcessEnv, Timer } from '../../sim/process'
import { type Micros, millis } from '../../sim/time'

/** What is written within so long after a frame goes out with the next one. */
const pause: Micros = millis(5)

/** Output on its way to a client: at once, but of one who writes without end in few frames. */
export class OutputBatches {
  readonly #env: ProcessEnv
  readonly #send: (frame: ConnectionFrame) => void
  /** In the order written: neighbours on the same channel are one. */
  #waiting: { channel: number; bytes: string }[] = []
  #timer: Timer | undefined

  constructor(env: ProcessEnv, send: (frame: ConnectionFrame) => void) {
    this.#env = env
    this.#send = send
  }

  write(channel: number, bytes: string): void {
    const last = this.#waiting.at(-1)
    if (last?.channel === channel) last.bytes += bytes
    else this.#waiting.push({ channel, bytes })
    if (!this.#timer) this.flush()
  }

  flush(): void {
    this.#timer?.cancel()
    this.#timer = undefined
    if (this.#waiting.length === 0) return
    for (const { channel, bytes } of this.#waiting.splice(0)) {
      this.#send({ type: 'bytes', channel, bytes })
    }
    this.#timer = this.#env.clock.after(pause, () => this.flush(), 'kubelet.output')
  }
}
