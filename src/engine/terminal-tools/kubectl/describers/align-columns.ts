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
      cells.forEach((cell, index) => {
        out +=
          index < widths.length && index < cells.length - 1 ? pad(cell, widths[index] ?? 0) : cell
      })
      out += '\n'
    }
  }
  const format = (from: number, to: number): void => {
    const column = widths.length
    let written = from
    for (let index = from; index < to; index++) {
      if (!hasCell(lines[index], column)) continue
      write(written, index)
      const start = index
      let width = 0
      for (; index < to && hasCell(lines[index], column); index++) {
        width = Math.max(width, lengthOf(lines[index]?.[column] ?? '') + padding)
      }
      widths.push(width)
      format(start, index)
      widths.pop()
      written = index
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
