import type { Micros } from '../../../../sim/time'
import { seconds } from '../../../../sim/time'
import { type ListedProcess, listProcesses } from '../../listed-process'
import type { Computer } from '../../process'
import { commandOf } from '../../process-files'

/** Returns a process's command line, as `ps` prints it. */
export function commandLine({ args }: ListedProcess): string {
  return args.join(' ')
}

export function ageOf(process: ListedProcess): Micros {
  return process.computer.now() - process.startedAt
}

/**
 * Whether a process has the name given to `killall` or `pidof`: the name of its program, or of the
 * script that it runs.
 */
export function hasProcessName(process: ListedProcess, name: string): boolean {
  const baseName = (arg = '') => arg.slice(arg.lastIndexOf('/') + 1)
  const [first, second] = process.args
  return (
    commandOf(process) === name.slice(0, 15) ||
    baseName(first) === name ||
    baseName(second) === name
  )
}

/** Returns all processes in process table order, except the one with the caller's `pid`. */
export function processesExcept(computer: Computer, pid: number): readonly ListedProcess[] {
  return listProcesses(computer).filter((process) => process.pid !== pid)
}

/**
 * Formats a duration as `ps` does: `12:30`, `01:02:03` or `2-03:04:05`. Zero hours are omitted
 * unless `minFields` is 3.
 */
export function formatElapsed(time: Micros, minFields = 2): string {
  const total = Math.floor(time / seconds(1))
  const twoDigits = (value: number) => String(value).padStart(2, '0')
  const [days, hours] = [Math.floor(total / 86_400), Math.floor(total / 3_600) % 24]
  const minutesAndSeconds = `${twoDigits(Math.floor(total / 60) % 60)}:${twoDigits(total % 60)}`
  if (days > 0) return `${days}-${twoDigits(hours)}:${minutesAndSeconds}`
  return hours > 0 || minFields > 2 ? `${twoDigits(hours)}:${minutesAndSeconds}` : minutesAndSeconds
}
