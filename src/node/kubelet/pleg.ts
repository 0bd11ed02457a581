import type { ProcessEnv } from '../../sim/process'
import { type Micros, seconds } from '../../sim/time'

const relistPeriod: Micros = seconds(1)

/**
 * The pod lifecycle event generator: a kubelet looks once a second at what its containers do, and
 * learns only then what has happened since. Here it looks when something has.
 */
export class Pleg {
  readonly #env: ProcessEnv
  readonly #onChange: (podUid: string) => void
  /** Kubelets do not look all at the same moment. */
  readonly #offset: Micros
  readonly #changed = new Set<string>()

  constructor(env: ProcessEnv, onChange: (podUid: string) => void) {
    this.#env = env
    this.#onChange = onChange
    this.#offset = env.random.below(relistPeriod)
  }

  /** Something has happened to a container of this pod. */
  note(podUid: string): void {
    const isFirst = this.#changed.size === 0
    this.#changed.add(podUid)
    if (!isFirst) return
    const { clock } = this.#env
    const since = (clock.monotonic() + this.#offset) % relistPeriod
    clock.after(relistPeriod - since, () => this.#relist(), 'kubelet.pleg')
  }

  #relist(): void {
    const changed = [...this.#changed]
    this.#changed.clear()
    for (const uid of changed) this.#onChange(uid)
  }
}
