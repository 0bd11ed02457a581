import type { Style } from '../../process'

interface Cell {
  readonly text: string
  /** Without colours. */
  readonly width: number
}

interface Page {
  readonly width: number
  readonly style: Style
  /** Lines are filled one after the other; else columns are. */
  readonly isAcross: boolean
}

export function inColumns(cells: readonly Cell[], page: Page): string {
  if (cells.length === 0) return ''
  const widths = page.style === 'gnu' ? gnuWidths(cells, page) : busyboxWidths(cells, page)
  const rows = Math.ceil(cells.length / widths.length)
  let text = ''
  for (let row = 0; row < rows; row++) {
    let start = 0
    let at = 0
    for (const [column, width] of widths.entries()) {
      const index = page.isAcross ? row * widths.length + column : column * rows + row
      const cell = cells[index]
      if (!cell) break
      text += gap(at, start, page) + cell.text
      at = start + cell.width
      start += width
    }
    text += '\n'
  }
  return text
}

/** GNU jumps with tabs where it can, unless lines are filled. */
function gap(from: number, to: number, { style, isAcross }: Page): string {
  let text = ''
  let at = from
  while (at < to) {
    if (style === 'gnu' && !isAcross && Math.floor(to / 8) > Math.floor((at + 1) / 8)) {
      text += '\t'
      at += 8 - (at % 8)
    } else {
      text += ' '
      at++
    }
  }
  return text
}

/** All columns are as wide as the longest name. */
function busyboxWidths(cells: readonly Cell[], { width }: Page): readonly number[] {
  const column = Math.max(...cells.map((cell) => cell.width)) + 2
  const count = Math.max(1, Math.min(cells.length, Math.floor(width / column)))
  return Array(count).fill(column)
}

/** As many columns as fit, each as wide as it must be. */
function gnuWidths(cells: readonly Cell[], { width, isAcross }: Page): readonly number[] {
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
