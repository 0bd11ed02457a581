import { recordError } from '../../../../../std/gap'
import {
  deleteBlock,
  fillBlock,
  putBlock,
  shiftBlock,
  startBlockInsert,
  type ViBlock,
  yankBlock,
} from './block'
import { runExCommand } from './ex'
import { insertKey, specialKeys } from './insert-mode'
import { pastedText } from './keys'
import { motionKeys, motionOf, textObjectKeys, textObjectOf } from './motions'
import {
  autoIndent,
  cut,
  join,
  overwrite,
  put,
  rowsOf,
  shift,
  spanOf,
  type ViCommand,
  type ViSpan,
} from './operators'
import type { ViSession } from './session'
import { type BufferPosition, indentOf, inOrder, ViError, viGap } from './text-buffer'

const countMax = 10_000
const ctrlV = '\x16'
/** The keys that start a selection of characters, of lines and of a block. */
const visualKeys = new Set(['v', 'V', ctrlV])

/** The commands that abbreviate others, such as `x` for `dl`. */
const shorthands = new Map(
  Object.entries({ x: 'dl', X: 'dh', D: 'd$', C: 'c$', s: 'cl', S: 'c_', Y: 'y_' }),
)
const synonyms = new Map([...specialKeys, [' ', 'l'], ['\x7f', 'h'], ['\r', '+']])
/** The screens that Ctrl+F, Ctrl+B, Ctrl+D and Ctrl+U move the cursor down by. */
const screensByKey = new Map(Object.entries({ '\x06': 1, '\x02': -1, '\x04': 0.5, '\x15': -0.5 }))

/** A change that `.` can repeat. */
interface Change {
  readonly count: number | undefined
  run(count: number | undefined): void
  /** The keys that were typed in insert mode afterwards. */
  readonly inserted: string[]
}

/** vi's modes. Turns keystrokes into motions, operators and ex commands. */
export class ViEditor {
  readonly session: ViSession
  mode: 'normal' | 'insert' | 'command line' = 'normal'
  /** The keys of the command that is still being typed. */
  pendingKeys = ''
  /** The number of rows of text on the screen. */
  height = 23
  /** The fixed end of the selection, and the key that started it. Undefined outside visual mode. */
  #anchor: (BufferPosition & { readonly key: string }) | undefined
  /** The column that `j` and `k` aim for. Undefined if it is the cursor's. */
  #wantedColumn: number | undefined
  #lastChange: Change | undefined
  /** Copies the typed text to a block's other lines. Undefined unless inserting in a block. */
  #finishBlockInsert: (() => void) | undefined

  constructor(session: ViSession) {
    this.session = session
  }

