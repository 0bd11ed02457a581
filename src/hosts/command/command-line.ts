// Flag parsing and error types for the `kubarium` command.
import { type ParseArgsConfig, parseArgs } from 'node:util'

/** The command line is invalid. The command prints the message and the usage, and exits with 2. */
export class UsageError extends Error {
  override readonly name = 'UsageError'
}

/** The command line was valid, but the command failed. It prints the message and exits with 1. */
export class CommandError extends Error {
  override readonly name = 'CommandError'
}

export interface FlagValues {
  readonly [name: string]: string | boolean | readonly string[] | undefined
}

type FlagOptions = NonNullable<ParseArgsConfig['options']>

export interface ParsedArguments {
  readonly values: FlagValues
  readonly positionals: readonly string[]
}

/** Parses a command's flags. Throws a `UsageError` for an unknown flag or a positional argument. */
export function parseFlags(args: readonly string[], options: FlagOptions): FlagValues {
  return parseArguments(args, options, false).values
}

/** Parses a command's flags and positional arguments. Throws a `UsageError` for an unknown flag. */
export function parseArguments(
  args: readonly string[],
  options: FlagOptions,
  allowPositionals = true,
): ParsedArguments {
  try {
    return parseArgs({ args: [...args], options, allowPositionals }) as ParsedArguments
  } catch (error) {
    // Keep only the first sentence of Node's message. The rest is advice about arguments that start
    // with a dash, which doesn't apply here.
    throw new UsageError((error as Error).message.split('. ')[0])
  }
}

export function parseIntegerFlag(name: string, text: string, min: number, max: number): number {
  const value = Number(text)
  if (!/^\d+$/.test(text) || value < min || value > max) {
    throw new UsageError(`--${name} must be a whole number from ${min} to ${max}, not "${text}"`)
  }
  return value
}

export const parsePortFlag = (text: string): number => parseIntegerFlag('port', text, 0, 65_535)
