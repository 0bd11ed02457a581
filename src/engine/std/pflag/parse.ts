// Flag parsing with the syntax and error messages of spf13/pflag's `FlagSet.Parse`.

import { parseGoDuration } from '../go-duration'
import { goQuote } from '../go-text'
import { type Flag, Flags, impliedValueOf } from './flags'

export interface FlagError {
  readonly message: string
  /** The flag that isn't defined, such as `--force` or `-f`. Undefined for other errors. */
  readonly unknownFlag?: string
}

interface Parser {
  readonly definitions: readonly Flag[]
  readonly flags: Flags
  /** The arguments that remain, last first. */
  readonly rest: string[]
}

/**
 * Parses a command line, up to its first error. Flags may appear before, between and after the
 * operands, up to `--`. Without `isInterspersed`, the first operand also ends the flags.
 */
export function parseFlagSet(
  definitions: readonly Flag[],
  args: readonly string[],
  { isInterspersed = true } = {},
): { readonly flags: Flags; readonly error?: FlagError } {
  const flags = new Flags(definitions)
  const rest = args.toReversed()
  const parser = { definitions, flags, rest }
  for (let arg = rest.pop(); arg !== undefined; arg = rest.pop()) {
    if (arg === '--') {
      flags.dash = flags.operands.length
      break
    }
    if (arg.startsWith('-') && arg !== '-') {
      const error = arg[1] === '-' ? parseLong(parser, arg) : parseShort(parser, arg.slice(1))
      if (error) return { flags, error }
      continue
    }
    flags.operands.push(arg)
    if (!isInterspersed) break
  }
  flags.operands.push(...rest.reverse())
  return { flags }
}

function parseLong({ definitions, flags, rest }: Parser, arg: string): FlagError | undefined {
  const [name = '', attached] = arg.slice(2).split(/=(.*)/s)
  if (name === '' || name.startsWith('-')) return { message: `bad flag syntax: ${arg}` }
  const flag = definitions.findLast((each) => each.name === name)
  if (!flag) return { message: `unknown flag: --${name}`, unknownFlag: `--${name}` }
  const value = attached ?? impliedValueOf(flag) ?? rest.pop()
  if (value === undefined) return { message: `flag needs an argument: --${name}` }
  return setFlag(flags, flag, value)
}

/** Parses the letters after a single dash, as in `-it`, `-nweb` or `-n=web`. */
function parseShort({ definitions, flags, rest }: Parser, letters: string): FlagError | undefined {
  for (let i = 0; i < letters.length; i++) {
    const place = `'${letters[i]}' in -${letters.slice(i)}`
    const flag = definitions.findLast(({ short }) => short === letters[i])
    if (!flag) return { message: `unknown shorthand flag: ${place}`, unknownFlag: `-${letters[i]}` }
    const after = letters.slice(i + 1)
    if (after.startsWith('=')) return setFlag(flags, flag, after.slice(1))
    const implied = impliedValueOf(flag)
    if (implied !== undefined) {
      flags.add(flag.name, implied)
      continue
    }
    const value = after || rest.pop()
    if (value === undefined) return { message: `flag needs an argument: ${place}` }
    return setFlag(flags, flag, value)
  }
  return undefined
}

/** Sets a flag, unless the value is invalid for its kind. pflag's `FlagSet.Set`. */
export function setFlag(flags: Flags, flag: Flag, value: string): FlagError | undefined {
  const reason = validateValue(flag, value)
  if (reason === undefined) {
    flags.add(flag.name, value)
    return undefined
  }
  const name = flag.short ? `-${flag.short}, --${flag.name}` : `--${flag.name}`
  return { message: `invalid argument ${goQuote(value)} for "${name}" flag: ${reason}` }
}

function validateValue({ kind }: Flag, value: string): string | undefined {
  if (kind === 'bool' && !/^(1|0|t|f|true|false)$/i.test(value)) {
    return `strconv.ParseBool: parsing ${goQuote(value)}: invalid syntax`
  }
  if (kind === 'int' && !/^[-+]?0*\d{1,19}$/.test(value)) {
    const reason = /^[-+]?\d+$/.test(value) ? 'value out of range' : 'invalid syntax'
    return `strconv.ParseInt: parsing ${goQuote(value)}: ${reason}`
  }
  if (kind === 'duration') {
    const duration = parseGoDuration(value)
    return typeof duration === 'string' ? duration : undefined
  }
  if (kind === 'pairs' && value.split(',').some((part) => !part.includes('='))) {
    return `${value} must be formatted as key=value`
  }
  return undefined
}
