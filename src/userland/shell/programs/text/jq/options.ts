import type { Json } from './json'
import { BadJson, parseJson } from './json-reader'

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
  readonly read: readonly {
    readonly name: string
    readonly file: string
    readonly isText: boolean
  }[]
}

const letters: { readonly [letter: string]: string } = {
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
const plain = new Set([
  ...Object.values(letters),
  'seq',
  'stream',
  'unbuffered',
  'tab',
  'raw-output0',
  'build-configuration',
])
const pairs = new Set(['arg', 'argjson', 'slurpfile', 'rawfile'])
const indentMax = 7

/** Parses jq's command line. Returns an error message instead if it is invalid. */
export function readJqOptions(args: readonly string[]): JqOptions | string {
  const flags = new Set<string>()
  const named = new Map<string, Json>()
  const positional: Json[] = []
  const operands: string[] = []
  const read: JqOptions['read'][number][] = []
  let indent = '  '
  let filterFile: string | undefined
  /**
   * How to interpret operands. After `--args` and `--jsonargs`, they are values and not file names.
   */
  let kind: 'files' | 'args' | 'jsonargs' = 'files'
  let hasEnded = false
  const rest = args.toReversed()
  for (let word = rest.pop(); word !== undefined; word = rest.pop()) {
    if (hasEnded || !/^-[A-Za-z-]/.test(word)) {
      const isFilter = operands.length === 0 && filterFile === undefined
      if (kind === 'files' || isFilter) operands.push(word)
      else if (kind === 'args') positional.push(word)
      else {
        const value = jsonOf(word)
        if (value === undefined) return 'invalid JSON text passed to --jsonargs'
        positional.push(value)
      }
      continue
    }
    if (word === '--') {
      hasEnded = true
      continue
    }
    const name = word.replace(/^--/, '')
    if (word.startsWith('--') && pairs.has(name)) {
      const [variable, text] = [rest.pop(), rest.pop()]
      if (variable === undefined || text === undefined) {
        const what = { arg: 'value', argjson: 'text' }[name] ?? 'filename'
        return `--${name} takes two parameters (e.g. --${name} varname ${what})`
      }
      if (name === 'arg') named.set(variable, text)
      else if (name === 'argjson') {
        const value = jsonOf(text)
        if (value === undefined) return 'invalid JSON text passed to --argjson'
        named.set(variable, value)
      } else read.push({ name: variable, file: text, isText: name === 'rawfile' })
    } else if (word === '--args' || word === '--jsonargs') kind = name as 'args'
    else if (word === '--indent') {
      const count = rest.pop()
      if (count === undefined) return '--indent takes one parameter'
      const width = Number.parseInt(count, 10) || 0
      if (width < -1 || width > indentMax)
        return `--indent takes a number between -1 and ${indentMax}`
      indent = width < 0 ? '\t' : ' '.repeat(width)
    } else if (word.startsWith('--')) {
      if (!plain.has(name)) return `Unknown option ${word}`
      flags.add(name)
    } else {
      for (const letter of word.slice(1)) {
        const flag = letters[letter]
        if (!flag) return `Unknown option ${word}`
        flags.add(flag)
      }
    }
    if (flags.has('from-file') && filterFile === undefined && /^-[^-]*f|^--from-file$/.test(word)) {
      filterFile = rest.pop() ?? ''
    }
  }
  if (flags.has('tab')) indent = '\t'
  if (flags.has('compact-output')) indent = ''
  const filter = filterFile === undefined ? operands.shift() : undefined
  return { flags, indent, filter, filterFile, files: operands, named, positional, read }
}

function jsonOf(text: string): Json | undefined {
  try {
    return parseJson(text)
  } catch (error) {
    if (error instanceof BadJson) return undefined
    throw error
  }
}
