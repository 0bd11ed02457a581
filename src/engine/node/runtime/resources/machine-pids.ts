// The PIDs of a machine's root PID namespace, which services, containers and login shells share.

import type { MachineHost } from '../../../sim/process'
import { PidNamespace } from '../../../userland/shell/process-table'

/** The PIDs below this one belong to systemd and to kernel threads. */
const firstPid = 600
const stateKey = 'pids'

class MachinePids {
  #last = firstPid
  /** The PIDs of containers' child processes, which are assigned when first needed. */
  readonly #assigned = new WeakMap<object, number>()

  /** Allocates `count` consecutive PIDs, and returns the first. */
  next(count = 1): number {
    this.#last += count
    return this.#last - count + 1
  }

  pidOf(process: object): number {
    const pid = this.#assigned.get(process) ?? this.next()
    this.#assigned.set(process, pid)
    return pid
  }
}

export function machinePids({ kernelState }: MachineHost): MachinePids {
  if (!kernelState.has(stateKey)) kernelState.set(stateKey, new MachinePids())
  return kernelState.get(stateKey) as MachinePids
}

/** The part of a machine's PID namespace that holds the login sessions, or a `hostPID` container. */
export class HostPidNamespace extends PidNamespace {
  readonly #pids: MachinePids

  constructor(host: MachineHost, outerParent = 0) {
    super()
    this.#pids = machinePids(host)
    this.outerParent = outerParent
  }

  override next(): number {
    return this.#pids.next()
  }
}
