import { commonStart } from './common-start'
import { pastedLines } from './pasted-lines'

/** The part of the terminal that the line editor draws on. */
export interface EditorScreen {
  write(text: string): void
  readonly columns: number
  /** The cursor's current column, from 0. */
  readonly column: number
}

export interface Completion {
  /** The index in the line at which the word being completed starts. */
  readonly from: number
  /**
   * The candidates, as whole words. A single candidate is followed by a space unless it ends with
   * `/` or `=`.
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
  complete(line: string, at: number): Promise<Completion>
}

const control = '\x1b'
const keyNames: { readonly [typed: string]: string } = {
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
  [`${control}[A`]: 'previous',
  [`${control}[B`]: 'next',
  [`${control}[C`]: 'right',
  [`${control}[D`]: 'left',
  [`${control}OA`]: 'previous',
  [`${control}OB`]: 'next',
  [`${control}OC`]: 'right',
  [`${control}OD`]: 'left',
  [`${control}[H`]: 'home',
  [`${control}[F`]: 'end',
  [`${control}OH`]: 'home',
  [`${control}OF`]: 'end',
  [`${control}[3~`]: 'delete',
  [`${control}[1;5C`]: 'word-right',
  [`${control}[1;5D`]: 'word-left',
  [`${control}f`]: 'word-right',
  [`${control}b`]: 'word-left',
  [`${control}.`]: 'last-word',
}

/**
 * Edits the command line locally in the page, so that each key shows at once, and submits only
 * complete lines. The key bindings are those of GNU Readline in bash.
 */
export class LineEditor {
  readonly #screen: EditorScreen
  readonly #host: EditorHost
  #text = ''
  #at = 0
  /** The screen column at which the line starts. Undefined while the line isn't drawn. */
  #start: number | undefined
  #killed = ''
  /** How many entries back in the history the line is; 0 is the new line. */
  #back = 0
  #draft = ''
  /** The query of the reverse history search (Ctrl+R). Undefined outside a search. */
  #search: string | undefined
  #hasAsked = false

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
  get isPlaced(): boolean {
    return this.#start !== undefined
  }

  /** Handles one key or a pasted string. */
  type(typed: string): void {
    const name = keyNames[typed]
    if (this.#search !== undefined && this.#searchKey(typed, name)) return
    if (name !== 'complete') this.#hasAsked = false
    if (name) this.#do(name)
    else if (typed.startsWith(control)) return
    else if (typed.length > 1) this.#paste(typed)
    else this.#insert(typed)
  }

  /** Erases the line from the screen to make room for a program's output. `show` draws it again. */
  hide(): void {
    if (this.#start === undefined) return
    this.#toStart()
    this.#screen.write(`${control}[J`)
    this.#start = undefined
  }

  show(): void {
    if (this.#text === '' && this.#search === undefined) return
    this.#draw()
  }

  /** Discards the line without touching the screen. Call it only while the line is hidden. */
  drop(): void {
    this.#forget()
  }

  /** Replaces the line, as if the user had typed the new one. */
  put(text: string): void {
    this.#replace(text)
  }

  #do(name: string): void {
    const { length } = this.#text
    if (name === 'submit') this.#submit()
    else if (name === 'interrupt') this.#interrupt()
    else if (name === 'end-of-input' && this.#text === '') this.#host.end()
    else if (name === 'end-of-input') this.#cut(this.#at, this.#at + 1)
    else if (name === 'back') this.#cut(this.#at - 1, this.#at)
    else if (name === 'delete') this.#cut(this.#at, this.#at + 1)
    else if (name === 'left') this.#move(this.#at - 1)
    else if (name === 'right') this.#move(this.#at + 1)
    else if (name === 'home') this.#move(0)
    else if (name === 'end') this.#move(length)
    else if (name === 'word-left') this.#move(this.#wordBefore())
    else if (name === 'word-right') this.#move(this.#wordAfter())
    else if (name === 'kill-after') this.#kill(this.#at, length)
    else if (name === 'kill-before') this.#kill(0, this.#at)
    else if (name === 'kill-word') this.#kill(this.#spaceBefore(), this.#at)
    else if (name === 'yank') this.#insert(this.#killed)
    else if (name === 'previous') this.#recall(1)
    else if (name === 'next') this.#recall(-1)
    else if (name === 'last-word') this.#insert(this.#host.history.at(-1)?.split(' ').at(-1) ?? '')
    else if (name === 'clear') this.#clear()
    else if (name === 'search') this.#beginSearch()
    else if (name === 'complete') void this.#complete()
  }

  #insert(text: string): void {
    if (this.#goesOn(text)) {
      this.#screen.write(text)
      this.#text += text
      this.#at = this.#drawn = this.#text.length
      return
    }
    this.#text = this.#text.slice(0, this.#at) + text + this.#text.slice(this.#at)
    this.#at += text.length
    this.#draw()
  }

  /**
   * Whether the text can be appended without a redraw: the cursor is at the end and the line stays
   * in its row. Screen readers then don't read the line again.
   */
  #goesOn(text: string): boolean {
    if (this.#start === undefined || this.#at < this.#text.length) return false
    const { columns } = this.#screen
    const end = this.#start + this.#text.length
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
    this.#at = from
    this.#draw()
  }

  #kill(from: number, to: number): void {
    if (from === to) return
    this.#killed = this.#text.slice(from, to)
    this.#cut(from, to)
  }

  #move(at: number): void {
    this.#at = Math.min(Math.max(at, 0), this.#text.length)
    this.#draw()
  }

