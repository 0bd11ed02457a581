import type { MachineHost, ProcessHandle } from '../../sim/process'
import type { Micros } from '../../sim/time'

export const systemdName = 'systemd'

export interface UnitState {
  readonly name: string
  readonly process: ProcessHandle | undefined
  /** By the wall clock: since when it is as it is. */
  readonly since: Micros
  readonly pid: number
  /** By `systemctl stop`, so that it isn't restarted. */
  readonly isStopped: boolean
}

/** The machine's init system, as `systemctl` speaks to it. */
export interface Systemd {
  units(): readonly UnitState[]
  start(name: string): void
  /** It stays off until somebody starts it. */
  stop(name: string): void
  readonly journal: Journal
}

export interface JournalLine {
  readonly at: Micros
  readonly unit: string
  readonly pid: number
  /** Who says it: the unit's program, or `systemd`. */
  readonly speaker: string
  readonly text: string
}

const linesMax = 2_000

/** What the units of a machine have said since it booted. */
export class Journal {
  #lines: JournalLine[] = []

  add(line: JournalLine): void {
    this.#lines.push(line)
    if (this.#lines.length > linesMax) this.#lines = this.#lines.slice(-linesMax / 2)
  }

  get lines(): readonly JournalLine[] {
    return this.#lines
  }
}

export const systemdOf = (host: MachineHost) => host.find<Systemd>(systemdName)
