import type { LabCommand } from '../../lab/commands/commands'
import type { MachineChanges } from '../../lab/runs/outcome'
import type { MachineState } from '../../lab/state'
import type { Machine } from '../../sim/machine'
import type { Simulation } from '../../sim/simulation'
import type { Systemd } from '../../terminal-tools/login/systemd'

/** Records which machines the user added and removed, as opposed to the cluster autoscaler. */
export class MachineHistory {
  readonly #sim: Simulation
  readonly #changes = new Map<string, MachineChanges>()

  constructor(sim: Simulation) {
    this.#sim = sim
  }

  /**
   * Records a lab command that added or removed a worker. Call it only after the command has
   * succeeded.
   */
  record(command: LabCommand): void {
    if (command.type === 'addWorker') {
      const { id: name } = this.#sim.machines.at(-1) as Machine
      this.#changes.set(name, { name, addedBy: command })
    } else if (command.type === 'removeWorker' || command.type === 'deleteInstance') {
      const name = command.machine
      this.#changes.set(name, { ...this.#changes.get(name), name, isRemoved: true })
    }
  }

  /**
   * Lists the machines that the user added or removed, and those that are off or have faulty links
   * or stopped units.
   */
  describe(machines: readonly MachineState[]): readonly MachineChanges[] {
    const changes = new Map(this.#changes)
    for (const { id: name, power, links } of machines) {
      const stoppedUnits = stoppedUnitsOf(this.#sim.machine(name))
      const faults = {
        ...(power === 'off' || power === 'shutting-down' ? { isOff: true as const } : {}),
        ...(links.length > 0 ? { links } : {}),
        ...(stoppedUnits.length > 0 ? { stoppedUnits } : {}),
      }
      if (Object.keys(faults).length > 0)
        changes.set(name, { ...changes.get(name), name, ...faults })
    }
    return [...changes.values()]
  }
}

/** Names the units by their programs, as stored runs do. `systemctl` accepts those names too. */
function stoppedUnitsOf(machine: Machine | undefined): readonly string[] {
  const process = machine?.process('systemd')
  if (process?.status !== 'running') return []
  const units = (process.program as unknown as Systemd).units()
  return units.filter(({ isStopped }) => isStopped).map(({ program }) => program)
}
