// Flag parsing with the syntax and error messages of spf13/pflag, the library that kubectl uses.

import { CliFailure } from '../../cli/cobra/failure'
import { parseGoDuration } from '../go-duration'
import { type Flag, Flags } from './flags'

/** Parses a command line. Flags may appear before, between and after the operands, up to `--`. */
export function parseFlagSet(definitions: readonly Flag[], args: readonly string[]): Flags {
  const byName = new Map(definitions.map((flag) => [flag.name, flag]))
  const byShorthand = new Map(
    definitions.flatMap((flag) => (flag.short ? [[flag.short, flag]] : [])),
  )
  const flags = new Flags(byName)
  const rest = args.toReversed()
  for (let arg = rest.pop(); arg !== undefined; arg = rest.pop()) {
    if (arg === '--') {
      flags.dash = flags.operands.length
      flags.operands.push(...rest.reverse())
      return flags
    }
    if (arg.startsWith('--')) parseLongFlag(flags, byName, arg, rest)
    else if (arg.startsWith('-') && arg !== '-')
      parseShortFlags(flags, byShorthand, arg.slice(1), rest)
    else flags.operands.push(arg)
  }
  return flags
}

function parseLongFlag(
  flags: Flags,
  definitions: ReadonlyMap<string, Flag>,
  arg: string,
  rest: string[],
): void {
  const index = arg.indexOf('=')
  const name = index < 0 ? arg.slice(2) : arg.slice(2, index)
  if (name === '' || name.startsWith('-')) throw new CliFailure(`bad flag syntax: ${arg}`)
  const flag = definitions.get(name)
  if (!flag) throw new CliFailure(`unknown flag: --${name}`)
  if (index >= 0) setFlag(flags, flag, arg.slice(index + 1))
  else if (impliedValueOf(flag) !== undefined) setFlag(flags, flag, impliedValueOf(flag) as string)
  else if (rest.length > 0) setFlag(flags, flag, rest.pop() as string)
  else throw new CliFailure(`flag needs an argument: --${name}`)
}

function parseShortFlags(
  flags: Flags,
  definitions: ReadonlyMap<string, Flag>,
  shorthands: string,
  rest: string[],
): void {
  for (let i = 0; i < shorthands.length; i++) {
    const shorthand = shorthands[i] as string
    const flag = definitions.get(shorthand)
    if (!flag)
      throw new CliFailure(`unknown shorthand flag: '${shorthand}' in -${shorthands.slice(i)}`)
    const after = shorthands.slice(i + 1)
    if (after.startsWith('=')) {
      setFlag(flags, flag, after.slice(1))
      return
    }
    const bare = impliedValueOf(flag)
    if (bare !== undefined) {
      setFlag(flags, flag, bare)
      continue
    }
    const value = after || rest.pop()
    if (value === undefined) {
      throw new CliFailure(`flag needs an argument: '${shorthand}' in -${shorthands.slice(i)}`)
    }
    setFlag(flags, flag, value)
    return
  }
}

const impliedValueOf = ({ kind, bare }: Flag) => bare ?? (kind === 'bool' ? 'true' : undefined)

function setFlag(flags: Flags, flag: Flag, value: string): void {
  const error = validateValue(flag, value)
  if (error === undefined) {
    flags.add(flag, value)
    return
  }
  const name = flag.short ? `-${flag.short}, --${flag.name}` : `--${flag.name}`
  throw new CliFailure(`invalid argument "${value}" for "${name}" flag: ${error}`)
}

function validateValue({ kind }: Flag, value: string): string | undefined {
  if (kind === 'bool' && !/^(1|0|t|f|true|false)$/i.test(value)) {
    return `strconv.ParseBool: parsing "${value}": invalid syntax`
  }
  if (kind === 'int' && !/^[-+]?\d+$/.test(value)) {
    return `strconv.ParseInt: parsing "${value}": invalid syntax`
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
