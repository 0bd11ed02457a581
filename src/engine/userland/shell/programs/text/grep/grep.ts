// The `grep`, `egrep` and `fgrep` commands of GNU grep and busybox.

import type { Task } from '../../../../../sim/task'
import { textOf } from '../../../../../std/bytes'
import { BadExpression, Expression } from '../../../../../std/regex/expression'
import { errorText } from '../../../../files/errno'
import type { Options } from '../../../getopt'
import { reportUsageError } from '../../../options'
import type { Process } from '../../../process'
import { type ProgramFlags, parseProgramFlags } from '../flags'
import { LineReader, openQuietly } from '../inputs'
import { parseSizeOption } from '../numbers'
import { compileGlobs, filesToSearch } from './grep-files'
import { type GrepSettings, grepLines } from './grep-lines'

const flags: ProgramFlags = {
  short: 'HhnlLoqvsrRiwxFEzA:B:C:m:e:f:c',
  long: { color: '::', colour: '::' },
  gnu: {
    short: 'GPabyTZU',
    long: {
      'extended-regexp': 'E',
      'fixed-strings': 'F',
      'basic-regexp': 'G',
      'perl-regexp': 'P',
      regexp: 'e',
      file: 'f',
      'ignore-case': 'i',
      'no-ignore-case': '',
      'word-regexp': 'w',
      'line-regexp': 'x',
      'null-data': 'z',
      'no-messages': 's',
      'invert-match': 'v',
      'max-count': 'm',
      'byte-offset': 'b',
      'line-number': 'n',
      'line-buffered': '',
      'with-filename': 'H',
      'no-filename': 'h',
      label: ':',
      'only-matching': 'o',
      quiet: 'q',
      silent: 'q',
      text: 'a',
      recursive: 'r',
      'dereference-recursive': 'R',
      include: ':',
      exclude: ':',
      'exclude-dir': ':',
      'files-without-match': 'L',
      'files-with-matches': 'l',
      count: 'c',
      'after-context': 'A',
      'before-context': 'B',
      context: 'C',
      null: 'Z',
    },
  },
  ignored: 'T no-ignore-case',
  redundant: 'U line-buffered',
  usage: '[-HhnlLoqvsrRiwFEz] [-m N] [-A|B|C N] { PATTERN | -e PATTERN... | -f FILE... } [FILE]...',
  usageExitCodes: { gnu: 2, busybox: 2 },
}

export const grep = (process: Process) => search(process, '')
export const egrep = (process: Process) => search(process, 'E')
export const fgrep = (process: Process) => search(process, 'F')

