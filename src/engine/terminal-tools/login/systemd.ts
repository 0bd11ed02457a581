// The interface of a machine's systemd, and its journal. The machine's supervisor implements the
// interface.
import type { MachineHost, ProcessHandle } from '../../sim/process'
import type { Micros } from '../../sim/time'
import type { UnitFile } from './unit-files'

export const systemdName = 'systemd'

export interface UnitState {
  readonly name: string
  /** The name of the unit's process. */
  readonly program: string
  readonly description: string
  /** The unit file and the drop-ins, as systemd last loaded them. */
  readonly files: readonly UnitFile[]
  readonly load: 'loaded' | 'masked' | 'not-found' | 'bad-setting'
  /** `activating` means that the process has exited, and that systemd is about to restart it. */
  readonly state: 'active' | 'activating' | 'inactive' | 'failed'
  /** Undefined if the unit hasn't started since the boot. */
  readonly process: ProcessHandle | undefined
  /** The wall-clock time at which the unit last started or stopped. */
  readonly since: Micros
  readonly pid: number
  /** The command line of the unit's last start. Empty for a unit that has no process in `ps`. */
  readonly args: readonly string[]
  /**
   * Whether the unit was stopped with `systemctl stop` or wasn't started at boot. It is then not
   * restarted automatically.
   */
  readonly isStopped: boolean
}

/** The operations of a machine's init system that `systemctl` and `journalctl` use. */
export interface Systemd {
  units(): readonly UnitState[]
  /** Starts a unit, unless it runs already or isn't loaded. */
  start(name: string): void
  /** Reads the unit files again. */
  reload(): void
  /** Stops a unit. The unit is not restarted until `start` is called. */
  stop(name: string): void
  readonly journal: SystemdJournal
}

export interface JournalLine {
  readonly at: Micros
  readonly unit: string
  readonly pid: number
  /** The syslog identifier of a journal line: the name of the unit's program, or `systemd`. */
  readonly identifier: string
  readonly text: string
}

interface JournalBoot {
  readonly bootCount: number
  readonly lines: JournalLine[]
}

const bootLinesMax = 2_000
const earlierBootLinesMax = 500
const bootsMax = 10

/**
 * A machine's persistent systemd journal: the log lines of its units, by boot. When the current boot
 * exceeds `bootLinesMax` lines, its older half is dropped.
 */
export class SystemdJournal {
  #boots: readonly JournalBoot[] = []
  #lines: JournalLine[] = []

  startBoot(bootCount: number): void {
    this.#lines.splice(0, this.#lines.length - earlierBootLinesMax)
    this.#lines = []
    this.#boots = [...this.#boots, { bootCount, lines: this.#lines }].slice(-bootsMax)
  }

  add(line: JournalLine): void {
    this.#lines.push(line)
    if (this.#lines.length > bootLinesMax) this.#lines.splice(0, bootLinesMax / 2)
  }

  /** The lines of the current boot. */
  get lines(): readonly JournalLine[] {
    return this.#lines
  }

  /** The boots, oldest first. */
  get boots(): readonly JournalBoot[] {
    return this.#boots
  }
}

const exitStatuses: { readonly [code: number]: string } = {
  0: 'code=exited, status=0/SUCCESS',
  1: 'code=exited, status=1/FAILURE',
  137: 'code=killed, status=9/KILL',
  143: 'code=killed, status=15/TERM',
  203: 'code=exited, status=203/EXEC',
}

export const describeExit = (code: number): string =>
  exitStatuses[code] ?? `code=exited, status=${code}/n/a`

export const systemdOf = (host: MachineHost) => host.find<Systemd>(systemdName)
