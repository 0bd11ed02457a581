// The changes that vi's normal mode, visual mode and ex commands make to the text.

import { motionOf, textObjectKeys, textObjectOf, wordsIn } from './motions'
import type { ViSession } from './session'
import { expandTabs } from './settings'
import { type BufferPosition, checkLength, indentOf, inOrder, type Rows } from './text-buffer'

/** The text that an operator acts on. `to` is excluded, unless the span consists of whole lines. */
export interface ViSpan {
  readonly from: BufferPosition
  readonly to: BufferPosition
  readonly isLinewise: boolean
}

export const rowsOf = ({ from, to }: ViSpan): Rows => ({ first: from.row, last: to.row })

/** A complete command of normal or visual mode, such as `3dw`. */
export interface ViCommand {
  /** One of `d`, `c`, `y`, `>` and `<`, or empty. */
  readonly operator: string
  readonly key: string
  /** Undefined if none was typed. */
  readonly count: number | undefined
}

/** Returns the span of an operator's motion or text object. Undefined if the motion fails. */
export function spanOf(
  session: ViSession,
  { operator, key, count }: ViCommand,
): ViSpan | undefined {
  const { text } = session
  const { row, column, line, lines } = text
  const inRow = (start: number, end: number): ViSpan => ({
    from: { row, column: start },
    to: { row, column: end },
    isLinewise: false,
  })
  if (textObjectKeys.test(key)) {
    const columns = textObjectOf(text, key)
    return columns && inRow(...columns)
  }
  const isWord = key === 'w' || key === 'W'
  // `cw` keeps the blanks after the word.
  if (isWord && operator === 'c' && line[column]?.trim()) {
    const word = wordsIn(line, key === 'W').filter(([, end]) => end > column)[(count ?? 1) - 1]
    if (word) return inRow(column, word[1])
  }
  const motion = motionOf(session, key, count)
  if (!motion) return undefined
  const target = /^[jk_]$/.test(key) ? { row: motion.row, column } : motion
  const [from, to] = inOrder(text.cursor, target)
  if (motion.isLinewise) return { from, to, isLinewise: true }
  if (motion.isInclusive) return { from, to: { ...to, column: to.column + 1 }, isLinewise: false }
  const isAtLineStart = to.column <= (isWord ? indentOf(lines[to.row]).length : 0)
  const startsInIndent = to.row > from.row && from.column <= indentOf(lines[from.row]).length
  if (to.row === from.row || !isAtLineStart)
    return { from, to, isLinewise: startsInIndent && to.column === lines[to.row]?.length }
  // A motion to the start of a later line leaves that line alone: `:help exclusive`.
  const lineEnd = { row: to.row - 1, column: lines[to.row - 1]?.length ?? 0 }
  const isLinewise = isWord ? line === '' : startsInIndent
  return { from, to: lineEnd, isLinewise }
}

/** Yanks a span, and deletes it unless the operator is `y`. For `c`, one of its lines remains. */
export function cut(session: ViSession, span: ViSpan, operator: string): void {
  const { text } = session
  const { from, to, isLinewise } = span
  const rows = rowsOf(span)
  const content = isLinewise ? text.linesIn(rows).join('\n') : text.textBetween(from, to)
  if (!isLinewise && content === '') {
    text.moveTo(from, true)
    return
  }
  session.register = { text: content, isLinewise }
  if (operator === 'y') text.moveTo(from)
  else if (!isLinewise) text.replace(from, to, '')
  else if (operator === 'c') {
    const indent = autoIndent(session, from.row)
    text.replace({ ...from, column: 0 }, { ...to, column: Infinity }, indent)
  } else {
    text.replaceLines(rows, [])
    text.moveToRow(from.row)
  }
}

/** Returns the indentation of a new line next to a row. */
export const autoIndent = ({ text, settings }: ViSession, row: number): string =>
  settings.autoindent && !settings.paste ? indentOf(text.lines[row]) : ''

/** Indents rows by a number of shift widths, or outdents them if it is negative. */
export function shift({ text, settings }: ViSession, rows: Rows, levels: number): void {
  const { expandtab, shiftwidth, tabstop } = settings
  const shifted = text.linesIn(rows).map((line) => {
    const indent = indentOf(line)
    const added = levels * (shiftwidth || tabstop)
    const width = Math.max(0, expandTabs(indent, settings).length + added)
    const tabs = expandtab ? 0 : Math.floor(width / tabstop)
    return (
      line && '\t'.repeat(tabs) + ' '.repeat(width - tabs * tabstop) + line.slice(indent.length)
    )
  })
  text.replaceLines(rows, shifted)
  text.moveToRow(rows.first)
}

export function put({ text, register }: ViSession, isAfter: boolean, times: number): void {
  checkLength(register.text.length * times)
  const offset = isAfter ? 1 : 0
  if (register.isLinewise) {
    const row = text.row + offset
    text.insertLines(row, `\n${register.text}`.repeat(times).slice(1).split('\n'))
    text.moveToRow(row)
  } else if (register.text !== '') {
    text.moveTo({ row: text.row, column: text.column + offset }, true)
    const start = text.cursor
    text.type(register.text.repeat(times))
    text.moveTo(text.row === start.row ? { ...start, column: text.column - 1 } : start)
  }
}

/** Joins the cursor's line and the following ones, at least two in all. */
export function join({ text }: ViSession, count: number): void {
  const { row } = text
  for (let left = Math.max(1, count - 1); left > 0 && row < text.lines.length - 1; left--) {
    const next = text.lines[row + 1] ?? ''
    const end = { row, column: text.line.length }
    const separator = /\S$/.test(text.line) && /\S/.test(next) ? ' ' : ''
    text.replace(end, { row: row + 1, column: indentOf(next).length }, separator)
    text.moveTo(end)
  }
}

/** Maps characters from the cursor on, and leaves the cursor after them. */
export function overwrite({ text }: ViSession, count: number, map: (old: string) => string): void {
  const end = { row: text.row, column: text.column + count }
  text.replace(text.cursor, end, [...text.textBetween(text.cursor, end)].map(map).join(''))
}
