import { parseGoDuration } from '../../api/machinery/go-duration'
import type { Micros } from '../../sim/time'
import { Failure } from './failure'

export interface Flag {
  readonly name: string
  /** One letter. */
  readonly short?: string
  /**
   * `strings` are parted at commas and add up, an `array` takes each value as it stands, `pairs` are
   * `a=1,b=2`.
   */
  readonly kind: 'bool' | 'string' | 'int' | 'duration' | 'strings' | 'array' | 'pairs'
  /** As help shows it; missing: false, '', 0 or none. */
  readonly default?: string
  /** Its value when it is given without one: `--dry-run`. */
  readonly bare?: string
  readonly usage: string
  readonly isHidden?: boolean
  /** What is said when it is used. */
  readonly deprecated?: string
}

/** What a command line says. An unknown name is a fault of ours, not the user's. */
export class Flags {
  readonly operands: string[] = []
  /** How many operands came before `--`; undefined without one. */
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

  /** Whether the command has such a flag at all. */
  knows(name: string): boolean {
    return this.#known.has(name)
  }

  /** The same values for some flags only: a command may have one of its own by a global name. */
  among(some: readonly Flag[]): Flags {
    const mine = some.filter((flag) => this.#known.get(flag.name) === flag)
    const flags = new Flags(new Map(some.map((flag) => [flag.name, flag])))
    for (const flag of mine) {
      for (const value of this.#given.get(flag.name) ?? []) flags.give(flag, value)
    }
    return flags
  }

  /** All that was said, as `--name=value`. */
  get written(): readonly string[] {
    return [...this.#given].map(([name, values]) => {
      const isList = ['array', 'strings'].includes(this.#flag(name).kind)
      return `--${name}=${isList ? values.join(',') : values.at(-1)}`
    })
  }

  /** Whether the user said it. */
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

  /** 0 when nothing is said. */
  duration(name: string): Micros {
    return Math.round(Number(parseGoDuration(this.text(name) || '0')))
  }

  list(name: string): readonly string[] {
    const { kind, default: usual } = this.#flag(name)
    const given = this.#given.get(name) ?? (usual ? [usual] : [])
    return kind === 'array' ? given : given.flatMap((value) => value.split(','))
  }

  /** `a=1,b=2`, given once or several times. */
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

/** Flags may stand before, between and after the operands, until `--`. */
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
