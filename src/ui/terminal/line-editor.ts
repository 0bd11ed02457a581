import { longestCommonPrefix } from './common-prefix'
import { pastedLines } from './pasted-lines'

/** The part of the terminal that the line editor draws on. */
export interface EditorScreen {
  write(text: string): void
  readonly columns: number
  /** The terminal cursor's 0-based column. */
  readonly column: number
}

export interface TabCompletion {
  /** The index in the line at which the word being completed starts. */
  readonly from: number
  /**
   * The tab completion candidates, as whole words. A single candidate is followed by a space unless
   * it ends with `/` or `=`.
   */
  readonly words: readonly string[]
}

export interface EditorHost {
  /**
   * Whether the remote side echoes a submitted line, in which case the editor erases its own copy.
   */
  readonly isEchoed: boolean
  /** The command history, oldest first. */
  readonly history: readonly string[]
  submit(line: string): void
  interrupt(): void
  /** Signals the end of input: Ctrl+D on an empty line. */
  end(): void
  complete(line: string, cursor: number): Promise<TabCompletion>
}

const ESC = '\x1b'
const keyNames: { readonly [input: string]: string } = {
  '\x01': 'home',
  '\x02': 'left',
  '\x03': 'interrupt',
  '\x04': 'end-of-input',
  '\x05': 'end',
  '\x06': 'right',
  '\x08': 'back',
  '\t': 'complete',
  '\x0b': 'kill-after',
  '\x0c': 'clear',
  '\r': 'submit',
  '\n': 'submit',
  '\x0e': 'next',
  '\x10': 'previous',
  '\x12': 'search',
  '\x14': 'swap',
  '\x15': 'kill-before',
  '\x17': 'kill-word',
  '\x19': 'yank',
  '\x7f': 'back',
  [`${ESC}[A`]: 'previous',
  [`${ESC}[B`]: 'next',
  [`${ESC}[C`]: 'right',
  [`${ESC}[D`]: 'left',
  [`${ESC}OA`]: 'previous',
  [`${ESC}OB`]: 'next',
  [`${ESC}OC`]: 'right',
  [`${ESC}OD`]: 'left',
  [`${ESC}[H`]: 'home',
  [`${ESC}[F`]: 'end',
  [`${ESC}OH`]: 'home',
  [`${ESC}OF`]: 'end',
  [`${ESC}[3~`]: 'delete',
  [`${ESC}[1;5C`]: 'word-right',
  [`${ESC}[1;5D`]: 'word-left',
  [`${ESC}f`]: 'word-right',
  [`${ESC}b`]: 'word-left',
  [`${ESC}.`]: 'last-word',
}

/**
 * Edits the command line locally in the page, so that each key shows at once, and submits only
 * complete lines. The key bindings are those of GNU Readline in bash.
 */
export class LineEditor {
  readonly #screen: EditorScreen
  readonly #host: EditorHost
  #text = ''
  #cursor = 0
  /** The screen column at which the line starts. Undefined while the line isn't drawn. */
  #startColumn: number | undefined
  #killBuffer = ''
  /**
   * The position in the command history, counted back from the newest entry. 0 is the line being
   * typed.
   */
  #historyOffset = 0
  #draft = ''
  /** The query of the reverse history search (Ctrl+R). Undefined outside a search. */
  #search: string | undefined
  #listsOnNextTab = false

  constructor(screen: EditorScreen, host: EditorHost) {
    this.#screen = screen
    this.#host = host
  }

  get text(): string {
    return this.#text
  }

  /**
   * Whether the line is on the screen. If so, its position is known and it can be edited at once.
   */
  get isDrawn(): boolean {
    return this.#startColumn !== undefined
  }

