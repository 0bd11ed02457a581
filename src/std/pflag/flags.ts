import type { Micros } from '../../sim/time'
import { parseGoDuration } from '../go-duration'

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
  readonly #definitions: ReadonlyMap<string, Flag>
  readonly #values = new Map<string, string[]>()

  constructor(definitions: ReadonlyMap<string, Flag>) {
    this.#definitions = definitions
  }

  add({ name }: Flag, value: string): void {
    const values = this.#values.get(name)
    if (values) values.push(value)
    else this.#values.set(name, [value])
  }

  /** Whether the command defines a flag with this name. */
  defines(name: string): boolean {
    return this.#definitions.has(name)
  }

  /**
   * Returns a copy restricted to the given flags. A command's own flag that shadows a global flag's
   * name doesn't contribute its value.
   */
  subset(selected: readonly Flag[]): Flags {
    const unshadowed = selected.filter((flag) => this.#definitions.get(flag.name) === flag)
    const flags = new Flags(new Map(selected.map((flag) => [flag.name, flag])))
    for (const flag of unshadowed) {
      for (const value of this.#values.get(flag.name) ?? []) flags.add(flag, value)
    }
    return flags
  }

  /** All flags that were set, each formatted as `--name=value`. */
  get asArguments(): readonly string[] {
    return [...this.#values].map(([name, values]) => {
      const isList = ['array', 'strings'].includes(this.#flag(name).kind)
      return `--${name}=${isList ? values.join(',') : values.at(-1)}`
    })
  }

  /** Whether the flag was set, on the command line or by kuberc. pflag's `Changed`. */
  has(name: string): boolean {
    return this.#values.has(name)
  }

  /** Whether the flag is unset, or set to the value that it has anyway. */
  isDefault(name: string): boolean {
    const { kind, default: value } = this.#flag(name)
    const zero = kind === 'bool' ? 'false' : kind === 'int' ? '0' : ''
    return !this.has(name) || this.text(name) === (value ?? zero)
  }

  text(name: string): string {
    return this.#values.get(name)?.at(-1) ?? this.#flag(name).default ?? ''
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
    const { kind, default: defaultValue } = this.#flag(name)
    const values = this.#values.get(name) ?? (defaultValue ? [defaultValue] : [])
    return kind === 'array' ? values : values.flatMap((value) => value.split(','))
  }

  /** Returns the pairs of a flag of the form `a=1,b=2`, merged over all its occurrences. */
  pairs(name: string): ReadonlyMap<string, string> {
    const entries = this.list(name).filter((entry) => entry !== '')
    return new Map(entries.map((entry) => splitPair(entry)))
  }

  #flag(name: string): Flag {
    const flag = this.#definitions.get(name)
    if (!flag) throw new RangeError(`the command has no flag ${name}`)
    return flag
  }
}

function splitPair(entry: string): [string, string] {
  const index = entry.indexOf('=')
  return index < 0 ? [entry, ''] : [entry.slice(0, index), entry.slice(index + 1)]
}
