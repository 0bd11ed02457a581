import { motionOf } from './motions'
import type { EditedText } from './text'

/**
 * Applies vi's keystrokes to a text buffer. A line typed after `/` or `?` is a search; a line typed
 * after `:` is passed to the `runExCommand` callback.
 */
export class Editor {
  readonly text: EditedText
  readonly #run: (line: string) => void
  mode: 'command' | 'insert' | 'line' = 'command'
  /** The keys of the command that is still being typed. */
  typed = ''
  /**
   * vi's unnamed register: the text that was last deleted or yanked. It ends with a newline if it
   * holds whole lines.
   */
  #held = ''
  #sought = ''

  constructor(text: EditedText, run: (line: string) => void) {
    this.text = text
    this.#run = run
  }

  press(key: string): void {
    if (this.mode === 'insert') this.#insert(key)
    else if (this.mode === 'line') this.#extend(key)
    else if (key === '\x1b') this.typed = ''
    else this.#command(this.typed + key)
  }

  #insert(key: string): void {
    const { text } = this
    if (key === '\x1b') {
      this.mode = 'command'
      text.moveTo({ row: text.row, column: text.column - 1 })
    } else if (key === '\x7f' || key === '\b') text.eraseBack()
    else if (isArrow(key)) {
      const place = motionOf(text, arrows[key] as string, 1)
      if (place) text.moveTo(place, true)
    } else text.type(key.replaceAll('\r', '\n'))
  }

  #extend(key: string): void {
    if (key === '\r' || key === '\n') {
      const line = this.typed
      this.typed = ''
      this.mode = 'command'
      if (line.startsWith('/') || line.startsWith('?'))
        this.#seek(line.slice(1) || this.#sought, line[0] === '/')
      else this.#run(line.slice(1))
    } else if (key === '\x7f' || key === '\b') this.typed = this.typed.slice(0, -1)
    else if (key === '\x1b') this.typed = ''
    else this.typed += key
    if (this.typed === '') this.mode = 'command'
  }

  /**
   * Runs a command-mode command once it is complete: an optional count, an optional operator with
   * its own count, and a key.
   */
  #command(typed: string): void {
    const [, first = '', operator = '', second = '', rest = ''] =
      /^((?:[1-9]\d*)?)([dcy]?)((?:[1-9]\d*)?)(.*)$/s.exec(typed) ?? []
    const isOpen = rest === '' || rest === 'g' || rest === 'r' || rest === 'Z'
    this.typed = isOpen ? typed : ''
    if (isOpen) return
    const hasCount = first !== '' || second !== ''
    const count = hasCount ? Number(first || 1) * Number(second || 1) : undefined
    const key = arrows[rest] ?? rest
    if (operator !== '') this.#operate(operator, key, count)
    else this.#act(key, count)
  }

  #operate(operator: string, key: string, count: number | undefined): void {
    const { text } = this
    const { row, column } = text
    const isDouble = key === operator
    // `cw` acts like `ce`: it keeps the space after the word.
    const meant = operator === 'c' && key === 'w' ? 'e' : key
    const to = isDouble
      ? { row: row + (count ?? 1) - 1, column: 0, takesLines: true }
      : motionOf(text, meant, count)
    if (!to) return
    text.remember()
    if (to.takesLines) {
      const [first, last] = [
        Math.min(row, to.row),
        Math.min(Math.max(row, to.row), text.lines.length - 1),
      ]
      this.#held = `${text.lines.slice(first, last + 1).join('\n')}\n`
      if (operator === 'y') return
      text.cutLines(first, last)
      if (operator === 'c') this.#open(first)
      return
    }
    const end = { row: to.row, column: to.column + (to.takesLast ? 1 : 0) }
    const isBack = end.row < row || (end.row === row && end.column < column)
    const here = { row, column }
    const [from, until] = isBack ? [end, here] : [here, end]
    if (operator === 'y') this.#held = text.between(from, until)
    else this.#held = text.cut(from, until)
    if (operator === 'c') this.mode = 'insert'
    else text.moveTo(text)
  }

  #act(key: string, count: number | undefined): void {
    const { text } = this
    const { row, column, line } = text
    const place = motionOf(text, key, count)
    if (place) {
      text.moveTo(place)
      return
    }
    if (key === ':' || key === '/' || key === '?') {
      this.mode = 'line'
      this.typed = key
    } else if (key === 'ZZ') this.#run('x')
    else if (key === 'u') text.undo()
    else if (key === 'n') this.#seek(this.#sought, true)
    else if (key === 'N') this.#seek(this.#sought, false)
    else if (key === '\x06' || key === '\x04') text.moveTo({ row: row + page, column })
    else if (key === '\x02' || key === '\x15') text.moveTo({ row: row - page, column })
    else if (shorthands[key]) this.#operate(...(shorthands[key] as [string, string]), count)
    else if ('iaIAoOpPJr~'.includes(key[0] as string)) {
      text.remember()
      if (key === 'p' || key === 'P') this.#put(key === 'p')
      else if (key === 'J') this.#join()
      else if (key[0] === 'r')
        text.line = line.slice(0, column) + key.slice(1) + line.slice(column + 1)
      else if (key === '~') this.#turnCase()
      else if (key === 'o' || key === 'O') this.#open(key === 'o' ? row + 1 : row)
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
  #open(row: number): void {
    this.text.lines.splice(row, 0, '')
    this.text.isChanged = true
    this.text.moveTo({ row, column: 0 })
    this.mode = 'insert'
  }

  #put(isAfter: boolean): void {
    const { text } = this
    const held = this.#held
    if (held.endsWith('\n')) {
      const row = text.row + (isAfter ? 1 : 0)
      text.lines.splice(row, 0, ...held.slice(0, -1).split('\n'))
      text.isChanged = true
      text.moveTo({ row, column: 0 })
    } else if (held !== '') {
      text.moveTo({ row: text.row, column: text.column + (isAfter ? 1 : 0) }, true)
      text.type(held)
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

  #turnCase(): void {
    const { text } = this
    const letter = text.line[text.column] ?? ''
    const turned = letter === letter.toUpperCase() ? letter.toLowerCase() : letter.toUpperCase()
    text.line = text.line.slice(0, text.column) + turned + text.line.slice(text.column + 1)
    text.moveTo({ row: text.row, column: text.column + 1 })
  }

  /**
   * Moves the cursor to the next or previous occurrence of a literal string, wrapping around the
   * ends of the buffer.
   */
  #seek(sought: string, isForward: boolean): void {
    const { text } = this
    this.#sought = sought
    const { length } = text.lines
    for (let i = 0; i <= length && sought !== ''; i++) {
      const row = (text.row + (isForward ? i : length - i) + length) % length
      const line = text.lines[row] ?? ''
      const isHere = i === 0
      const column = isForward
        ? line.indexOf(sought, isHere ? text.column + 1 : 0)
        : isHere && text.column === 0
          ? -1
          : line.lastIndexOf(sought, isHere ? text.column - 1 : line.length)
      if (column < 0) continue
      text.moveTo({ row, column })
      return
    }
  }
}

/** The number of lines that the paging keys move the cursor. */
const page = 20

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
export const arrows: { readonly [key: string]: string } = {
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

function isArrow(key: string): boolean {
  return arrows[key] !== undefined
}
