// The flags of a Go program and their values: spf13/pflag's `Flag` and `FlagSet`.

import { parseGoDuration } from '../go-duration'

/**
 * The type of a flag's value. `strings` values are split at commas and accumulate, `array` values
 * accumulate without splitting, and `pairs` values have the form `a=1,b=2`.
 */
type FlagKind = 'bool' | 'string' | 'int' | 'duration' | 'strings' | 'array' | 'pairs'

export interface Flag {
  readonly name: string
  /** The flag's one-letter shorthand, such as `n` for `--namespace`. */
  readonly short?: string
  readonly kind: FlagKind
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
 * Defines flags without help texts, from a list of names for each kind. A name may have a shorthand
 * and a default: `{ bool: 'force y|yes', string: 'o|output=json' }`.
 */
export function defineFlags(lists: { readonly [kind in FlagKind]?: string }): Flag[] {
  return Object.entries(lists).flatMap(([kind, list]) =>
    Array.from(list.matchAll(/(?:(\w)\|)?([^\s=]+)(?:=(\S+))?/g), ([, short, name = '', value]) => {
      return { name, short, kind: kind as FlagKind, default: value, usage: '' }
    }),
  )
}

/** Returns the value of a flag that is passed without one. Undefined if the flag needs a value. */
export const impliedValueOf = ({ kind, bare }: Flag): string | undefined =>
  bare ?? (kind === 'bool' ? 'true' : undefined)

/**
 * The parsed flags and operands of a command line. A flag that the command doesn't define is unset,
 * so that code which several commands share can read it.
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

  /** Of two definitions with the same name, the later one wins. */
  constructor(definitions: readonly Flag[]) {
    this.#definitions = new Map(definitions.map((flag) => [flag.name, flag]))
  }

  /** Adds an occurrence of a flag, without validating the value. */
  add(name: string, value: string): void {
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
    const flags = new Flags(selected)
    for (const { name } of unshadowed) {
      for (const value of this.#values.get(name) ?? []) flags.add(name, value)
    }
    return flags
  }

  /** The names of the flags that are set. */
  get names(): readonly string[] {
    return [...this.#values.keys()]
  }

  /** Whether the flag is set. pflag's `Changed`. */
  has(name: string): boolean {
    return this.#values.has(name)
  }

  /** Whether the flag is unset, or set to the value that it has anyway. */
  isDefault(name: string): boolean {
    const { kind, default: value } = this.#definitions.get(name) ?? {}
    const zero = kind === 'bool' ? 'false' : kind === 'int' ? '0' : ''
    return !this.has(name) || this.text(name) === (value ?? zero)
  }

  /**
   * Returns the flag's last value, or all values of a list, joined with commas. Undefined if the
   * flag is unset, even if it has a default.
   */
  get(name: string): string | undefined {
    const kind = this.#definitions.get(name)?.kind
    const values = this.#values.get(name)
    return kind === 'array' || kind === 'strings' ? values?.join(',') : values?.at(-1)
  }

  text(name: string): string {
    return this.#values.get(name)?.at(-1) ?? this.#definitions.get(name)?.default ?? ''
  }

  is(name: string): boolean {
    return /^(1|t|true)$/i.test(this.text(name))
  }

  number(name: string): number {
    return Number(this.text(name) || '0')
  }

  /** Returns the value of a duration flag in microseconds, or 0 if it has none. */
  duration(name: string): number {
    return Math.round(Number(parseGoDuration(this.text(name) || '0')))
  }

  list(name: string): readonly string[] {
    const { kind, default: defaultValue } = this.#definitions.get(name) ?? {}
    const values = this.#values.get(name) ?? (defaultValue ? [defaultValue] : [])
    return kind === 'array' ? values : values.flatMap((value) => value.split(','))
  }

  /** Returns the pairs of a flag of the form `a=1,b=2`, merged over all its occurrences. */
  pairs(name: string): ReadonlyMap<string, string> {
    const entries = this.list(name).filter((entry) => entry !== '')
    return new Map(entries.map((entry) => splitPair(entry)))
  }
}

function splitPair(entry: string): [string, string] {
  const index = entry.indexOf('=')
  return index < 0 ? [entry, ''] : [entry.slice(0, index), entry.slice(index + 1)]
}
