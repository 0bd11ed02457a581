import type { Task } from '../../../../../sim/task'
import type { Bytes } from '../../../../../std/bytes'
import type { Expression } from '../../../../../std/regex/expression'
import type { Process } from '../../../process'
import type { LineReader } from '../inputs'

/** How grep selects and prints the lines of one file. */
export interface GrepSettings {
  readonly expressions: readonly Expression[]
  readonly isInverted: boolean
  readonly isCountOnly: boolean
  readonly isQuiet: boolean
  /** Print only the file's name: if a line matches (`l`), or if no line does (`L`). */
  readonly listMode: 'l' | 'L' | undefined
  readonly isOnlyMatching: boolean
  readonly hasLineNumbers: boolean
  readonly hasByteOffsets: boolean
  /** Whether to print matching lines even if the file contains a NUL byte (`-a`). */
  readonly isText: boolean
  readonly isColoured: boolean
  readonly maxCount: number
  /** The number of context lines to print before a match (`-B`). `after` is the same for `-A`. */
  readonly before: number
  readonly after: number
  readonly mark: string
  /**
   * The terminator after a file name: NUL for `-Z`. Undefined means the default separator or
   * newline.
   */
  readonly fileNameTerminator: string | undefined
  readonly fileName: string
  readonly hasFileName: boolean
}

interface NumberedLine {
  readonly line: Bytes
  readonly number: number
  readonly offset: number
}

/**
 * Searches one file and prints the results. Returns whether a line matched or, for `-L`, whether
 * none did.
 */
export function* grepLines(
  process: Process,
  lines: LineReader,
  settings: GrepSettings,
): Task<boolean> {
  const { expressions, isInverted, listMode } = settings
  const isSilent = settings.isQuiet || settings.isCountOnly || listMode !== undefined
  const before: NumberedLine[] = []
  let count = 0
  let number = 0
  let offset = 0
  let after = 0
  let lastPrinted = 0
  let isBinary = false
  const print = function* (numbered: NumberedLine, separator: ':' | '-'): Task<void> {
    const hasGap = lastPrinted > 0 && numbered.number > lastPrinted + 1
    if (hasGap && (settings.before > 0 || settings.after > 0))
      yield* process.write(`--${settings.mark}`)
    lastPrinted = numbered.number
    yield* printLine(process, numbered, separator, settings)
  }
  for (let line = yield* lines.next(); line !== undefined; line = yield* lines.next()) {
    number++
    const numbered = { line, number, offset }
    offset += line.length + 1
    if (line.includes('\0')) isBinary = true
    const isMatch =
      count < settings.maxCount && (firstMatch(expressions, line, 0) !== undefined) !== isInverted
    if (isMatch) {
      count++
      if (settings.isQuiet || listMode) break
      if (!isSilent && isBinary && !settings.isText) {
        yield* process.print(`grep: ${settings.fileName}: binary file matches\n`)
        return true
      }
      if (!isSilent) {
        for (const earlier of before.splice(0)) yield* print(earlier, '-')
        yield* print(numbered, ':')
      }
      after = settings.after
    } else if (after > 0 && !isSilent) {
      after--
      yield* print(numbered, '-')
    } else if (settings.before > 0) {
      before.push(numbered)
      if (before.length > settings.before) before.shift()
    }
    if (count >= settings.maxCount && after === 0) break
  }
  const name = settings.fileName + (settings.fileNameTerminator ?? '')
  if (listMode && !settings.isQuiet && count > 0 === (listMode === 'l')) {
    yield* process.print(name + (settings.fileNameTerminator === undefined ? '\n' : ''))
  }
  if (settings.isCountOnly && !listMode && !settings.isQuiet) {
    yield* process.print(
      `${settings.hasFileName ? `${name}${settings.fileNameTerminator ?? ':'}` : ''}${count}\n`,
    )
  }
  return listMode === 'L' ? count === 0 : count > 0
}

function* printLine(
  process: Process,
  { line, number, offset }: NumberedLine,
  separator: ':' | '-',
  settings: GrepSettings,
): Task<void> {
  const colorize = (text: string, colour: string) =>
    settings.isColoured && text !== '' ? `\x1b[${colour}m\x1b[K${text}\x1b[m\x1b[K` : text
  const prefix = (at: number) => {
    const coloredSeparator = colorize(separator, '36')
    const namePrefix = settings.hasFileName
      ? colorize(settings.fileName, '35') + (settings.fileNameTerminator ?? coloredSeparator)
      : ''
    const lineNumber = settings.hasLineNumbers
      ? colorize(String(number), '32') + coloredSeparator
      : ''
    return (
      namePrefix +
      lineNumber +
      (settings.hasByteOffsets ? colorize(String(at), '32') + coloredSeparator : '')
    )
  }
  if (!settings.isOnlyMatching && !(settings.isColoured && separator === ':')) {
    yield* process.print(prefix(offset))
    yield* process.write(line + settings.mark)
    return
  }
  if (separator === '-' || settings.isInverted) return
  let text = ''
  let index = 0
  while (index <= line.length) {
    const found = firstMatch(settings.expressions, line, index)
    if (!found) break
    const [start, end] = found
    const match = line.slice(start, end)
    if (settings.isOnlyMatching && match !== '') {
      yield* process.print(prefix(offset + start))
      yield* process.write(colorize(match, '01;31') + settings.mark)
    }
    if (!settings.isOnlyMatching) text += line.slice(index, start) + colorize(match, '01;31')
    if (end === start && !settings.isOnlyMatching) text += line.slice(end, end + 1)
    index = end > start ? end : end + 1
  }
  if (settings.isOnlyMatching) return
  yield* process.print(prefix(offset))
  yield* process.write(text + line.slice(index) + settings.mark)
}

type MatchRange = readonly [number, number]

/** Returns the leftmost match of any of the expressions, and the longest if several start there. */
function firstMatch(
  expressions: readonly Expression[],
  line: Bytes,
  from: number,
): MatchRange | undefined {
  let first: MatchRange | undefined
  for (const expression of expressions) {
    const found = expression.search(line, from)
    if (!found) continue
    const [start, end] = found as unknown as MatchRange
    if (!first || start < first[0] || (start === first[0] && end > first[1])) first = [start, end]
  }
  return first
}
