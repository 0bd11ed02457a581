import { type ParseArgsConfig, parseArgs } from 'node:util'

/** What was typed cannot be done: it is said with the usage, and the command ends with 2. */
export class UsageError extends Error {
  override readonly name = 'UsageError'
}

/** The command line was right, but the command failed. It prints the message and exits with 1. */
export class CommandError extends Error {
  override readonly name = 'CommandError'
}

export interface Options {
  readonly [name: string]: string | boolean | undefined
}

/** The flags of a command; anything else that was typed is refused. */
export function readOptions(
  args: readonly string[],
  options: NonNullable<ParseArgsConfig['options']>,
): Options {
  try {
    return parseArgs({ args: [...args], options }).values as Options
  } catch (error) {
    // Node goes on with advice about arguments that begin with a dash: none of ours do.
    throw new UsageError((error as Error).message.split('. ')[0])
  }
}

export function wholeNumber(name: string, text: string, low: number, high: number): number {
  const value = Number(text)
  if (!/^\d+$/.test(text) || value < low || value > high) {
    throw new UsageError(`--${name} must be a whole number from ${low} to ${high}, not "${text}"`)
  }
  return value
}

export const portOf = (text: string): number => wholeNumber('port', text, 0, 65_535)
