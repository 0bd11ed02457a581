import { refuse } from './fault'
import { type Token, tokensOf } from './tokens'

/** A cursor over the tokens of one SQL statement. */
export class Parser {
  readonly sql: string
  readonly #tokens: readonly Token[]
  #at = 0

  constructor(sql: string, isAnsi: boolean) {
    this.sql = sql
    this.#tokens = tokensOf(sql, isAnsi)
  }

  get peek(): Token {
    return this.#tokens[this.#at] as Token
  }

  next(): Token {
    const token = this.peek
    if (token.kind !== 'end') this.#at++
    return token
  }

  /**
   * Consumes the keywords or symbols if all of them come next, in order. Returns whether they did.
   */
  take(...words: readonly string[]): boolean {
    const isNext = words.every((word, i) => {
      const token = this.#tokens[this.#at + i]
      return token !== undefined && token.text === word && token.kind !== 'text'
    })
    if (isNext) this.#at += words.length
    return isNext
  }

  expect(...words: readonly string[]): void {
    for (const word of words) if (!this.take(word)) this.fault(this.peek)
  }

  name(): string {
    const token = this.next()
    return token.kind === 'word' ? token.text : this.fault(token)
  }

  list<T>(read: () => T): readonly T[] {
    const items = [read()]
    while (this.take(',')) items.push(read())
    return items
  }

  fault({ raw, at }: Token): never {
    return refuse({ kind: 'syntax', near: raw, rest: this.sql.slice(at), at })
  }

  /**
   * Skips tokens up to the first of `ends` that is outside parentheses, and returns the skipped
   * source text.
   */
  skipTo(...ends: readonly string[]): string {
    const from = this.peek.at
    let to = from
    for (let depth = 0; this.peek.kind !== 'end'; ) {
      const { text, kind, at, raw } = this.peek
      if (depth === 0 && kind !== 'text' && ends.includes(text)) break
      if (text === '(') depth++
      if (text === ')') depth--
      this.next()
      to = at + raw.length
    }
    return this.sql.slice(from, to)
  }
}
