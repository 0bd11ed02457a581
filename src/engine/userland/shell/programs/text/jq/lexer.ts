import { JqCompileError } from './syntax'

export interface JqToken {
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
  readonly parts?: readonly (string | readonly JqToken[])[]
}

const keywords = new Set(
  'def if then elif else end as reduce foreach try catch label import include and or __loc__'.split(
    ' ',
  ),
)
const closingBrackets: { readonly [open: string]: string } = { '(': ')', '[': ']', '{': '}' }
const punctuation = /\?\/\/=?|\/\/=|[-+*/%|!=<>]=|\/\/|\.\.|[-+*/%=<>.,:;|?()[\]{}$]/y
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
export class JqLexer {
  readonly #source: string
  readonly #fieldPattern: RegExp
  #at: number
  #line = 1
  /** The offset in the source at which the current line starts. */
  #lineStart = 0

  constructor(source: string, fieldPattern = /\.[A-Za-z_]\w*/y) {
    this.#fieldPattern = fieldPattern
    this.#source = source
    this.#at = 0
  }

  tokenize(): JqToken[] {
    const tokens = this.#scanUntil('')
    const { column = 0 } = tokens.at(-1) ?? {}
    tokens.push({ is: 'end', text: 'end of file', line: this.#line, column })
    return tokens
  }

  #consume(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.#at
    const [found] = pattern.exec(this.#source) ?? []
    this.#at += found?.length ?? 0
    return found
  }

  #scanUntil(close: string): JqToken[] {
    const tokens: JqToken[] = []
    /** The closing brackets that are still expected, innermost last. */
    const open: string[] = []
    for (;;) {
      const whitespace = this.#consume(/(?:\s|#[^\n]*)*/y) ?? ''
      if (whitespace.includes('\n')) {
        this.#line += whitespace.split('\n').length - 1
        this.#lineStart = this.#at - whitespace.length + whitespace.lastIndexOf('\n') + 1
      }
      const character = this.#source[this.#at]
      if (character === undefined) {
        if (close === '') return tokens
        throw new JqCompileError(unterminatedString, this.#line, 1)
      }
      if (character === close && open.length === 0) return tokens
      const token = this.#token(character)
      const closing = token.is === 'mark' ? closingBrackets[token.text] : undefined
      if (closing) open.push(closing)
      else if (token.is === 'mark' && ')]}'.includes(token.text) && open.pop() !== token.text) {
        tokens.push({ ...token, text: 'INVALID_CHARACTER' })
        continue
      }
      tokens.push(token)
    }
  }

  #token(character: string): JqToken {
    const line = this.#line
    const column = this.#at - this.#lineStart
    if (character === '"') return { ...this.#string(), line, column }
    const format = this.#consume(/@\w+/y)
    if (format) return { is: 'format', text: format.slice(1), line, column }
    const field = this.#consume(this.#fieldPattern)
    if (field) return { is: 'field', text: field.slice(1), line, column }
    const digits = this.#consume(number)
    if (digits) return { is: 'number', text: digits, line, column }
    const variable = this.#consume(/\$\s*(?:[A-Za-z_]\w*::)*[A-Za-z_]\w*/y)
    if (variable) return { is: 'variable', text: variable.slice(1).trim(), line, column }
    const word = this.#consume(name)
    if (word) return { is: keywords.has(word) ? 'keyword' : 'name', text: word, line, column }
    const mark = this.#consume(punctuation)
    if (mark) return { is: 'mark', text: mark, line, column }
    this.#at++
    return { is: 'mark', text: 'INVALID_CHARACTER', line, column }
  }

  #string(): Pick<JqToken, 'is' | 'text' | 'parts'> {
    const parts: (string | readonly JqToken[])[] = []
    let text = ''
    this.#at++
    for (;;) {
      text += this.#consume(/[^"\\]*/y)
      const character = this.#source[this.#at++]
      if (character === undefined) throw new JqCompileError(unterminatedString, this.#line, 1)
      if (character === '"') break
      const letter = this.#source[this.#at++] ?? ''
      if (letter === '(') {
        const inner = this.#scanUntil(')')
        this.#at++
        inner.push({ is: 'end', text: "')'", line: this.#line, column: 0 })
        parts.push(text, inner)
        text = ''
      } else if (letter === 'u') {
        const code = this.#consume(/[\da-fA-F]{4}/y)
        if (!code) throw new JqCompileError('Invalid escape', this.#line, 0)
        text += String.fromCharCode(Number.parseInt(code, 16))
      } else {
        const escaped = escapes[letter]
        if (escaped === undefined) throw new JqCompileError('Invalid escape', this.#line, 0)
        text += escaped
      }
    }
    parts.push(text)
    this.#line += parts.join('').split('\n').length - 1
    return { is: 'string', text: parts.length === 1 ? text : '', parts }
  }
}

const unterminatedString =
  'syntax error, unexpected end of file, expecting QQSTRING_TEXT or QQSTRING_INTERP_START or QQSTRING_END'
