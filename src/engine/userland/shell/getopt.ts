// Command-line option parsing: `getopt_long`, with the error messages of glibc and musl.
import type { GivenOption } from '../../api/machinery/not-simulated'
import type { Style } from './process'

export interface OptionNames {
  /**
   * The short options in `getopt` syntax: `an:c::` means -a, -n VALUE and -c[VALUE]. With a leading
   * `+`, the first operand ends the options.
   */
  readonly short: string
  /**
   * The long options. Each maps to the equivalent short option or, if there is none, to `''` (a
   * flag), `':'` (requires a value) or `'::'` (optional value after `=`).
   */
  readonly long?: { readonly [name: string]: string }
  /** Whether an unknown option is an entry without a value, and no error. Long names can't be shortened then. */
  readonly keepsUnknown?: boolean
}

/** The name of an option that the table lacks, with `keepsUnknown`. */
export const unknownOption = '?'

/** A parsed command line: `options.has('l')`, `options.value('n')`, `options.operands`. */
export class Options {
  /** In command-line order. Each is named by its short form, or by its long name if it has none. */
  readonly entries: GivenOption[] = []
  readonly operands: string[] = []

  has(name: string): boolean {
    return this.entries.some((option) => option.name === name)
  }

  /**
   * Returns the value of an option's last occurrence. Undefined if the option is absent or has no
   * value.
   */
  value(name: string): string | undefined {
    return this.entries.findLast((option) => option.name === name)?.value
  }

  values(name: string): readonly string[] {
    return this.entries.flatMap((option) => (option.name === name ? (option.value ?? []) : []))
  }

  /**
   * Returns whichever of the named options comes last on the command line, for options that
   * override each other. Undefined if none is present.
   */
  last(...names: readonly string[]): string | undefined {
    return this.entries.findLast((option) => names.includes(option.name))?.name
  }
}

type OptionError = { readonly [style in Style]: string } & {
  /** The option with its dashes, if the table lacks it. */
  readonly unknown?: string
}

/**
 * Parses arguments into `options`. Returns the first error, in the wording of glibc for GNU and of
 * musl for busybox, or undefined on success.
 */
export function parseOptionsInto(
  options: Options,
  args: readonly string[],
  names: OptionNames,
): OptionError | undefined {
  const rest = args.toReversed()
  for (let arg = rest.pop(); arg !== undefined; arg = rest.pop()) {
    const isOperand = arg === '-' || !arg.startsWith('-')
    if (isOperand) options.operands.push(arg)
    if (arg === '--' || (isOperand && names.short[0] === '+')) {
      options.operands.push(...rest.reverse())
      return undefined
    }
    if (isOperand) continue
    const error = arg.startsWith('--')
      ? parseLong(options, arg.slice(2), rest, names)
      : parseShort(options, arg.slice(1), rest, names)
    if (error) return error
  }
  return undefined
}

function parseShort(
  options: Options,
  arg: string,
  rest: string[],
  { short, keepsUnknown }: OptionNames,
): OptionError | undefined {
  for (let i = 0; i < arg.length; i++) {
    const name = arg[i] as string
    const kind = kindOf(name, short)
    if (kind === undefined && keepsUnknown) {
      options.entries.push({ name: unknownOption, spelling: `-${name}` })
      continue
    }
    if (kind === undefined) {
      const unknown = `-${name}`
      return {
        gnu: `invalid option -- '${name}'`,
        busybox: `unrecognized option: ${name}`,
        unknown,
      }
    }
    const value = kind ? arg.slice(i + 1) || (kind === ':' ? rest.pop() : undefined) : undefined
    if (kind === ':' && value === undefined) {
      const text = 'option requires an argument'
      return { gnu: `${text} -- '${name}'`, busybox: `${text}: ${name}` }
    }
    options.entries.push({ name, spelling: `-${name}`, value })
    if (kind) break
  }
  return undefined
}

function parseLong(
  options: Options,
  arg: string,
  rest: string[],
  { short, long: own = {}, keepsUnknown }: OptionNames,
): OptionError | undefined {
  const [prefix = '', ...attached] = arg.split('=')
  if (keepsUnknown && !Object.hasOwn(own, prefix))
    return void options.entries.push({ name: unknownOption, spelling: `--${prefix}` })
  const long: typeof own = { help: '', ...own }
  const candidates = Object.keys(long).filter((name) => name.startsWith(prefix))
  const name = candidates.includes(prefix) ? prefix : (candidates[0] ?? prefix)
  const quoted = `option '--${name}'`
  const spec = long[name]
  if (spec === undefined) {
    return {
      gnu: `unrecognized option '--${arg}'`,
      busybox: `unrecognized option: ${arg}`,
      unknown: `--${prefix}`,
    }
  }
  const letterOf = (other: string) => /^[^:]/.exec(long[other] ?? '')?.[0]
  const letter = letterOf(name)
  // A prefix is not ambiguous if all the long options that it matches are aliases of each other.
  const isUnambiguous = candidates.every(
    (other) => other === name || (letter && letterOf(other) === letter),
  )
  if (name !== prefix && !isUnambiguous) {
    const all = candidates.map((other) => ` '--${other}'`).join('')
    return {
      gnu: `option '--${prefix}' is ambiguous; possibilities:${all}`,
      busybox: `option is ambiguous: ${prefix}`,
    }
  }
  const kind = letter ? kindOf(letter, short) : spec
  if (!kind && attached.length > 0) {
    return {
      gnu: `${quoted} doesn't allow an argument`,
      busybox: `option does not take an argument: ${name}`,
    }
  }
  const value = attached.length > 0 ? attached.join('=') : kind === ':' ? rest.pop() : undefined
  if (kind === ':' && value === undefined) {
    return {
      gnu: `${quoted} requires an argument`,
      busybox: `option requires an argument: ${name}`,
    }
  }
  options.entries.push({ name: letter ?? name, spelling: `--${name}`, value })
  return undefined
}

/**
 * Returns the kind of a short option: `''` for a flag, `':'` if it requires a value, `'::'` if the
 * value is optional. Undefined for an unknown option.
 */
function kindOf(letter: string, short: string): string | undefined {
  const index = /[:+]/.test(letter) ? -1 : short.indexOf(letter)
  return index < 0 ? undefined : /^:*/.exec(short.slice(index + 1))?.[0]
}
