import {
  Journal,
  type JournalLine,
  type Systemd,
  systemdName,
  type UnitState,
} from '../cli/login/systemd'
import { formatComponentLine } from '../node/runtime/component-log'
import type {
  NoteListener,
  Process,
  ProcessEnv,
  ProcessFactory,
  ProcessHandle,
} from '../sim/process'
import { type Micros, seconds } from '../sim/time'

export interface Unit {
  readonly name: string
  readonly factory: ProcessFactory
  /**
   * Whether the unit is a one-off job, which is restarted only if it fails. Other units are always
   * restarted.
   */
  readonly once?: boolean
  /** The unit's description, as `systemctl` shows it. */
  readonly description?: string
}

/**
 * The delay before a unit is restarted, as in the kubelet's unit file (Restart=always,
 * RestartSec=10).
 */
const restartDelay = seconds(10)
const firstPid = 600

interface Running {
  readonly unit: Unit
  process: ProcessHandle | undefined
  since: Micros
  pid: number
  isStopped: boolean
}

/** A machine's systemd. It starts the units at boot, and restarts each unit that exits. */
export function supervisor(units: readonly Unit[]): ProcessFactory {
  return (env) => new Supervisor(env, units)
}

class Supervisor implements Process, Systemd {
  readonly journal = new Journal()
  readonly #env: ProcessEnv
  readonly #running: readonly Running[]
  #stopping = false
  #lastPid = firstPid

  constructor(env: ProcessEnv, units: readonly Unit[]) {
    this.#env = env
    this.#running = units.map((unit) => ({
      unit,
      process: undefined,
      since: 0,
      pid: 0,
      isStopped: false,
    }))
  }

  /** Starts all units when called without a name at boot, or one unit for `systemctl start`. */
  start(name?: string): void {
    if (name === undefined) this.#env.host.provide(systemdName, this)
    for (const running of this.#running) {
      if (name !== undefined && running.unit.name !== name) continue
      running.isStopped = false
      if (running.process?.status !== 'running') this.#run(running)
    }
  }

  stop(name?: string): void {
    if (name === undefined) {
      this.#stopping = true
      this.#env.exit(0)
      return
    }
    const running = this.#running.find(({ unit }) => unit.name === name)
    if (!running) return
    running.isStopped = true
    running.process?.terminate()
  }

  units(): readonly UnitState[] {
    return this.#running.map(({ unit: { name }, process, since, pid, isStopped }) => {
      return { name, process, since, pid, isStopped }
    })
  }

  #run(running: Running): void {
    const { unit } = running
    const { clock, host } = this.#env
    this.#lastPid += 7
    running.pid = this.#lastPid
    running.since = clock.wall()
    this.#say(running, `Started ${unit.name}.service - ${unit.description ?? unit.name}.`)
    const hear = this.#journalOf(running)
    hear('program.version', 'v1.36.3')
    hear('unit.started', `Started ${unit.name}`)
    const handle = host.start(unit.name, unit.factory, hear)
    running.process = handle
    handle.exited.onDone((code) => {
      running.since = clock.wall()
      if (this.#stopping) return
      const result =
        code === 0 ? 'Deactivated successfully.' : `Main process exited, status=${code}`
      this.#say(running, `${unit.name}.service: ${result}`)
      if (running.isStopped || (unit.once && code === 0)) return
      clock.after(
        restartDelay,
        () => {
          if (!running.isStopped && running.process === handle) this.#run(running)
        },
        'supervisor.restart',
      )
    })
  }

  #say({ unit }: Running, text: string): void {
    const at = this.#env.clock.wall()
    this.journal.add({ at, unit: unit.name, pid: 1, speaker: 'systemd', text })
  }

  /** Returns a listener that copies a unit's notes to the systemd journal. */
  #journalOf({ unit: { name }, pid }: Running): NoteListener {
    const { clock } = this.#env
    return (kind, detail) => {
      this.journal.add(new NotedLine({ at: clock.wall(), unit: name, pid }, kind, detail))
    }
  }
}

/**
 * A line of the systemd journal whose text is formatted lazily, because the journal is rarely read.
 */
class NotedLine implements JournalLine {
  readonly at: Micros
  readonly unit: string
  readonly pid: number
  readonly #kind: string
  readonly #detail: string

  constructor(from: Pick<JournalLine, 'at' | 'unit' | 'pid'>, kind: string, detail: string) {
    this.at = from.at
    this.unit = from.unit
    this.pid = from.pid
    this.#kind = kind
    this.#detail = detail
  }

  get speaker(): string {
    return this.unit
  }

  get text(): string {
    return formatComponentLine(this.unit, this.at, this.#kind, this.#detail)
  }
}