  /** Undefined outside visual mode. */
  get selection(): ViSpan | undefined {
    if (!this.#anchor) return undefined
    const [from, { row, column }] = inOrder(this.#anchor, this.session.text.cursor)
    return { from, to: { row, column: column + 1 }, isLinewise: this.#anchor.key === 'V' }
  }

  /** Undefined unless the selection is a block. */
  get block(): ViBlock | undefined {
    const anchor = this.#anchor
    if (anchor?.key !== ctrlV) return undefined
    const { row, column, line } = this.session.text
    // In a short line, the corner is just past the last character.
    const corner = Math.min(this.#wantedColumn ?? column, line.length)
    return {
      first: Math.min(anchor.row, row),
      last: Math.max(anchor.row, row),
      left: Math.min(anchor.column, corner),
      right: this.#wantedColumn === Infinity ? Infinity : Math.max(anchor.column, corner) + 1,
    }
  }

  press(key: string): void {
    const { session } = this
    try {
      if (key === '\x1b' || key === '\x03') this.#escape()
      else if (this.mode === 'command line') this.#editCommandLine(key)
      else if (this.mode === 'normal' && pastedText(key) !== undefined) this.#paste(key)
      else if (this.mode === 'normal') this.#parseCommand(this.pendingKeys + key)
      else {
        this.#lastChange?.inserted.push(key)
        insertKey(session, key)
      }
    } catch (error) {
      if (!(error instanceof ViError)) throw error
      session.message = recordError(session.recorder, error)
    }
    if (this.mode === 'insert') return
    session.text.moveTo(session.text)
    if (!this.#anchor) session.text.commit()
  }

  #escape(): void {
    if (this.mode === 'insert') this.session.text.column--
    this.mode = 'normal'
    this.pendingKeys = ''
    this.#anchor = undefined
    const finish = this.#finishBlockInsert
    this.#finishBlockInsert = undefined
    finish?.()
  }

  /**
   * Inserts a paste in normal or visual mode, as Vim does: in place of the selection, before the
   * cursor in the first column, and otherwise after it.
   */
  #paste(key: string): void {
    this.pendingKeys = ''
    this.#parseCommand(this.#anchor ? 'c' : this.session.text.column === 0 ? 'i' : 'a')
    this.press(key)
    this.#escape()
  }

  #editCommandLine(key: string): void {
    const { session, pendingKeys: line } = this
    const pasted = pastedText(key)
    if (pasted !== undefined) this.pendingKeys += pasted.replace(/\n$/, '').replaceAll('\n', ' ')
    else if (key === '\r') this.pendingKeys = ''
    else if (key === '\x7f') this.pendingKeys = line.slice(0, -1)
    else if (!key.startsWith('\x1b')) this.pendingKeys += key
    if (this.pendingKeys === '') this.mode = 'normal'
    if (key !== '\r') return
    if (line[0] === ':') runExCommand(session, line)
    else this.#search(line.slice(1) || session.lastSearch.pattern, line[0] === '/')
  }

  #search(pattern: string, isForward: boolean): void {
    this.session.lastSearch = { pattern, isForward }
    this.#move('n')
  }

  /** Runs a command once it is complete: a count, an operator with its own count, and a key. */
  #parseCommand(keys: string): void {
    const { selection, block } = this
    const syntax = selection ? /^([1-9]\d*|)()()(.*)$/s : /^([1-9]\d*|)([dcy<>]?)([1-9]\d*|)(.*)$/s
    const [, first, operator = '', second, rest = ''] = syntax.exec(keys) ?? []
    const prefixes = operator || selection ? /^[gfFtTia]?$/ : /^[gfFtTrZzmq@"']?$/
    const isIncomplete = prefixes.test(rest) || (block !== undefined && rest === 'r')
    this.pendingKeys = isIncomplete ? keys : ''
    if (isIncomplete) return
    const product = Number(first || 1) * Number(second || 1)
    const key = rest === operator ? '_' : (synonyms.get(rest) ?? rest)
    const limit = key === 'G' || key === 'gg' ? Infinity : countMax
    const count = first || second ? Math.min(product, limit) : undefined
    const screens = screensByKey.get(key)
    if (screens) this.#move(screens > 0 ? 'j' : 'k', Math.ceil(Math.abs(screens) * this.height))
    else if (!operator && motionKeys.test(key)) this.#move(key, count)
    else if (visualKeys.has(key) && !operator) this.#toggleSelection(key)
    else {
      this.#wantedColumn = undefined
      if (operator) this.#operate({ operator, key, count })
      else if (block && /^([dxXDcsCyYIA<>]|r\P{Cc})$/u.test(key))
        this.#runOnBlock(block, key, count)
      else if (selection && !/^[/?]$/.test(key)) this.#runOnSelection(selection, key, count)
      else this.#run(key, count)
    }
  }

  #move(key: string, count?: number): void {
    const { text } = this.session
    const motion = motionOf(this.session, key, count)
    if (!motion) return
    if (key === 'j' || key === 'k') this.#wantedColumn ??= text.column
    else this.#wantedColumn = key === '$' ? Infinity : undefined
    text.moveTo({ row: motion.row, column: this.#wantedColumn ?? motion.column })
  }

  #run(key: string, count: number | undefined): void {
    const { text } = this.session
    const [operator, motion = ''] = shorthands.get(key) ?? []
    if (operator) this.#operate({ operator, key: motion, count })
    else if (/^[iaIAoO]$/.test(key)) this.#change(count, () => this.#startInsert(key))
    else if (/^([pPJ~]|r\P{Cc})$/u.test(key)) this.#change(count, (times) => this.#edit(key, times))
    else if (/^[:/?]$/.test(key)) this.#startCommandLine(key)
    else if (key === '*') {
      const word = text.line.slice(...(textObjectOf(text, 'iw') ?? []))
      if (/^\w+$/.test(word)) this.#search(`\\<${word}\\>`, true)
    } else if (key === 'u') for (let left = count ?? 1; left > 0; left--) text.undo()
    else if (key === '\x12') for (let left = count ?? 1; left > 0; left--) text.redo()
    else if (key === '.') this.#repeatChange(count)
    else if (key === 'ZZ' || key === 'ZQ') runExCommand(this.session, key === 'ZZ' ? 'x' : 'q!')
    else throw notSimulated(key)
  }

  #startCommandLine(start: string): void {
    this.mode = 'command line'
    this.pendingKeys = start
  }

