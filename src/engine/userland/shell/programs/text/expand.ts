// The `expand` and `unexpand` commands of GNU coreutils and busybox.
import type { Task } from '../../../../sim/task'
import type { Bytes } from '../../../../std/bytes'
import type { Process } from '../../process'
import { parseProgramFlags } from './flags'
import { eachLine } from './inputs'

const usage = '[-i] [-t N] [FILE]...'

export function* expand(process: Process): Task<number> {
  const rules = { short: 'it:', long: { initial: 'i', tabs: 't' }, usage }
  const options = yield* parseProgramFlags(process, rules)
  if (typeof options === 'number') return options
  const stops = yield* parseTabStops(process, options.value('t'))
  if (!stops) return 1
  const allOpened = yield* eachLine(process, options.operands, function* write(line, isTerminated) {
    let expanded = ''
    for (const byte of line) {
      const keepsTab = options.has('i') && /[^ ]/.test(expanded)
      expanded +=
        byte === '\t' && !keepsTab
          ? ' '.repeat(nextStop(stops, expanded.length) - expanded.length)
          : byte
    }
    yield* process.write(expanded + (isTerminated ? '\n' : ''))
  })
  return allOpened ? 0 : 1
}

export function* unexpand(process: Process): Task<number> {
  const rules = { short: 'aft:', long: { all: 'a', 'first-only': 'f', tabs: 't' }, usage }
  const options = yield* parseProgramFlags(process, rules)
  if (typeof options === 'number') return options
  const stops = yield* parseTabStops(process, options.value('t'))
  if (!stops) return 1
  const isAll = !options.has('f') && (options.has('a') || options.has('t'))
  const allOpened = yield* eachLine(process, options.operands, function* write(line, isTerminated) {
    yield* process.write(withTabs(line, stops, isAll) + (isTerminated ? '\n' : ''))
  })
  return allOpened ? 0 : 1
}

function withTabs(line: Bytes, stops: readonly number[], isAll: boolean): Bytes {
  let result = ''
  let column = 0
  for (const [run] of line.matchAll(/[ \t]+|[^ \t]+/g)) {
    const isBlank = /^[ \t]/.test(run)
    if (!isBlank || (!isAll && column > 0)) {
      result += run
      column += run.length
      continue
    }
    let end = column
    for (const byte of run) end = byte === '\t' ? nextStop(stops, end) : end + 1
    // A single space before a tab stop is not converted to a tab.
    const isSingle = run === ' '
    for (
      let stop = nextStop(stops, column);
      stop <= end && !isSingle;
      stop = nextStop(stops, column)
    ) {
      result += '\t'
      column = stop
    }
    result += ' '.repeat(end - column)
    column = end
  }
  return result
}

/** Parses the tab stops of `-t`. Returns undefined after printing an error. */
function* parseTabStops(process: Process, text = '8'): Task<readonly number[] | undefined> {
  const stops = text.split(/[, ]/).map(Number)
  if (stops.every((stop) => Number.isInteger(stop) && stop > 0)) return stops
  const isGnu = process.style === 'gnu'
  const zero = isGnu && stops.includes(0) ? 'tab size cannot be 0' : undefined
  const message = isGnu ? 'tab size contains invalid character(s):' : 'invalid number'
  yield* process.reportError(zero ?? `${message} '${text}'`)
  return undefined
}

/**
 * Returns the first tab stop after `column`. A single number sets a stop at each of its multiples.
 * A list sets only those stops, and a tab after the last is one space wide.
 */
function nextStop(stops: readonly number[], column: number): number {
  const [first = 8] = stops
  if (stops.length === 1) return column + first - (column % first)
  return stops.find((stop) => stop > column) ?? column + 1
}
