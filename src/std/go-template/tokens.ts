import { goQuote } from '../go-text'

export interface Token {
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
    | 'end'
  readonly text: string
  readonly at: number
}

type ErrorFactory = (at: number, message: string) => Error

const actionTokenPatterns: readonly (readonly [Token['type'], RegExp])[] = [
  ['space', /\s+/y],
  ['string', /"(?:[^"\\\n]|\\.)*"|`[^`]*`/y],
  ['char', /'(?:[^'\\\n]|\\.)+'/y],
  [
    'number',
    /[-+]?(?:0[xX][\da-fA-F_]+|0[bB][01_]+|0[oO][0-7_]+|(?:\d[\d_]*\.?\d*|\.\d+)(?:[eE][-+]?\d+)?)/y,
  ],
  ['field', /\.[\p{L}_][\p{L}\p{N}_]*/uy],
  ['variable', /\$[\p{L}\p{N}_]*/uy],
  ['word', /[\p{L}_][\p{L}\p{N}_]*/uy],
  ['sign', /:=|[=|().,]/y],
]

/**
 * Splits a template into tokens, like the lexer of Go's `text/template/parse`. `{{-` and `-}}` trim
 * the adjacent whitespace from text tokens.
 */
export function tokenizeTemplate(template: string, createError: ErrorFactory): readonly Token[] {
  const tokens: Token[] = []
  let at = 0
  let trims = false
  while (at < template.length) {
    const open = template.indexOf('{{', at)
    const end = open < 0 ? template.length : open
    const trimsBefore = /^\{\{-\s/.test(template.slice(open, open + 4)) && open >= 0
    let text = template.slice(at, end)
    if (trims) text = text.trimStart()
    if (trimsBefore) text = text.trimEnd()
    if (text !== '') tokens.push({ type: 'text', text, at })
    if (open < 0) break
    const start = open + (trimsBefore ? 3 : 2)
    const comment = /^\s*\/\*/.exec(template.slice(start))
    if (comment) {
      const close = /\*\/(\s+-)?\}\}/g
      close.lastIndex = start
      const found = close.exec(template)
      if (!found) throw createError(open, 'unclosed comment')
      trims = found[1] !== undefined
      at = close.lastIndex
      continue
    }
    tokens.push({ type: 'open', text: '{{', at: open })
    const action = readAction(template, start, tokens, createError)
    trims = action.trims
    at = action.at
  }
  tokens.push({ type: 'end', text: '', at: template.length })
  return tokens
}

function readAction(template: string, start: number, tokens: Token[], createError: ErrorFactory) {
  let at = start
  let depth = 0
  for (;;) {
    const close = /(\s+-)?\}\}/y
    close.lastIndex = at
    const closing = close.exec(template)
    if (closing) {
      if (depth > 0) throw createError(at, 'unclosed left paren')
      tokens.push({ type: 'close', text: '}}', at })
      return { at: close.lastIndex, trims: closing[1] !== undefined }
    }
    if (at >= template.length) throw createError(at, 'unclosed action')
    const token = readToken(template, at, createError)
    if (token.text === '(') depth++
    if (token.text === ')' && depth-- === 0) throw createError(at, 'unexpected right paren')
    tokens.push(token)
    at += token.text.length
  }
}

function readToken(template: string, at: number, createError: ErrorFactory): Token {
  for (const [type, pattern] of actionTokenPatterns) {
    pattern.lastIndex = at
    const text = pattern.exec(template)?.[0]
    if (text === undefined) continue
    const next = template[at + text.length] ?? ''
    if (type === 'number' && /[\p{L}\p{N}_]/u.test(next)) {
      throw createError(at, `bad number syntax: ${goQuote(text + next)}`)
    }
    return { type, text, at }
  }
  const char = template[at] as string
  if (char === '"') throw createError(at, 'unterminated quoted string')
  if (char === '`') throw createError(at, 'unterminated raw quoted string')
  if (char === "'") throw createError(at, 'unterminated character constant')
  const code = (template.codePointAt(at) as number).toString(16).toUpperCase().padStart(4, '0')
  throw createError(at, `bad character U+${code} '${char}'`)
}
