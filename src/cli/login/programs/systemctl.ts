import { formatTime, humanDuration } from '../../../api/machinery/time'
import type { ProcessEnv } from '../../../sim/process'
import { type Task, wait } from '../../../sim/task'
import { millis } from '../../../sim/time'
import type { Process, Program } from '../../../userland/shell/process'
import { journalText } from '../journal-text'
import { systemdOf, type UnitState } from '../systemd'

const notFound = 5
const inactive = 3
const shownLines = 10

/**
 * Creates systemd's `systemctl` program, which lists, starts and stops the machine's units and
 * shows their status.
 */
export function systemctl(env: ProcessEnv): Program {
  return function* (process) {
    const words = process.args.slice(1).filter((word) => !word.startsWith('-'))
    const [verb = 'list-units', ...names] = words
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
    for (const given of names) {
      const name = given.replace(/\.service$/, '')
      const unit = systemd.units().find((one) => one.name === name)
      if (!unit) return yield* missing(process, verb, name)
      if (verb === 'status') {
        yield* process.print(statusText(unit, process.computer.now(), process.computer.hostname))
        yield* process.print(
          journalText(systemd.journal, {
            machine: env.self.machine,
            unit: name,
            count: shownLines,
          }),
        )
        if (unit.process?.status !== 'running') return inactive
      } else if (verb === 'is-active') {
        const isActive = unit.process?.status === 'running'
        yield* process.print(isActive ? 'active\n' : 'inactive\n')
        if (!isActive) return inactive
      } else if (verb === 'stop' || verb === 'restart') {
        systemd.stop(name)
        while (unit.process?.status === 'running') yield* wait(process.computer.sleep(millis(10)))
        if (verb === 'restart') systemd.start(name)
      } else if (verb === 'start') systemd.start(name)
      else if (verb !== 'enable' && verb !== 'disable') {
        yield* process.errors.write(`Unknown command verb '${verb}'.\n`)
        return 1
      }
    }
    return 0
  }
}

function* missing(process: Process, verb: string, name: string): Task<number> {
  const text =
    verb === 'status'
      ? `Unit ${name}.service could not be found.\n`
      : `Failed to ${verb} ${name}.service: Unit ${name}.service not found.\n`
  yield* process.errors.write(text)
  return verb === 'status' ? 4 : notFound
}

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
  const at = `${formatTime(since).replace('T', ' ').replace('Z', '')} UTC; ${humanDuration(now - since)} ago`
  return [
    `${isActive ? '●' : '○'} ${name}.service - ${name} on ${hostname}`,
    `     Loaded: loaded (/usr/lib/systemd/system/${name}.service; enabled; preset: enabled)`,
    `     Active: ${isActive ? 'active (running)' : 'inactive (dead)'} since ${at}`,
    ...(isActive ? [`   Main PID: ${pid} (${name})`] : []),
    '\n',
  ].join('\n')
}
