import { optionNames } from '../../api/machinery/not-simulated'
import { parseGoDuration } from '../../std/go-duration'
import { goQuote } from '../../std/go-text'
import { parseIpv4 } from '../../std/ipv4'
import { type FlagKind, knownFlags } from './known-flags'

/** The flags whose values accumulate when they are repeated. For any other, the last value wins. */
const repeatableFlags = optionNames(`api-audiences controllers disable-admission-plugins
  enable-admission-plugins feature-gates nodes runtime-config service-account-issuer
  service-account-key-file`)

/** The parsed command-line flags of a component. */
export class ComponentFlags {
  readonly #values: ReadonlyMap<string, string>
  readonly #read = new Set<string>()

  constructor(values: ReadonlyMap<string, string> = new Map()) {
    this.#values = values
  }

  text(name: string): string | undefined {
    this.#read.add(name)
    return this.#values.get(name)
  }

  boolean(name: string): boolean | undefined {
    return parseBoolean(this.text(name) ?? '')
  }

  number(name: string): number | undefined {
    const text = this.text(name)
    return text === undefined ? undefined : Number(text)
  }

  /** Parses a flag as a Go duration, in microseconds. Undefined if the flag is absent. */
  duration(name: string): number | undefined {
    const parsed = parseGoDuration(this.text(name) ?? '')
    return typeof parsed === 'number' ? parsed : undefined
  }

  list(name: string): readonly string[] {
    return this.text(name)?.split(',').filter(Boolean) ?? []
  }

  /** The flags on the command line that no caller has read. */
  get unread(): readonly (readonly [name: string, value: string])[] {
    return [...this.#values].filter(([name]) => !this.#read.has(name))
  }

  get all(): Iterable<readonly [name: string, value: string]> {
    return this.#values
  }
}

export type ParsedFlags =
  | { readonly ok: true; readonly flags: ComponentFlags }
  | { readonly ok: false; readonly error: string }

const common = [
  ['v', 'integer'],
  ['version', 'boolean'],
] as const

function kindsOf(program: string): ReadonlyMap<string, FlagKind> {
  const lists = Object.entries(knownFlags[program] ?? {}) as [FlagKind, string][]
  const named = lists.flatMap(([kind, names]) =>
    names
      .trim()
      .split(/\s+/)
      .map((name) => [name, kind] as const),
  )
  return new Map([...named, ...(program === 'etcd' ? [] : common)])
}

/**
 * Parses a component's arguments as pflag does, or as Go's `flag` package does for etcd, with the
 * same error messages.
 */
export function parseFlags(program: string, args: readonly string[]): ParsedFlags {
  const kinds = kindsOf(program)
  const isEtcd = program === 'etcd'
  const values = new Map<string, string>()
  const fail = (error: string): ParsedFlags => ({ ok: false, error })
  const operands: string[] = []
  for (let index = 0; index < args.length; index++) {
    const arg = args[index] as string
    const [, dashes = '', rawName = '', , value] = /^(--?)([^=]+)(=(.*))?$/s.exec(arg) ?? []
    if (dashes === '') {
      operands.push(arg)
      continue
    }
    const isVerbosity = !isEtcd && dashes === '-' && rawName.startsWith('v')
    const name = isVerbosity ? 'v' : rawName.replace(/_/g, '-')
    const kind = kinds.get(name)
    if (kind === undefined || (dashes === '-' && !isVerbosity && !isEtcd)) {
      if (isEtcd) return fail(`flag provided but not defined: -${rawName}`)
      const isShort = dashes === '-'
      return fail(
        isShort
          ? `unknown shorthand flag: '${rawName[0]}' in ${arg}`
          : `unknown flag: --${rawName.replace(/_/g, '-')}`,
      )
    }
    let text = value ?? (isVerbosity && rawName.length > 1 ? rawName.slice(1) : undefined)
    if (text === undefined && kind === 'boolean') text = 'true'
    if (text === undefined) text = args[++index]
    if (text === undefined) {
      return fail(`flag needs an argument: ${isEtcd ? `-${name}` : `${dashes}${name}`}`)
    }
    const valueError = validateValue(kind, name, text)
    if (valueError !== undefined && isEtcd) {
      return fail(`invalid value ${goQuote(text)} for flag -${name}: parse error`)
    }
    if (valueError !== undefined) {
      const displayName = name === 'v' ? '-v, --v' : `--${name}`
      return fail(`invalid argument ${goQuote(text)} for "${displayName}" flag: ${valueError}`)
    }
    const before = repeatableFlags.includes(name) ? values.get(name) : undefined
    values.set(name, before === undefined ? text : `${before},${text}`)
  }
  if (operands.length > 0 && !isEtcd) {
    const list = operands.map(goQuote).join(' ')
    return fail(`"${program}" does not take any arguments, got [${list}]`)
  }
  return { ok: true, flags: new ComponentFlags(values) }
}

const booleans = /^(1|t|T|TRUE|true|True|0|f|F|FALSE|false|False)$/

/** Go's `strconv.ParseBool`. Undefined if the text is invalid. */
export const parseBoolean = (text: string): boolean | undefined =>
  booleans.test(text) ? /^[1t]/i.test(text) : undefined

/**
 * Returns Go's parse error for a flag's value. Undefined if the value is valid for the flag's kind.
 */
function validateValue(kind: FlagKind, name: string, text: string): string | undefined {
  const syntaxError = (what: string) => `strconv.${what}: parsing ${goQuote(text)}: invalid syntax`
  switch (kind) {
    case 'boolean':
      return name === 'version' || booleans.test(text) ? undefined : syntaxError('ParseBool')
    case 'integer':
      return /^[-+]?\d+$/.test(text)
        ? undefined
        : syntaxError(name === 'v' ? 'ParseUint' : 'ParseInt')
    case 'decimal':
      return text !== '' && Number.isFinite(Number(text)) ? undefined : syntaxError('ParseFloat')
    case 'duration': {
      const parsed = parseGoDuration(text)
      return typeof parsed === 'string' ? parsed : undefined
    }
    case 'address': {
      const isAddress = parseIpv4(text) !== undefined || /^[\da-f:]*:[\da-f:.]*$/i.test(text)
      return isAddress ? undefined : `failed to parse IP: ${goQuote(text)}`
    }
    default:
      return undefined
  }
}
