import { escaped } from './pattern'

/** One word that came of an expansion. */
export interface Field {
  readonly text: string
  /** The same as a pattern: what was quoted means itself. */
  readonly pattern: string
  readonly isPattern: boolean
}

interface Piece {
  readonly text: string
  readonly isQuoted: boolean
}

const blanks = ' \t\n'
const wild = /[*?[]|[+@!]\(/

/** Puts words together from what is expanded, and splits by IFS what is not quoted. */
export class Fields {
  readonly #ifs: string
  /** Without it all stays one word. */
  readonly #splits: boolean
  readonly #done: Field[] = []
  #text = ''
  #pieces: Piece[] = []
  #isPattern = false
  /** Something has begun, if only an empty pair of quotes. */
  #isBegun = false
  /** The last word ended by a blank: a separator that follows belongs to the same end. */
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

  /** Text as it is written: it may be a pattern, but is never split. */
  plain(text: string): void {
    if (text === '') return
    this.#isBegun = true
    this.#text += text
    this.#pieces.push({ text, isQuoted: false })
    // One that stays whole names no files.
    this.#isPattern ||= this.#splits && wild.test(text)
  }

  /** What an expansion gave. */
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

  /** The next of several values, as of `$@`. */
  next(): void {
    if (!this.#splits) this.quoted(' ')
    else if (this.#isBegun) this.#push()
  }

  end(): readonly Field[] {
    if (this.#isBegun) this.#push()
    return this.#done
  }

  /** For what is one word whatever it holds. */
  whole(): Field {
    const pieces = this.#pieces
    return {
      text: this.#text,
      isPattern: this.#isPattern,
      // Few are asked for it, and a text may be long.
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
