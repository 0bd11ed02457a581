import { CST, Lexer } from 'yaml'

const escapedApostrophe = "\\'"
/** The lexemes that stand for no text. */
const markers: readonly string[] = [CST.DOCUMENT, CST.FLOW_END, CST.SCALAR]

/**
 * Resolves the escape `\'`, which go-yaml accepts in double quotes although YAML doesn't. Spaces
 * after the closing quote make up for the backslashes, so that later text keeps its position.
 */
export function resolveApostrophes(text: string): string {
  if (!text.includes(escapedApostrophe)) return text
  const lexemes = [...new Lexer().lex(text)]
  const resolved = lexemes.map((lexeme, index) => {
    if (markers.includes(lexeme)) return ''
    if (!lexeme.startsWith('"') || lexemes[index - 1] === CST.SCALAR) return lexeme
    const plain = lexeme.replace(/\\./g, (pair) => (pair === escapedApostrophe ? "'" : pair))
    return plain.padEnd(lexeme.length)
  })
  return resolved.join('')
}
