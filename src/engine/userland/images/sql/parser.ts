import { refuseSql, throwSqlError } from './error'
import { type SqlToken, tokenizeSql } from './tokens'

/** Matches valid SQL that the parser lacks, so that its syntax error would be false. */
const unparsedSyntax =
  /\b(join|union|intersect|except|having|over|case|between|on conflict|on duplicate key|(?<=\( ?)select)\b/i

/** A cursor over the tokens of one SQL statement. */
export class SqlParser {
  readonly sql: string
  readonly #tokens: readonly SqlToken[]
  readonly #isAnsi: boolean
  #position = 0

  constructor(sql: string, isAnsi: boolean) {
    this.sql = sql
    this.#isAnsi = isAnsi
    this.#tokens = tokenizeSql(sql, isAnsi)
  }

  get peek(): SqlToken {
    return this.#tokens[this.#position] as SqlToken
  }

  next(): SqlToken {
    const token = this.peek
    if (token.kind !== 'end') this.#position++
    return token
  }

  /**
   * Consumes the keywords or symbols if all of them come next, in order. Returns whether they did.
   */
  take(...keywords: readonly string[]): boolean {
    const isNext = keywords.every((keyword, i) => {
      const token = this.#tokens[this.#position + i]
      return token !== undefined && token.text === keyword && token.kind !== 'text'
    })
    if (isNext) this.#position += keywords.length
    return isNext
  }

  expect(...keywords: readonly string[]): void {
    for (const keyword of keywords) if (!this.take(keyword)) this.throwSyntaxError(this.peek)
  }

  name(): string {
    const token = this.next()
    return token.kind === 'word' ? token.text : this.throwSyntaxError(token)
  }

  /** Like `name`, but keeps the case for MySQL, whose databases are directories. */
  databaseName(): string {
    const { raw } = this.peek
    const name = this.name()
    return !this.#isAnsi && raw.toLowerCase() === name ? raw : name
  }

  list<T>(parseItem: () => T): readonly T[] {
    const items = [parseItem()]
    while (this.take(',')) items.push(parseItem())
    return items
  }

  throwSyntaxError({ raw, at }: SqlToken): never {
    const construct = unparsedSyntax.exec(this.sql.replace(/'[^']*'/g, ''))?.[0]
    if (construct) refuseSql(construct.toUpperCase())
    return throwSqlError({ kind: 'syntax', near: raw, rest: this.sql.slice(at), at })
  }

  /**
   * Skips tokens up to the first of `ends` that is outside parentheses, and returns the skipped
   * source text.
   */
  skipTo(...ends: readonly string[]): string {
    const from = this.peek.at
    let to = from
    for (let depth = 0; this.peek.kind !== 'end';) {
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
