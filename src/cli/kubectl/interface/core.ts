// The recorded interface of kubectl itself and of `apply`, which load before the other commands.
import type { Command } from '../command'
import type { Flag } from '../flags'
import data from './data/core.json'

interface RecordedCommand {
  readonly short: string
  readonly long?: string
  readonly aliases?: readonly string[]
  readonly examples?: string
  readonly usage: string
  readonly flags: readonly string[]
}

export interface RecordedInterface {
  readonly commands: { readonly [path: string]: RecordedCommand }
  readonly flags: { readonly [name: string]: Flag }
}

const core = data as unknown as RecordedInterface

/** The command names under each heading of `kubectl --help`. */
export const commandGroups: { readonly [heading: string]: readonly string[] } = data.groups

/** The flags that every command accepts, in the order of `kubectl options`. */
export const globalFlags: readonly Flag[] = data.globalFlags.map((key) => core.flags[key] as Flag)

/** Like `interfaceOf` in `interface.ts`, for the commands of one data file. */
export function interfaceOf(path: string, { commands, flags }: RecordedInterface = core): Command {
  const recorded = commands[path]
  if (!recorded) throw new RangeError(`kubectl has no command ${path}`)
  const name = path.slice(path.lastIndexOf(' ') + 1) || 'kubectl'
  return { ...recorded, name, flags: recorded.flags.map((key) => flags[key] as Flag) }
}
