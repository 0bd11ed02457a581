import { findInstalled } from '../../shell/execute'
import type { Program } from '../../shell/process'
import { replaceProcess } from './execute'

/**
 * Creates a typical `docker-entrypoint.sh`. If the first argument is an executable, the script runs
 * it. Otherwise it passes all arguments to the program `name`.
 */
export function entrypointOf(name: string, ...leadingArgs: readonly string[]): Program {
  return (process) => {
    const { computer, files, variables, args } = process
    const commandArgs = args.slice(1)
    const isFlag = commandArgs.length === 0 || commandArgs[0]?.startsWith('-')
    const isCommand = !isFlag && findInstalled(computer, files, variables, commandArgs).ok
    return replaceProcess(process, isCommand ? commandArgs : [name, ...leadingArgs, ...commandArgs])
  }
}
