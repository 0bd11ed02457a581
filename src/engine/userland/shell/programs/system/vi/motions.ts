import { findNext } from './search'
import type { ViSession } from './session'
import { type BufferPosition, indentOf, type TextBuffer } from './text-buffer'

/** The position that a vi motion moves the cursor to. */
export interface Motion extends BufferPosition {
  /** Whether an operator applied to this motion acts on whole lines. */
  readonly isLinewise?: boolean
  /** Whether an operator applied to this motion includes the character at the target position. */
  readonly isInclusive?: boolean
}

/** Matches the keys that `motionOf` takes. */
export const motionKeys = /^([hjkl0^$G{}wWbBeEnN+_-]|gg|[fFtT].)$/u

/** Returns the target of a motion such as `w`, `G` or `f:`. Undefined if the motion fails. */
export function motionOf(session: ViSession, key: string, count?: number): Motion | undefined {
  const { text, lastSearch } = session
  const { row, column, lines, line } = text
  const times = count ?? 1
  const lastRow = lines.length - 1
  const toRow = (target: number): Motion => {
    const row = Math.max(0, Math.min(target, lastRow))
    return { row, column: indentOf(lines[row]).length, isLinewise: true }
  }
  const repeat = (step: (from: BufferPosition) => BufferPosition): BufferPosition =>
    Array.from({ length: times }).reduce<BufferPosition>(step, text.cursor)
  const isBigWord = /[WBE]/.test(key)
  const words = (row: number) => wordsIn(lines[row] ?? '', isBigWord)
  switch (key[0]) {
    case 'h':
      return { row, column: Math.max(0, column - times) }
    case 'l':
      return { row, column: Math.min(line.length, column + times) }
    case 'j':
    case '+':
      return row < lastRow ? toRow(row + times) : undefined
    case 'k':
    case '-':
      return row > 0 ? toRow(row - times) : undefined
    case '_':
      return row < lastRow || times === 1 ? toRow(row + times - 1) : undefined
    case '0':
      return { row, column: 0 }
    case '^':
      return { row, column: indentOf(line).length }
    case '$':
      return { row, column: line.length }
    case 'G':
      return toRow((count ?? lines.length) - 1)
    case 'g':
      return toRow(times - 1)
    case '{':
    case '}':
      return repeat((from) => paragraphEdge(lines, from.row, key === '}' ? 1 : -1))
    case 'w':
    case 'W':
      return repeat((from) => nextStop(lines, from, (row) => words(row).map(([start]) => start)))
    case 'e':
    case 'E': {
      const ends = (row: number) => words(row).map(([, end]) => end - 1)
      return { ...repeat((from) => nextStop(lines, from, ends)), isInclusive: true }
    }
    case 'b':
    case 'B':
      return repeat((from) => previousStop(from, (row) => words(row).map(([start]) => start)))
    case 'n':
    case 'N':
      return repeat((from) => findNext(session, from, lastSearch.isForward === (key === 'n')))
    default:
      return findCharacter(text, key, times)
  }
}

type Columns = readonly [start: number, end: number]
/** Returns the columns of a row at which a motion stops. */
type Stops = (row: number) => readonly number[]

const columnsOf = (matches: Iterable<RegExpExecArray>): readonly Columns[] =>
  [...matches].map(({ index, 0: match }) => [index, index + match.length])

/** An empty line counts as a word. A big word, Vim's WORD, ends only at a blank. */
export const wordsIn = (line: string, isBig: boolean): readonly Columns[] =>
  columnsOf(isBig ? line.matchAll(/\S+|^$/g) : line.matchAll(/[\p{L}\w]+|[^\p{L}\w\s]+|^$/gu))

function nextStop(lines: readonly string[], from: BufferPosition, stops: Stops): BufferPosition {
  for (let { row } = from; row < lines.length; row++) {
    const column = stops(row).find((stop) => stop > (row === from.row ? from.column : -1))
    if (column !== undefined) return { row, column }
  }
  return endOf(lines)
}

function previousStop(from: BufferPosition, stops: Stops): BufferPosition {
  for (let { row } = from; row >= 0; row--) {
    const column = stops(row).findLast((stop) => row < from.row || stop < from.column)
    if (column !== undefined) return { row, column }
  }
  return { row: 0, column: 0 }
}

function paragraphEdge(lines: readonly string[], from: number, step: 1 | -1): BufferPosition {
  let row = from
  while (lines[row] === '') row += step
  while (lines[row]) row += step
  return row < lines.length ? { row: Math.max(0, row), column: 0 } : endOf(lines)
}

const endOf = (lines: readonly string[]): BufferPosition => ({
  row: lines.length - 1,
  column: lines.at(-1)?.length ?? 0,
})

/** The motions `f`, `F`, `t` and `T`, each followed by its character. */
function findCharacter(text: TextBuffer, key: string, times: number): Motion | undefined {
  const { row, line } = text
  const step = /^[ft]/.test(key) ? 1 : -1
  let { column } = text
  for (let found = 0; found < times;) {
    column += step
    if (line[column] === undefined) return undefined
    if (line.startsWith(key.slice(1), column)) found++
  }
  return { row, column: /^t/i.test(key) ? column - step : column, isInclusive: step > 0 }
}

/** Matches the keys that `textObjectOf` takes. */
export const textObjectKeys = /^(i[wW"']|a[wW])$/

/** Returns the columns of a text object such as `iw` or `i"`. Undefined if the line has none. */
export function textObjectOf({ line, column }: TextBuffer, key: string): Columns | undefined {
  const isWord = /w/i.test(key)
  const candidates = isWord
    ? wordsIn(line, key[1] === 'W')
    : columnsOf(key[1] === '"' ? line.matchAll(/"[^"]*"/g) : line.matchAll(/'[^']*'/g))
  const [start, end] = candidates.find(([, end]) => end > column) ?? []
  if (start === undefined || end === undefined) return undefined
  if (!isWord) return [start + 1, end - 1]
  const blanksStart = line.slice(0, start).trimEnd().length
  if (start > column) return [blanksStart, key[0] === 'i' ? start : end]
  if (key[0] === 'i') return [start, end]
  const blanksAfter = indentOf(line.slice(end)).length
  return blanksAfter > 0 ? [start, end + blanksAfter] : [blanksStart || start, end]
}
