import { escaped } from './pattern'

/** One field: a word that results from expansion and field splitting. */
export interface Field {
  readonly text: string
  /** The field as a pattern, with quoted characters escaped. */
  readonly pattern: string
  readonly isPattern: boolean
}

interface Piece {
  readonly text: string
  readonly isQuoted: boolean
}

const blanks = ' \t\n'
const wild = /[*?[]|[+@!]\(/

/**
 * Assembles fields from the expanded parts of a word, and splits unquoted expansions at IFS
 * characters.
 */
export class Fields {
  readonly #ifs: string
  /** Whether field splitting is on. Without it, all parts form one field. */
  readonly #splits: boolean
  readonly #done: Field[] = []
  #text = ''
  #pieces: Piece[] = []
  #isPattern = false
  /** Whether the current field exists, even if only because of an empty pair of quotes. */
  #isBegun = false
  /**
   * Whether IFS white space ended the last field. A separator that follows is then part of the same
   * delimiter.
   */
  #endedByBlank = false

  constructor(ifs: string, splits = true) {
    this.#ifs = ifs
    this.#splits = splits
  }

  quoted(text: string): void {
    this.#isBegun = true
    this.#text += text
    this.#pieces.push({ text, isQuoted: true })
  }

  /** Adds unquoted literal text, which can contain wildcards but is never split. */
  plain(text: string): void {
    if (text === '') return
    this.#isBegun = true
    this.#text += text
    this.#pieces.push({ text, isQuoted: false })
    // Without field splitting, there is no pathname expansion either.
    this.#isPattern ||= this.#splits && wild.test(text)
  }

  /** Adds the result of an unquoted expansion, split at IFS characters. */
  expanded(text: string): void {
    if (!this.#splits || this.#ifs === '') {
      this.plain(text)
      return
    }
    let begin = 0
    for (let at = 0; at < text.length; at++) {
      const character = text[at] as string
      if (!this.#ifs.includes(character)) continue
      this.plain(text.slice(begin, at))
      begin = at + 1
      if (blanks.includes(character)) {
        if (this.#isBegun) {
          this.#push()
          this.#endedByBlank = true
        }
      } else if (this.#endedByBlank && !this.#isBegun) this.#endedByBlank = false
      else this.#push()
    }
    this.plain(text.slice(begin))
  }

  value(text: string, isQuoted: boolean): void {
    if (isQuoted) this.quoted(text)
    else this.expanded(text)
  }

  /** Separates two values of a list such as `$@`. */
  next(): void {
    if (!this.#splits) this.quoted(' ')
    else if (this.#isBegun) this.#push()
  }

  end(): readonly Field[] {
    if (this.#isBegun) this.#push()
    return this.#done
  }

  /** Returns the current field. Without field splitting, that is the whole result. */
  whole(): Field {
    const pieces = this.#pieces
    return {
      text: this.#text,
      isPattern: this.#isPattern,
      // Computed lazily: few callers need the pattern, and the text can be long.
      get pattern() {
        return pieces.map(({ text, isQuoted }) => (isQuoted ? escaped(text) : text)).join('')
      },
    }
  }

  #push(): void {
    this.#done.push(this.whole())
    this.#text = ''
    this.#pieces = []
    this.#isPattern = false
    this.#isBegun = false
    this.#endedByBlank = false
  }
}
