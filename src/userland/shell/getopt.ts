import type { Style } from './process'

export interface OptionNames {
  /**
   * As for `getopt`: `an:c::` is -a, -n VALUE, -c[VALUE]. After a `+` at its front the first operand
   * ends the options.
   */
  readonly short: string
  /**
   * What a long name stands for: a letter, or by itself `''` (a flag), `':'` (with a value), `'::'`
   * (perhaps after `=`).
   */
  readonly long?: { readonly [name: string]: string }
}

/** What a command line says: `options.has('l')`, `options.value('n')`, `options.operands`. */
export class Options {
  /** In their order; a name is the letter, or the long name of what has none. */
  readonly given: { readonly name: string; readonly value?: string | undefined }[] = []
  readonly operands: string[] = []

  has(name: string): boolean {
    return this.given.some((option) => option.name === name)
  }

  /** The last one counts. */
  value(name: string): string | undefined {
    return this.given.findLast((option) => option.name === name)?.value
  }

  values(name: string): readonly string[] {
    return this.given.flatMap((option) => (option.name === name ? (option.value ?? []) : []))
  }

  /** Which counts of some options that undo each other. */
  last(...names: readonly string[]): string | undefined {
    return this.given.findLast((option) => names.includes(option.name))?.name
  }
}

type Fault = { readonly [style in Style]: string }

/** The first thing that is wrong, as glibc says it for GNU and musl for busybox. */
export function readInto(
  to: Options,
  args: readonly string[],
  { short, long }: OptionNames,
): Fault | undefined {
  const rest = args.toReversed()
  for (let word = rest.pop(); word !== undefined; word = rest.pop()) {
    const isOperand = word === '-' || !word.startsWith('-')
    if (isOperand) to.operands.push(word)
    if (word === '--' || (isOperand && short[0] === '+')) {
      to.operands.push(...rest.reverse())
      return undefined
    }
    if (isOperand) continue
    const fault = word.startsWith('--')
      ? readLong(to, word.slice(2), rest, { short, long: { help: '', ...long } })
      : readShort(to, word.slice(1), rest, short)
    if (fault) return fault
  }
  return undefined
}

function readShort(to: Options, word: string, rest: string[], short: string): Fault | undefined {
  for (let i = 0; i < word.length; i++) {
    const name = word[i] as string
    const kind = kindOf(name, short)
    if (kind === undefined) {
      return { gnu: `invalid option -- '${name}'`, busybox: `unrecognized option: ${name}` }
    }
    const value = kind ? word.slice(i + 1) || (kind === ':' ? rest.pop() : undefined) : undefined
    if (kind === ':' && value === undefined) {
      const text = 'option requires an argument'
      return { gnu: `${text} -- '${name}'`, busybox: `${text}: ${name}` }
    }
    to.given.push({ name, value })
    if (kind) break
  }
  return undefined
}

function readLong(
  to: Options,
  word: string,
  rest: string[],
  { short, long = {} }: OptionNames,
): Fault | undefined {
  const [begun = '', ...attached] = word.split('=')
  const similar = Object.keys(long).filter((name) => name.startsWith(begun))
  const name = similar.includes(begun) ? begun : (similar[0] ?? begun)
  const quoted = `option '--${name}'`
  const meant = long[name]
  if (meant === undefined) {
    return {
      gnu: `unrecognized option '--${word}'`,
      busybox: `unrecognized option: ${word}`,
    }
  }
  const letterOf = (other: string) => /^[^:]/.exec(long[other] ?? '')?.[0]
  const letter = letterOf(name)
  // Names that mean the same may begin alike.
  const isSure = similar.every((other) => other === name || (letter && letterOf(other) === letter))
  if (name !== begun && !isSure) {
    const all = similar.map((other) => ` '--${other}'`).join('')
    return {
      gnu: `option '--${begun}' is ambiguous; possibilities:${all}`,
      busybox: `option is ambiguous: ${begun}`,
    }
  }
  const kind = letter ? kindOf(letter, short) : meant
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
  to.given.push({ name: letter ?? name, value })
  return undefined
}

/** `''`: a flag; `':'`: it has a value; `'::'`: it may have one; undefined: unknown. */
function kindOf(letter: string, short: string): string | undefined {
  const at = /[:+]/.test(letter) ? -1 : short.indexOf(letter)
  return at < 0 ? undefined : /^:*/.exec(short.slice(at + 1))?.[0]
}
