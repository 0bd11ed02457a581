import type { Json } from './json'
import { JsonParseError, parseJson } from './json-reader'

/** jq's parsed command line. `flags` holds the long name of each boolean option that is set. */
export interface JqOptions {
  readonly flags: ReadonlySet<string>
  readonly indent: string
  readonly filter: string | undefined
  readonly filterFile: string | undefined
  readonly files: readonly string[]
  readonly named: Map<string, Json>
  readonly positional: readonly Json[]
  /**
   * The variables to load from files, for `--slurpfile` and `--rawfile`. `isText` is true for
   * `--rawfile`.
   */
  readonly fileVariables: readonly {
    readonly name: string
    readonly file: string
    readonly isText: boolean
  }[]
}

const longNames: { readonly [letter: string]: string } = {
  n: 'null-input',
  r: 'raw-output',
  j: 'join-output',
  a: 'ascii-output',
  s: 'slurp',
  c: 'compact-output',
  C: 'color-output',
  M: 'monochrome-output',
  S: 'sort-keys',
  e: 'exit-status',
  R: 'raw-input',
  h: 'help',
  V: 'version',
  f: 'from-file',
}
const booleanOptions = new Set([
  ...Object.values(longNames),
  'seq',
  'stream',
  'unbuffered',
  'tab',
  'raw-output0',
  'build-configuration',
])
const twoArgumentOptions = new Set(['arg', 'argjson', 'slurpfile', 'rawfile'])
const indentMax = 7

/** Parses jq's command line. Returns an error message instead if it is invalid. */
export function parseJqOptions(args: readonly string[]): JqOptions | string {
  const flags = new Set<string>()
  const named = new Map<string, Json>()
  const positional: Json[] = []
  const operands: string[] = []
  const fileVariables: JqOptions['fileVariables'][number][] = []
  let indent = '  '
  let filterFile: string | undefined
  /**
   * How to interpret operands. After `--args` and `--jsonargs`, they are values and not file names.
   */
  let kind: 'files' | 'args' | 'jsonargs' = 'files'
  let isAfterOptions = false
  const rest = args.toReversed()
  for (let arg = rest.pop(); arg !== undefined; arg = rest.pop()) {
    if (isAfterOptions || !/^-[A-Za-z-]/.test(arg)) {
      const isFilter = operands.length === 0 && filterFile === undefined
      if (kind === 'files' || isFilter) operands.push(arg)
      else if (kind === 'args') positional.push(arg)
      else {
        const value = tryParseJson(arg)
        if (value === undefined) return 'invalid JSON text passed to --jsonargs'
        positional.push(value)
      }
      continue
    }
    if (arg === '--') {
      isAfterOptions = true
      continue
    }
    const name = arg.replace(/^--/, '')
    if (arg.startsWith('--') && twoArgumentOptions.has(name)) {
      const [variable, text] = [rest.pop(), rest.pop()]
      if (variable === undefined || text === undefined) {
        const placeholder = { arg: 'value', argjson: 'text' }[name] ?? 'filename'
        return `--${name} takes two parameters (e.g. --${name} varname ${placeholder})`
      }
      if (name === 'arg') named.set(variable, text)
      else if (name === 'argjson') {
        const value = tryParseJson(text)
        if (value === undefined) return 'invalid JSON text passed to --argjson'
        named.set(variable, value)
      } else fileVariables.push({ name: variable, file: text, isText: name === 'rawfile' })
    } else if (arg === '--args' || arg === '--jsonargs') kind = name as 'args'
    else if (arg === '--indent') {
      const count = rest.pop()
      if (count === undefined) return '--indent takes one parameter'
      const width = Number.parseInt(count, 10) || 0
      if (width < -1 || width > indentMax)
        return `--indent takes a number between -1 and ${indentMax}`
      indent = width < 0 ? '\t' : ' '.repeat(width)
    } else if (arg.startsWith('--')) {
      if (!booleanOptions.has(name)) return `Unknown option ${arg}`
      flags.add(name)
    } else {
      for (const letter of arg.slice(1)) {
        const flag = longNames[letter]
        if (!flag) return `Unknown option ${arg}`
        flags.add(flag)
      }
    }
    if (flags.has('from-file') && filterFile === undefined && /^-[^-]*f|^--from-file$/.test(arg)) {
      filterFile = rest.pop() ?? ''
    }
  }
  if (flags.has('tab')) indent = '\t'
  if (flags.has('compact-output')) indent = ''
  const filter = filterFile === undefined ? operands.shift() : undefined
  return { flags, indent, filter, filterFile, files: operands, named, positional, fileVariables }
}

function tryParseJson(text: string): Json | undefined {
  try {
    return parseJson(text)
  } catch (error) {
    if (error instanceof JsonParseError) return undefined
    throw error
  }
}
