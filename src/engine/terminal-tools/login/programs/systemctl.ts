// systemd's `systemctl`, for the services that a machine is installed with.

import type { ProcessEnv } from '../../../sim/process'
import { type Task, wait } from '../../../sim/task'
import { millis } from '../../../sim/time'
import { bytesOf } from '../../../std/bytes'
import { type Gap, recordError, refusedGap } from '../../../std/gap'
import { unitNameOf } from '../../../std/unit-name'
import type { UserFiles } from '../../../userland/files/file-system'
import { machineFiles } from '../../../userland/files/machine-files'
import { makePath } from '../../../userland/files/make-path'
import { root } from '../../../userland/files/user'
import { kernelUnits } from '../../../userland/linux/configuration'
import { linuxKernel } from '../../../userland/linux/kernel'
import type { Options } from '../../../userland/shell/getopt'
import { matches } from '../../../userland/shell/language/pattern'
import { type OptionRules, parseOptions, reportUnsimulated } from '../../../userland/shell/options'
import type { Process, Program } from '../../../userland/shell/process'
import { unitJournalText } from '../journal-text'
import { type Systemd, systemdOf, type UnitState } from '../systemd'
import { adminDirectory, isEnabled, isMasked, readUnitFiles, wantsDirectory } from '../unit-files'
import { requestShutdown } from './shutdown'
import {
  fileStateOf,
  matchesState,
  propertiesOf,
  statusText,
  unitFilesText,
  unitsText,
} from './systemctl-status'

const inactiveExitCode = 3
const unknownUnitExitCode = 4
const notFoundExitCode = 5
const statusJournalLines = 10
const dockerSocket = 'cri-docker.socket'

const rules: OptionRules = {
  short: 'afln:p:qt:',
  long: {
    all: 'a',
    failed: '',
    force: 'f',
    full: 'l',
    lines: 'n',
    'no-block': '',
    'no-legend': '',
    'no-pager': '',
    now: '',
    property: 'p',
    quiet: 'q',
    runtime: '',
    state: ':',
    system: '',
    type: 't',
    value: '',
  },
  ignored: 'f no-block runtime',
  redundant: 'l no-pager system',
  usage: '[OPTIONS...] COMMAND [UNIT...]',
}

/** The real verbs that fail here. */
const unsimulatedVerbs =
  /^(edit|kill|halt|suspend|isolate|link|preset|revert|reenable|reload-or-restart|(set|get|show|list)-[a-z-]+)$/

interface Call {
  readonly env: ProcessEnv
  readonly process: Process
  readonly options: Options
  readonly systemd: Systemd
  /** The machine's files, also after a `chroot`. */
  readonly files: UserFiles
}

type UnitVerb = (call: Call, unit: UnitState) => Task<number>

function* fail({ process }: Call, error: string | Gap, code = 1): Task<number> {
  yield* process.errors.write(`${recordError(process.computer, error)}\n`)
  return code
}

/** Prints a line about a unit, unless `--quiet` is set. */
function* printState({ process, options }: Call, state: string): Task<void> {
  if (!options.has('q')) yield* process.print(`${state}\n`)
}

function* warnIfChanged({ process, files }: Call, unit: UnitState): Task<void> {
  if (JSON.stringify(readUnitFiles(files, unit.name)) === JSON.stringify(unit.files)) return
  yield* process.errors.write(
    `Warning: The unit file, source configuration file or drop-ins of ${unit.name}.service changed on disk. Run 'systemctl daemon-reload' to reload units.\n`,
  )
}

const queries: { readonly [verb: string]: UnitVerb } = {
  *status(call, unit) {
    const { process, options, systemd, files, env } = call
    yield* warnIfChanged(call, unit)
    yield* process.print(statusText(files, unit, process.computer.now()))
    const count = Number(options.value('n') ?? statusJournalLines)
    const query = { machine: env.self.machine, unit: unit.name, count }
    if (count > 0) yield* process.print(unitJournalText(systemd.journal, query))
    return unit.state === 'active' ? 0 : inactiveExitCode
  },
  *'is-active'(call, { state }) {
    yield* printState(call, state)
    return state === 'active' ? 0 : inactiveExitCode
  },
  *'is-failed'(call, { state }) {
    yield* printState(call, state)
    return state === 'failed' ? 0 : 1
  },
  *'is-enabled'(call, unit) {
    const state = fileStateOf(call.files, unit)
    yield* printState(call, state)
    return state === 'enabled' || state === 'static' ? 0 : 1
  },
  *cat(call, unit) {
    const { process, files } = call
    const found = readUnitFiles(files, unit.name)
    if (isMasked(files, unit.name)) yield* process.print(`# Unit ${unit.name}.service is masked.\n`)
    else if (found.length === 0)
      return yield* fail(call, `No files found for ${unit.name}.service.`)
    yield* warnIfChanged(call, unit)
    yield* process.print(found.map(({ path, text }) => `# ${path}\n${text}`).join('\n'))
    return 0
  },
  *show({ process, options, files }, unit) {
    const all = propertiesOf(files, unit)
    const wanted = options.values('p').flatMap((names) => names.split(','))
    const unknown = wanted.filter((name) => !all.has(name))
    yield* reportUnsimulated(process, unknown)
    for (const [name, value] of all) {
      if (wanted.length > 0 && !wanted.includes(name)) continue
      yield* process.print(options.has('value') ? `${value}\n` : `${name}=${value}\n`)
    }
    return 0
  },
}

