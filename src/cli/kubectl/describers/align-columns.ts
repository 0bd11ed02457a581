/** The number of spaces between the longest cell of a column and the next column. */
const padding = 2

/**
 * Aligns tab-terminated cells in columns, like Go's `text/tabwriter` in kubectl's `tabbedString`. A
 * column spans consecutive lines that have a cell in it, so each section of a description gets its
 * own widths.
 */
export function alignColumns(text: string): string {
  const lines = text.split('\n').map((line) => line.split('\t'))
  const widths: number[] = []
  let out = ''

  const write = (from: number, to: number): void => {
    for (const cells of lines.slice(from, to)) {
      cells.forEach((cell, at) => {
        out += at < widths.length && at < cells.length - 1 ? pad(cell, widths[at] ?? 0) : cell
      })
      out += '\n'
    }
  }
  const format = (from: number, to: number): void => {
    const column = widths.length
    let written = from
    for (let at = from; at < to; at++) {
      if (!hasCell(lines[at], column)) continue
      write(written, at)
      const start = at
      let width = 0
      for (; at < to && hasCell(lines[at], column); at++) {
        width = Math.max(width, lengthOf(lines[at]?.[column] ?? '') + padding)
      }
      widths.push(width)
      format(start, at)
      widths.pop()
      written = at
    }
    write(written, to)
  }
  format(0, lines.length)
  return out.slice(0, -1)
}

/**
 * Whether a line has a cell in the column. The text after a line's last tab belongs to no column.
 */
const hasCell = (cells: readonly string[] | undefined, column: number) =>
  column < (cells?.length ?? 0) - 1

const lengthOf = (cell: string) => [...cell].length

const pad = (cell: string, width: number) => cell + ' '.repeat(Math.max(0, width - lengthOf(cell)))
