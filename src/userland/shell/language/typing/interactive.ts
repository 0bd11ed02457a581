import type { Computer, Process } from '../../process'
import type { Shell } from '../shell'

/** Shells that somebody types into, by their processes. */
const shells = new WeakMap<Process, Shell>()

export function noteInteractive(shell: Shell): void {
  shells.set(shell.process, shell)
}

/** The latest of a computer. */
export function latestShell({ processes }: Computer): Shell | undefined {
  const process = processes.all.findLast((one) => shells.has(one))
  return process && shells.get(process)
}

/** The innermost shell of a job; undefined: something else has the terminal. */
export function shellInGroup({ processes }: Computer, group: number): Shell | undefined {
  const job = processes.all.filter((process) => process.group === group)
  const last = job.at(-1)
  return last && shells.get(last)
}
