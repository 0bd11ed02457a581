import { BadFilter } from './syntax'

export interface Token {
  readonly is:
    | 'field'
    | 'name'
    | 'keyword'
    | 'variable'
    | 'number'
    | 'format'
    | 'string'
    | 'mark'
    | 'end'
  readonly text: string
  readonly line: number
  /** The column at which the token starts, counted from 0. */
  readonly column: number
  /**
   * For a string token: its literal parts, and between them the tokens of each `\(…)`
   * interpolation.
   */
  readonly parts?: readonly (string | readonly Token[])[]
}

const keywords = new Set(
  'def if then elif else end as reduce foreach try catch label import include and or __loc__'.split(
    ' ',
  ),
)
const pairs: { readonly [open: string]: string } = { '(': ')', '[': ']', '{': '}' }
const marks = /\?\/\/=?|\/\/=|[-+*/%|!=<>]=|\/\/|\.\.|[-+*/%=<>.,:;|?()[\]{}$]/y
const name = /(?:[A-Za-z_]\w*::)*[A-Za-z_]\w*/y
const number = /(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?/y
const escapes: { readonly [letter: string]: string } = {
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  '"': '"',
  '\\': '\\',
  '/': '/',
}

/**
 * Tokenizes a jq filter, including the filters in string interpolations. Upstream's lexer is
 * `lexer.l`.
 */
export class Lexer {
  readonly #source: string
  #at: number
  #line = 1
  /** The offset in the source at which the current line starts. */
  #begin = 0

  constructor(source: string) {
    this.#source = source
    this.#at = 0
  }

  all(): Token[] {
    const tokens = this.#until('')
    const { column = 0 } = tokens.at(-1) ?? {}
    tokens.push({ is: 'end', text: 'end of file', line: this.#line, column })
    return tokens
  }

  #take(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.#at
    const [found] = pattern.exec(this.#source) ?? []
    this.#at += found?.length ?? 0
    return found
  }

  #until(close: string): Token[] {
    const tokens: Token[] = []
    /** The closing brackets that are still expected, innermost last. */
    const open: string[] = []
    for (;;) {
      const blank = this.#take(/(?:\s|#[^\n]*)*/y) ?? ''
      if (blank.includes('\n')) {
        this.#line += blank.split('\n').length - 1
        this.#begin = this.#at - blank.length + blank.lastIndexOf('\n') + 1
      }
      const here = this.#source[this.#at]
      if (here === undefined) {
        if (close === '') return tokens
        throw new BadFilter(unfinished, this.#line, 1)
      }
      if (here === close && open.length === 0) return tokens
      const token = this.#token(here)
      const closing = token.is === 'mark' ? pairs[token.text] : undefined
      if (closing) open.push(closing)
      else if (token.is === 'mark' && ')]}'.includes(token.text) && open.pop() !== token.text) {
        tokens.push({ ...token, text: 'INVALID_CHARACTER' })
        continue
      }
      tokens.push(token)
    }
  }

  #token(here: string): Token {
    const line = this.#line
    const column = this.#at - this.#begin
    if (here === '"') return { ...this.#string(), line, column }
    const format = this.#take(/@\w+/y)
    if (format) return { is: 'format', text: format.slice(1), line, column }
    const field = this.#take(/\.[A-Za-z_]\w*/y)
    if (field) return { is: 'field', text: field.slice(1), line, column }
    const digits = this.#take(number)
    if (digits) return { is: 'number', text: digits, line, column }
    const variable = this.#take(/\$\s*(?:[A-Za-z_]\w*::)*[A-Za-z_]\w*/y)
    if (variable) return { is: 'variable', text: variable.slice(1).trim(), line, column }
    const word = this.#take(name)
    if (word) return { is: keywords.has(word) ? 'keyword' : 'name', text: word, line, column }
    const mark = this.#take(marks)
    if (mark) return { is: 'mark', text: mark, line, column }
    this.#at++
    return { is: 'mark', text: 'INVALID_CHARACTER', line, column }
  }

  #string(): Pick<Token, 'is' | 'text' | 'parts'> {
    const parts: (string | readonly Token[])[] = []
    let text = ''
    this.#at++
    for (;;) {
      text += this.#take(/[^"\\]*/y)
      const here = this.#source[this.#at++]
      if (here === undefined) throw new BadFilter(unfinished, this.#line, 1)
      if (here === '"') break
      const letter = this.#source[this.#at++] ?? ''
      if (letter === '(') {
        const inner = this.#until(')')
        this.#at++
        inner.push({ is: 'end', text: "')'", line: this.#line, column: 0 })
        parts.push(text, inner)
        text = ''
      } else if (letter === 'u') {
        const code = this.#take(/[\da-fA-F]{4}/y)
        if (!code) throw new BadFilter('Invalid escape', this.#line, 0)
        text += String.fromCharCode(Number.parseInt(code, 16))
      } else {
        const plain = escapes[letter]
        if (plain === undefined) throw new BadFilter('Invalid escape', this.#line, 0)
        text += plain
      }
    }
    parts.push(text)
    this.#line += parts.join('').split('\n').length - 1
    return { is: 'string', text: parts.length === 1 ? text : '', parts }
  }
}

const unfinished =
  'syntax error, unexpected end of file, expecting QQSTRING_TEXT or QQSTRING_INTERP_START or QQSTRING_END'
