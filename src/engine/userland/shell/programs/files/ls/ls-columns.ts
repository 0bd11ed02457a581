// The multi-column layout of `ls -C` and `ls -x`.
import type { Style } from '../../../process'

interface Cell {
  readonly text: string
  /** The width of the `ls` entry on screen, not counting color escape sequences. */
  readonly width: number
}

interface Layout {
  readonly width: number
  readonly style: Style
  /** Whether names fill the layout row by row (`ls -x`) instead of column by column. */
  readonly isAcross: boolean
}

export function formatColumns(cells: readonly Cell[], layout: Layout): string {
  if (cells.length === 0) return ''
  const widths = layout.style === 'gnu' ? gnuWidths(cells, layout) : busyboxWidths(cells, layout)
  const rows = Math.ceil(cells.length / widths.length)
  let text = ''
  for (let row = 0; row < rows; row++) {
    let start = 0
    let position = 0
    for (const [column, width] of widths.entries()) {
      const index = layout.isAcross ? row * widths.length + column : column * rows + row
      const cell = cells[index]
      if (!cell) break
      text += padding(position, start, layout) + cell.text
      position = start + cell.width
      start += width
    }
    text += '\n'
  }
  return text
}

/**
 * Returns the padding between two screen columns. GNU's `ls` uses tabs where it can, except with
 * `-x`.
 */
function padding(from: number, to: number, { style, isAcross }: Layout): string {
  let text = ''
  let position = from
  while (position < to) {
    if (style === 'gnu' && !isAcross && Math.floor(to / 8) > Math.floor((position + 1) / 8)) {
      text += '\t'
      position += 8 - (position % 8)
    } else {
      text += ' '
      position++
    }
  }
  return text
}

/** Returns the column widths of busybox's `ls`, in which every column fits the longest name. */
function busyboxWidths(cells: readonly Cell[], { width }: Layout): readonly number[] {
  const column = Math.max(...cells.map((cell) => cell.width)) + 2
  const count = Math.max(1, Math.min(cells.length, Math.floor(width / column)))
  return Array(count).fill(column)
}

/**
 * Returns the column widths of GNU's `ls`: as many columns as fit, each as wide as its own longest
 * name.
 */
function gnuWidths(cells: readonly Cell[], { width, isAcross }: Layout): readonly number[] {
  for (let count = Math.min(cells.length, Math.floor(width / 3)); count > 1; count--) {
    const rows = Math.ceil(cells.length / count)
    const widths = Array<number>(count).fill(3)
    for (const [i, cell] of cells.entries()) {
      const column = isAcross ? i % count : Math.floor(i / rows)
      const isLast = column === count - 1
      widths[column] = Math.max(widths[column] ?? 0, cell.width + (isLast ? 0 : 2))
    }
    if (widths.reduce((sum, one) => sum + one, 0) < width) return widths
  }
  return [0]
}
