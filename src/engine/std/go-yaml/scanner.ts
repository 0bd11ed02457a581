import { YamlCursor, YamlError } from './cursor'
import { DOCUMENT_MARKER, readBlock, readPlain, readQuoted } from './scalars'

type Indicator = '-' | '?' | ':' | ',' | '[' | ']' | '{' | '}' | '*' | '&' | '!' | '%'
/** A block collection lies between `list` or `map`, and `dedent`. A `?` precedes each key. */
type Structure = '---' | '...' | 'list' | 'map' | 'dedent' | 'end'
export type TokenType = Indicator | Structure | 'plain' | 'string'

interface Token extends Readonly<Pick<YamlCursor, 'offset' | 'line' | 'column'>> {
  type: TokenType
  text: string
  /** The offset after the token. An unquoted scalar includes the white space that follows it. */
  end: number
  /** Set while a colon could still make this token a key. At a mapping's column, it must. */
  key?: 'possible' | 'required' | undefined
}

const KEY_LENGTH_MAX = 1024
const MISSING_COLON = "could not find expected ':'"
const BLOCK_INDICATOR = /[-?:](?![^ \t\n])|[,[\]{}]/y
const FLOW_INDICATOR = /-(?![^ \t\n])|[?:,[\]{}]/y

/**
 * Splits YAML into tokens. Like go-yaml's scanner, it reads ahead only until it knows whether the
 * next token is a key. That decides which of two errors is reported, and on which line.
 */
export class Scanner {
  readonly #cursor: YamlCursor
  readonly #queue: Token[] = []
  /** The columns of the open block collections. */
  readonly #indents: number[] = []
  /** The last candidate for a key: outside of brackets, and then within each open bracket. */
  readonly #candidates: (Token | undefined)[] = [undefined]
  #canStartKey = true

  constructor(text: string) {
    this.#cursor = new YamlCursor(text)
  }

  peek(): Token {
    while (!this.#queue[0] || this.#canBeKey(this.#queue[0])) this.#scan()
    return this.#queue[0]
  }

  /** Consumes the next token if it has this type. */
  accept(type: TokenType): Token | undefined {
    return this.peek().type === type ? this.#queue.shift() : undefined
  }

  /** Consumes a token, or throws an error of go-yaml's parser, which counts lines from 0. */
  expect(type: TokenType, expected: string): void {
    if (this.accept(type)) return
    const { line } = this.peek()
    throw new YamlError(`${line > 0 ? `line ${line}: ` : ''}did not find expected ${expected}`)
  }

  get #isFlow(): boolean {
    return this.#candidates.length > 1
  }

