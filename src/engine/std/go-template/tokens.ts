import { goQuote } from '../go-text'
import { spend } from './limits'

export interface TemplateToken {
  readonly type:
    | 'text'
    | 'open'
    | 'close'
    | 'space'
    | 'string'
    | 'char'
    | 'number'
    | 'field'
    | 'variable'
    | 'word'
    | 'sign'
    | 'error'
    | 'end'
  /** The source text, or the message of an error. */
  readonly text: string
  readonly at: number
}

const actionTokenPatterns: readonly (readonly [TemplateToken['type'], RegExp])[] = [
  ['close', /(?:[ \t\r\n]+-)?\}\}/y],
  ['space', /[ \t\r\n]+/y],
  ['field', /\.[\p{L}_][\p{L}\p{N}_]*/uy],
  ['word', /[\p{L}_][\p{L}\p{N}_]*/uy],
  ['string', /"[^"\\\n]*(?:\\.[^"\\\n]*)*"|`[^`]*`/y],
  ['variable', /\$[\p{L}\p{N}_]*/uy],
  ['char', /'[^'\\\n]*(?:\\.[^'\\\n]*)*'/y],
  [
    'number',
    /(?=[-+]|\.?\d)[-+]?(?:0x[\da-f_.]*(?:p[-+]?\d*)?|0[bo][\d_]*|[\d_]*\.?[\d_]*(?:e[-+]?\d*)?)i?/iy,
  ],
  ['sign', /:=|(?!["'`:])[!-~]/y],
]

const incompleteTokens: { readonly [start: string]: string } = {
  '': 'unclosed action',
  '"': 'unterminated quoted string',
  '`': 'unterminated raw quoted string',
  "'": 'unterminated character constant',
  ':': 'expected :=',
}

/** The steps for reading and parsing one token. */
const tokenSteps = 8

const isSpace = (char: string | undefined): boolean =>
  char === ' ' || char === '\n' || char === '\t' || char === '\r'

/**
 * Splits a template into tokens, like the lexer of Go's `text/template/parse`. `{{-` and `-}}` trim
 * the adjacent whitespace from text tokens. The last token has the type `end` or `error`.
 */
export function tokenizeTemplate(template: string): readonly TemplateToken[] {
  spend(25 * tokenSteps)
  const tokens: TemplateToken[] = []
  let at = 0
  for (;;) {
    const open = template.indexOf('{{', at)
    const trimsBefore = open >= 0 && template[open + 2] === '-' && isSpace(template[open + 3])
    let end = open < 0 ? template.length : open
    while (trimsBefore && end > at && isSpace(template[end - 1])) end--
    if (end > at) tokens.push({ type: 'text', text: template.slice(at, end), at })
    if (open < 0) return [...tokens, { type: 'end', text: '', at: template.length }]
    const start = open + (trimsBefore ? 4 : 2)
    const isComment = template.startsWith('/*', start)
    if (!isComment) tokens.push({ type: 'open', text: '{{', at: open })
    const close = isComment ? skipComment(template, start) : readAction(template, start, tokens)
    if (close.type === 'error') return [...tokens, close]
    at = close.at + close.text.length
    if (!isComment) tokens.push({ type: 'close', text: '}}', at: at - 2 })
    while (close.text !== '}}' && isSpace(template[at])) at++
  }
}

const error = (text: string, at: number): TemplateToken => ({ type: 'error', text, at })

/** Returns the closing delimiter of a comment, or an error. */
function skipComment(template: string, start: number): TemplateToken {
  spend(tokenSteps)
  const at = template.indexOf('*/', start + 2) + 2
  if (at < start) return error('unclosed comment', start)
  const [text] = /^(\s-)?\}\}/.exec(template.slice(at, at + 4)) ?? []
  return text ? { type: 'close', text, at } : error('comment ends before closing delimiter', start)
}

/** Appends the tokens of an action. Returns its closing delimiter, or an error. */
function readAction(template: string, start: number, tokens: TemplateToken[]): TemplateToken {
  let depth = 0
  for (let at = start; ;) {
    spend(tokenSteps)
    const token = readToken(template, at)
    if (token.type === 'close' && depth > 0) return error('unclosed left paren', at)
    if (token.type === 'close' || token.type === 'error') return token
    if (token.text === '(') depth++
    if (token.text === ')' && depth-- === 0) return error('unexpected right paren', at)
    tokens.push(token)
    at += token.text.length
  }
}

function readToken(template: string, at: number): TemplateToken {
  for (const [type, pattern] of actionTokenPatterns) {
    pattern.lastIndex = at
    if (!pattern.test(template)) continue
    const end = pattern.lastIndex
    const text = template.slice(at, end)
    const next = template.charAt(end)
    if (type === 'number' && /[\p{L}\p{N}_]/u.test(next)) {
      return error(`bad number syntax: ${goQuote(text + next)}`, at)
    }
    const isName = type === 'field' || type === 'word' || type === 'variable' || text === '.'
    if (isName && !' \t\r\n.,|:()'.includes(next) && !template.startsWith('}}', end)) {
      return error(`bad character ${describeCharacter(template, end)}`, at)
    }
    return { type, text, at }
  }
  const message = incompleteTokens[template.charAt(at)]
  return error(
    message ?? `unrecognized character in action: ${describeCharacter(template, at)}`,
    at,
  )
}

/** Formats a character like Go's `%#U`. */
function describeCharacter(template: string, at: number): string {
  const code = template.codePointAt(at) as number
  const char = String.fromCodePoint(code)
  const number = `U+${code.toString(16).toUpperCase().padStart(4, '0')}`
  return /[\p{C}\p{Z}]/u.test(char) ? number : `${number} '${char}'`
}
