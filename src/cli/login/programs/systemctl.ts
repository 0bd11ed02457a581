import { formatTime, humanDuration } from '../../../api/machinery/time'
import type { ProcessEnv } from '../../../sim/process'
import { type Task, wait } from '../../../sim/task'
import { millis } from '../../../sim/time'
import type { Process, Program } from '../../../userland/shell/process'
import { journalText } from '../journal-text'
import { systemdOf, type UnitState } from '../systemd'

const notFoundExitCode = 5
const inactiveExitCode = 3
const statusJournalLines = 10

/**
 * Creates systemd's `systemctl` program, which lists, starts and stops the machine's units and
 * shows their status.
 */
export function systemctl(env: ProcessEnv): Program {
  return function* (process) {
    const args = process.args.slice(1).filter((arg) => !arg.startsWith('-'))
    const [verb = 'list-units', ...names] = args
    const systemd = systemdOf(env.host)
    if (!systemd) {
      yield* process.reportError('System has not been booted with systemd as init system.')
      return 1
    }
    if (verb === 'list-units' || verb === 'list-unit-files') {
      yield* process.print(listText(systemd.units()))
      return 0
    }
    if (verb === 'daemon-reload') return 0
    if (names.length === 0) {
      yield* process.errors.write('Too few arguments.\n')
      return 1
    }
    for (const unitArg of names) {
      const name = unitArg.replace(/\.service$/, '')
      const unit = systemd.units().find((state) => state.name === name)
      if (!unit) return yield* reportMissingUnit(process, verb, name)
      if (verb === 'status') {
        yield* process.print(statusText(unit, process.computer.now(), process.computer.hostname))
        yield* process.print(
          journalText(systemd.journal, {
            machine: env.self.machine,
            unit: name,
            count: statusJournalLines,
          }),
        )
        if (unit.process?.status !== 'running') return inactiveExitCode
      } else if (verb === 'is-active') {
        const isActive = unit.process?.status === 'running'
        yield* process.print(
          isActive ? 'active\n' : isRestarting(unit) ? 'activating\n' : 'inactive\n',
        )
        if (!isActive) return inactiveExitCode
      } else if (process.files.user.uid !== 0) {
        yield* process.errors.write(`Failed to ${verb} ${name}.service: Access denied\n`)
        return 4
      } else if (verb === 'stop') yield* stopUnit(env, process, name)
      else if (verb === 'restart') yield* restartUnit(env, process, name)
      else if (verb === 'start') systemd.start(name)
      else if (verb !== 'enable' && verb !== 'disable') {
        yield* process.errors.write(`Unknown command verb '${verb}'.\n`)
        return 1
      }
    }
    return 0
  }
}

/** Stops a unit, and waits until its process has exited. */
export function* stopUnit({ host }: ProcessEnv, process: Process, name: string): Task<void> {
  systemdOf(host)?.stop(name)
  while (host.process(name)?.status === 'running') yield* wait(process.computer.sleep(millis(10)))
}

export function* restartUnit(env: ProcessEnv, process: Process, name: string): Task<void> {
  yield* stopUnit(env, process, name)
  systemdOf(env.host)?.start(name)
}

function* reportMissingUnit(process: Process, verb: string, name: string): Task<number> {
  const text =
    verb === 'status'
      ? `Unit ${name}.service could not be found.\n`
      : `Failed to ${verb} ${name}.service: Unit ${name}.service not found.\n`
  yield* process.errors.write(text)
  return verb === 'status' ? 4 : notFoundExitCode
}

/** Whether a unit has failed, and systemd is about to start it again. */
const isRestarting = ({ process, isStopped }: UnitState): boolean =>
  process?.status === 'crashed' && !isStopped

function listText(units: readonly UnitState[]): string {
  const lines = units.map(({ name, process }) => {
    const state = process?.status === 'running' ? 'active running' : 'inactive dead   '
    return `  ${`${name}.service`.padEnd(24)} loaded ${state} ${name}\n`
  })
  return `  ${'UNIT'.padEnd(24)} LOAD   ACTIVE SUB     DESCRIPTION\n${lines.join('')}\n${units.length} loaded units listed.\n`
}

function statusText(unit: UnitState, now: number, hostname: string): string {
  const { name, process, since, pid } = unit
  const isActive = process?.status === 'running'
  const idle = isRestarting(unit)
    ? 'activating (auto-restart) (Result: exit-code)'
    : 'inactive (dead)'
  const sinceText = `${formatTime(since).replace('T', ' ').replace('Z', '')} UTC; ${humanDuration(now - since)} ago`
  return [
    `${isActive || isRestarting(unit) ? '●' : '○'} ${name}.service - ${name} on ${hostname}`,
    `     Loaded: loaded (/usr/lib/systemd/system/${name}.service; enabled; preset: enabled)`,
    `     Active: ${isActive ? 'active (running)' : idle} since ${sinceText}`,
    ...(isActive ? [`   Main PID: ${pid} (${name})`] : []),
    '\n',
  ].join('\n')
}