  /** Handles one key or a pasted string. */
  handleInput(input: string): void {
    const name = keyNames[input]
    if (this.#search !== undefined && this.#handleSearchKey(input, name)) return
    if (name !== 'complete') this.#listsOnNextTab = false
    if (name) this.#runKeyAction(name)
    else if (input.startsWith(ESC)) return
    else if (input.length > 1) this.#paste(input)
    else this.#insert(input)
  }

  /** Erases the line from the screen to make room for a program's output. `show` draws it again. */
  hide(): void {
    if (this.#startColumn === undefined) return
    this.#moveToStart()
    this.#screen.write(`${ESC}[J`)
    this.#startColumn = undefined
  }

  show(): void {
    if (this.#text === '' && this.#search === undefined) return
    this.#draw()
  }

  /** Discards the line without touching the screen. Call it only while the line is hidden. */
  discard(): void {
    this.#reset()
  }

  #runKeyAction(name: string): void {
    const { length } = this.#text
    if (name === 'submit') this.#submit()
    else if (name === 'interrupt') this.#interrupt()
    else if (name === 'end-of-input' && this.#text === '') this.#host.end()
    else if (name === 'end-of-input') this.#cut(this.#cursor, this.#cursor + 1)
    else if (name === 'back') this.#cut(this.#cursor - 1, this.#cursor)
    else if (name === 'delete') this.#cut(this.#cursor, this.#cursor + 1)
    else if (name === 'left') this.#move(this.#cursor - 1)
    else if (name === 'right') this.#move(this.#cursor + 1)
    else if (name === 'home') this.#move(0)
    else if (name === 'end') this.#move(length)
    else if (name === 'word-left') this.#move(this.#wordBefore())
    else if (name === 'word-right') this.#move(this.#wordAfter())
    else if (name === 'kill-after') this.#kill(this.#cursor, length)
    else if (name === 'kill-before') this.#kill(0, this.#cursor)
    else if (name === 'kill-word') this.#kill(this.#spaceBefore(), this.#cursor)
    else if (name === 'yank') this.#insert(this.#killBuffer)
    else if (name === 'previous') this.#recall(1)
    else if (name === 'next') this.#recall(-1)
    else if (name === 'last-word') this.#insert(this.#host.history.at(-1)?.split(' ').at(-1) ?? '')
    else if (name === 'clear') this.#clear()
    else if (name === 'search') this.#startSearch()
    else if (name === 'complete') void this.#complete()
  }

  #insert(text: string): void {
    if (this.#canAppend(text)) {
      this.#screen.write(text)
      this.#text += text
      this.#cursor = this.#drawnCursor = this.#text.length
      return
    }
    this.#text = this.#text.slice(0, this.#cursor) + text + this.#text.slice(this.#cursor)
    this.#cursor += text.length
    this.#draw()
  }

  /**
   * Whether the text can be appended without a redraw: the cursor is at the end and the line stays
   * in its row. Screen readers then don't read the line again.
   */
  #canAppend(text: string): boolean {
    if (this.#startColumn === undefined || this.#cursor < this.#text.length) return false
    const { columns } = this.#screen
    const end = this.#startColumn + this.#text.length
    return Math.floor(end / columns) === Math.floor((end + text.length) / columns)
  }

  /**
   * Submits each pasted line that ends with a newline. The last line stays in the editor for the
   * user to review.
   */
  #paste(text: string): void {
    const lines = pastedLines(text)
    lines.forEach((line, position) => {
      this.#insert(line)
      if (position < lines.length - 1) this.#submit()
    })
  }

  #cut(from: number, to: number): void {
    if (from < 0 || from >= this.#text.length) return
    this.#text = this.#text.slice(0, from) + this.#text.slice(to)
    this.#cursor = from
    this.#draw()
  }

  #kill(from: number, to: number): void {
    if (from === to) return
    this.#killBuffer = this.#text.slice(from, to)
    this.#cut(from, to)
  }