function* start(call: Call, { name }: UnitState, verb = 'start'): Task<number> {
  const unit = call.systemd.units().find((state) => state.name === name) as UnitState
  const prefix = `Failed to ${verb} ${name}.service: Unit ${name}.service`
  if (unit.load === 'masked') return yield* fail(call, `${prefix} is masked.`)
  if (unit.load === 'not-found') return yield* fail(call, `${prefix} not found.`, notFoundExitCode)
  if (unit.load !== 'loaded') return yield* fail(call, `${prefix} has a bad unit file setting.`)
  yield* warnIfChanged(call, unit)
  if (verb === 'restart') yield* stopUnit(call.env, call.process, name)
  call.systemd.start(name)
  return 0
}

function* stop({ env, process }: Call, { name }: UnitState): Task<number> {
  yield* stopUnit(env, process, name)
  return 0
}

/** Creates a symbolic link, or removes it if `target` is undefined, and reloads the unit files. */
function* setLink(call: Call, path: string, target: string | undefined): Task<void> {
  const { files, process, options, systemd } = call
  makePath(files, path.slice(0, path.lastIndexOf('/')))
  const changed = target === undefined ? files.remove(path) : files.makeSymlink(target, path)
  const text = target ? `Created symlink '${path}' → '${target}'.` : `Removed '${path}'.`
  if (changed.ok && !options.has('q')) yield* process.errors.write(bytesOf(`${text}\n`))
  systemd.reload()
}

const actions: { readonly [verb: string]: UnitVerb } = {
  start: (call, unit) => start(call, unit),
  stop,
  restart: (call, unit) => start(call, unit, 'restart'),
  *'try-restart'(call, unit) {
    return unit.state === 'active' ? yield* start(call, unit, 'restart') : 0
  },
  reload: (call, { name }) =>
    fail(
      call,
      `Failed to reload ${name}.service: Job type reload is not applicable for unit ${name}.service.`,
      inactiveExitCode,
    ),
  *enable(call, unit) {
    const { files, options } = call
    const service = `${unit.name}.service`
    if (isMasked(files, unit.name)) {
      return yield* fail(call, `Failed to enable unit: Unit ${adminDirectory}/${service} is masked`)
    }
    const [file] = readUnitFiles(files, unit.name)
    if (!file) yield* fail(call, 'The unit files have no installation config.')
    else if (!isEnabled(files, unit.name)) {
      yield* setLink(call, `${wantsDirectory}/${service}`, file.path)
    }
    return options.has('now') ? yield* start(call, unit) : 0
  },
  *disable(call, unit) {
    yield* setLink(call, `${wantsDirectory}/${unit.name}.service`, undefined)
    return call.options.has('now') ? yield* stop(call, unit) : 0
  },
  *mask(call, unit) {
    const path = `${adminDirectory}/${unit.name}.service`
    if (call.files.exists(path) && !isMasked(call.files, unit.name)) {
      return yield* fail(call, `Failed to mask unit: File '${path}' already exists`)
    }
    yield* setLink(call, path, '/dev/null')
    return call.options.has('now') ? yield* stop(call, unit) : 0
  },
  *unmask(call, { name }) {
    const path = `${adminDirectory}/${name}.service`
    if (isMasked(call.files, name)) yield* setLink(call, path, undefined)
    return 0
  },
}

/**
 * Docker's socket and service depend on each other, so they start and stop together. Stored runs
 * call the service by its program's name.
 */
function serviceNameOf(operand: string, verb: string): string {
  const isShared = operand === dockerSocket && ['start', 'stop', 'restart'].includes(verb)
  return unitNameOf(operand.replace(isShared ? /\.socket$/ : /\.service$/, ''))
}

