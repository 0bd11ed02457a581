import { controlEscapes } from '../../shell/escapes'
import { AwkSyntaxError } from './syntax'

export interface AwkToken {
  readonly is:
    | 'number'
    | 'string'
    | 'regex'
    | 'name'
    /** A call to a user-defined function: a name directly followed by `(`. */
    | 'call'
    | 'builtin'
    | 'word'
    | 'operator'
    | 'newline'
    | 'end'
  readonly text: string
  readonly line: number
}

const keywords = new Set(
  'BEGIN END function func if else while for do break continue next nextfile exit return delete in getline print printf'.split(
    ' ',
  ),
)
export const awkBuiltins = new Set(
  'atan2 close cos exp fflush gsub index int length log match mktime rand sin split sprintf sqrt srand strftime sub substr system systime tolower toupper'.split(
    ' ',
  ),
)
/** The additional built-in functions of busybox's awk. */
export const busyboxBuiltins = new Set('and compl gensub lshift or rshift xor'.split(' '))

const escapes: typeof controlEscapes = { ...controlEscapes, '\\': '\\', '"': '"' }

/**
 * Expands the escape sequences in an awk string. An unknown escape keeps its backslash only if
 * `keepsUnknown` is set.
 */
export function unescapeAwkString(text: string, keepsUnknown: boolean): string {
  return text.replace(
    /\\(?:([0-7]{1,3})|x([\da-fA-F]{1,2})|(\r?\n)|(.)|$)/gs,
    (all, octal, hex, end, letter) => {
      if (octal) return String.fromCharCode(Number.parseInt(octal, 8) & 255)
      if (hex) return String.fromCharCode(Number.parseInt(hex, 16))
      if (end || letter === undefined) return end ? '' : '\\'
      return escapes[letter] ?? (keepsUnknown ? all : letter)
    },
  )
}

const operators = /\*\*=|\*\*|\+\+|--|&&|\|\||[-+*/%^=!<>]=|>>|!~|[-+*/%^!<>=~?:,;|(){}[\]$]/y
const number = /(?:0[xX][\da-fA-F]+|(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?)/y

/**
 * Tokenizes an awk program on demand, because only the parser can decide whether `/` is a division
 * or starts a regex.
 */
export class AwkLexer {
  readonly #source: string
  readonly #isBusybox: boolean
  #at = 0
  #line = 1
  current: AwkToken

  constructor(source: string, isBusybox: boolean) {
    this.#source = source
    this.#isBusybox = isBusybox
    this.current = this.#scan()
  }

  next(): AwkToken {
    const token = this.current
    this.current = this.#scan()
    return token
  }

  /** Rescans from the current `/` token as a regex literal, and returns the regex's source. */
  regex(): string {
    const start = this.#at - this.current.text.length + 1
    this.#at = start
    // Scan piece by piece: a single pattern for the whole literal would backtrack exponentially on
    // bracket expressions.
    while (this.#source[this.#at] !== '/') {
      const piece = this.#consume(
        /\\.|\[\^?\]?(?:\[:\w+:\]|\\.|(?!\[:\w+:\])[^\]\n\\])*\]|[^\\\n]/sy,
      )
      if (piece === undefined)
        throw new AwkSyntaxError('regular expression not terminated', this.#line)
    }
    const source = this.#source.slice(start, this.#at++)
    this.current = this.#scan()
    return source
  }

  #consume(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.#at
    const [found] = pattern.exec(this.#source) ?? []
    this.#at += found?.length ?? 0
    return found
  }

  #scan(): AwkToken {
    const whitespace = this.#consume(/(?:[ \t\r]|\\\r?\n|#.*)*/y) ?? ''
    this.#line += whitespace.split('\n').length - 1
    const line = this.#line
    const character = this.#source[this.#at]
    if (character === undefined) return { is: 'end', text: 'end of line', line }
    if (character === '\n') {
      this.#at++
      this.#line++
      return { is: 'newline', text: 'end of line', line }
    }
    if (character === '"') {
      const text = this.#consume(/"(?:[^"\\\n]|\\.)*"/sy)
      if (text === undefined)
        throw new AwkSyntaxError(
          `runaway string constant ${this.#source.slice(this.#at).split('\n')[0]} ...`,
          line,
          'Unexpected end of string',
        )
      return { is: 'string', text: unescapeAwkString(text.slice(1, -1), !this.#isBusybox), line }
    }
    const digits = this.#consume(number)
    if (digits !== undefined) return { is: 'number', text: digits, line }
    const name = this.#consume(/[A-Za-z_]\w*/y)
    if (name !== undefined) return { is: this.#kindOf(name), text: name, line }
    const operator = this.#consume(operators)
    if (operator === undefined) {
      throw new AwkSyntaxError(`unexpected character '${character}'`, line)
    }
    const text = operator.replace('**', '^')
    return { is: 'operator', text, line }
  }

  #kindOf(name: string): AwkToken['is'] {
    if (keywords.has(name)) return 'word'
    if (awkBuiltins.has(name) || (this.#isBusybox && busyboxBuiltins.has(name))) return 'builtin'
    return this.#source[this.#at] === '(' ? 'call' : 'name'
  }
}