  #replace(text: string): void {
    this.#text = text
    this.#at = text.length
    this.#draw()
  }

  #wordBefore(): number {
    return this.#at - (/\w*\W*$/.exec(this.#text.slice(0, this.#at))?.[0].length ?? 0)
  }

  #wordAfter(): number {
    return this.#at + (/^\W*\w*/.exec(this.#text.slice(this.#at))?.[0].length ?? 0)
  }

  #spaceBefore(): number {
    return this.#at - (/\S*\s*$/.exec(this.#text.slice(0, this.#at))?.[0].length ?? 0)
  }

  #submit(): void {
    const line = this.#text
    this.#leave('')
    this.#host.submit(line)
  }

  #interrupt(): void {
    this.#leave('^C')
    this.#host.interrupt()
  }

  /**
   * Ends the line: leaves it on the screen followed by the suffix, or erases it if the remote side
   * will echo it.
   */
  #leave(mark: string): void {
    if (this.#host.isEchoed) this.hide()
    else {
      this.#move(this.#text.length)
      this.#screen.write(`${mark}\r\n`)
    }
    this.#forget()
  }

  #forget(): void {
    this.#text = ''
    this.#at = 0
    this.#start = undefined
    this.#back = 0
  }

  /**
   * Clears the screen. Submitting an empty line makes the shell print its prompt, after which the
   * line is redrawn.
   */
  #clear(): void {
    this.hide()
    this.#screen.write(`${control}[2J${control}[3J${control}[H`)
    this.#host.submit('')
  }

  #recall(steps: number): void {
    const { history } = this.#host
    const next = Math.min(Math.max(this.#back + steps, 0), history.length)
    if (next === this.#back) return
    if (this.#back === 0) this.#draft = this.#text
    this.#back = next
    this.#replace(next === 0 ? this.#draft : (history[history.length - next] ?? ''))
  }

  #beginSearch(): void {
    this.#draft = this.#text
    this.#search = ''
    this.#draw()
  }

  /**
   * Handles a key during a reverse history search, and returns whether it was consumed. Any other
   * key ends the search and is then handled as usual.
   */
  #searchKey(typed: string, name: string | undefined): boolean {
    const search = this.#search as string
    if (name === 'back') this.#search = search.slice(0, -1)
    else if (!name && typed.length === 1 && typed >= ' ') this.#search = search + typed
    else if (name !== 'search') {
      this.#search = undefined
      if (name === 'interrupt') {
        this.#replace(this.#draft)
        return true
      }
      this.#draw()
      return typed === control
    }
    const wanted = this.#search ?? ''
    const { history } = this.#host
    const before = name === 'search' ? history.lastIndexOf(this.#text) : history.length
    const found = history
      .slice(0, before)
      .findLast((line) => wanted !== '' && line.includes(wanted))
    if (found !== undefined) this.#text = found
    this.#at = this.#text.length
    this.#draw()
    return true
  }

  async #complete(): Promise<void> {
    const line = this.#text
    const at = this.#at
    const { from, words } = await this.#host.complete(line, at)
    // Ignores the result if the user has typed in the meantime, or if there are no candidates.
    if (line !== this.#text || at !== this.#at || words.length === 0) return
    const typed = line.slice(from, at)
    const [only = ''] = words
    const shared = words.length === 1 ? only : commonStart(words)
    const after = words.length === 1 && !/[/=]$/.test(only) ? ' ' : ''
    if (shared.length > typed.length || after) {
      this.#text = line.slice(0, from) + shared + after + line.slice(at)
      this.#at = from + shared.length + after.length
      this.#draw()
      return
    }
    // As in bash, the second Tab lists the candidates.
    if (this.#hasAsked) this.#list(words)
    this.#hasAsked = true
  }

  #list(words: readonly string[]): void {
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
    this.#forget()
    // Submits an empty line so that the shell prints its prompt again.
    this.#host.submit('')
    this.#text = text
    this.#at = text.length
  }

  /**
   * Returns the text to display and the cursor's index in it: the line, or the search prompt with
   * its match.
   */
  #shown(): readonly [text: string, cursor: number] {
    if (this.#search === undefined) return [this.#text, this.#at]
    const text = `(reverse-i-search)\`${this.#search}': ${this.#text}`
    return [text, text.length]
  }

  /** The cursor's index in the displayed text when it was last drawn. */
  #drawn = 0

  #toStart(): void {
    const { columns } = this.#screen
    const start = this.#start ?? 0
    const up = Math.floor((start + this.#drawn) / columns)
    const rows = up > 0 ? `${control}[${up}A` : ''
    const right = start > 0 ? `${control}[${start}C` : ''
    this.#screen.write(`${rows}\r${right}`)
  }

  #draw(): void {
    const { columns } = this.#screen
    if (this.#start === undefined) this.#start = this.#screen.column
    else this.#toStart()
    const [text, cursor] = this.#shown()
    const end = this.#start + text.length
    // A terminal wraps a full row only when another character follows, so the wrap is forced.
    const wrap = end % columns === 0 && text !== '' ? '\r\n' : ''
    const rows = Math.floor(end / columns) - Math.floor((this.#start + cursor) / columns)
    const column = (this.#start + cursor) % columns
    const back = `${rows > 0 ? `${control}[${rows}A` : ''}\r${column > 0 ? `${control}[${column}C` : ''}`
    this.#screen.write(`${control}[J${text}${wrap}${back}`)
    this.#drawn = cursor
  }
}