export function systemctl(env: ProcessEnv): Program {
  return function* (process) {
    const options = yield* parseOptions(process, rules)
    if (typeof options === 'number') return options
    const systemd = systemdOf(env.host)
    if (!systemd) {
      yield* process.reportError('System has not been booted with systemd as init system.')
      return 1
    }
    const call = { env, process, options, systemd, files: machineFiles(env).for(root) }
    const [verb = 'list-units', ...operands] = options.operands
    const names = operands.map((operand) => serviceNameOf(operand, verb))
    const isRoot = process.files.user.uid === 0
    if (verb === 'list-units' || verb === 'list-unit-files' || (verb === 'status' && !names[0])) {
      return yield* list(call, verb, names)
    }
    if (verb === 'daemon-reload' || verb === 'daemon-reexec') {
      if (isRoot) systemd.reload()
      return isRoot ? 0 : yield* fail(call, 'Reload daemon failed: Access denied')
    }
    if (verb === 'poweroff' || verb === 'reboot') return yield* requestShutdown(env, process, verb)
    const run = [queries, actions].find((verbs) => Object.hasOwn(verbs, verb))?.[verb]
    if (!run) {
      const unsimulated = refusedGap(
        'program',
        `systemctl ${verb}`,
        `Kubarium doesn't simulate systemctl ${verb}.`,
      )
      const unknown = `Unknown command verb '${verb}'.`
      return yield* fail(call, unsimulatedVerbs.test(verb) ? unsimulated : unknown)
    }
    if (names.length === 0) return yield* fail(call, 'Too few arguments.')
    let code = 0
    for (const name of names) {
      const unit = systemd.units().find((state) => state.name === name)
      const denied = `Failed to ${verb} ${name}.service: Access denied`
      if (!unit && !kernelUnits.has(name)) code = yield* reportMissingUnit(call, verb, name)
      else if (verb in actions && !isRoot) code = yield* fail(call, denied, unknownUnitExitCode)
      else code = (yield* unit ? run(call, unit) : runKernelUnit(call, verb, name)) || code
    }
    return code
  }
}

/** These units stay active after the boot, so only a restart runs them again. */
function* runKernelUnit(call: Call, verb: string, unit: string): Task<number> {
  const { env, files, systemd } = call
  if (verb === 'start') return 0
  if (!verb.endsWith('restart'))
    return yield* fail(
      call,
      refusedGap(
        'operand',
        `${unit}.service`,
        `Kubarium doesn't simulate systemctl ${verb} for ${unit}.service.`,
      ),
    )
  for (const text of kernelUnits.get(unit)!(linuxKernel(env), files))
    systemd.journal.add({ at: env.clock.wall(), unit, pid: 1, identifier: unit, text })
  return 0
}

/** Lists the units that match one of `patterns`, or all units if there are none. */
function* list({ process, options, systemd, files }: Call, verb: string, patterns: string[]) {
  const states = options.has('failed') ? ['failed'] : options.values('state').join().match(/[^,]+/g)
  const hasServices = (options.value('t') ?? 'service').split(',').includes('service')
  const isNamed = (name: string) => (pattern: string) => matches(pattern, name)
  const units = systemd
    .units()
    .filter(({ name }) => hasServices && (patterns.length === 0 || patterns.some(isNamed(name))))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
  const hasLegend = !options.has('no-legend')
  if (verb === 'list-unit-files') {
    const listed = units.filter((unit) => states?.includes(fileStateOf(files, unit)) ?? true)
    yield* process.print(unitFilesText(files, listed, hasLegend))
    return 0
  }
  const isListed = (unit: UnitState) =>
    states?.some((state) => matchesState(unit, state)) ??
    (options.has('a') || unit.state !== 'inactive')
  yield* process.print(unitsText(units.filter(isListed), hasLegend))
  return 0
}

/** Stops a unit, and waits until its process has exited. */
export function* stopUnit({ host }: ProcessEnv, process: Process, name: string): Task<void> {
  const systemd = systemdOf(host)
  systemd?.stop(name)
  const running = systemd?.units().find((unit) => unit.name === name)?.process
  while (running?.status === 'running') yield* wait(process.computer.sleep(millis(10)))
}

export function* restartUnit(env: ProcessEnv, process: Process, name: string): Task<void> {
  yield* stopUnit(env, process, name)
  systemdOf(env.host)?.start(name)
}

function* reportMissingUnit(call: Call, verb: string, name: string): Task<number> {
  if (
    name === dockerSocket &&
    call.systemd.units().some((unit) => `${unit.name}.socket` === name)
  ) {
    const gap = refusedGap(
      'operand',
      name,
      `Kubarium doesn't simulate systemctl ${verb} for ${name}. Use cri-docker.service.`,
    )
    return yield* fail(call, gap)
  }
  const service = `${name}.service`
  if (readUnitFiles(call.files, name).length > 0) {
    return yield* fail(
      call,
      refusedGap(
        'operand',
        service,
        `Kubarium doesn't simulate units of your own, such as ${service}.`,
      ),
    )
  }
  if (verb.startsWith('is-')) {
    yield* printState(call, verb === 'is-enabled' ? 'not-found' : 'inactive')
    return unknownUnitExitCode
  }
  if (verb === 'cat') return yield* fail(call, `No files found for ${service}.`)
  if (verb in queries) {
    return yield* fail(call, `Unit ${service} could not be found.`, unknownUnitExitCode)
  }
  return verb.endsWith('able')
    ? yield* fail(call, `Failed to ${verb} unit: Unit ${service} does not exist`)
    : yield* fail(
        call,
        `Failed to ${verb} ${service}: Unit ${service} not found.`,
        notFoundExitCode,
      )
}
