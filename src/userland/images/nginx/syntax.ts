/**
 * One directive of an nginx configuration, such as `listen 80;`, or `server { … }` with a block.
 */
export interface Directive {
  readonly name: string
  readonly args: readonly string[]
  readonly file: string
  readonly line: number
  readonly block?: readonly Directive[]
}

/** An invalid nginx configuration. The message is nginx's own. */
export class ConfigurationFault extends Error {}

export function faultAt(text: string, { file, line }: { file: string; line: number }): never {
  throw new ConfigurationFault(`${text} in ${file}:${line}`)
}

/**
 * The maximum nesting depth of blocks and includes. It bounds the recursion of the functions that
 * read them.
 */
export const nestingMax = 100

interface Token {
  readonly text: string
  readonly isQuoted: boolean
  readonly line: number
}

const escapes: { readonly [sign: string]: string } = { t: '\t', r: '\r', n: '\n' }

/**
 * Splits an nginx configuration into bare strings, quoted strings and the punctuation `{`, `}` and
 * `;`.
 */
function tokensOf(text: string, file: string): readonly Token[] {
  const tokens: Token[] = []
  const pattern =
    /(\n)|[ \t\r]+|#[^\n]*|([{};])|("(?:[^"\\]|\\[\s\S])*"|'(?:[^'\\]|\\[\s\S])*')|((?:\$\{\w+\}|\\[\s\S]|[^\s;{"'])(?:\$\{\w+\}|\\[\s\S]|[^\s;{])*)|([\s\S])/g
  let line = 1
  for (const [whole, newline, sign, quoted, word] of text.matchAll(pattern)) {
    if (newline) line++
    else if (sign) tokens.push({ text: sign, isQuoted: false, line })
    else if (quoted) {
      const text = quoted.slice(1, -1).replace(/\\([trn"'\\])/g, (_, sign) => escapes[sign] ?? sign)
      tokens.push({ text, isQuoted: true, line })
      line += quoted.split('\n').length - 1
    } else if (word) tokens.push({ text: word, isQuoted: false, line })
    else if (/["']/.test(whole)) {
      const last = text.split('\n').length
      faultAt('unexpected end of file, expecting ";" or "}"', { file, line: last })
    }
  }
  return tokens
}

/**
 * Parses the syntax of a configuration file, like nginx's `ngx_conf_parse`. Doesn't validate the
 * directives or resolve includes.
 */
export function readConfiguration(text: string, file: string): readonly Directive[] {
  const tokens = tokensOf(text, file)
  const lastLine = text.split('\n').length
  let at = 0
  const readBlock = (depth: number): readonly Directive[] => {
    const isOuter = depth === 0
    const directives: Directive[] = []
    let words: Token[] = []
    for (;;) {
      const token = tokens[at++]
      if (!token) {
        const where = { file, line: lastLine }
        if (words.length > 0) faultAt('unexpected end of file, expecting ";" or "}"', where)
        if (!isOuter) faultAt('unexpected end of file, expecting "}"', where)
        return directives
      }
      const { text: sign, line } = token
      if (token.isQuoted || !/^[{};]$/.test(sign)) {
        words.push(token)
        continue
      }
      if (sign === '}') {
        if (words.length > 0 || isOuter) faultAt('unexpected "}"', { file, line })
        return directives
      }
      const [first, ...rest] = words
      if (!first) return faultAt(`unexpected "${sign}"`, { file, line })
      const directive = { name: first.text, args: rest.map((word) => word.text), file, line }
      words = []
      if (depth > nestingMax) faultAt('blocks are nested too deeply', directive)
      directives.push(sign === '{' ? { ...directive, block: readBlock(depth + 1) } : directive)
    }
  }
  return readBlock(0)
}
