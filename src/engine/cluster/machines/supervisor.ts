import { ignoredOptions } from '../../api/machinery/not-simulated'
import { formatComponentLine } from '../../node/runtime/component-log'
import { machinePids } from '../../node/runtime/resources/machine-pids'
import { recordComponentGap } from '../../sim/notices'
import type {
  MachineProcess,
  NoteListener,
  ProcessEnv,
  ProcessFactory,
  ProcessHandle,
} from '../../sim/process'
import { type Micros, seconds } from '../../sim/time'
import {
  describeExit,
  type JournalLine,
  type Systemd,
  SystemdJournal,
  systemdName,
  type UnitState,
} from '../../terminal-tools/login/systemd'
import {
  expandCommand,
  isEnabled,
  isMasked,
  parseService,
  readUnitFiles,
  type SystemdService,
  type UnitFile,
} from '../../terminal-tools/login/unit-files'
import type { UserFiles } from '../../userland/files/file-system'
import { machineFilesIfUsed } from '../../userland/files/machine-files'
import { root } from '../../userland/files/user'
import { configureKernel } from '../../userland/linux/configuration'
import { linuxKernel } from '../../userland/linux/kernel'
import { installedUnitFiles, restartSeconds, type Unit } from './installed-units'

interface UnitRecord {
  readonly unit: Unit
  /** The unit files from the disk. Undefined while the installed ones apply. */
  files: readonly UnitFile[] | undefined
  load: UnitState['load']
  state: UnitState['state']
  process: ProcessHandle | undefined
  since: Micros
  pid: number
  args: readonly string[]
  isStopped: boolean
}

/** systemd's exit status for an executable that it can't run. */
const execFailed = 203

/** A machine's systemd. It starts the enabled units at boot, and restarts each unit that exits. */
export function supervisor(units: readonly Unit[]): ProcessFactory {
  return (env) => new Supervisor(env, units)
}

const filesOf = ({ unit, files }: UnitRecord) => files ?? installedUnitFiles(unit)

/** Returns a unit's settings. Undefined for a part of the system, which has no unit file. */
const serviceOf = (record: UnitRecord): SystemdService | undefined =>
  record.unit.command === undefined ? undefined : parseService(filesOf(record))

class Supervisor implements MachineProcess, Systemd {
  readonly journal: SystemdJournal
  readonly #env: ProcessEnv
  readonly #units: readonly UnitRecord[]
  #stopping = false

