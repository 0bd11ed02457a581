import type { RunHistory } from '../../lab/run'
import type { Speed } from './pacer'
import type { Session } from './session'

/** Pauses a session in a shared worker while no page is attached, so that a reload needs no replay. */
export class Standby {
  readonly session: Session
  #isSuspended = false
  /** The clock speed that `resume` restores. Undefined unless `suspend` has paused the clock. */
  #previousSpeed: Speed | undefined

  constructor(session: Session) {
    this.session = session
  }

  /** Detaches the page's terminals, and pauses the clock once the cluster has booted. */
  async suspend(): Promise<void> {
    const { session } = this
    this.#isSuspended = true
    session.cancel()
    session.driver.connections.detachClients()
    session.observe({})
    await session.booted
    if (!this.#isSuspended) return
    this.#previousSpeed ??= session.driver.speed
    session.driver.speed = 0
  }

  /**
   * Whether this session already includes all of a stored run. It doesn't if another tab has
   * continued the run in the meantime.
   */
  canResume({ inputs, time }: RunHistory): boolean {
    const { cluster, journal } = this.session.driver
    const last = inputs.length - 1
    return time <= cluster.sim.now && inputs[last]?.at === journal.inputs[last]?.at
  }

  async resume(): Promise<void> {
    const { session } = this
    this.#isSuspended = false
    await session.booted
    const speed = this.#previousSpeed ?? session.driver.speed
    this.#previousSpeed = undefined
    await session.command([{ type: 'speed', speed }])
  }
}
