const padding = 3
const widthMin = 6

/**
 * Aligns cells in columns, like the writer from cli-runtime's `GetNewTabWriter`. Column widths
 * persist between calls, so rows that a watch prints later line up with earlier rows.
 */
export class TabWriter {
  #widths: number[] = []

  /** Formats lines of cells. The last cell of a line is not padded. */
  text(lines: readonly (readonly string[])[]): string {
    for (const cells of lines) {
      for (let index = 0; index < cells.length - 1; index++) {
        const width = lengthOf(cells[index] as string) + padding
        this.#widths[index] = Math.max(this.#widths[index] ?? widthMin, width)
      }
    }
    return lines.map((cells) => `${this.#line(cells)}\n`).join('')
  }

  #line(cells: readonly string[]): string {
    const last = cells.length - 1
    return cells
      .map((cell, index) =>
        index === last ? cell : cell + ' '.repeat((this.#widths[index] as number) - lengthOf(cell)),
      )
      .join('')
  }
}

/** Returns the length of a string in code points, not in UTF-16 code units. */
function lengthOf(text: string): number {
  let length = 0
  for (const _ of text) length++
  return length
}
