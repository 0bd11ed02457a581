interface Position {
  readonly row: number
  readonly column: number
}

/** vi's text buffer: the lines being edited, the cursor position and the undo history. */
export class TextBuffer {
  lines: string[]
  row = 0
  column = 0
  /** Whether the buffer has changed since it was last written to a file. */
  isChanged = false
  readonly #undoStack: { readonly lines: string[]; readonly cursor: Position }[] = []

  constructor(content: string) {
    this.lines = content.replace(/\n$/, '').split('\n')
  }

  get content(): string {
    return this.lines.length === 1 && this.lines[0] === '' ? '' : `${this.lines.join('\n')}\n`
  }

  get line(): string {
    return this.lines[this.row] ?? ''
  }

  set line(text: string) {
    this.lines[this.row] = text
    this.isChanged = true
  }

  /** Saves an undo point. Call this before each change that a single `u` should revert. */
  saveUndoPoint(): void {
    this.#undoStack.push({ lines: [...this.lines], cursor: { row: this.row, column: this.column } })
    if (this.#undoStack.length > undoDepthMax) this.#undoStack.shift()
  }

  undo(): boolean {
    const last = this.#undoStack.pop()
    if (!last) return false
    this.lines = last.lines
    this.moveTo(last.cursor)
    this.isChanged = true
    return true
  }

  /**
   * Moves the cursor to the nearest valid position. In insert mode, the cursor may also be just
   * past the end of the line.
   */
  moveTo({ row, column }: Position, isInsertMode = false): void {
    this.row = Math.max(0, Math.min(row, this.lines.length - 1))
    const last = isInsertMode ? this.line.length : Math.max(0, this.line.length - 1)
    this.column = Math.max(0, Math.min(column, last))
  }

  type(text: string): void {
    const [before, after] = [this.line.slice(0, this.column), this.line.slice(this.column)]
    const [first = '', ...otherLines] = text.split('\n')
    if (otherLines.length === 0) {
      this.line = before + first + after
      this.column += first.length
      return
    }
    const last = otherLines.at(-1) as string
    this.lines.splice(this.row, 1, before + first, ...otherLines.slice(0, -1), last + after)
    this.isChanged = true
    this.row += otherLines.length
    this.column = last.length
  }

  /**
   * Deletes the character before the cursor. At the start of a line, joins the line to the previous
   * line.
   */
  backspace(): void {
    if (this.column > 0) {
      this.line = this.line.slice(0, this.column - 1) + this.line.slice(this.column)
      this.column--
    } else if (this.row > 0) {
      const [removed = ''] = this.lines.splice(this.row, 1)
      this.row--
      this.column = this.line.length
      this.line += removed
    }
  }

  /** Deletes the rows from `first` to `last` inclusive, and returns their text. */
  cutLines(first: number, last: number): string {
    const cut = this.lines.splice(first, last - first + 1)
    if (this.lines.length === 0) this.lines.push('')
    this.isChanged = true
    this.moveTo({ row: first, column: 0 })
    return `${cut.join('\n')}\n`
  }

  /** Deletes the text from `from` up to but not including `to`, and returns it. */
  cut(from: Position, to: Position): string {
    const start = (this.lines[from.row] ?? '').slice(0, from.column)
    const end = (this.lines[to.row] ?? '').slice(to.column)
    const removed = this.textBetween(from, to)
    this.lines.splice(from.row, to.row - from.row + 1, start + end)
    this.isChanged = true
    this.moveTo(from, true)
    return removed
  }

  textBetween(from: Position, to: Position): string {
    const lines = this.lines.slice(from.row, to.row + 1)
    const last = lines.length - 1
    lines[last] = (lines[last] ?? '').slice(0, to.column)
    lines[0] = (lines[0] ?? '').slice(from.column)
    return lines.join('\n')
  }
}

const undoDepthMax = 100
