import type { Flag } from '../../../std/pflag/flags'
import type { CommandInterface } from '../../cobra/command'
import data from './data/commands.json'

interface RecordedCommand {
  readonly short: string
  readonly long?: string
  readonly aliases?: readonly string[]
  readonly examples?: string
  readonly usage: string
  readonly flags: readonly string[]
}

interface RecordedInterface {
  /** The command names under each heading of `kubectl --help`. */
  readonly groups: { readonly [heading: string]: readonly string[] }
  readonly commands: { readonly [path: string]: RecordedCommand }
  readonly globalFlags: readonly string[]
  readonly flags: { readonly [name: string]: Flag }
}

const { groups, commands, globalFlags: globalNames, flags } = data as unknown as RecordedInterface

export const commandGroups = groups

const flagsOf = (names: readonly string[]) => names.map((name) => flags[name] as Flag)

/** The flags that every command accepts, in the order of `kubectl options`. */
export const globalFlags: readonly Flag[] = flagsOf(globalNames)

/**
 * Returns a command's name, help text and flags, as recorded from the real kubectl's `--help`. The
 * caller adds only the behaviour. `path` is a name such as `rollout status`, or `''` for kubectl
 * itself.
 */
export function interfaceOf(path: string): CommandInterface {
  const recorded = commands[path]
  if (!recorded) throw new RangeError(`kubectl has no command ${path}`)
  const name = path.slice(path.lastIndexOf(' ') + 1) || 'kubectl'
  return { ...recorded, name, flags: flagsOf(recorded.flags) }
}
