import type { ProcessEnv } from '../../sim/process'
import { type Micros, minutes, seconds } from '../../sim/time'
import { formatGoDuration } from '../../std/go-duration'
import { goQuote } from '../../std/go-text'
import { type Cri, dialError, type ImageStatus } from '../runtime/cri'

/** The kubelet's `maxWaitForContainerRuntime` and `genericPlegRelistThreshold`. */
const runtimeThreshold: Micros = seconds(30)
const plegThreshold: Micros = minutes(3)
const checkInterval: Micros = seconds(5)
const containerGcPeriod: Micros = minutes(1)

interface RuntimeListener {
  /** Replaces the state if a runtime runs again, and returns whether one does. */
  tryRecover(): boolean
  /** Called when the runtime begins to count as down. */
  onDown(): void
  /** Called for each garbage collection of containers that the runtime misses. */
  onGcFailure(error: string): void
}

/** Joins errors as apimachinery's `Aggregate` does. Undefined if there are none. */
export const aggregate = (errors: readonly string[]): string | undefined =>
  errors.length > 1 ? `[${errors.join(', ')}]` : errors[0]

/**
 * What the kubelet knows about one process of the container runtime, also after that has exited. The
 * kubelet's `runtimeState` and `updateRuntimeUp`.
 */
export class RuntimeState {
  readonly #env: ProcessEnv
  readonly #cri: Cri
  /** When the runtime exited, and its last `#networkCondition`. Undefined while it runs. */
  #lost: { readonly at: Micros; readonly networkCondition: string | undefined } | undefined

  constructor(env: ProcessEnv, cri: Cri) {
    this.#env = env
    this.#cri = cri
  }

  get version(): string {
    return `${this.#cri.name}://${this.#lost ? 'Unknown' : this.#cri.version}`
  }

  get images(): readonly ImageStatus[] {
    return this.#cri.images()
  }

  /** The reasons for which the runtime makes the Node NotReady. */
  get errors(): readonly string[] {
    const errors = this.#runtimeErrors
    const network = this.#networkCondition
    return network ? [...errors, `container runtime network not ready: ${network}`] : errors
  }

  /** Checks the runtime periodically until it is back, and logs each failure. */
  markLost(listener: RuntimeListener): void {
    if (this.#lost) return
    const { clock } = this.#env
    const at = clock.monotonic()
    this.#lost = { at, networkCondition: this.#networkCondition }
    const check = () => {
      if (listener.tryRecover()) return
      this.#logFailedCheck()
      const now = clock.monotonic()
      if (now - at === runtimeThreshold) listener.onDown()
      if (now % containerGcPeriod < checkInterval) listener.onGcFailure(dialError(this.#cri.socket))
      clock.after(checkInterval, check, 'kubelet.runtime')
    }
    clock.after(checkInterval, check, 'kubelet.runtime')
  }

  logNetworkError(): void {
    const condition = this.#networkCondition
    if (!condition || this.#lost) return
    const message = 'Container runtime network not ready'
    this.#log(`I kubelet.go:3277] "${message}" networkReady=${goQuote(condition)}`)
  }

  get #runtimeErrors(): readonly string[] {
    const elapsed = this.#lost ? this.#env.clock.monotonic() - this.#lost.at : 0
    if (elapsed < runtimeThreshold) return []
    const down = 'container runtime is down'
    if (elapsed <= plegThreshold) return [down]
    const [age, max] = [elapsed, plegThreshold].map((time) => formatGoDuration(time * 1_000))
    return [down, `PLEG is not healthy: pleg was last seen active ${age} ago; threshold is ${max}`]
  }

  /** The runtime's `NetworkReady` condition as text. Undefined if the network is ready. */
  get #networkCondition(): string | undefined {
    if (this.#lost) return this.#lost.networkCondition
    const { networkReady, networkReason, networkMessage } = this.#cri.status()
    if (networkReady) return undefined
    return `NetworkReady=false reason:${networkReason} message:${networkMessage}`
  }

  #logFailedCheck(): void {
    const error = goQuote(dialError(this.#cri.socket))
    this.#log(`E generic.go:312] "GenericPLEG: Unable to retrieve pods" err=${error}`)
    this.#log(`E kubelet.go:3262] "Container runtime sanity check failed" err=${error}`)
    const reason = aggregate(this.#runtimeErrors)
    if (reason) this.#log(`E kubelet.go:2661] "Skipping pod synchronization" err="${reason}"`)
  }

  #log(line: string): void {
    this.#env.note('program.output', line)
  }
}
