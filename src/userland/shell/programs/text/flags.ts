import type { Task } from '../../../../sim/task'
import type { Options } from '../../getopt'
import { type OptionRules, parseOptions } from '../../options'
import type { Process } from '../../process'

export interface Flags extends OptionRules {
  /** What GNU's program knows beside that. */
  readonly gnu?: { readonly short?: string; readonly long?: { readonly [name: string]: string } }
}

/** As `readOptions`, by what the program knows in its style. A number is the exit code. */
export function readFlags(
  process: Process,
  flags: Flags,
  args?: readonly string[],
): Task<Options | number> {
  const { gnu } = flags
  if (process.style !== 'gnu' || !gnu) return parseOptions(process, flags, args)
  const short = flags.short + (gnu.short ?? '')
  return parseOptions(process, { ...flags, short, long: { ...flags.long, ...gnu.long } }, args)
}
