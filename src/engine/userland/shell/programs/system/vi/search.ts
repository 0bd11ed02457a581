import { bytesOf, textOf } from '../../../../../std/bytes'
import { Expression } from '../../../../../std/regex/expression'
import type { ViSession } from './session'
import { type BufferPosition, ViError } from './text-buffer'

/** Compiles a pattern and makes it the last search. An empty pattern stands for the last search. */
export function compilePattern(session: ViSession, typed: string, ignoreCase = false): Expression {
  const pattern = typed || session.lastSearch.pattern
  if (pattern === '') throw new ViError('E35: No previous regular expression')
  session.lastSearch.pattern = pattern
  const source = pattern.replace(/\\./g, (sequence) => vimEscapes[sequence] ?? sequence)
  const expression = Expression.compile(source, {
    kind: pattern.startsWith('\\v') ? 'extended' : 'basic',
    ignoreCase: ignoreCase || session.settings.ignorecase || pattern.includes('\\c'),
  })
  if (expression instanceof Expression) return expression
  throw new ViError(`E383: Invalid search string: ${pattern}`)
}

/** Vim's escapes that a POSIX expression lacks. */
const vimEscapes: { readonly [sequence: string]: string } = {
  '\\c': '',
  '\\d': '[0-9]',
  '\\r': '\r',
  '\\t': '\t',
  '\\v': '',
}

export const patternNotFound = ({ lastSearch }: ViSession): ViError =>
  new ViError(`E486: Pattern not found: ${lastSearch.pattern}`)

/** Returns the next or previous match of the last search, wrapping around the ends of the text. */
export function findNext(
  session: ViSession,
  from: BufferPosition,
  isForward: boolean,
): BufferPosition {
  const expression = compilePattern(session, '')
  const { lines } = session.text
  for (let distance = 0; distance <= lines.length; distance++) {
    const row = (from.row + (isForward ? distance : lines.length - distance)) % lines.length
    const columns = matchColumns(expression, lines[row] ?? '')
    const column = isForward
      ? columns.find((start) => distance > 0 || start > from.column)
      : columns.findLast((start) => distance > 0 || start < from.column)
    if (column !== undefined) return { row, column }
  }
  throw patternNotFound(session)
}

function matchColumns(expression: Expression, line: string): readonly number[] {
  const bytes = bytesOf(line)
  const columns: number[] = []
  let previousStart = 0
  for (let offset = 0; offset <= bytes.length;) {
    const [start, end = 0] = expression.search(bytes, offset) ?? []
    if (start === undefined) break
    columns.push((columns.at(-1) ?? 0) + textOf(bytes.slice(previousStart, start)).length)
    previousStart = start
    offset = Math.max(end, start + 1)
  }
  return columns
}
