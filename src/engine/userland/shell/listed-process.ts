// The processes that `ps`, `pgrep`, `top`, `kill` and `/proc` see.

import type { User } from '../files/user'
import type { Mounts } from '../files/walk'
import type { Namespaces } from './namespaces'
import type { Computer } from './process'
import type { UnixProcess } from './running-process'

type Listed = 'pid' | 'parent' | 'group' | 'args' | 'terminal' | 'startedAt' | 'computer' | 'signal'

/** A process of the computer itself, or on a machine, of a service or a container. */
export interface ListedProcess
  extends Pick<UnixProcess, Listed | 'cpuTime' | 'cpuRate' | 'isRunnable'> {
  readonly files: { readonly user: User }
  /** The process's memory. Undefined if `computer` tracks it. */
  readonly allocatedBytes?: number
  /** The same process in its container. Undefined unless it runs a program of an image. */
  readonly inContainer?: UnixProcess
  /** As in `Hardware`. Undefined if the process is in the user namespace of `computer`. */
  readonly firstHostId?: number | undefined
  /** Returns the mounts of a service. Undefined if `computer` may not inspect them. */
  readonly rootMounts?: (() => Mounts) | undefined
  /** As in `Process`. For a service, the machine's namespaces if `computer` may inspect them. */
  readonly namespaces?: Namespaces | undefined
}

/** Returns every process that is visible on a computer, in PID order. */
export function listProcesses(computer: Computer): readonly ListedProcess[] {
  const others = computer.systemProcesses?.(true)
  const own = computer.processes.all
  return others ? [...others, ...own].sort((a, b) => a.pid - b.pid) : own
}

/** Returns the visible process with a PID. Undefined if there is none. */
export function findProcess(computer: Computer, pid: number): ListedProcess | undefined {
  return (
    computer.processes.find(pid) ??
    computer.systemProcesses?.(false)?.find((process) => process.pid === pid)
  )
}
