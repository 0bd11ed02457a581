import type { Micros } from '../../../../sim/time'
import { seconds } from '../../../../sim/time'
import type { Computer } from '../../process'
import { commandOf } from '../../process-files'
import type { RunningProcess } from '../../running-process'

/** Returns a process's command line, as `ps` prints it. */
export function commandLine({ args }: RunningProcess): string {
  return args.join(' ')
}

export function ageOf(process: RunningProcess): Micros {
  return process.computer.now() - process.startedAt
}

/**
 * Whether a process has the name given to `killall` or `pidof`: the name of its program, or of the
 * script that it runs.
 */
export function isNamed(process: RunningProcess, name: string): boolean {
  const base = (word = '') => word.slice(word.lastIndexOf('/') + 1)
  const [first, second] = process.args
  return commandOf(process) === name.slice(0, 15) || base(first) === name || base(second) === name
}

/** Returns all processes in process table order, except the one with the caller's `pid`. */
export function othersThan({ processes }: Computer, pid: number): readonly RunningProcess[] {
  return processes.all.filter((process) => process.pid !== pid)
}

/**
 * Formats a duration as `ps` does: `12:30`, `01:02:03` or `2-03:04:05`. Zero hours are omitted
 * unless `minFields` is 3.
 */
export function clockText(time: Micros, least = 2): string {
  const total = Math.floor(time / seconds(1))
  const two = (value: number) => String(value).padStart(2, '0')
  const [days, hours] = [Math.floor(total / 86_400), Math.floor(total / 3_600) % 24]
  const rest = `${two(Math.floor(total / 60) % 60)}:${two(total % 60)}`
  if (days > 0) return `${days}-${two(hours)}:${rest}`
  return hours > 0 || least > 2 ? `${two(hours)}:${rest}` : rest
}
