import { escapePattern } from './pattern'

/** One field: a word that results from expansion and field splitting. */
export interface ShellField {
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
const wildcard = /[*?[]|[+@!]\(/

/**
 * Assembles fields from the expanded parts of a word, and splits unquoted expansions at IFS
 * characters.
 */
export class FieldBuilder {
  readonly #ifs: string
  /** Whether field splitting is on. Without it, all parts form one field. */
  readonly #splits: boolean
  readonly #fields: ShellField[] = []
  #text = ''
  #pieces: Piece[] = []
  #isPattern = false
  /** Whether the current field exists, even if only because of an empty pair of quotes. */
  #isStarted = false
  /**
   * Whether IFS white space ended the last field. A separator that follows is then part of the same
   * delimiter.
   */
  #endedByBlank = false

  constructor(ifs: string, splits = true) {
    this.#ifs = ifs
    this.#splits = splits
  }

  addQuoted(text: string): void {
    this.#isStarted = true
    this.#text += text
    this.#pieces.push({ text, isQuoted: true })
  }

  /** Adds unquoted literal text, which can contain wildcards but is never split. */
  addLiteral(text: string): void {
    if (text === '') return
    this.#isStarted = true
    this.#text += text
    this.#pieces.push({ text, isQuoted: false })
    // Without field splitting, there is no pathname expansion either.
    this.#isPattern ||= this.#splits && wildcard.test(text)
  }

  /** Adds the result of an unquoted expansion, split at IFS characters. */
  addExpanded(text: string): void {
    if (!this.#splits || this.#ifs === '') {
      this.addLiteral(text)
      return
    }
    let start = 0
    for (let index = 0; index < text.length; index++) {
      const character = text[index] as string
      if (!this.#ifs.includes(character)) continue
      this.addLiteral(text.slice(start, index))
      start = index + 1
      if (blanks.includes(character)) {
        if (this.#isStarted) {
          this.#push()
          this.#endedByBlank = true
        }
      } else if (this.#endedByBlank && !this.#isStarted) this.#endedByBlank = false
      else this.#push()
    }
    this.addLiteral(text.slice(start))
  }

  addValue(text: string, isQuoted: boolean): void {
    if (isQuoted) this.addQuoted(text)
    else this.addExpanded(text)
  }

  /**
   * Ends the current field between two elements of a list such as `$@`. Without field splitting,
   * adds a space instead.
   */
  separate(): void {
    if (!this.#splits) this.addQuoted(' ')
    else if (this.#isStarted) this.#push()
  }

  end(): readonly ShellField[] {
    if (this.#isStarted) this.#push()
    return this.#fields
  }

  /**
   * Returns the field being assembled from the shell word. Without field splitting, it is the
   * word's whole expansion.
   */
  currentField(): ShellField {
    const pieces = this.#pieces
    return {
      text: this.#text,
      isPattern: this.#isPattern,
      // The glob pattern is built lazily: few callers need it, and the field can be long.
      get pattern() {
        return pieces.map(({ text, isQuoted }) => (isQuoted ? escapePattern(text) : text)).join('')
      },
    }
  }

  #push(): void {
    this.#fields.push(this.currentField())
    this.#text = ''
    this.#pieces = []
    this.#isPattern = false
    this.#isStarted = false
    this.#endedByBlank = false
  }
}
