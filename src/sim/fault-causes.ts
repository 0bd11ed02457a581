import type { Cause } from './causes'

/** The causes of one machine's present faults. */
interface MachineFaults {
  power: Cause | undefined
  /** The causes of the processes that have ended and not started again, by process name. */
  readonly processes: Map<string, Cause>
  /** The causes of the faulty links to and from the machine, by the link's key. */
  readonly links: Map<number, Cause>
  /** The cause that ended the machine's last power or link fault. */
  recovery: Cause | undefined
}

/**
 * Remembers what caused each fault that is still present. A component notices a fault only as
 * silence, which carries no cause, so it looks the cause up here (K28).
 */
export class FaultCauses {
  readonly #machines = new Map<string, MachineFaults>()

  setPower(machine: string, isFaulty: boolean, cause: Cause): void {
    const faults = this.#of(machine)
    if (isFaulty) faults.power ??= cause
    else faults.recovery = cause
    if (!isFaulty) faults.power = undefined
    faults.processes.clear()
  }

  setProcess(machine: string, process: string, cause: Cause | undefined): void {
    const { processes } = this.#of(machine)
    if (cause) processes.set(process, cause)
    else processes.delete(process)
  }

  setLink(machine: string, link: number, isFaulty: boolean, cause: Cause): void {
    const faults = this.#of(machine)
    if (isFaulty) faults.links.set(link, cause)
    else if (faults.links.delete(link)) faults.recovery = cause
  }

  /**
   * Returns why `processes` on a machine don't respond: its power, their exit, or the fault that
   * affects most of its links. Undefined if there is no such fault.
   */
  present(machine: string, processes: readonly string[]): Cause | undefined {
    const faults = this.#machines.get(machine)
    if (!faults) return undefined
    const exit = processes.map((name) => faults.processes.get(name)).find((cause) => cause)
    return faults.power ?? exit ?? mostCommon(faults.links.values())
  }

  /** Returns what last powered the machine on or healed one of its links. */
  recovery(machine: string): Cause | undefined {
    return this.#machines.get(machine)?.recovery
  }

  #of(machine: string): MachineFaults {
    let faults = this.#machines.get(machine)
    if (!faults) {
      faults = { power: undefined, processes: new Map(), links: new Map(), recovery: undefined }
      this.#machines.set(machine, faults)
    }
    return faults
  }
}

function mostCommon(causes: Iterable<Cause>): Cause | undefined {
  const counts = new Map<Cause, number>()
  let best: Cause | undefined
  for (const cause of causes) {
    const count = (counts.get(cause) ?? 0) + 1
    counts.set(cause, count)
    if (!best || count > (counts.get(best) as number)) best = cause
  }
  return best
}
