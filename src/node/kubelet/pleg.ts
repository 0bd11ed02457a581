import type { ProcessEnv } from '../../sim/process'
import { type Micros, seconds } from '../../sim/time'

const relistPeriod: Micros = seconds(1)

/**
 * The pod lifecycle event generator (PLEG). The kubelet's `GenericPLEG` relists containers every
 * second and notices changes only then. This one has the same delay, but schedules a relist only
 * after a change.
 */
export class Pleg {
  readonly #env: ProcessEnv
  readonly #onChange: (podUid: string) => void
  /**
   * A random phase within the relist period, so that kubelets don't all relist at the same moment.
   */
  readonly #offset: Micros
  readonly #changed = new Set<string>()

  constructor(env: ProcessEnv, onChange: (podUid: string) => void) {
    this.#env = env
    this.#onChange = onChange
    this.#offset = env.random.below(relistPeriod)
  }

  /** Records that a container of this pod has changed, and schedules the next relist. */
  markChanged(podUid: string): void {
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
