// The entry point of kubectl, with all of its commands. Corresponds to `NewKubectlCommand`.
import type { Task } from '../../sim/task'
import { commands } from './commands'
import { dispatch, findCommand, rootCommand } from './dispatch'
import type { Environment } from './environment'
import * as optionalParts from './optional-parts'

const root = rootCommand(commands)

/** Runs `kubectl` and returns its exit code. `args` doesn't include the program name. */
export function runKubectl(env: Environment, args: readonly string[]): Task<number> {
  return dispatch({ root, optionalParts }, env, args)
}

/** Returns the full name of the command that `args` select, such as `kubectl rollout undo`. */
export const commandPathOf = (args: readonly string[]): string => findCommand(root, args).path
