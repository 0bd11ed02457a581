import type { Machine } from '../sim/machine'
import type { ProcessEnv } from '../sim/process'
import type { Simulation } from '../sim/simulation'
import type { UserFiles } from '../userland/files/file-system'
import { machineFiles } from '../userland/files/machine-files'
import { root } from '../userland/files/user'

/**
 * Runs an action on the files of a running machine, as root. The action is an input to the run, so
 * it affects the trace.
 */
export function onDisk<T>(sim: Simulation, machine: Machine, action: (files: UserFiles) => T): T {
  let result: { readonly value: T } | undefined
  const program = (env: ProcessEnv) => ({
    start: () => {
      result = { value: action(machineFiles(env).for(root)) }
      env.exit(0)
    },
  })
  sim.inject('test.disk', () => void machine.host(machine.bootOwner).start('editor', program))
  if (!result) throw new Error(`${machine.id} is powered off`)
  return result.value
}
