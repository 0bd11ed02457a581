import { motionOf } from './motions'
import type { TextBuffer } from './text-buffer'

/**
 * Applies vi's keystrokes to a text buffer. A line typed after `/` or `?` is a search; a line typed
 * after `:` is passed to the `runExCommand` callback.
 */
export class ViEditor {
  readonly text: TextBuffer
  readonly #runExCommand: (line: string) => void
  mode: 'command' | 'insert' | 'line' = 'command'
  /** The keys of the command that is still being typed. */
  pendingKeys = ''
  /**
   * vi's unnamed register: the text that was last deleted or yanked. It ends with a newline if it
   * holds whole lines.
   */
  #register = ''
  #lastSearch = ''

  constructor(text: TextBuffer, runExCommand: (line: string) => void) {
    this.text = text
    this.#runExCommand = runExCommand
  }

  press(key: string): void {
    if (this.mode === 'insert') this.#handleInsertKey(key)
    else if (this.mode === 'line') this.#handleLineKey(key)
    else if (key === '\x1b') this.pendingKeys = ''
    else this.#handleCommand(this.pendingKeys + key)
  }

  #handleInsertKey(key: string): void {
    const { text } = this
    if (key === '\x1b') {
      this.mode = 'command'
      text.moveTo({ row: text.row, column: text.column - 1 })
    } else if (key === '\x7f' || key === '\b') text.backspace()
    else if (isSpecialKey(key)) {
      const motion = motionOf(text, specialKeys[key] as string, 1)
      if (motion) text.moveTo(motion, true)
    } else text.type(key.replaceAll('\r', '\n'))
  }

  #handleLineKey(key: string): void {
    if (key === '\r' || key === '\n') {
      const line = this.pendingKeys
      this.pendingKeys = ''
      this.mode = 'command'
      if (line.startsWith('/') || line.startsWith('?'))
        this.#search(line.slice(1) || this.#lastSearch, line[0] === '/')
      else this.#runExCommand(line.slice(1))
    } else if (key === '\x7f' || key === '\b') this.pendingKeys = this.pendingKeys.slice(0, -1)
    else if (key === '\x1b') this.pendingKeys = ''
    else this.pendingKeys += key
    if (this.pendingKeys === '') this.mode = 'command'
  }

  /**
   * Runs a command-mode command once it is complete: an optional count, an optional operator with
   * its own count, and a key.
   */
  #handleCommand(pendingKeys: string): void {
    const [, first = '', operator = '', second = '', rest = ''] =
      /^((?:[1-9]\d*)?)([dcy]?)((?:[1-9]\d*)?)(.*)$/s.exec(pendingKeys) ?? []
    const isIncomplete = rest === '' || rest === 'g' || rest === 'r' || rest === 'Z'
    this.pendingKeys = isIncomplete ? pendingKeys : ''
    if (isIncomplete) return
    const hasCount = first !== '' || second !== ''
    const count = hasCount ? Number(first || 1) * Number(second || 1) : undefined
    const key = specialKeys[rest] ?? rest
    if (operator !== '') this.#applyOperator(operator, key, count)
    else this.#runSimpleCommand(key, count)
  }

  #applyOperator(operator: string, key: string, count: number | undefined): void {
    const { text } = this
    const { row, column } = text
    const isDouble = key === operator
    // `cw` acts like `ce`: it keeps the space after the word.
    const motionKey = operator === 'c' && key === 'w' ? 'e' : key
    const to = isDouble
      ? { row: row + (count ?? 1) - 1, column: 0, isLinewise: true }
      : motionOf(text, motionKey, count)
    if (!to) return
    text.saveUndoPoint()
    if (to.isLinewise) {
      const [first, last] = [
        Math.min(row, to.row),
        Math.min(Math.max(row, to.row), text.lines.length - 1),
      ]
      this.#register = `${text.lines.slice(first, last + 1).join('\n')}\n`
      if (operator === 'y') return
      text.cutLines(first, last)
      if (operator === 'c') this.#openLine(first)
      return
    }
    const end = { row: to.row, column: to.column + (to.isInclusive ? 1 : 0) }
    const isBackward = end.row < row || (end.row === row && end.column < column)
    const cursor = { row, column }
    const [from, until] = isBackward ? [end, cursor] : [cursor, end]
    if (operator === 'y') this.#register = text.textBetween(from, until)
    else this.#register = text.cut(from, until)
    if (operator === 'c') this.mode = 'insert'
    else text.moveTo(text)
  }

  #runSimpleCommand(key: string, count: number | undefined): void {
    const { text } = this
    const { row, column, line } = text
    const motion = motionOf(text, key, count)
    if (motion) {
      text.moveTo(motion)
      return
    }
    if (key === ':' || key === '/' || key === '?') {
      this.mode = 'line'
      this.pendingKeys = key
    } else if (key === 'ZZ') this.#runExCommand('x')
    else if (key === 'u') text.undo()
    else if (key === 'n') this.#search(this.#lastSearch, true)
    else if (key === 'N') this.#search(this.#lastSearch, false)
    else if (key === '\x06' || key === '\x04') text.moveTo({ row: row + pageLines, column })
    else if (key === '\x02' || key === '\x15') text.moveTo({ row: row - pageLines, column })
    else if (shorthands[key]) this.#applyOperator(...(shorthands[key] as [string, string]), count)
    else if ('iaIAoOpPJr~'.includes(key[0] as string)) {
      text.saveUndoPoint()
      if (key === 'p' || key === 'P') this.#put(key === 'p')
      else if (key === 'J') this.#join()
      else if (key[0] === 'r')
        text.line = line.slice(0, column) + key.slice(1) + line.slice(column + 1)
      else if (key === '~') this.#toggleCase()
      else if (key === 'o' || key === 'O') this.#openLine(key === 'o' ? row + 1 : row)
      else {
        const start = {
          i: column,
          a: column + 1,
          I: Math.max(0, line.search(/\S/)),
          A: line.length,
        }[key]
        text.moveTo({ row, column: start ?? column }, true)
        this.mode = 'insert'
      }
    }
  }

  /** Inserts an empty line at `row`, and enters insert mode on it. */
  #openLine(row: number): void {
    this.text.lines.splice(row, 0, '')
    this.text.isChanged = true
    this.text.moveTo({ row, column: 0 })
    this.mode = 'insert'
  }

  #put(isAfter: boolean): void {
    const { text } = this
    const register = this.#register
    if (register.endsWith('\n')) {
      const row = text.row + (isAfter ? 1 : 0)
      text.lines.splice(row, 0, ...register.slice(0, -1).split('\n'))
      text.isChanged = true
      text.moveTo({ row, column: 0 })
    } else if (register !== '') {
      text.moveTo({ row: text.row, column: text.column + (isAfter ? 1 : 0) }, true)
      text.type(register)
      text.moveTo({ row: text.row, column: text.column - 1 })
    }
  }

  #join(): void {
    const { text } = this
    const next = text.lines[text.row + 1]
    if (next === undefined) return
    const column = text.line.length
    text.lines.splice(text.row + 1, 1)
    text.line = `${text.line} ${next.trimStart()}`
    text.moveTo({ row: text.row, column })
  }

  #toggleCase(): void {
    const { text } = this
    const char = text.line[text.column] ?? ''
    const toggled = char === char.toUpperCase() ? char.toLowerCase() : char.toUpperCase()
    text.line = text.line.slice(0, text.column) + toggled + text.line.slice(text.column + 1)
    text.moveTo({ row: text.row, column: text.column + 1 })
  }

  /**
   * Moves the cursor to the next or previous occurrence of a literal string, wrapping around the
   * ends of the buffer.
   */
  #search(pattern: string, isForward: boolean): void {
    const { text } = this
    this.#lastSearch = pattern
    const { length } = text.lines
    for (let i = 0; i <= length && pattern !== ''; i++) {
      const row = (text.row + (isForward ? i : length - i) + length) % length
      const line = text.lines[row] ?? ''
      const isCursorRow = i === 0
      const column = isForward
        ? line.indexOf(pattern, isCursorRow ? text.column + 1 : 0)
        : isCursorRow && text.column === 0
          ? -1
          : line.lastIndexOf(pattern, isCursorRow ? text.column - 1 : line.length)
      if (column < 0) continue
      text.moveTo({ row, column })
      return
    }
  }
}

/** The number of lines that the paging keys move the cursor. */
const pageLines = 20

/** The vi commands that abbreviate an operator and a motion, such as `x` for `dl`. */
const shorthands: { readonly [key: string]: readonly [operator: string, motion: string] } = {
  x: ['d', 'l'],
  X: ['d', 'h'],
  D: ['d', '$'],
  C: ['c', '$'],
  s: ['c', 'l'],
  S: ['c', 'c'],
  Y: ['y', 'y'],
}

/**
 * Maps the terminal's escape sequences for the arrow, Home, End, Delete and paging keys to the
 * equivalent vi keys.
 */
export const specialKeys: { readonly [key: string]: string } = {
  '\x1b[A': 'k',
  '\x1b[B': 'j',
  '\x1b[C': 'l',
  '\x1b[D': 'h',
  '\x1b[H': '0',
  '\x1b[F': '$',
  '\x1bOA': 'k',
  '\x1bOB': 'j',
  '\x1bOC': 'l',
  '\x1bOD': 'h',
  '\x1b[3~': 'x',
  '\x1b[5~': '\x02',
  '\x1b[6~': '\x06',
}

function isSpecialKey(key: string): boolean {
  return specialKeys[key] !== undefined
}
