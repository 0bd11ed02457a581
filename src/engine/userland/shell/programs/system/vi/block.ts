// The changes that vi makes to a block, which Ctrl+V selects.

import type { ViSession } from './session'
import { expandTabs } from './settings'
import { checkLength, indentOf, type Rows, type TextBuffer } from './text-buffer'

/** A rectangle of text. Unlike in Vim, a tab counts as one column. */
export interface ViBlock extends Rows {
  readonly left: number
  /** The column after the block. Infinity if it extends to the end of each line, after `$`. */
  readonly right: number
}

function mapLines(text: TextBuffer, rows: Rows, map: (line: string) => string): void {
  text.replaceLines(rows, text.linesIn(rows).map(map))
}

export function yankBlock(session: ViSession, block: ViBlock): void {
  const { left, right } = block
  const lines = session.text.linesIn(block)
  const width = lines.reduce((max, line) => Math.max(max, line.slice(left, right).length), 0)
  const parts = lines.map((line) =>
    line.length < left ? ' '.repeat(width) : line.slice(left, right),
  )
  session.register = { text: parts.join('\n'), isLinewise: false, isBlock: true }
}

export function deleteBlock(session: ViSession, block: ViBlock): void {
  yankBlock(session, block)
  mapLines(session.text, block, (line) => line.slice(0, block.left) + line.slice(block.right))
}

export function fillBlock(text: TextBuffer, block: ViBlock, character: string): void {
  const { left, right } = block
  mapLines(text, block, (line) => {
    const filled = character.repeat(line.slice(left, right).length)
    return line.slice(0, left) + filled + line.slice(right)
  })
}

/** Widens the blanks at a block's left edge by a number of shift widths, or narrows them. */
export function shiftBlock({ text, settings }: ViSession, block: ViBlock, levels: number): void {
  const { expandtab, shiftwidth, tabstop } = settings
  mapLines(text, block, (line) => {
    if (line === '' || line.length < block.left) return line
    const before = line.slice(0, block.left)
    const blanks = indentOf(line.slice(block.left))
    const start = expandTabs(before, settings).length
    const added = levels * (shiftwidth || tabstop)
    const end = Math.max(start, expandTabs(before + blanks, settings).length + added)
    const tabs = expandtab ? 0 : Math.floor(end / tabstop) - Math.floor(start / tabstop)
    const spaces = tabs > 0 ? end % tabstop : end - start
    return before + '\t'.repeat(tabs) + ' '.repeat(spaces) + line.slice(block.left + blanks.length)
  })
}

/** Puts a yanked block into the lines from the cursor down, and adds lines if there are too few. */
export function putBlock({ text, register }: ViSession, isAfter: boolean, times: number): void {
  const { row } = text
  const column = text.column + (isAfter && text.line !== '' ? 1 : 0)
  const parts = register.text.split('\n')
  const width = parts.reduce((max, part) => Math.max(max, part.length), 0)
  checkLength(parts.length * (column + width * times))
  const lines = parts.map((part, index) => {
    const line = text.lines[row + index] ?? ''
    const padded = part.padEnd(width)
    const after = line.slice(column)
    const inserted = padded.repeat(times - 1) + (after ? padded : part)
    return line.slice(0, column).padEnd(column) + inserted + after
  })
  text.replaceLines({ first: row, last: row + parts.length - 1 }, lines)
  text.moveTo({ row, column })
}

/**
 * Moves the cursor to where `I`, `A` or `c` inserts in a block's first line. Returns a function for
 * the end of insert mode, which copies the typed text to the other lines unless it has a line break.
 */
export function startBlockInsert(text: TextBuffer, block: ViBlock, key: string): () => void {
  const { first, last, left } = block
  const column = key === 'A' ? block.right : left
  const pad = (line: string) => (column === Infinity ? line : line.padEnd(column))
  if (key === 'A') mapLines(text, { first, last: first }, pad)
  text.moveTo({ row: first, column }, true)
  const { lines, line: before, column: start } = text
  return () => {
    const typed = text.line.slice(start, start + Math.max(0, text.line.length - before.length))
    if (typed === '' || text.row !== first || text.lines.length !== lines.length) return
    checkLength((last - first) * typed.length)
    mapLines(text, { first: first + 1, last }, (line) =>
      key !== 'A' && line.length < column
        ? line
        : pad(line.slice(0, column)) + typed + line.slice(column),
    )
    if (key !== 'c') text.moveTo({ row: first, column: left })
  }
}
