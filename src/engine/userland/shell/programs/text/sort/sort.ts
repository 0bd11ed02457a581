// The `sort` command of GNU coreutils and busybox.
import { type Task, wait } from '../../../../../sim/task'
import type { Bytes } from '../../../../../std/bytes'
import { errorText } from '../../../../files/errno'
import type { Options } from '../../../getopt'
import type { Process } from '../../../process'
import { parseProgramFlags } from '../flags'
import { LineReader, openInput } from '../inputs'
import { type MemoryTracker, withMemoryTracker } from '../memory'
import {
  comparatorFor,
  extractKey,
  type LineComparator,
  parseSortKey,
  type SortKey,
} from './sort-keys'

const rules = {
  short: 'nrugMcszbdfiho:k:t:T:S:V',
  gnu: {
    short: 'CRm',
    long: {
      'numeric-sort': 'n',
      reverse: 'r',
      unique: 'u',
      key: 'k',
      'field-separator': 't',
      output: 'o',
      stable: 's',
      'ignore-case': 'f',
      'ignore-leading-blanks': 'b',
      'human-numeric-sort': 'h',
      'version-sort': 'V',
      'general-numeric-sort': 'g',
      'month-sort': 'M',
      'random-sort': 'R',
      'zero-terminated': 'z',
      check: 'c',
      merge: 'm',
      parallel: ':',
    },
  },
  redundant: 'T S m parallel',
  usage: '[-nrugMcszbdfiokt] [-o FILE] [-k START[.OFS][OPTS][,END[.OFS][OPTS]] [-t CHAR] [FILE]...',
  usageExitCodes: { gnu: 2, busybox: 2 },
}

export const sort = withMemoryTracker(function* sort(process, memory) {
  const options = yield* parseProgramFlags(process, rules)
  if (typeof options === 'number') return options
  const compare = yield* buildComparators(process, options)
  if (!compare) return 2
  const delimiter = options.has('z') ? '\0' : '\n'
  if (options.has('c') || options.has('C'))
    return yield* checkSorted(process, options, compare.byKeys)
  const lines = yield* readLines(process, memory, options.operands, delimiter)
  if (!lines) return 2
  const order = options.has('R')
    ? randomComparator(process, lines, compare.byKeys)
    : compare.withTieBreak
  const pause = process.busy(Math.ceil(lines.length * Math.log2(lines.length + 1)))
  if (pause) yield* wait(pause)
  lines.sort(order)
  const target = options.value('o')
  let text = ''
  let last: Bytes | undefined
  const output = target === undefined ? undefined : process.files.open(target, 'write')
  if (output && !output.ok) {
    const message = process.style === 'gnu' ? `open failed: ${target}` : `can't open '${target}'`
    yield* process.reportError(`${message}: ${errorText(output.error)}`)
    return 2
  }
  const write = function* (): Task<void> {
    if (output) output.value.write(text)
    else yield* process.write(text)
    text = ''
  }
  for (const line of lines) {
    if (options.has('u') && last !== undefined && compare.byKeys(last, line) === 0) continue
    last = line
    text += line + delimiter
    if (text.length > chunkMax) yield* write()
  }
  yield* write()
  return 0
})

const chunkMax = 8_192

function* readLines(
  process: Process,
  memory: MemoryTracker,
  names: readonly string[],
  delimiter: string,
): Task<Bytes[] | undefined> {
  const lines: Bytes[] = []
  for (const name of names.length > 0 ? names : ['-']) {
    const input = yield* openInput(process, name, { gnu: 'cannot read: %' })
    if (!input) return undefined
    const reader = new LineReader(process, input, delimiter)
    for (let line = yield* reader.next(); line !== undefined; line = yield* reader.next()) {
      lines.push(line)
      yield* memory.charge(line.length)
    }
  }
  return lines
}

interface Comparators {
  readonly byKeys: LineComparator
  /**
   * Compares by keys and then, unless `-s` or `-u` is set, breaks ties by comparing the whole
   * lines.
   */
  readonly withTieBreak: LineComparator
}

