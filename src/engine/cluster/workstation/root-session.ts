import type { Machine } from '../../sim/machine'
import type { MachineProcess, ProcessEnv } from '../../sim/process'
import type { HostComputer } from '../../terminal-tools/login/host-computer'
import { sessionProcessName } from '../../terminal-tools/login/sshd'

/**
 * The process that owns root's programs on a machine of an exam cluster, like systemd's session
 * scopes. The console and sshd share it, and it outlives sshd.
 */
export interface RootSession extends MachineProcess {
  readonly env: ProcessEnv
  readonly computer: HostComputer
}

/** Returns a running machine's session, and starts it if there is none. */
export function rootSession(
  machine: Machine,
  createComputer: (env: ProcessEnv) => HostComputer,
): RootSession {
  const create = (env: ProcessEnv): RootSession => ({
    env,
    computer: createComputer(env),
    start() {},
  })
  const existing = machine.process(sessionProcessName)
  const process = existing?.alive ? existing : machine.start(sessionProcessName, create)
  return process.program as RootSession
}
