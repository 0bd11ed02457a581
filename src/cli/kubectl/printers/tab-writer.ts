const gap = 3
const widthMin = 6

/**
 * Lines of cells under each other as kubectl shows them. It remembers how wide its columns are, so that
 * what a watch adds later stands under what came before.
 */
export class TabWriter {
  #widths: number[] = []

  /** The last cell of a line is not filled up. */
  text(lines: readonly (readonly string[])[]): string {
    for (const cells of lines) {
      for (let at = 0; at < cells.length - 1; at++) {
        const width = lengthOf(cells[at] as string) + gap
        this.#widths[at] = Math.max(this.#widths[at] ?? widthMin, width)
      }
    }
    return lines.map((cells) => `${this.#line(cells)}\n`).join('')
  }

  /** What follows has widths of its own. */
  forget(): void {
    this.#widths = []
  }

  #line(cells: readonly string[]): string {
    const last = cells.length - 1
    return cells
      .map((cell, at) =>
        at === last ? cell : cell + ' '.repeat((this.#widths[at] as number) - lengthOf(cell)),
      )
      .join('')
  }
}

/** In characters, not in UTF-16 units. */
function lengthOf(text: string): number {
  let length = 0
  for (const _ of text) length++
  return length
}
