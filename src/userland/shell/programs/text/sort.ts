// The `sort` command of GNU coreutils and busybox.
import { type Task, wait } from '../../../../sim/task'
import type { Bytes } from '../../../files/bytes'
import { errorText } from '../../../files/errno'
import type { Options } from '../../getopt'
import type { Process } from '../../process'
import { parseProgramFlags } from './flags'
import { type MemoryTracker, withMemoryTracker } from './memory'
import { type Compare, comparison, partOf, type SortKey, sortKey } from './sort-keys'
import { Lines, openInput } from './sources'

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
  usage: '[-nrugMcszbdfiokt] [-o FILE] [-k START[.OFS][OPTS][,END[.OFS][OPTS]] [-t CHAR] [FILE]...',
  usageExitCodes: { gnu: 2, busybox: 2 },
}

export const sort = withMemoryTracker(function* sort(process, memory) {
  const options = yield* parseProgramFlags(process, rules)
  if (typeof options === 'number') return options
  const compare = yield* orderOf(process, options)
  if (!compare) return 2
  const mark = options.has('z') ? '\0' : '\n'
  if (options.has('c') || options.has('C')) return yield* check(process, options, compare.byKeys)
  const lines = yield* readLines(process, memory, options.operands, mark)
  if (!lines) return 2
  const order = options.has('R') ? shuffled(process, lines, compare.byKeys) : compare.whole
  const rest = process.busy(Math.ceil(lines.length * Math.log2(lines.length + 1)))
  if (rest) yield* wait(rest)
  lines.sort(order)
  const target = options.value('o')
  let text = ''
  let last: Bytes | undefined
  const output = target === undefined ? undefined : process.files.open(target, 'write')
  if (output && !output.ok) {
    const what = process.style === 'gnu' ? `open failed: ${target}` : `can't open '${target}'`
    yield* process.reportError(`${what}: ${errorText(output.error)}`)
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
    text += line + mark
    if (text.length > partMax) yield* write()
  }
  yield* write()
  return 0
})

const partMax = 8_192

function* readLines(
  process: Process,
  memory: MemoryTracker,
  names: readonly string[],
  mark: string,
): Task<Bytes[] | undefined> {
  const lines: Bytes[] = []
  for (const name of names.length > 0 ? names : ['-']) {
    const input = yield* openInput(process, name, { gnu: 'cannot read: %' })
    if (!input) return undefined
    const reader = new Lines(process, input, mark)
    for (let line = yield* reader.next(); line !== undefined; line = yield* reader.next()) {
      lines.push(line)
      yield* memory.charge(line.length)
    }
  }
  return lines
}

interface Order {
  readonly byKeys: Compare
  /**
   * Compares by keys and then, unless `-s` or `-u` is set, breaks ties by comparing the whole
   * lines.
   */
  readonly whole: Compare
}

/** Builds the comparators from sort's options. Returns undefined after printing an error. */
function* orderOf(process: Process, options: Options): Task<Order | undefined> {
  const isGnu = process.style === 'gnu'
  const mark = options.value('t')
  if (mark !== undefined && mark.length !== 1 && mark !== '\\0') {
    const what = mark === '' ? 'empty tab' : `multi-character tab '${mark}'`
    yield* process.reportError(isGnu ? what : 'bad -t parameter')
    return undefined
  }
  const flags = options.entries
    .map(({ name }) => name)
    .filter((name) => /^[nrgMbdfihVR]$/.test(name))
  const ways = [...new Set(flags)].filter((flag) => /[ghnMVR]/.test(flag))
  if (ways.length > 1) {
    yield* process.reportError(`options '-${ways.sort().join('')}' are incompatible`)
    return undefined
  }
  const global = flags.join('')
  const keys: SortKey[] = []
  for (const text of options.values('k')) {
    const key = sortKey(text)
    if (!key) {
      yield* process.reportError(isGnu ? badKey(text) : 'bad field specification')
      return undefined
    }
    const blanks = global.includes('b') && key.flags === ''
    const from = { ...key.from, skipsBlanks: key.from.skipsBlanks || blanks }
    keys.push({ ...key, from, flags: key.flags.replace(/b/g, '') || global })
  }
  if (keys.length === 0) keys.push({ ...wholeLine, flags: global })
  const parts = keys.map((key) => ({ key, compare: comparison(key.flags) }))
  const isPlain = keys[0]?.from === wholeLine.from && !global.includes('b')
  const byKeys: Compare = (a, b) => {
    for (const { key, compare } of parts) {
      const difference = isPlain
        ? compare(a, b)
        : compare(partOf(a, key, mark), partOf(b, key, mark))
      if (difference !== 0) return difference
    }
    return 0
  }
  if (options.has('s') || options.has('u')) return { byKeys, whole: byKeys }
  const rest = comparison(global.includes('r') ? 'r' : '')
  return { byKeys, whole: (a, b) => byKeys(a, b) || rest(a, b) }
}

const wholeLine: SortKey = {
  from: { field: 1, character: 1, skipsBlanks: false },
  to: undefined,
  flags: '',
}

function badKey(text: string): string {
  const quoted = `invalid field specification '${text}'`
  if (/^0|,0/.test(text)) return `field number is zero: ${quoted}`
  if (!/^\d/.test(text)) return `invalid number at field start: invalid count at start of '${text}'`
  return `stray character in field spec: ${quoted}`
}

/** Returns a comparator for `sort -R`: a random order in which identical lines stay together. */
function shuffled(process: Process, lines: readonly Bytes[], byKeys: Compare): Compare {
  const places = new Map<Bytes, number>()
  for (const line of lines) {
    if (!places.has(line)) places.set(line, process.computer.random(1 << 30))
  }
  return (a, b) => (places.get(a) ?? 0) - (places.get(b) ?? 0) || byKeys(a, b)
}

/** Implements `sort -c`: checks whether the input is already sorted, and returns the exit code. */
function* check(process: Process, options: Options, compare: Compare): Task<number> {
  const [name = '-', extra] = options.operands
  if (extra !== undefined && process.style === 'gnu') {
    yield* process.reportError(`extra operand '${extra}' not allowed with -c`)
    return 2
  }
  const input = yield* openInput(process, name, { gnu: 'cannot read: %' })
  if (!input) return 2
  const lines = new Lines(process, input)
  let last: Bytes | undefined
  let number = 0
  for (let line = yield* lines.next(); line !== undefined; line = yield* lines.next()) {
    number++
    const difference = last === undefined ? -1 : compare(last, line)
    if (difference > 0 || (difference === 0 && options.has('u'))) {
      const gnu = `${name}:${number}: disorder: ${line}`
      const told = process.style === 'gnu' ? gnu : undefined
      if (!options.has('C')) {
        if (told) yield* process.reportError(told)
        else yield* process.errors.write(`Check line ${number - 1}\n`)
      }
      return 1
    }
    last = line
  }
  return 0
}
