import type { Task } from '../../../sim/task'
import type { Flags } from '../../../std/pflag/flags'
import { CliFailure } from '../../cobra/failure'
import type { Call } from '../call'
import { logWarning } from './log'

export type DryRun = 'none' | 'client' | 'server'

/**
 * Returns the mode that `--dry-run` selects, accepting its deprecated values. Undefined if the
 * value is invalid.
 */
export function dryRunOf(flags: Flags): DryRun | undefined {
  const value = flags.defines('dry-run') ? flags.text('dry-run') : 'none'
  if (value === 'none' || value === 'client' || value === 'server') return value
  if (value === 'unchanged') return 'client'
  if (!/^(1|t|true|0|f|false)$/i.test(value)) return undefined
  return /^(1|t|true)$/i.test(value) ? 'client' : 'none'
}

/**
 * Parses `--dry-run` at the start of a command. Logs a warning for a deprecated value, and throws
 * for an invalid value. kubectl's `GetDryRunStrategy`.
 */
export function* parseDryRunFlag(call: Call): Task<DryRun> {
  if (!call.flags.defines('dry-run')) return 'none'
  const mode = dryRunOf(call.flags)
  const value = call.flags.text('dry-run')
  if (!mode) {
    throw new CliFailure(`Invalid dry-run value (${value}). Must be "none", "server", or "client".`)
  }
  if (value === mode) return mode
  const [line, usage, note] =
    value === 'unchanged'
      ? ['719', '--dry-run', '']
      : ['733', `--dry-run=${value}`, ' (boolean value)']
  const text = `${usage} is deprecated${note} and can be replaced with --dry-run=${mode}.`
  yield* logWarning(call, `helpers.go:${line}`, text)
  return mode
}
