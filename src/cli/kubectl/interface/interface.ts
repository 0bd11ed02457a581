import type { Command } from '../command'
import * as core from './core'
import data from './data/commands.json'

const recorded = data as unknown as core.RecordedInterface

/**
 * Returns a command's name, help text and flags, as recorded from the real kubectl's `--help`. The
 * caller adds only the behaviour. `path` is a name such as `rollout status`, or `''` for kubectl
 * itself.
 */
export function interfaceOf(path: string): Command {
  return path in recorded.commands ? core.interfaceOf(path, recorded) : core.interfaceOf(path)
}
