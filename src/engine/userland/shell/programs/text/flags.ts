import type { Task } from '../../../../sim/task'
import type { Options } from '../../getopt'
import { type OptionRules, parseOptions } from '../../options'
import type { Process } from '../../process'

export interface ProgramFlags extends OptionRules {
  /** The additional options that only the program's GNU variant accepts. */
  readonly gnu?: { readonly short?: string; readonly long?: { readonly [name: string]: string } }
}

/**
 * Like `parseOptions`, with the GNU-only options added if the process has the GNU style. Returns an
 * exit code instead after printing the help text or a usage error.
 */
export function parseProgramFlags(
  process: Process,
  flags: ProgramFlags,
  args?: readonly string[],
): Task<Options | number> {
  const { gnu } = flags
  if (process.style !== 'gnu' || !gnu) return parseOptions(process, flags, args)
  const short = flags.short + (gnu.short ?? '')
  return parseOptions(process, { ...flags, short, long: { ...flags.long, ...gnu.long } }, args)
}