  constructor(env: ProcessEnv, units: readonly Unit[]) {
    this.#env = env
    this.journal = env.disk.durableObject('journal', () => new SystemdJournal())
    this.#units = units.map((unit) => ({
      unit,
      files: undefined,
      load: 'loaded',
      state: 'inactive',
      process: undefined,
      since: 0,
      pid: 0,
      args: [],
      isStopped: true,
    }))
  }

  /** The machine's files. Undefined if nothing has used them since the installation. */
  get #files(): UserFiles | undefined {
    return machineFilesIfUsed(this.#env)?.for(root)
  }

  /** Starts the enabled units when called without a name at boot, or one for `systemctl start`. */
  start(name?: string): void {
    if (name === undefined) this.#boot()
    const record = this.#units.find(({ unit }) => unit.name === name)
    if (record && record.state !== 'active') this.#run(record, this.#files)
  }

  #boot(): void {
    const { host } = this.#env
    host.provide(systemdName, this)
    this.journal.startBoot(host.bootCount)
    const files = host.bootCount > 1 ? this.#files : undefined
    if (files) this.reload()
    for (const text of files ? configureKernel(linuxKernel(this.#env), files) : []) {
      this.#logAs('sysinit', text)
    }
    for (const record of this.#units) {
      const { name, command } = record.unit
      if (!files || command === undefined || isEnabled(files, name)) this.#run(record, files)
    }
  }

  reload(): void {
    const files = this.#files
    if (!files) return
    for (const record of this.#units) {
      const { name } = record.unit
      record.files = readUnitFiles(files, name)
      const commands = serviceOf(record)?.commands.length ?? 1
      if (isMasked(files, name)) record.load = 'masked'
      else if (commands === 1) record.load = 'loaded'
      else record.load = record.files.length > 0 ? 'bad-setting' : 'not-found'
      if (record.load !== 'bad-setting') continue
      const reason =
        commands > 1
          ? 'more than one ExecStart= setting, which is only allowed for Type=oneshot services'
          : 'no ExecStart=, ExecStop=, or SuccessAction='
      this.#log(record, `${name}.service: Service has ${reason}. Refusing.`)
    }
  }

  stop(name?: string): void {
    if (name === undefined) {
      this.#stopping = true
      this.#logAs('shutdown', 'Shutting down.')
      this.#env.exit(0)
      return
    }
    const record = this.#units.find(({ unit }) => unit.name === name)
    if (!record) return
    record.isStopped = true
    if (record.state === 'activating') record.state = 'inactive'
    record.process?.terminate()
  }

  units(): readonly UnitState[] {
    return this.#units.map((record) => {
      const { unit, ...state } = record
      const { name, program = name, description = name } = unit
      return {
        ...state,
        name,
        program,
        description,
        get files() {
          return filesOf(record)
        },
      }
    })
  }

  /** Returns a unit's command line. Without `files`, it is the installed one. */
  #commandOf(record: UnitRecord, files: UserFiles | undefined): readonly string[] {
    const { name, command, dropIn } = record.unit
    const installed = command?.split(' ') ?? []
    const service = files && serviceOf(record)
    if (!service) return installed
    const args = expandCommand(service, files)
    const isIgnored = !dropIn && args.join(' ') !== command
    const settings = service.unsimulated.map((setting) => `${setting}=`)
    if (isIgnored) settings.push('a changed ExecStart=')
    const gap = ignoredOptions(settings, undefined, 'field')
    if (gap) this.#log(record, `${name}.service: ${recordComponentGap(this.#env, gap)}`)
    return isIgnored ? installed : args
  }

  #run(record: UnitRecord, files: UserFiles | undefined): void {
    const { unit } = record
    const { clock, host } = this.#env
    if (record.load !== 'loaded') {
      record.state = 'inactive'
      return
    }
    const args = this.#commandOf(record, files)
    record.args = args
    record.state = 'active'
    record.isStopped = false
    record.pid = machinePids(host).next()
    record.since = clock.wall()
    this.#log(record, `Started ${unit.name}.service - ${unit.description ?? unit.name}.`)
    const onNote = this.#journalListener(record)
    const error = files && unit.execError?.(files, args[0] ?? '')
    if (error) {
      const text = `${unit.name}.service: Failed at step EXEC spawning ${args[0]}: ${error}`
      const { name } = unit
      this.journal.add({
        at: record.since,
        unit: name,
        pid: record.pid,
        identifier: `(${name})`,
        text,
      })
    } else onNote('unit.started', `Started ${unit.name}`)
    const factory: ProcessFactory = (env) =>
      error ? { start: () => env.exit(execFailed) } : unit.factory(env, args)
    record.process = host.start(unit.program ?? unit.name, factory, onNote)
    record.process.exited.onDone((code) => this.#onExit(record, code))
  }

  #onExit(record: UnitRecord, code: number): void {
    const { unit, process } = record
    const { clock } = this.#env
    const isClean = code === 0 || record.isStopped
    record.since = clock.wall()
    record.state = isClean ? 'inactive' : 'failed'
    if (this.#stopping) return
    const result = isClean
      ? 'Deactivated successfully.'
      : `Main process exited, ${describeExit(code)}`
    this.#log(record, `${unit.name}.service: ${result}`)
    const {
      restart = unit.once ? 'on-failure' : 'always',
      restartDelay = seconds(restartSeconds),
    } = serviceOf(record) ?? {}
    const restarts = restart === 'always' || (restart === 'on-failure' && code !== 0)
    if (record.isStopped || !restarts) return
    record.state = 'activating'
    const run = () => {
      if (!record.isStopped && record.process === process) this.#run(record, this.#files)
    }
    clock.after(restartDelay, run, 'supervisor.restart')
  }

  #log({ unit }: UnitRecord, text: string): void {
    this.#logAs(unit.name, text)
  }

  #logAs(unit: string, text: string): void {
    const at = this.#env.clock.wall()
    this.journal.add({ at, unit, pid: 1, identifier: 'systemd', text })
  }

  /**
   * Returns a listener that writes the log entries of a unit's process (`env.note`) to the systemd
   * journal.
   */
  #journalListener({ unit: { name, program = name }, pid }: UnitRecord): NoteListener {
    const { clock } = this.#env
    return (kind, detail) => {
      const from = { at: clock.wall(), unit: name, identifier: program, pid }
      this.journal.add(new LazyJournalLine(from, kind, detail))
    }
  }
}

/**
 * A line of the systemd journal whose text is formatted lazily, because the journal is rarely read.
 */
class LazyJournalLine implements JournalLine {
  readonly at: Micros
  readonly unit: string
  readonly identifier: string
  readonly pid: number
  readonly #kind: string
  readonly #detail: string

  constructor(from: Omit<JournalLine, 'text'>, kind: string, detail: string) {
    this.at = from.at
    this.unit = from.unit
    this.identifier = from.identifier
    this.pid = from.pid
    this.#kind = kind
    this.#detail = detail
  }

  get text(): string {
    return formatComponentLine(this.identifier, this.at, this.#kind, this.#detail)
  }
}
