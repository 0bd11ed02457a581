import { ignoredGap } from '../../../std/gap'
import type { Program } from '../../shell/process'
import { guess, runUnknownProgram } from './guess'
import { describedProgramName } from './guessed-service'

/**
 * Creates a tool that can only print its version. For other arguments it reports that it is not
 * simulated. With `runsPrograms`, as for `java`, it guesses the behavior of the program that it was
 * asked to run.
 */
export function versionOnlyTool(version: string, runsPrograms = false): Program {
  return function* (process) {
    const [, first] = process.args
    if (first === undefined && !process.terminal) return 0
    if (first === undefined || /^(-v|-V|--?version|version|-version)$/.test(first)) {
      yield* process.print(version)
      return 0
    }
    if (runsPrograms || process.computer.program(describedProgramName)) return yield* guess(process)
    if (process.computer.fallback || process.isTyped) return yield* runUnknownProgram(process)
    const gap = ignoredGap('program', process.args[0]?.split('/').at(-1) ?? '')
    yield* process.errors.write(`${process.computer.recordGap({ ...gap, handling: 'refused' })}\n`)
    return 0
  }
}
