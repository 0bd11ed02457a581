import { seconds } from '../../../sim/time'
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
export class NginxConfigError extends Error {}

export function throwConfigError(
  text: string,
  { file, line }: { file: string; line: number },
): never {
  throw new NginxConfigError(`${text} in ${file}:${line}`)
}

/**
 * The maximum nesting depth of blocks and includes. It bounds the recursion of the functions that
 * read them.
 */
export const nestingMax = 100

interface Token {
  readonly text: string
  readonly isPunctuation: boolean
  readonly line: number
}

const escapes: { readonly [char: string]: string } = { t: '\t', r: '\r', n: '\n' }

/**
 * Splits an nginx configuration into bare strings, quoted strings and the punctuation `{`, `}` and
 * `;`, like nginx's `ngx_conf_read_token`. Inside a bare string, `#`, `}` and quotes are ordinary
 * characters, and so is `{` after `$`.
 */
function tokenize(text: string, file: string): readonly Token[] {
  const tokens: Token[] = []
  const pattern =
    /[ \t\r\n]+|#[^\n]*|([{};])|("(?:[^"\\]|\\[\s\S])*"|'(?:[^'\\]|\\[\s\S])*')|(["'][\s\S]*)|((?:\$\{*|\\[\s\S]|[^ \t\r\n;{])+)/g
  let line = 1
  for (const { 0: match, 1: char, 2: quoted, 3: unclosed, 4: word, index } of text.matchAll(
    pattern,
  )) {
    line += match.split('\n').length - 1
    if (unclosed) throwConfigError('unexpected end of file, expecting ";" or "}"', { file, line })
    const next = text[index + match.length] ?? ' '
    if (quoted && !' \t\r\n;{)'.includes(next))
      throwConfigError(`unexpected "${next}"`, { file, line })
    const string = quoted?.slice(1, -1) ?? word
    const unescaped = string?.replace(/\\([trn"'\\])/g, (_, escaped) => escapes[escaped] ?? escaped)
    const token = char ?? unescaped
    if (token !== undefined) tokens.push({ text: token, isPunctuation: char !== undefined, line })
  }
  return tokens
}

/**
 * Parses the syntax of a configuration file, like nginx's `ngx_conf_parse`. Doesn't validate the
 * directives or resolve includes.
 */
export function parseNginxConfig(text: string, file: string): readonly Directive[] {
  const tokens = tokenize(text, file)
  const lastLine = text.split('\n').length
  let index = 0
  const parseBlock = (depth: number): readonly Directive[] => {
    const isTopLevel = depth === 0
    const directives: Directive[] = []
    let pendingTokens: Token[] = []
    for (;;) {
      const token = tokens[index++]
      if (!token) {
        const location = { file, line: lastLine }
        if (pendingTokens.length > 0)
          throwConfigError('unexpected end of file, expecting ";" or "}"', location)
        if (!isTopLevel) throwConfigError('unexpected end of file, expecting "}"', location)
        return directives
      }
      const { text: char, line } = token
      if (!token.isPunctuation) {
        pendingTokens.push(token)
        continue
      }
      if (char === '}') {
        if (pendingTokens.length > 0 || isTopLevel)
          throwConfigError('unexpected "}"', { file, line })
        return directives
      }
      const [first, ...rest] = pendingTokens
      if (!first) return throwConfigError(`unexpected "${char}"`, { file, line })
      const words = rest.map((word) => word.text)
      // A location's modifier may be joined to its path, as in `location =/a`.
      const joined = first.text === 'location' && /^(=|\^~|~\*?)(\S+)$/.exec(words.join(' '))
      const directive = { name: first.text, args: joined ? joined.slice(1) : words, file, line }
      pendingTokens = []
      if (depth > nestingMax) throwConfigError('blocks are nested too deeply', directive)
      directives.push(char === '{' ? { block: parseBlock(depth + 1), ...directive } : directive)
    }
  }
  return parseBlock(0)
}

export function parseNginxDuration(text: string): number {
  const [, number = '60', unit = 's'] = /^(\d+)(ms|s|m|h)?$/.exec(text) ?? []
  const factor = { ms: 0.001, s: 1, m: 60, h: 3_600 }[unit] ?? 1
  return seconds(Number(number) * factor)
}
