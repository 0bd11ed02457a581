import { findExecutable } from '../../shell/execute'
import type { Program } from '../../shell/process'
import { goOnAs } from './execute'

/**
 * Creates a typical `docker-entrypoint.sh`. If the first argument is an executable, the script runs
 * it. Otherwise it passes all arguments to the program `name`.
 */
export function entrypointOf(name: string, ...first: readonly string[]): Program {
  return (process) => {
    const { computer, files, variables, args } = process
    const given = args.slice(1)
    const isFlag = given.length === 0 || given[0]?.startsWith('-')
    const isCommand = !isFlag && findExecutable(computer, files, variables, given).ok
    return goOnAs(process, isCommand ? given : [name, ...first, ...given])
  }
}
