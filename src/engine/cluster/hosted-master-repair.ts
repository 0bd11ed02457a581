import type { Machine } from '../sim/machine'
import type { MachineProcess, ProcessEnv } from '../sim/process'
import { type Task, wait } from '../sim/task'
import { type Micros, seconds } from '../sim/time'

/** The name of the `HostedMasterRepair` process, which runs on the provider's machine. */
export const masterRepairName = 'caretaker'

/**
 * The minimum time from a master's power loss to its restart. It stands for detecting the failure
 * and attaching the old disk to a new machine.
 */
const repairBase: Micros = seconds(120)
const repairSpread: Micros = seconds(60)
/**
 * The time to install a new release on a master. `soakTime` is the wait before the upgrade moves on
 * to the next master.
 */
const installTime: Micros = seconds(20)
const soakTime: Micros = seconds(20)
const pollInterval: Micros = seconds(1)

/**
 * Maintains the masters of a managed offering (GKE, EKS or AKS): restarts lost masters and performs
 * rolling upgrades.
 */
export class HostedMasterRepair implements MachineProcess {
  readonly #env: ProcessEnv
  readonly #masters: () => readonly Machine[]
  readonly #repairs = new Set<string>()
  #isUpgrading = false
  /**
   * The master that is powered off for an upgrade, which a repair must not restart. Undefined if
   * there is none.
   */
  #installing: string | undefined

  constructor(env: ProcessEnv, masters: () => readonly Machine[]) {
    this.#env = env
    this.#masters = masters
  }

  start(): void {}

  /** Schedules the repair of a master that has lost power or is shutting down. */
  scheduleRepair({ id }: Machine): void {
    if (this.#repairs.has(id)) return
    this.#repairs.add(id)
    const { clock, random } = this.#env
    const repair = () => {
      this.#repairs.delete(id)
      const master = this.#masters().find((machine) => machine.id === id)
      if (!master || id === this.#installing) return
      // Since this repair was scheduled, the master was powered on and has started to shut down
      // again. Schedule another repair.
      if (master.power === 'shutting-down') this.scheduleRepair(master)
      if (master.power !== 'off') return
      this.#env.note('cloud.repair', id)
      master.powerOn()
    }
    clock.after(repairBase + random.below(repairSpread), repair, 'cloud.repair')
  }

  /**
   * Starts a rolling upgrade, in which `install` puts the new release on each master in turn. Each
   * step waits until all masters have power, so that the upgrade never takes down a second master.
   * Returns an error message if an upgrade is already running.
   */
  upgrade(install: (master: Machine) => void): string | undefined {
    if (this.#isUpgrading) return 'the provider is upgrading the masters already'
    this.#isUpgrading = true
    this.#env.spawn(this.#upgradeAll(install)).onDone(() => {
      this.#isUpgrading = false
    })
    return undefined
  }

  *#upgradeAll(install: (master: Machine) => void): Task<void> {
    for (const master of this.#masters()) {
      yield* this.#until(() => this.#masters().every(({ power }) => power === 'on'))
      this.#installing = master.id
      this.#env.note('cloud.upgrade', master.id)
      master.powerOff('graceful')
      yield* this.#until(() => master.power === 'off')
      yield* wait(this.#env.clock.sleep(installTime, 'cloud.upgrade'))
      install(master)
      this.#installing = undefined
      master.powerOn()
      yield* this.#until(() => master.process('kube-apiserver')?.status === 'running')
      yield* wait(this.#env.clock.sleep(soakTime, 'cloud.upgrade'))
    }
  }

  *#until(condition: () => boolean): Task<void> {
    while (!condition()) yield* wait(this.#env.clock.sleep(pollInterval, 'cloud.upgrade'))
  }
}
