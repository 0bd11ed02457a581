// Flag parsing with the syntax and error messages of spf13/pflag, the library that kubectl uses.
import { parseGoDuration } from '../../api/machinery/go-duration'
import type { Micros } from '../../sim/time'
import { Failure } from './failure'

export interface Flag {
  readonly name: string
  /** The flag's one-letter shorthand, such as `n` for `--namespace`. */
  readonly short?: string
  /**
   * The flag's value type. `strings` values are split at commas and accumulate, `array` values
   * accumulate without splitting, and `pairs` values have the form `a=1,b=2`.
   */
  readonly kind: 'bool' | 'string' | 'int' | 'duration' | 'strings' | 'array' | 'pairs'
  /**
   * The default value as the help shows it. If omitted, the default is false, '', 0 or an empty
   * list.
   */
  readonly default?: string
  /**
   * The value that the flag takes when it is passed without one, as in `--dry-run`. pflag's
   * `NoOptDefVal`.
   */
  readonly bare?: string
  readonly usage: string
  readonly isHidden?: boolean
  /** The deprecation message that is printed when the flag is used. */
  readonly deprecated?: string
}

/**
 * The parsed flags and operands of a command line. Reading the value of an undefined flag is a
 * programming error, and throws a `RangeError`.
 */
export class Flags {
  readonly operands: string[] = []
  /**
   * The number of operands before `--`, like pflag's `ArgsLenAtDash`. Undefined if there is no
   * `--`.
   */
  dash: number | undefined
  readonly #known: ReadonlyMap<string, Flag>
  readonly #given = new Map<string, string[]>()

  constructor(known: ReadonlyMap<string, Flag>) {
    this.#known = known
  }

  give({ name }: Flag, value: string): void {
    const values = this.#given.get(name)
    if (values) values.push(value)
    else this.#given.set(name, [value])
  }

  /** Whether the command defines a flag with this name. */
  knows(name: string): boolean {
    return this.#known.has(name)
  }

  /**
   * Returns a copy restricted to the given flags. A command's own flag that shadows a global flag's
   * name doesn't contribute its value.
   */
  among(some: readonly Flag[]): Flags {
    const mine = some.filter((flag) => this.#known.get(flag.name) === flag)
    const flags = new Flags(new Map(some.map((flag) => [flag.name, flag])))
    for (const flag of mine) {
      for (const value of this.#given.get(flag.name) ?? []) flags.give(flag, value)
    }
    return flags
  }

  /** All flags that were set, each formatted as `--name=value`. */
  get written(): readonly string[] {
    return [...this.#given].map(([name, values]) => {
      const isList = ['array', 'strings'].includes(this.#flag(name).kind)
      return `--${name}=${isList ? values.join(',') : values.at(-1)}`
    })
  }

  /** Whether the flag was set, on the command line or by kuberc. pflag's `Changed`. */
  has(name: string): boolean {
    return this.#given.has(name)
  }

  text(name: string): string {
    return this.#given.get(name)?.at(-1) ?? this.#flag(name).default ?? ''
  }

  is(name: string): boolean {
    return /^(1|t|true)$/i.test(this.text(name))
  }

  number(name: string): number {
    return Number(this.text(name) || '0')
  }

  /** Returns the value of a duration flag, or 0 if it is unset and has no default. */
  duration(name: string): Micros {
    return Math.round(Number(parseGoDuration(this.text(name) || '0')))
  }

  list(name: string): readonly string[] {
    const { kind, default: usual } = this.#flag(name)
    const given = this.#given.get(name) ?? (usual ? [usual] : [])
    return kind === 'array' ? given : given.flatMap((value) => value.split(','))
  }

  /** Returns the pairs of a flag of the form `a=1,b=2`, merged over all its occurrences. */
  pairs(name: string): ReadonlyMap<string, string> {
    const words = this.list(name).filter((word) => word !== '')
    return new Map(words.map((word) => splitPair(word)))
  }

  #flag(name: string): Flag {
    const flag = this.#known.get(name)
    if (!flag) throw new RangeError(`the command has no flag ${name}`)
    return flag
  }
}

function splitPair(word: string): [string, string] {
  const at = word.indexOf('=')
  return at < 0 ? [word, ''] : [word.slice(0, at), word.slice(at + 1)]
}

/** Parses a command line. Flags may appear before, between and after the operands, up to `--`. */
export function readFlags(known: readonly Flag[], words: readonly string[]): Flags {
  const byName = new Map(known.map((flag) => [flag.name, flag]))
  const byLetter = new Map(known.flatMap((flag) => (flag.short ? [[flag.short, flag]] : [])))
  const flags = new Flags(byName)
  const rest = words.toReversed()
  for (let word = rest.pop(); word !== undefined; word = rest.pop()) {
    if (word === '--') {
      flags.dash = flags.operands.length
      flags.operands.push(...rest.reverse())
      return flags
    }
    if (word.startsWith('--')) readLong(flags, byName, word, rest)
    else if (word.startsWith('-') && word !== '-') readShort(flags, byLetter, word.slice(1), rest)
    else flags.operands.push(word)
  }
  return flags
}

function readLong(
  flags: Flags,
  known: ReadonlyMap<string, Flag>,
  word: string,
  rest: string[],
): void {
  const at = word.indexOf('=')
  const name = at < 0 ? word.slice(2) : word.slice(2, at)
  if (name === '' || name.startsWith('-')) throw new Failure(`bad flag syntax: ${word}`)
  const flag = known.get(name)
  if (!flag) throw new Failure(`unknown flag: --${name}`)
  if (at >= 0) take(flags, flag, word.slice(at + 1))
  else if (bareOf(flag) !== undefined) take(flags, flag, bareOf(flag) as string)
  else if (rest.length > 0) take(flags, flag, rest.pop() as string)
  else throw new Failure(`flag needs an argument: --${name}`)
}

function readShort(
  flags: Flags,
  known: ReadonlyMap<string, Flag>,
  letters: string,
  rest: string[],
): void {
  for (let i = 0; i < letters.length; i++) {
    const letter = letters[i] as string
    const flag = known.get(letter)
    if (!flag) throw new Failure(`unknown shorthand flag: '${letter}' in -${letters.slice(i)}`)
    const after = letters.slice(i + 1)
    if (after.startsWith('=')) {
      take(flags, flag, after.slice(1))
      return
    }
    const bare = bareOf(flag)
    if (bare !== undefined) {
      take(flags, flag, bare)
      continue
    }
    const value = after || rest.pop()
    if (value === undefined) {
      throw new Failure(`flag needs an argument: '${letter}' in -${letters.slice(i)}`)
    }
    take(flags, flag, value)
    return
  }
}

const bareOf = ({ kind, bare }: Flag) => bare ?? (kind === 'bool' ? 'true' : undefined)

function take(flags: Flags, flag: Flag, value: string): void {
  const why = faultOf(flag, value)
  if (why === undefined) {
    flags.give(flag, value)
    return
  }
  const name = flag.short ? `-${flag.short}, --${flag.name}` : `--${flag.name}`
  throw new Failure(`invalid argument "${value}" for "${name}" flag: ${why}`)
}

function faultOf({ kind }: Flag, value: string): string | undefined {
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