  get #indent(): number {
    return this.#indents.at(-1) ?? -1
  }

  #scan(): void {
    const cursor = this.#cursor
    do {
      cursor.take(this.#canStartKey && !this.#isFlow ? / *(?:#[^\n]*)?/y : /[ \t]*(?:#[^\n]*)?/y)
      if (cursor.character === '\n' && !this.#isFlow) this.#canStartKey = true
    } while (cursor.take(/\n/y))
    if (cursor.character === '' && cursor.column > 0) cursor.line++
    const { offset, line, column, character } = cursor
    const token: Token = {
      type: 'end',
      text: '',
      offset,
      end: offset,
      line,
      column,
      key: undefined,
    }
    const marker = cursor.take(DOCUMENT_MARKER) || cursor.take(/(?<![^\n])%(?:YAML|TAG) .*/y)
    const isBoundary = marker !== '' || character === ''
    while (!this.#isFlow && this.#indent > (isBoundary ? -1 : column)) {
      this.#indents.pop()
      this.#queue.push({ ...token, type: 'dedent' })
    }
    this.#queue.push(token)
    if (isBoundary) {
      token.type = character === '%' ? character : ((marker || 'end') as Structure)
      this.#replaceCandidate(undefined)
      this.#canStartKey = false
    } else if (cursor.take(this.#isFlow ? FLOW_INDICATOR : BLOCK_INDICATOR)) {
      token.type = character as Indicator
      this.#scanIndicator(token)
    } else this.#scanContent(token)
    token.end = cursor.offset
  }

  #scanIndicator(token: Token): void {
    const { type } = token
    const candidate = this.#candidates.at(-1)
    if (type === ':' && candidate && this.#canBeKey(candidate)) {
      candidate.key = undefined
      this.#openBlock('map', candidate)
      this.#insertBefore(candidate, '?')
      this.#canStartKey = false
      return
    }
    if (!this.#isFlow && (type === '-' || type === '?' || type === ':')) {
      const what = { '-': 'block sequence entries', '?': 'mapping keys', ':': 'mapping values' }
      if (!this.#canStartKey) this.#cursor.fail(`${what[type]} are not allowed in this context`)
      this.#openBlock(type === '-' ? 'list' : 'map', token)
    }
    if (type === '[' || type === '{') {
      this.#offerKey(token)
      this.#candidates.push(undefined)
    } else this.#replaceCandidate(undefined)
    const isClosing = type === ']' || type === '}'
    if (isClosing && this.#isFlow) this.#candidates.pop()
    this.#canStartKey = type === '?' || type === ':' ? !this.#isFlow : !isClosing
  }

  #scanContent(token: Token): void {
    const cursor = this.#cursor
    const { character } = cursor
    if (cursor.isAt(/(?<![^\n])%/y)) cursor.fail('found unknown directive name')
    if (cursor.isAt(this.#isFlow ? /[\t@`%|>]/y : /[\t@`%]/y)) {
      cursor.fail('found character that cannot start any token')
    }
    const isBlock = character === '|' || character === '>'
    if (isBlock) this.#replaceCandidate(undefined)
    else this.#offerKey(token)
    this.#canStartKey = isBlock
    if (character === '*' || character === '&') {
      token.type = character
      token.text = cursor.take(/.[\w-]+(?![^ \t\n?:,\]}%@`])/y).slice(1)
      if (token.text === '') cursor.fail('did not find expected alphabetic or numeric character')
    } else if (character === '!') {
      token.type = character
      token.text = cursor.take(/(?:!<[^>\s]+>|[\w;/?:@&=+$,.!~*'()[\]%-]+)(?![^ \t\n])/y)
      if (token.text === '') cursor.fail('did not find expected whitespace or line break')
    } else if (isBlock || character === '"' || character === "'") {
      token.type = 'string'
      token.text = isBlock ? readBlock(cursor, this.#indent) : readQuoted(cursor)
    } else {
      token.type = 'plain'
      token.text = readPlain(cursor, this.#indent, this.#isFlow)
      this.#canStartKey = cursor.isAt(/(?<=\n[ \t]*)/y)
    }
  }

  /** Starts a block collection at a token that is indented further than the open one. */
  #openBlock(type: 'list' | 'map', first: Token): void {
    if (this.#isFlow || first.column <= this.#indent) return
    this.#indents.push(first.column)
    this.#insertBefore(first, type)
  }

  #insertBefore(token: Token, type: TokenType): void {
    this.#queue.splice(this.#queue.lastIndexOf(token), 0, {
      ...token,
      type,
      end: token.offset,
      key: undefined,
    })
  }

  #offerKey(token: Token): void {
    if (!this.#canStartKey) return
    token.key = !this.#isFlow && token.column === this.#indent ? 'required' : 'possible'
    this.#replaceCandidate(token)
  }

  #replaceCandidate(token: Token | undefined): void {
    const previous = this.#candidates.pop()
    if (previous?.key === 'required') this.#cursor.fail(MISSING_COLON)
    if (previous) previous.key = undefined
    this.#candidates.push(token)
  }

  /** Whether a colon at the cursor would make the token a key, which must be on the same line. */
  #canBeKey({ key, line, offset }: Token): boolean {
    const isNear = line === this.#cursor.line && this.#cursor.offset <= offset + KEY_LENGTH_MAX
    if (!isNear && key === 'required') this.#cursor.fail(MISSING_COLON)
    return isNear && key !== undefined
  }
}
