import type { ProcessEnv } from '../../sim/process'
import { Future, type Task } from '../../sim/task'
import { type Micros, seconds } from '../../sim/time'
import { whileRunning } from '../../sim/while-running'
import { type Cri, criServiceName } from '../runtime/cri'

const pollInterval: Micros = seconds(1)

/** The kubelet's CRI connection to the container runtime. Reconnects after the runtime restarts. */
export class RuntimeConnection {
  /** The connected runtime. Undefined while the runtime is down. */
  cri: Cri | undefined
  readonly #env: ProcessEnv
  readonly #onUp: (cri: Cri) => void
  readonly #onDown: () => void
  readonly #waiting = new Set<Future<void>>()

  constructor(env: ProcessEnv, onUp: (cri: Cri) => void, onDown: () => void) {
    this.#env = env
    this.#onUp = onUp
    this.#onDown = onDown
  }

  connect(): void {
    const { host, clock } = this.#env
    const cri = host.find<Cri>(criServiceName)
    const process = cri && host.process(cri.process)
    if (!cri || !process) {
      clock.after(pollInterval, () => this.connect(), 'kubelet.runtime')
      return
    }
    this.cri = cri
    process.exited.addWaiter(whileRunning(this.#env, () => this.#onDisconnect(cri)))
    this.#onUp(cri)
  }

  /** Waits for the result of a CRI call. Returns undefined if the runtime dies first. */
  *guard<T>(result: Future<T>): Task<T | undefined> {
    if (result.done) return result.value
    if (!this.cri) return undefined
    const either = new Future<void>()
    this.#waiting.add(either)
    result.onDone(() => either.resolve(undefined))
    yield either as Future<unknown>
    this.#waiting.delete(either)
    return result.done ? result.value : undefined
  }

  #onDisconnect(cri: Cri): void {
    if (this.cri !== cri) return
    this.cri = undefined
    for (const future of this.#waiting) future.resolve(undefined)
    this.#waiting.clear()
    this.#onDown()
    this.#env.clock.after(pollInterval, () => this.connect(), 'kubelet.runtime')
  }
}
