import { type EventCause, mergeCauses, unknownCause } from '../../sim/causes'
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
  /** The causes of the changes since the last relist, latest first, by pod UID. */
  readonly #changed = new Map<string, EventCause>()

  constructor(env: ProcessEnv, onChange: (podUid: string) => void) {
    this.#env = env
    this.#onChange = onChange
    this.#offset = env.random.below(relistPeriod)
  }

  /** Records that a container of this pod has changed, and schedules the next relist. */
  markChanged(podUid: string): void {
    const isFirst = this.#changed.size === 0
    const earlier = this.#changed.get(podUid) ?? unknownCause
    this.#changed.set(podUid, mergeCauses(this.#env.causes.current, earlier))
    if (!isFirst) return
    const { clock } = this.#env
    const since = (clock.monotonic() + this.#offset) % relistPeriod
    clock.after(relistPeriod - since, () => this.#relist(), 'kubelet.pleg')
  }

  #relist(): void {
    const changed = [...this.#changed]
    this.#changed.clear()
    for (const [uid, cause] of changed) this.#env.causes.within(cause, () => this.#onChange(uid))
  }
}
