type TokenKind =
  | 'end'
  | 'identifier'
  | '('
  | ')'
  | ','
  | '!'
  | '!='
  | '='
  | '=='
  | '>'
  | '<'
  | 'in'
  | 'notin'
  | 'error'

export interface LabelToken {
  readonly kind: TokenKind
  readonly text: string
}

const SYMBOLS = new Set(['(', ')', ',', '!', '!=', '=', '==', '>', '<'])

/**
 * Splits a label selector into tokens: apimachinery's `labels.Lexer`. The last token is always
 * `end`.
 */
export function tokenizeLabelSelector(text: string): readonly LabelToken[] {
  const tokens: LabelToken[] = []
  let index = 0
  while (index < text.length) {
    const char = text[index]!
    if (isSpace(char)) {
      index += 1
      continue
    }
    let end = index
    if (isSymbol(char)) {
      end = symbolEnd(text, index)
      const symbol = text.slice(index, end)
      tokens.push({ kind: SYMBOLS.has(symbol) ? (symbol as TokenKind) : 'error', text: symbol })
    } else {
      while (end < text.length && !isSymbol(text[end]!) && !isSpace(text[end]!)) end += 1
      const word = text.slice(index, end)
      tokens.push({ kind: word === 'in' || word === 'notin' ? word : 'identifier', text: word })
    }
    index = end
  }
  tokens.push({ kind: 'end', text: '' })
  return tokens
}

/**
 * The index after the longest symbol that starts at a position: two characters for `!=` and `==`,
 * otherwise one.
 */
function symbolEnd(text: string, index: number): number {
  const two = text.slice(index, index + 2)
  return two.length === 2 && SYMBOLS.has(two) ? index + 2 : index + 1
}

function isSpace(char: string): boolean {
  return char === ' ' || char === '\t' || char === '\r' || char === '\n'
}

function isSymbol(char: string): boolean {
  return '=!(),><'.includes(char)
}