/** Builds the comparators from sort's options. Returns undefined after printing an error. */
function* buildComparators(process: Process, options: Options): Task<Comparators | undefined> {
  const isGnu = process.style === 'gnu'
  const separator = options.value('t')
  if (separator !== undefined && separator.length !== 1 && separator !== '\\0') {
    const message = separator === '' ? 'empty tab' : `multi-character tab '${separator}'`
    yield* process.reportError(isGnu ? message : 'bad -t parameter')
    return undefined
  }
  const flags = options.entries
    .map(({ name }) => name)
    .filter((name) => /^[nrgMbdfihVR]$/.test(name))
  const modes = [...new Set(flags)].filter((flag) => /[ghnMVR]/.test(flag))
  if (modes.length > 1) {
    yield* process.reportError(`options '-${modes.sort().join('')}' are incompatible`)
    return undefined
  }
  const global = flags.join('')
  const keys: SortKey[] = []
  for (const text of options.values('k')) {
    const key = parseSortKey(text)
    if (!key) {
      yield* process.reportError(isGnu ? describeInvalidKey(text) : 'bad field specification')
      return undefined
    }
    const blanks = global.includes('b') && key.flags === ''
    const from = { ...key.from, skipsBlanks: key.from.skipsBlanks || blanks }
    keys.push({ ...key, from, flags: key.flags.replace(/b/g, '') || global })
  }
  if (keys.length === 0) keys.push({ ...wholeLine, flags: global })
  const parts = keys.map((key) => ({ key, compare: comparatorFor(key.flags) }))
  const isPlain = keys[0]?.from === wholeLine.from && !global.includes('b')
  const byKeys: LineComparator = (a, b) => {
    for (const { key, compare } of parts) {
      const difference = isPlain
        ? compare(a, b)
        : compare(extractKey(a, key, separator), extractKey(b, key, separator))
      if (difference !== 0) return difference
    }
    return 0
  }
  if (options.has('s') || options.has('u')) return { byKeys, withTieBreak: byKeys }
  const tieBreak = comparatorFor(global.includes('r') ? 'r' : '')
  return { byKeys, withTieBreak: (a, b) => byKeys(a, b) || tieBreak(a, b) }
}

const wholeLine: SortKey = {
  from: { field: 1, character: 1, skipsBlanks: false },
  to: undefined,
  flags: '',
}

function describeInvalidKey(text: string): string {
  const quoted = `invalid field specification '${text}'`
  if (/^0|,0/.test(text)) return `field number is zero: ${quoted}`
  if (!/^\d/.test(text)) return `invalid number at field start: invalid count at start of '${text}'`
  return `stray character in field spec: ${quoted}`
}

/** Returns a comparator for `sort -R`: a random order in which identical lines stay together. */
function randomComparator(
  process: Process,
  lines: readonly Bytes[],
  byKeys: LineComparator,
): LineComparator {
  const ranks = new Map<Bytes, number>()
  for (const line of lines) {
    if (!ranks.has(line)) ranks.set(line, process.computer.random(1 << 30))
  }
  return (a, b) => (ranks.get(a) ?? 0) - (ranks.get(b) ?? 0) || byKeys(a, b)
}

/** Implements `sort -c`: checks whether the input is already sorted, and returns the exit code. */
function* checkSorted(process: Process, options: Options, compare: LineComparator): Task<number> {
  const [name = '-', extra] = options.operands
  if (extra !== undefined && process.style === 'gnu') {
    yield* process.reportError(`extra operand '${extra}' not allowed with -c`)
    return 2
  }
  const input = yield* openInput(process, name, { gnu: 'cannot read: %' })
  if (!input) return 2
  const lines = new LineReader(process, input)
  let last: Bytes | undefined
  let number = 0
  for (let line = yield* lines.next(); line !== undefined; line = yield* lines.next()) {
    number++
    const difference = last === undefined ? -1 : compare(last, line)
    if (difference > 0 || (difference === 0 && options.has('u'))) {
      const gnu = `${name}:${number}: disorder: ${line}`
      const message = process.style === 'gnu' ? gnu : undefined
      if (!options.has('C')) {
        if (message) yield* process.reportError(message)
        else yield* process.errors.write(`Check line ${number - 1}\n`)
      }
      return 1
    }
    last = line
  }
  return 0
}