function* search(process: Process, defaultSyntax: string): Task<number> {
  // `-3` is the legacy form of `-C3`.
  const args = process.args
    .slice(1)
    .map((word) => (/^-\d+$/.test(word) ? `-C${word.slice(1)}` : word))
  const options = yield* parseProgramFlags(process, flags, args)
  if (typeof options === 'number') return options
  const names = [...options.operands]
  const patterns = yield* readPatterns(process, options, names)
  if (!patterns) return 2
  if (patterns === 'missing') {
    const usage = 'Usage: grep [OPTION]... PATTERNS [FILE]...\n'
    if (process.style === 'gnu') yield* process.errors.write(usage)
    return yield* reportUsageError(process, flags)
  }
  const expressions = yield* compilePatterns(process, patterns, options, defaultSyntax)
  const settings = yield* parseSettings(process, options)
  if (!expressions || !settings) return 2
  const isRecursive = options.has('r') || options.has('R')
  const isGnu = process.style === 'gnu'
  const hasNames = options.has('H') || ((names.length > 1 || isRecursive) && !options.has('h'))
  const hasFileName = hasNames && options.last('H', 'h') !== 'h'
  let isFound = false
  let hasFailed = false
  const reportFailure = function* (text: string): Task<void> {
    hasFailed = true
    if (!options.has('s')) yield* process.reportError(text)
  }
  const roots = names.length > 0 ? names : [isRecursive ? '.' : '-']
  const filter = {
    followsSymlinks: options.has('R'),
    include: compileGlobs(options.values('include')),
    exclude: compileGlobs(options.values('exclude')),
    excludedDirectories: compileGlobs(options.values('exclude-dir')),
  }
  for (const name of isRecursive ? filesToSearch(process.files, roots, filter) : roots) {
    // When searching the current directory by default, GNU grep omits the leading `./`.
    const displayName = names.length === 0 && isGnu ? name.replace(/^\.\//, '') : name
    const input = openQuietly(process, name)
    if (typeof input === 'string') {
      if (input !== 'EISDIR' || isGnu) yield* reportFailure(`${displayName}: ${errorText(input)}`)
      continue
    }
    const fileName = name === '-' ? (options.value('label') ?? '(standard input)') : displayName
    const lines = new LineReader(process, input, options.has('z') ? '\0' : '\n')
    const matches = yield* grepLines(process, lines, {
      ...settings,
      fileName,
      hasFileName,
      expressions,
    })
    if (matches) isFound = true
    if (matches && options.has('q')) return 0
  }
  return hasFailed ? 2 : isFound ? 0 : 1
}

/** Converts grep's options to settings. Returns undefined after printing an error. */
function* parseSettings(
  process: Process,
  options: Options,
): Task<Omit<GrepSettings, 'fileName' | 'hasFileName' | 'expressions'> | undefined> {
  const numbers: { [name: string]: number } = {}
  for (const name of ['A', 'B', 'C', 'm']) {
    const text = options.value(name)
    const number = text === undefined ? undefined : parseSizeOption(text)
    if (text !== undefined && number === undefined) {
      const message =
        name === 'm' ? 'invalid max count' : `${text}: invalid context length argument`
      yield* process.reportError(process.style === 'gnu' ? message : `invalid number '${text}'`)
      return undefined
    }
    if (number !== undefined) numbers[name] = number
  }
  return {
    isInverted: options.has('v'),
    isCountOnly: options.has('c'),
    isQuiet: options.has('q'),
    listMode: options.last('l', 'L') as 'l' | 'L' | undefined,
    isOnlyMatching: options.has('o'),
    hasLineNumbers: options.has('n'),
    hasByteOffsets: options.has('b'),
    isText: options.has('a') || process.style !== 'gnu' || options.has('z'),
    isColoured: (options.value('color') ?? options.value('colour')) === 'always',
    maxCount: numbers.m ?? Number.POSITIVE_INFINITY,
    before: numbers.B ?? numbers.C ?? 0,
    after: numbers.A ?? numbers.C ?? 0,
    mark: options.has('z') ? '\0' : '\n',
    fileNameTerminator: options.has('Z') ? '\0' : undefined,
  }
}

/**
 * Returns the patterns, one per line, from `-e` and `-f`, or else removes the first operand from
 * `names` and uses that. Returns `'missing'` if there is none, and undefined after printing an
 * error.
 */
function* readPatterns(
  process: Process,
  options: Options,
  names: string[],
): Task<readonly string[] | 'missing' | undefined> {
  const patterns = options.values('e').flatMap((text) => text.split('\n'))
  for (const name of options.values('f')) {
    const input = openQuietly(process, name)
    if (typeof input === 'string') {
      const isGnu = process.style === 'gnu'
      yield* process.reportError(`${isGnu ? name : `can't open '${name}'`}: ${errorText(input)}`)
      return undefined
    }
    const lines = new LineReader(process, input)
    for (let line = yield* lines.next(); line !== undefined; line = yield* lines.next()) {
      patterns.push(textOf(line))
    }
  }
  if (options.has('e') || options.has('f')) return patterns
  return names.shift()?.split('\n') ?? 'missing'
}

/** Compiles grep's patterns to regular expressions. Returns undefined after printing an error. */
function* compilePatterns(
  process: Process,
  patterns: readonly string[],
  options: Options,
  defaultSyntax: string,
): Task<Expression[] | undefined> {
  const letter = options.last('E', 'F', 'G', 'P') ?? defaultSyntax
  const kind = ({ E: 'extended', F: 'fixed', P: 'perl' } as const)[letter] ?? 'basic'
  const whole = options.has('x') ? 'line' : options.has('w') ? 'word' : undefined
  const expressions: Expression[] = []
  for (const pattern of patterns) {
    if (process.style === 'gnu' && /^\[:.*:\]$/.test(pattern) && kind !== 'fixed') {
      yield* process.reportError('character class syntax is [[:space:]], not [:space:]')
      return undefined
    }
    try {
      const ignoreCase = options.has('i') || options.has('y')
      expressions.push(new Expression(pattern, { kind, ignoreCase, whole }))
    } catch (error) {
      if (!(error instanceof BadExpression)) throw error
      const isGnu = process.style === 'gnu'
      yield* process.reportError(isGnu ? error.message : `bad regex '${pattern}': ${error.message}`)
      return undefined
    }
  }
  return expressions
}