  #toggleSelection(key: string): void {
    const anchor = this.#anchor
    this.#anchor =
      anchor?.key === key ? undefined : { ...(anchor ?? this.session.text.cursor), key }
    // A block that starts after `$` extends to the end of each line.
    if (key !== ctrlV) this.#wantedColumn = undefined
  }

  #runOnBlock({ first, last, left, right }: ViBlock, key: string, count: number | undefined): void {
    const { session } = this
    const { text } = session
    this.#anchor = undefined
    session.selectedRows = { first, last }
    text.moveTo({ row: first, column: left }, true)
    text.commit()
    const width = key === 'D' || key === 'C' ? Infinity : right - left
    // A repeat acts on a block of the same size at the cursor.
    const run = () => {
      const { row, column } = text
      const lastRow = Math.min(row + last - first, text.lines.length - 1)
      const block = { first: row, last: lastRow, left: column, right: column + width }
      if (key === 'y' || key === 'Y') yankBlock(session, block)
      else if (/^[<>]/.test(key)) shiftBlock(session, block, (key === '>' ? 1 : -1) * (count ?? 1))
      else if (key[0] === 'r') fillBlock(text, block, key.slice(1))
      else if (key !== 'I' && key !== 'A') deleteBlock(session, block)
      if (!/^[IAcsC]/.test(key)) return
      this.#finishBlockInsert = startBlockInsert(text, block, /[IA]/.test(key) ? key : 'c')
      this.mode = 'insert'
    }
    if (key === 'y' || key === 'Y') run()
    else this.#change(count, run)
  }

  #runOnSelection(selection: ViSpan, key: string, count: number | undefined): void {
    const { session } = this
    const { text } = session
    const { from, to } = selection
    if (!/^[dxDXcsCSyY<>J:]$/.test(key)) throw notSimulated(key)
    this.#anchor = undefined
    session.selectedRows = rowsOf(selection)
    text.moveTo(from)
    text.commit()
    const operator = shorthands.get(key)?.[0] ?? key
    const isLinewise = selection.isLinewise || /[A-Z]/.test(key)
    // A repeat acts on as much text from the cursor on.
    const run = () => {
      const row = Math.min(text.row + to.row - from.row, text.lines.length - 1)
      const column = to.column + (to.row === from.row ? text.column - from.column : 0)
      this.#apply(operator, { from: text.cursor, to: { row, column }, isLinewise }, count)
    }
    if (key === ':') this.#startCommandLine(":'<,'>")
    else if (key === 'J') this.#run(key, to.row - from.row + 1)
    else if (operator === 'y') run()
    else this.#change(count, run)
  }

  #operate({ operator, key, count }: ViCommand): void {
    if (!motionKeys.test(key) && !textObjectKeys.test(key)) throw notSimulated(operator + key)
    const run = (count: number | undefined) => {
      const span = spanOf(this.session, { operator, key, count })
      if (span) this.#apply(operator, span)
    }
    if (operator === 'y') run(count)
    else this.#change(count, run)
  }

  #apply(operator: string, span: ViSpan, levels = 1): void {
    if (operator === '>') shift(this.session, rowsOf(span), levels)
    else if (operator === '<') shift(this.session, rowsOf(span), -levels)
    else cut(this.session, span, operator)
    if (operator === 'c') this.mode = 'insert'
  }

  #change(count: number | undefined, run: Change['run']): void {
    this.#lastChange = { count, run, inserted: [] }
    run(count)
  }

  #repeatChange(count: number | undefined): void {
    const change = this.#lastChange
    change?.run(count ?? change.count)
    if (this.mode !== 'insert') return
    for (const key of change?.inserted ?? []) insertKey(this.session, key)
    this.#escape()
  }

  #startInsert(key: string): void {
    const { text } = this.session
    const { column, line } = text
    const row = text.row + (key === 'o' ? 1 : 0)
    if (key === 'o' || key === 'O') text.insertLines(row, [autoIndent(this.session, text.row)])
    const start = { i: column, a: column + 1, I: indentOf(line).length }[key]
    text.moveTo({ row, column: start ?? Infinity }, true)
    this.mode = 'insert'
  }

  #edit(key: string, times = 1): void {
    const { session } = this
    const { text } = session
    const putRegister = session.register.isBlock ? putBlock : put
    if (key === 'p' || key === 'P') putRegister(session, key === 'p', times)
    else if (key === 'J') join(session, times)
    else if (key === '~') overwrite(session, times, toggleCase)
    else if (text.column + times <= text.line.length) {
      overwrite(session, times, () => key.slice(1))
      text.column--
    }
  }
}

const toggleCase = (letter: string): string =>
  letter === letter.toUpperCase() ? letter.toLowerCase() : letter.toUpperCase()

const notSimulated = (keys: string): ViError =>
  new ViError(viGap(keys, `"${keys}"`, '. Type i to insert, :wq to save, :q! to quit.'))
