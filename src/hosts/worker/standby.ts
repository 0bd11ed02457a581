import type { RunHistory } from '#engine/lab/runs/run'
import type { Engine } from './engine'
import type { Speed } from './pacer'

/** Pauses an engine in a shared worker while no page is attached, so that a reload needs no replay. */
export class Standby {
  readonly engine: Engine
  #isSuspended = false
  /** The clock speed that `resume` restores. Undefined unless `suspend` has paused the clock. */
  #previousSpeed: Speed | undefined

  constructor(engine: Engine) {
    this.engine = engine
  }

  /** Detaches the page's terminals, and pauses the clock once the cluster has booted. */
  async suspend(): Promise<void> {
    const { engine } = this
    this.#isSuspended = true
    engine.cancel()
    engine.driver.connections.detachClients()
    engine.observe({})
    engine.pace({ type: 'configure', holdsAutoPauses: false, skipsWaits: 'never' })
    await engine.booted
    if (!this.#isSuspended) return
    this.#previousSpeed ??= engine.driver.speed
    engine.driver.speed = 0
  }

  /**
   * Whether this engine already includes all of a stored run. It doesn't if another tab has
   * continued the run in the meantime.
   */
  canResume({ inputs, time }: RunHistory): boolean {
    const { cluster, journal } = this.engine.driver
    const last = inputs.length - 1
    return time <= cluster.sim.now && inputs[last]?.at === journal.inputs[last]?.at
  }

  async resume(): Promise<void> {
    const { engine } = this
    this.#isSuspended = false
    await engine.booted
    const speed = this.#previousSpeed ?? engine.driver.speed
    this.#previousSpeed = undefined
    await engine.command([{ type: 'speed', speed }])
  }
}
