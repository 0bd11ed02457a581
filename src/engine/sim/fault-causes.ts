import type { EventCause } from './causes'

interface Exit {
  readonly cause: EventCause
  /** The start of the process that replaced it. Undefined while there is none. */
  restart: EventCause | undefined
}

/** The causes of one machine's present faults. */
interface MachineFaults {
  power: EventCause | undefined
  /** The latest exit of each process since the machine booted, by process name. */
  readonly exits: Map<string, Exit>
  /** The causes of the faulty links to and from the machine, by the link's key. */
  readonly links: Map<number, EventCause>
  /** The cause that ended the machine's last power or link fault. */
  recovery: EventCause | undefined
}

/**
 * Remembers what caused each fault that is still present. A component notices a fault only as
 * silence, which carries no cause, so it looks the cause up here (K28).
 */
export class FaultCauses {
  readonly #machines = new Map<string, MachineFaults>()

  setPower(machine: string, isFaulty: boolean, cause: EventCause): void {
    const faults = this.#of(machine)
    if (isFaulty) faults.power ??= cause
    else faults.recovery = cause
    if (!isFaulty) faults.power = undefined
    faults.exits.clear()
  }

  setExited(machine: string, process: string, cause: EventCause): void {
    this.#of(machine).exits.set(process, { cause, restart: undefined })
  }

  setStarted(machine: string, process: string, cause: EventCause): void {
    const exit = this.#machines.get(machine)?.exits.get(process)
    if (exit) exit.restart = cause
  }

  setLink(machine: string, link: number, isFaulty: boolean, cause: EventCause): void {
    const faults = this.#of(machine)
    if (isFaulty) faults.links.set(link, cause)
    else if (faults.links.delete(link)) faults.recovery = cause
  }

  /**
   * Returns why `processes` on a machine don't respond: its power, their exit, or the fault that
   * affects most of its links. Undefined if there is no such fault.
   */
  present(machine: string, processes: readonly string[]): EventCause | undefined {
    const faults = this.#machines.get(machine)
    if (!faults) return undefined
    const exit = processes
      .map((name) => faults.exits.get(name))
      .find((each) => each && !each.restart)
    return faults.power ?? exit?.cause ?? mostCommon(faults.links.values())
  }

  /** Returns the latest exit of a process since its machine booted, even if it runs again. */
  lastExit(machine: string, process: string): EventCause | undefined {
    return this.#machines.get(machine)?.exits.get(process)?.cause
  }

  /** Returns the latest fault or recovery that affected a process on any of the machines. */
  latestChange(machines: readonly string[], process: string): EventCause {
    let latest: EventCause = { steps: [] }
    for (const machine of machines) {
      const { recovery, exits } = this.#of(machine)
      for (const cause of [
        this.present(machine, [process]),
        recovery,
        exits.get(process)?.restart,
      ]) {
        if (cause && (cause.steps[0] ?? 0) > (latest.steps[0] ?? 0)) latest = cause
      }
    }
    return latest
  }

  /** Returns what last powered the machine on or healed one of its links. */
  recovery(machine: string): EventCause | undefined {
    return this.#machines.get(machine)?.recovery
  }

  #of(machine: string): MachineFaults {
    let faults = this.#machines.get(machine)
    if (!faults) {
      faults = { power: undefined, exits: new Map(), links: new Map(), recovery: undefined }
      this.#machines.set(machine, faults)
    }
    return faults
  }
}

function mostCommon(causes: Iterable<EventCause>): EventCause | undefined {
  const counts = new Map<EventCause, number>()
  let best: EventCause | undefined
  for (const cause of causes) {
    const count = (counts.get(cause) ?? 0) + 1
    counts.set(cause, count)
    if (!best || count > (counts.get(best) as number)) best = cause
  }
  return best
}