  #move(cursor: number): void {
    this.#cursor = Math.min(Math.max(cursor, 0), this.#text.length)
    this.#draw()
  }

  #replace(text: string): void {
    this.#text = text
    this.#cursor = text.length
    this.#draw()
  }

  #wordBefore(): number {
    return this.#cursor - (/\w*\W*$/.exec(this.#text.slice(0, this.#cursor))?.[0].length ?? 0)
  }

  #wordAfter(): number {
    return this.#cursor + (/^\W*\w*/.exec(this.#text.slice(this.#cursor))?.[0].length ?? 0)
  }

  #spaceBefore(): number {
    return this.#cursor - (/\S*\s*$/.exec(this.#text.slice(0, this.#cursor))?.[0].length ?? 0)
  }

  #submit(): void {
    const line = this.#text
    this.#finishLine('')
    this.#host.submit(line)
  }

  #interrupt(): void {
    this.#finishLine('^C')
    this.#host.interrupt()
  }

  /**
   * Finishes the command line: leaves it on the screen followed by `suffix`, or erases it if the
   * shell will echo it.
   */
  #finishLine(suffix: string): void {
    if (this.#host.isEchoed) this.hide()
    else {
      this.#move(this.#text.length)
      this.#screen.write(`${suffix}\r\n`)
    }
    this.#reset()
  }

  #reset(): void {
    this.#text = ''
    this.#cursor = 0
    this.#startColumn = undefined
    this.#historyOffset = 0
  }

  /**
   * Clears the screen. Submitting an empty line makes the shell print its prompt, after which the
   * line is redrawn.
   */
  #clear(): void {
    this.hide()
    this.#screen.write(`${ESC}[2J${ESC}[3J${ESC}[H`)
    this.#host.submit('')
  }

  #recall(steps: number): void {
    const { history } = this.#host
    const next = Math.min(Math.max(this.#historyOffset + steps, 0), history.length)
    if (next === this.#historyOffset) return
    if (this.#historyOffset === 0) this.#draft = this.#text
    this.#historyOffset = next
    this.#replace(next === 0 ? this.#draft : (history[history.length - next] ?? ''))
  }

  #startSearch(): void {
    this.#draft = this.#text
    this.#search = ''
    this.#draw()
  }

  /**
   * Handles a key during a reverse history search, and returns whether it was consumed. Any other
   * key ends the search and is then handled as usual.
   */
  #handleSearchKey(input: string, name: string | undefined): boolean {
    const search = this.#search as string
    if (name === 'back') this.#search = search.slice(0, -1)
    else if (!name && input.length === 1 && input >= ' ') this.#search = search + input
    else if (name !== 'search') {
      this.#search = undefined
      if (name === 'interrupt') {
        this.#replace(this.#draft)
        return true
      }
      this.#draw()
      return input === ESC
    }
    const query = this.#search ?? ''
    const { history } = this.#host
    const before = name === 'search' ? history.lastIndexOf(this.#text) : history.length
    const found = history.slice(0, before).findLast((line) => query !== '' && line.includes(query))
    if (found !== undefined) this.#text = found
    this.#cursor = this.#text.length
    this.#draw()
    return true
  }

  async #complete(): Promise<void> {
    const line = this.#text
    const cursor = this.#cursor
    const { from, words } = await this.#host.complete(line, cursor)
    // Ignore the completion if the user has typed in the meantime, or if it has no candidates.
    if (line !== this.#text || cursor !== this.#cursor || words.length === 0) return
    const input = line.slice(from, cursor)
    const [only = ''] = words
    const commonPrefix = words.length === 1 ? only : longestCommonPrefix(words)
    const after = words.length === 1 && !/[/=]$/.test(only) ? ' ' : ''
    if (commonPrefix.length > input.length || after) {
      this.#text = line.slice(0, from) + commonPrefix + after + line.slice(cursor)
      this.#cursor = from + commonPrefix.length + after.length
      this.#draw()
      return
    }
    // As in bash, the second Tab lists the candidates.
    if (this.#listsOnNextTab) this.#listCandidates(words)
    this.#listsOnNextTab = true
  }

  #listCandidates(words: readonly string[]): void {
    const width = Math.max(...words.map((word) => word.length)) + 2
    const perLine = Math.max(1, Math.floor(this.#screen.columns / width))
    const lines: string[] = []
    for (let i = 0; i < words.length; i += perLine) {
      lines.push(
        words
          .slice(i, i + perLine)
          .map((word) => word.padEnd(width))
          .join('')
          .trimEnd(),
      )
    }
    const { text } = this
    this.#move(text.length)
    this.#screen.write(`\r\n${lines.join('\r\n')}\r\n`)
    this.#reset()
    // Submits an empty line so that the shell prints its prompt again.
    this.#host.submit('')
    this.#text = text
    this.#cursor = text.length
  }

  /**
   * Returns the text to display and the cursor's index in it: the line, or the search prompt with
   * its match.
   */
  #displayed(): readonly [text: string, cursor: number] {
    if (this.#search === undefined) return [this.#text, this.#cursor]
    const text = `(reverse-i-search)\`${this.#search}': ${this.#text}`
    return [text, text.length]
  }

  /** The cursor's index in the displayed text when it was last drawn. */
  #drawnCursor = 0

  #moveToStart(): void {
    const { columns } = this.#screen
    const start = this.#startColumn ?? 0
    const up = Math.floor((start + this.#drawnCursor) / columns)
    const rows = up > 0 ? `${ESC}[${up}A` : ''
    const right = start > 0 ? `${ESC}[${start}C` : ''
    this.#screen.write(`${rows}\r${right}`)
  }

  #draw(): void {
    const { columns } = this.#screen
    if (this.#startColumn === undefined) this.#startColumn = this.#screen.column
    else this.#moveToStart()
    const [text, cursor] = this.#displayed()
    const end = this.#startColumn + text.length
    // A terminal wraps a full row only when another character follows, so the wrap is forced.
    const wrap = end % columns === 0 && text !== '' ? '\r\n' : ''
    const rows = Math.floor(end / columns) - Math.floor((this.#startColumn + cursor) / columns)
    const column = (this.#startColumn + cursor) % columns
    const back = `${rows > 0 ? `${ESC}[${rows}A` : ''}\r${column > 0 ? `${ESC}[${column}C` : ''}`
    this.#screen.write(`${ESC}[J${text}${wrap}${back}`)
    this.#drawnCursor = cursor
  }
}
