import type { Computer, Process } from '../../process'
import type { Shell } from '../shell'

/** The interactive shells, by process. */
const shells = new WeakMap<Process, Shell>()

export function registerInteractive(shell: Shell): void {
  shells.set(shell.process, shell)
}

/** Returns a process's interactive shell, also after it has exited. Undefined if it ran none. */
export const interactiveShellOf = (process: Process): Shell | undefined => shells.get(process)

/** Returns a computer's most recently started interactive shell. Undefined if it has none. */
export function latestShell({ processes }: Computer): Shell | undefined {
  const process = processes.all.findLast((runningProcess) => shells.has(runningProcess))
  return process && shells.get(process)
}

/**
 * Returns the newest process of a process group if it is an interactive shell. Undefined if another
 * program has the terminal.
 */
export function shellInGroup({ processes }: Computer, group: number): Shell | undefined {
  const job = processes.all.filter((process) => process.group === group)
  const last = job.at(-1)
  return last && shells.get(last)
}
