import { type Gap, ProgramError, refusedGap } from '../../../../../std/gap'

export interface BufferPosition {
  readonly row: number
  readonly column: number
}

/** The rows from `first` to `last` inclusive, counted from 0. */
export interface Rows {
  readonly first: number
  readonly last: number
}

interface Revision {
  readonly lines: readonly string[]
  readonly cursor: BufferPosition
}

/** A command that failed. Its message replaces the status line. */
export class ViError extends ProgramError {}

/** The gap for keys or an ex command. `subject` names them in the notice. */
export const viGap = (name: string, subject = `"${name}"`, advice = ''): Gap =>
  refusedGap('program', `vi ${name}`, `${subject} is not simulated${advice}`)

const undoDepthMax = 200
/** Counts and repeats can't make the text grow beyond this many characters. */
const lengthMax = 16 * 1024 * 1024

/** vi's text buffer: the lines being edited, the cursor position and the undo history. */
export class TextBuffer {
  /** Replaced by each change, so that revisions can share it. */
  lines: readonly string[]
  row = 0
  column = 0
  readonly #lineEnd: string
  #written: readonly string[]
  /** The state at the end of the last command. */
  #committed: Revision
  readonly #undoStack: Revision[] = []
  readonly #redoStack: Revision[] = []

  constructor(content: string) {
    this.#lineEnd = content.includes('\r\n') && !/(?<!\r)\n/.test(content) ? '\r\n' : '\n'
    const lines = content.split(this.#lineEnd)
    this.lines = content.endsWith('\n') ? lines.slice(0, -1) : lines
    this.#written = this.lines
    this.#committed = { lines: this.lines, cursor: this.cursor }
  }

  get content(): string {
    const text = this.lines.join(this.#lineEnd)
    return text && text + this.#lineEnd
  }

  get cursor(): BufferPosition {
    return { row: this.row, column: this.column }
  }

  get line(): string {
    return this.lines[this.row] ?? ''
  }

  /** Whether the text differs from the last one that was read or written. */
  get isChanged(): boolean {
    return this.lines !== this.#written
  }

  markWritten(): void {
    this.#written = this.lines
  }

  revert(): void {
    this.lines = this.#written
    this.moveToRow(this.row)
  }

  /** Ends a command: one `undo` reverts all changes since the previous call. */
  commit(): void {
    if (this.lines !== this.#committed.lines) {
      if (this.#undoStack.push(this.#committed) > undoDepthMax) this.#undoStack.shift()
      this.#redoStack.length = 0
    }
    this.#committed = { lines: this.lines, cursor: this.cursor }
  }

  undo(): void {
    if (!this.#restore(this.#undoStack, this.#redoStack))
      throw new ViError('Already at oldest change')
  }

  redo(): void {
    if (!this.#restore(this.#redoStack, this.#undoStack))
      throw new ViError('Already at newest change')
  }

  #restore(from: Revision[], to: Revision[]): boolean {
    const revision = from.pop()
    if (!revision) return false
    to.push({ lines: this.lines, cursor: revision.cursor })
    this.lines = revision.lines
    this.moveTo(revision.cursor)
    this.#committed = revision
    return true
  }

  /**
   * Moves the cursor to the nearest valid position. In insert mode, the cursor may also be just
   * past the end of the line.
   */
  moveTo({ row, column }: BufferPosition, isInsertMode = false): void {
    this.row = Math.max(0, Math.min(row, this.lines.length - 1))
    const last = isInsertMode ? this.line.length : this.line.length - 1
    this.column = Math.max(0, Math.min(column, last))
  }

  /** Moves the cursor to the end of a row's indentation. */
  moveToRow(row: number): void {
    this.moveTo({ row, column: 0 })
    this.moveTo({ row, column: indentOf(this.line).length })
  }

  linesIn({ first, last }: Rows): readonly string[] {
    return this.lines.slice(first, last + 1)
  }

  replaceLines({ first, last }: Rows, replacement: readonly string[]): void {
    const lines = this.lines.slice(0, first).concat(replacement, this.lines.slice(last + 1))
    checkLength(lines.reduce((sum, line) => sum + line.length + 1, 0))
    this.lines = lines.length === 0 ? [''] : lines
  }

  insertLines(row: number, lines: readonly string[]): void {
    this.replaceLines({ first: row, last: row - 1 }, lines)
  }

  /** Replaces the text from `from` up to but not including `to`, and puts the cursor after it. */
  replace(from: BufferPosition, to: BufferPosition, text: string): void {
    const before = (this.lines[from.row] ?? '').slice(0, from.column)
    const after = (this.lines[to.row] ?? '').slice(to.column)
    const lines = (before + text + after).split('\n')
    this.replaceLines({ first: from.row, last: to.row }, lines)
    this.row = from.row + lines.length - 1
    this.column = this.line.length - after.length
  }

  type(text: string): void {
    this.replace(this.cursor, this.cursor, text)
  }

  textBetween(from: BufferPosition, to: BufferPosition): string {
    const lines = this.lines.slice(from.row, to.row)
    lines.push((this.lines[to.row] ?? '').slice(0, to.column))
    return lines.join('\n').slice(from.column)
  }
}

export const indentOf = (line = ''): string => /^[ \t]*/.exec(line)?.[0] ?? ''

/** Returns two positions in the order of the text. */
export const inOrder = (
  a: BufferPosition,
  b: BufferPosition,
): readonly [BufferPosition, BufferPosition] =>
  (a.row - b.row || a.column - b.column) > 0 ? [b, a] : [a, b]

export function checkLength(length: number): void {
  if (length > lengthMax) throw new ViError('E1240: Resulting text too long')
}
